# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the changes of records into lines, such as `+ workload web-3, 10.1.0.7, groups web`. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from ipaddress import ip_network
from typing import Any, NamedTuple, Optional

from ...._ovn.network.records import (
    AnyRecord,
    BalancerRecord,
    GroupRecord,
    NetworkRecords,
    SubnetRecord,
    Topic,
    UnmatchedRecord,
    WorkloadRecord,
)
from ...._ovn.network.rule_records import RuleRecord
from ...._ovn.network.rule_text import rule_text
from ..definition.phrases import MANY, difference_text, forward_texts, names_text, natural_order, ports_text
from .compare import RecordChange
from .loss_lines import DEFAULT_IF_EMPTY, SummaryLine, is_lost, is_rule_lost

_SIGNS = "+~-"  # in the order of their lines
_WORDS = {
    "floating_ip": "floating IP",
    "backend_of": "backend of",
    "backend_port": "backend port",
    "mac": "MAC address",
}
_WITHOUT_WORD = ("address", "cidr")  # in the line of an added or removed record
_INDIVIDUAL = ("name", "address", "mac", "port", "floating_ip")  # no two workloads have the same value


class _Line(NamedTuple):
    """A line, and how it reads for many workloads.

    :param shared: the text after the names of all workloads that have the same one; `None` if it must stand alone.
    :param loses: a line with `~` takes something away.
    """

    sign: str
    name: str
    text: str
    shared: Optional[str] = None
    loses: bool = False


def record_lines(changes: Sequence[RecordChange], before: NetworkRecords, after: NetworkRecords) -> list[SummaryLine]:
    """Return the lines for all changes."""
    writer = _LineWriter(changes, before, after)
    summary: list[SummaryLine] = []
    for topic in Topic:
        lines: list[_Line] = []
        for change in changes:
            if change.topic is topic:
                lines += writer.lines(change)
        lines.sort(key=lambda line: natural_order(line.name))
        summary += _joined(lines)
    return summary


def _joined(lines: list[_Line]) -> Iterator[SummaryLine]:
    """Return some lines, but only one for many that are alike."""
    alike: dict[tuple[str, Optional[str]], list[str]] = {}
    for line in lines:
        alike.setdefault((line.sign, line.shared), []).append(line.name)
    for line in lines:
        names = alike[line.sign, line.shared]
        is_loss = line.sign == "-" or line.loses
        if line.shared is None or len(names) <= MANY:
            yield SummaryLine(f"{line.sign} {line.text}", is_loss)
        elif line.name == names[0]:
            yield SummaryLine(f"{line.sign} {len(names):,} workloads {names_text(names)}{line.shared}", is_loss)


class _LineWriter:
    """Writes the lines of each change. Some depend on the changes of other records."""

    def __init__(self, changes: Sequence[RecordChange], before: NetworkRecords, after: NetworkRecords) -> None:
        self._before = before
        self._after = after
        self._new_names: dict[str, str] = {}  # of renamed workloads
        self._coming_or_going: set[str] = set()  # workloads
        for change in changes:
            if change.topic is Topic.WORKLOAD and change.old and change.new:
                self._new_names[change.old_name] = change.name
            elif change.topic is Topic.WORKLOAD:
                self._coming_or_going.add(change.name)

    def lines(self, change: RecordChange) -> Iterator[_Line]:
        """Return the lines of one change."""
        if change.topic is Topic.GROUP:
            yield from self._group_lines(change)
        elif change.old and change.new:
            yield from self._changed_record(change, change.old, change.new)
        elif change.new:
            yield _whole_record("+", change, change.new)
        elif change.old:
            yield _whole_record("-", change, change.old)

    def _changed_record(self, change: RecordChange, old: AnyRecord, new: AnyRecord) -> Iterator[_Line]:
        fields = [field for field in change.fields if not self._is_told_elsewhere(field, old, new)]
        if fields:
            details = "; ".join(_changed_value(field, getattr(old, field), getattr(new, field)) for field in fields)
            shared = f": {details}" if isinstance(new, WorkloadRecord) else None
            loses = any(is_lost(field, getattr(old, field), getattr(new, field)) for field in fields)
            yield _Line("~", change.name, f"{_subject(change)}: {details}", shared, loses)
        if isinstance(old, WorkloadRecord) and isinstance(new, WorkloadRecord):
            yield from _outside_lines("+", new, old, change.name)
            yield from _outside_lines("-", old, new, change.name)

    def _is_told_elsewhere(self, field: str, old: AnyRecord, new: AnyRecord) -> bool:
        """Whether the change of a field has a line of its own, or follows from another change."""
        if isinstance(old, WorkloadRecord) and isinstance(new, WorkloadRecord):
            return field in ("floating_ip", "forward", "backend_of")
        if isinstance(old, BalancerRecord) and isinstance(new, BalancerRecord) and field == "backends":
            old_backends = {self._new_names.get(backend, backend) for backend in old.backends}
            return old_backends.symmetric_difference(new.backends) <= self._coming_or_going
        return False

    def _group_lines(self, change: RecordChange) -> Iterator[_Line]:
        subject = _subject(change)
        removed = _rules_of(change.old) - _rules_of(change.new)
        added = _rules_of(change.new) - _rules_of(change.old)
        if not added and not removed:
            yield _Line("+" if change.new else "-", change.name, f"{subject}, without rules")
        old_texts = {rule: rule_text(rule, self._before.cidrs()) for rule in removed}
        new_texts = {rule: rule_text(rule, self._after.cidrs()) for rule in added}
        lines = []
        for old, new in _edited_rules(removed, added):
            text = f"{subject}: {new_texts.pop(new)} (was: {old_texts.pop(old)})"
            lines.append(_Line("~", change.name, text, loses=is_rule_lost(old, new)))
        lines += [_Line("+", change.name, f"{subject}: {text}") for text in new_texts.values()]
        lines += [_Line("-", change.name, f"{subject}: {text}") for text in old_texts.values()]
        yield from sorted(lines, key=lambda line: (_SIGNS.index(line.sign), line.text))


