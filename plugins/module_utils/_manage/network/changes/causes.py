# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the changes of records that can rewrite a row, and tell whether one of them has happened. Pure."""

from __future__ import annotations

from collections.abc import Hashable, Iterable
from typing import NamedTuple, Optional

from ...._ovn.network.records import GroupRecord, Topic
from ...._ovn.network.rule_records import RuleRecord
from .compare import RecordChange

EXISTS = "exists"  # in place of a field: the record is added or removed


class RowCause(NamedTuple):
    """A change of a field.

    :param subject: the name of a record, or a rule; `None` for any record of the topic.
    """

    topic: Topic
    subject: Optional[Hashable]
    field: str


Causes = tuple[RowCause, ...]
DENY_RULES = (RowCause(Topic.GROUP, None, "deny_rules"),)  # a rule that drops or rejects comes or goes
# Generated rules follow these rows of `document` too, which no record has.
ROUTING = (RowCause(Topic.UPLINK, None, "routing"),)
ADDRESS_SETS = (RowCause(Topic.GROUP, None, "address sets"),)


def of_record(topic: Topic, name: Optional[str], *fields: str) -> Causes:
    """Return the changes of some fields of a record. Adding or removing it changes those that have a value."""
    return tuple(RowCause(topic, name, field) for field in fields)


def of_any(topic: Topic, *fields: str) -> Causes:
    """Return the changes of some fields in any record of a topic."""
    return of_record(topic, None, *fields)


def of_rule(rule: RuleRecord) -> Causes:
    """Return the change that adds or removes a rule."""
    return (RowCause(Topic.GROUP, rule, EXISTS),)


def causes_in(changes: Iterable[RecordChange]) -> set[RowCause]:
    """Return all that has happened."""
    causes: set[RowCause] = set()
    for change in changes:
        fields = change.fields if change.old and change.new else (*change.fields, EXISTS)
        for name in (change.name, change.old_name, None):
            causes.update(of_record(change.topic, name, *fields))
        for rule in rules_of(change.old) ^ rules_of(change.new):
            causes.update(of_rule(rule))
            if rule.denies:
                causes.update(DENY_RULES)
    return causes


def rules_of(record: object) -> frozenset[RuleRecord]:
    """Return the rules in one side of a change."""
    return record.rules if isinstance(record, GroupRecord) else frozenset()
