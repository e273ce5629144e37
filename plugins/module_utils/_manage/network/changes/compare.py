# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the records of a network before and after a change. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator, Mapping
from operator import attrgetter
from typing import Any, Callable, NamedTuple, Optional

from ...._ovn.network.records import AnyRecord, NetworkRecords, Topic

# What a renamed entry keeps, in the order in which it is looked for. Rows have no trace of `was`.
_KEPT: Mapping[Topic, tuple[Callable[[Any], Hashable], ...]] = {
    Topic.WORKLOAD: (attrgetter("mac"), attrgetter("port")),
    Topic.BALANCER: (attrgetter("address", "protocol", "port"), attrgetter("address", "backends")),
}


class RecordChange(NamedTuple):
    """The change of one record.

    :param old: `None` if it is added; `old_name` is then its new name.
    :param new: `None` if it is removed; `name` is then its old name.
    :param fields: those that differ; of an added or removed record, those that have a value.
    """

    topic: Topic
    name: str
    old_name: str
    old: Optional[AnyRecord]
    new: Optional[AnyRecord]
    fields: tuple[str, ...]


def compare_records(before: NetworkRecords, after: NetworkRecords) -> list[RecordChange]:
    """Return the changes, by topic."""
    old_records = before.by_topic()
    changes: list[RecordChange] = []
    for topic, records in after.by_topic().items():
        changes += _changes(topic, old_records[topic], records)
    return changes


def _changes(topic: Topic, before: Mapping[str, AnyRecord], after: Mapping[str, AnyRecord]) -> Iterator[RecordChange]:
    removed = {name: record for name, record in before.items() if name not in after}
    added = {name: record for name, record in after.items() if name not in before}
    old_names = {name: name for name in after if name in before}
    for kept in _KEPT.get(topic, ()):
        for old_name, name in _renames(removed, added, kept):
            old_names[name] = old_name
            del removed[old_name], added[name]
    for name, record in added.items():
        yield RecordChange(topic, name, name, None, record, _fields_with_values(record))
    for name, old_name in old_names.items():
        if fields := different_fields(before[old_name], after[name]):
            yield RecordChange(topic, name, old_name, before[old_name], after[name], fields)
    for name, record in removed.items():
        yield RecordChange(topic, name, name, record, None, _fields_with_values(record))


def _renames(
    removed: Mapping[str, AnyRecord], added: Mapping[str, AnyRecord], kept: Callable[[Any], Hashable]
) -> list[tuple[str, str]]:
    """Return the old and the new name of the records that alone have the same value."""
    old_names = _by_unique_value(removed, kept)
    return [(old_names[value], name) for value, name in _by_unique_value(added, kept).items() if value in old_names]


def _by_unique_value(records: Mapping[str, AnyRecord], value_of: Callable[[Any], Hashable]) -> dict[Hashable, str]:
    counts = Counter(map(value_of, records.values()))
    return {value_of(record): name for name, record in records.items() if counts[value_of(record)] == 1}


def _fields_with_values(record: AnyRecord) -> tuple[str, ...]:
    return tuple(field for field, value in zip(record._fields, record) if value)


def different_fields(old: AnyRecord, new: AnyRecord) -> tuple[str, ...]:
    """Return the fields that are known in both records, and differ."""
    fields = []
    for field, old_value, value in zip(new._fields, old, new):
        if old_value is not None and value is not None and old_value != value:
            fields.append(field)
    return tuple(fields)