def _rules_of(record: Optional[AnyRecord]) -> frozenset[RuleRecord]:
    return record.rules if isinstance(record, GroupRecord) else frozenset()


def _subject(change: RecordChange) -> str:
    return f"{change.topic.value} {change.name}".strip()


def _edited_rules(removed: Iterable[RuleRecord], added: Iterable[RuleRecord]) -> list[tuple[RuleRecord, RuleRecord]]:
    """Return the old and the new version of rules: they differ in one field, and no other rule is so close to them."""
    pairs = []
    for old in removed:
        pairs += [(old, new) for new in added if _count_differences(old, new) == 1]
    paired = [rule for pair in pairs for rule in pair]
    return [(old, new) for old, new in pairs if paired.count(old) == paired.count(new) == 1]


def _count_differences(old: RuleRecord, new: RuleRecord) -> int:
    comparable = old._replace(subnets_are_addresses=new.subnets_are_addresses)
    return sum(first != second for first, second in zip(comparable, new))


def _whole_record(sign: str, change: RecordChange, record: AnyRecord) -> _Line:
    fields = [field for field in record._fields if _is_worth_telling(field, record)]
    text = ", ".join([_subject(change), *(_value_with_word(field, getattr(record, field)) for field in fields)])
    if not isinstance(record, WorkloadRecord) or record.floating_ip:
        return _Line(sign, change.name, text)
    shared = [f"subnet {record.subnet}"]
    shared += [_value_with_word(field, getattr(record, field)) for field in fields if field not in _INDIVIDUAL]
    return _Line(sign, change.name, text, f", {', '.join(shared)}")


def _is_worth_telling(field: str, record: AnyRecord) -> bool:
    """Whether the line of an added or removed record has a field. It omits what follows from the others."""
    value = getattr(record, field)
    if field == "health_check":
        return value is False
    if not value or field == "name":
        return False
    if isinstance(record, WorkloadRecord):
        return field not in ("subnet", "mac") and (field, value) != ("port", record.name)
    if isinstance(record, UnmatchedRecord):
        return bool(value != getattr(UnmatchedRecord(), field))
    if isinstance(record, SubnetRecord) and field == "gateway":
        return not set(value) <= set(map(_first_address, record.cidr))
    return (field, value) != ("link_local", "any")


def _first_address(cidr: str) -> str:
    try:
        return str(ip_network(cidr).network_address + 1)
    except ValueError:  # a mark that was changed by hand
        return ""


def _value_text(field: str, value: Any) -> str:
    if isinstance(value, bool):
        return "true" if value else "false"
    if not value:
        return "default" if field in DEFAULT_IF_EMPTY else "none"
    if not isinstance(value, tuple):
        return str(value)
    if field == "forward":
        return ", ".join(forward_texts(value))
    if field == "backends":
        return names_text(value)
    if isinstance(value[0], int):
        return ports_text(value)
    return ", ".join(value)


def _value_with_word(field: str, value: Any) -> str:
    if value is True:
        return field
    if field in _WITHOUT_WORD:
        return _value_text(field, value)
    return f"{_WORDS.get(field, field)} {_value_text(field, value)}"


def _changed_value(field: str, old: Any, new: Any) -> str:
    if field == "name":
        return f"renamed from {old}"
    if field == "backends" and max(len(old), len(new)) > MANY:
        return f"backends {difference_text(old, new)}"
    return f"{_WORDS.get(field, field)} {_value_text(field, new)} (was {_value_text(field, old)})"


def _outside_lines(sign: str, record: WorkloadRecord, other: WorkloadRecord, name: str) -> Iterator[_Line]:
    """Return the lines for the floating IPs and forwards that only one version of a workload has."""
    floating_ips = [address for address in record.floating_ip if address not in other.floating_ip]
    if floating_ips:
        yield _Line(sign, name, f"floating IP {', '.join(floating_ips)} of {name}")
    for text in forward_texts(set(record.forward) - set(other.forward)):
        yield _Line(sign, name, f"forward {text} of {name}")
