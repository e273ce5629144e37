# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two properties of every table, as a task and as a document.

After an edit, nothing of the old task is left, or the task has failed. Another spelling is no edit.
"""

from __future__ import annotations

import random
import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows.map_entries import ENTRY_MAPS
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import BY_TABLE
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.declare import Entity
from ansible_collections.northbound.ovn.tests.support.generators.documents import as_document
from ansible_collections.northbound.ovn.tests.support.generators.options import identity, options, values
from ansible_collections.northbound.ovn.tests.support.generators.spellings import MATCHES, respelled
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities, inline_entities
from ansible_collections.northbound.ovn.tests.support.runner import Result
from ansible_collections.northbound.ovn.tests.support.samples.referenced_rows import NAMES, TAKEN_ID, build
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from hypothesis import Phase, assume, given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.generated
Task = dict[str, Any]
MANAGED = [entity for entity in entities() if entity not in inline_entities()]
NORTHBOUND = [entity for entity in MANAGED if entity.database == "OVN_Northbound"]
ANY_MATCH = st.sampled_from([spelling for spellings in MATCHES for spelling in spellings])
OTHER_OPTIONS = 2  # that one case edits, besides those that identify the row


@dataclass
class Table:
    """Runs the tasks of one table, with its module or as documents."""

    bench: Bench
    entity: Entity
    in_document: bool = False

    def run(self, task: Task) -> Result:
        """Run a task. If it fails, it must have written nothing."""
        name, arguments = self.entity.table.lower(), task
        if self.in_document:
            name, arguments = "topology", {"document": as_document(self.entity, task)}
        elif self.entity.database != "OVN_Northbound" and name in ("connection", "ssl"):
            arguments = {**task, "database": "ic_nb"}
        stamp = self.bench.db.stamp()
        result = self.bench.module(name, arguments, fails=None, warnings=True)
        assert not result.get("failed") or self.bench.db.stamp() == stamp, result
        return result

    def start_with(self, task: Task) -> bool:
        """Run a task on a new database, and return whether it has succeeded."""
        build(self.bench.db)
        return not self.run(task).get("failed")

    def draw(self, data: st.DataObject) -> Task:
        """Return a task that is valid in most cases."""
        schema = self.bench.db.schema
        task: Task = data.draw(identity(self.entity, schema)) | data.draw(options(self.entity, schema, required=True))
        assume(task.get("id") != TAKEN_ID)
        if "match" in task:
            task["match"] = data.draw(ANY_MATCH)
        return task

    def edits(self, data: st.DataObject, task: Task) -> Iterator[tuple[str, Task]]:
        """Return tasks that differ from `task` in one option, each with this option."""
        entity = self.entity
        others = sorted((values(entity, self.bench.db.schema).keys() | task.keys()) - set(entity.identity))
        others = [option for option in others if option not in [parent.option for parent in entity.parents]]
        chosen = random.Random(repr(task)).sample(others, min(len(others), OTHER_OPTIONS))
        for option in [*entity.identity, *chosen]:
            edited = self._edit(data, entity, task, option)
            if edited != task and not _may_add_a_row(entity, task, edited, option):
                yield option, edited

    def _edit(self, data: st.DataObject, entity: Entity, task: Task, option: str) -> Task:
        schema = self.bench.db.schema
        old = task.get(option)
        for attachment in entity.attachments:
            if attachment.option == option:
                return {**task, option: data.draw(st.lists(st.sampled_from(NAMES[attachment.table]), max_size=2))}
        for child in entity.children:
            if child.option == option:
                return {**task, option: self._edit_inline(data, child.entity, old)}
        generated = values(entity, schema)
        if option not in generated:  # the server lacks the column
            return task
        if option == "match":
            generated[option] = st.sampled_from([spellings[0] for spellings in MATCHES if old not in spellings])
        new = data.draw(generated[option].filter(lambda value: value != old))
        if old in (None, "") and new == entity.column(option).empty:  # an empty column already means this
            return task
        if isinstance(new, dict) and new and ENTRY_MAPS.get(entity.table) != option:
            new = _merged(entity, option, old or {}, new)
        return {**task, option: new}

    def _edit_inline(self, data: st.DataObject, entity: Entity, rows: Any) -> Any:
        """Change one value of the first inline row, or remove this row."""
        if not rows:
            return rows
        first = rows if isinstance(rows, dict) else rows[0]
        option = data.draw(st.sampled_from([*sorted(first), None]))
        if isinstance(rows, dict):
            return self._edit(data, entity, first, option) if option else {}
        return [self._edit(data, entity, first, option), *rows[1:]] if option else rows[1:]


Case = Callable[[Table, st.DataObject], bool]


def _merged(entity: Entity, option: str, old: Task, new: Task) -> Task:
    """Return a map that still has its old keys, since a deleted key stays in the database."""
    canonical = entity.column(option).canonical_key
    replaced = set(map(canonical, new))
    return {key: value for key, value in old.items() if canonical(key) not in replaced} | new


def _may_add_a_row(entity: Entity, task: Task, edited: Task, option: str) -> bool:
    """Whether the table's declaration exempts an edit."""
    if entity.identity == (option,):
        return True
    key = entity.key
    if key and task.get(key.options[0]) and option not in key.options:
        return bool(key.unless and key.unless(_with_texts(edited), {})) and option in entity.identity
    return option in entity.edits_that_add


def _with_texts(task: Task) -> Task:
    return {**task, "options": {key: str(value).lower() for key, value in task.get("options", {}).items()}}


def _check(table: Table, case: Case) -> None:
    """Run cases with a fixed seed. Each returns whether its task was accepted. The profile sets their number."""
    if table.entity.table not in table.bench.db.schema["tables"]:
        assert not table.bench.has(table.entity.since)
        return
    accepted = Counter[bool]()
    cases = settings.default.max_examples // (4 if table.entity.similar else 10)

    @settings(max_examples=cases, database=None, derandomize=True, phases=[Phase.generate])
    @given(st.data())
    def run(data: st.DataObject) -> None:
        accepted[case(table, data)] += 1

    run()
    assert accepted[True], "no task was accepted"


def _edit_leaves_nothing(table: Table, data: st.DataObject) -> bool:
    task = table.draw(data)
    for option, edited in table.edits(data, task):
        if not table.start_with(task):
            return False
        if table.run(edited).get("failed"):
            continue
        result = table.bench.db.canonical()
        assert table.start_with(edited), f"only a new database refuses {edited}, after {task}"
        assert result == table.bench.db.canonical(), f"{option}: {edited}, after {task}"
    return True


def _spelling_changes_nothing(table: Table, data: st.DataObject) -> bool:
    task = table.draw(data)
    build(table.bench.db)
    without = table.bench.db.canonical()
    if table.run(task).get("failed"):
        return False
    other = respelled(table.entity, task)
    assert table.run(other)["changed"] is False, f"{other}, after {task}"
    if not table.in_document and not table.entity.permanent:
        assert table.run({**other, "state": "absent"})["changed"], f"{other}, after {task}"
        assert table.bench.db.canonical() == without
    return True


def _each(entities_: Iterable[Entity]) -> pytest.MarkDecorator:
    return pytest.mark.parametrize("entity", list(entities_), ids=lambda entity: entity.table)


each_property = pytest.mark.parametrize(
    "case", [_edit_leaves_nothing, _spelling_changes_nothing], ids=["edit", "spelling"]
)


@pytest.mark.slow
@each_property
@_each(NORTHBOUND)
def test_task(bench: Bench, entity: Entity, case: Case) -> None:
    _check(Table(bench, entity), case)


@pytest.mark.slow
@each_property
@_each(entity for entity in MANAGED if entity not in NORTHBOUND)
def test_task_in_the_interconnection(ic_bench: Bench, entity: Entity, case: Case) -> None:
    _check(Table(ic_bench, entity), case)


@pytest.mark.nightly
@each_property
@_each(entity for entity in NORTHBOUND if entity.table in BY_TABLE)
def test_document(bench: Bench, entity: Entity, case: Case) -> None:
    _check(Table(bench, entity, in_document=True), case)


def test_manual_lists_the_exceptions() -> None:
    page = (ROOT / "docs/reference/modules-and-roles.md").read_text()
    table = page.partition("| module | options whose edit can add a row |")[2].partition("\n\n")[0]
    listed = {}
    for line in table.splitlines()[2:]:
        module, *names = re.findall(r"`(\w+)`", line)
        listed[module] = tuple(names)
    assert listed == {entity.table.lower(): entity.edits_that_add for entity in MANAGED if entity.edits_that_add}
