# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The diff of a removal lists everything that disappears."""

from __future__ import annotations

from collections import Counter

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.declare import Entity
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities, inline_entities

MODULES = [entity for entity in entities() if entity not in inline_entities() and not entity.permanent]


def _base(type_):
    return {"type": type_} if isinstance(type_, str) else type_


def _is_strong(base):
    return base.get("refType", "strong") == "strong"


class Family:
    """One row of a table, with a row for each of its references, and with all rows that refer to these weakly."""

    def __init__(self, schema, table):
        self.tables = schema["tables"]
        self.operations = []
        self.name = self._insert(table)
        for operation in list(self.operations):
            self._add_weak_referrers(operation["table"], operation["uuid-name"])
        self._keep(table, self.name)

    def _columns(self, table):
        for name, column in self.tables[table]["columns"].items():
            type_ = column["type"] if isinstance(column["type"], dict) else {"key": column["type"]}
            yield name, type_, _base(type_.get("value", type_["key"]))

    def _insert(self, table, whole=True, **row):
        name = f"row{len(self.operations)}"
        self.operations.append({"op": "insert", "table": table, "uuid-name": name, "row": row})
        number = len(self.operations)
        for column, type_, base in self._columns(table):
            is_required = type_.get("min", 1) > 0
            if column in row or not (is_required or (whole and "refTable" in base)):
                continue
            value = self._value(base, number)
            row[column] = ["map", [[self._value(_base(type_["key"]), number), value]]] if "value" in type_ else value
        return name

    def _value(self, base, number):
        if "refTable" in base:
            return ["named-uuid", self._kept_row(base)]
        if "enum" in base:
            return base["enum"][1][0] if isinstance(base["enum"], list) else base["enum"]
        if base["type"] == "uuid":
            return ["named-uuid", "row0"]
        integer = min(number, base.get("maxInteger", number))
        return {"string": f"n{number}", "integer": integer, "real": 1.0, "boolean": True}[base["type"]]

    def _kept_row(self, base):
        table = base["refTable"]
        is_child = _is_strong(base) and not self.tables[table].get("isRoot")
        name = self._insert(table, whole=is_child)
        if not _is_strong(base):
            self._keep(table, name)
        return name

    def _keep(self, table, name):
        """Give a row a parent, if it needs one."""
        if self.tables[table].get("isRoot"):
            return
        for other in self.tables:
            for column, type_, base in self._columns(other):
                if base.get("refTable") == table and _is_strong(base) and type_.get("min") == 0:
                    self._keep(other, self._insert(other, whole=False, **{column: ["named-uuid", name]}))
                    return

    def _add_weak_referrers(self, table, name):
        for other in self.tables:
            for column, type_, base in self._columns(other):
                if base.get("refTable") == table and not _is_strong(base) and "value" not in type_:
                    self._keep(other, self._insert(other, whole=False, **{column: ["named-uuid", name]}))


def _rows(db):
    return {row["_uuid"][1]: (table, row) for table, rows in db.tables().items() for row in rows}


def _references(rows):
    """Return the source, the column and the target of each reference."""
    return {
        (uuid, column, target)
        for uuid, (_table, row) in rows.items()
        for column, value in row.items()
        if not column.startswith("_")
        for target in rows
        if target in str(value)
    }


def _remove_each_table(bench):
    db = bench.db
    tested = 0
    for entity in MODULES:
        if entity.database == db.database and entity.table in db.schema["tables"]:
            _remove(bench, entity)
            tested += 1
    return tested


def _remove(bench, entity: Entity):
    db = bench.db
    db.wipe(init=False)
    family = Family(db.schema, entity.table)
    uuid = db.transact(*family.operations)[0]["uuid"][1]
    module = entity.table.lower()
    options = {"state": "absent"} if entity.singleton else {"state": "absent", "uuid": uuid}
    if entity.table in ("Connection", "SSL") and db.database == "OVN_IC_Northbound":
        options["database"] = "ic_nb"
    before = _rows(db)

    predicted = bench.module(module, options, check=True, warnings=True)["diff"]
    assert bench.module(module, options, warnings=True)["diff"] == predicted

    after = _rows(db)
    shown = predicted["before"]
    gone = before.keys() - after.keys() - {uuid}
    listed = Counter({table: len(labels) for table, labels in shown.get("dependent_rows", {}).items()})
    for child in entity.children:
        if shown.get(child.option):
            listed[child.entity.table] += 1
    assert listed == Counter(before[row][0] for row in gone), entity.table
    for table, row in (before[row] for row in gone):
        assert str(row.get("name") if isinstance(row.get("name"), str) else "") in str(shown), table

    parents = {(parent.table, parent.column) for parent in entity.parents}
    attachments = {(attachment.table, attachment.column) for attachment in entity.attachments}
    options_of_row = {(entity.table, column.name) for column in entity.columns}
    lost = Counter()
    for source, column, target in _references(before) - _references(after):
        place = (before[source][0], column)
        is_from_row = source == uuid and target in after and place not in options_of_row
        is_from_remaining_row = source in after and not (target == uuid and place in parents | attachments)
        if is_from_row or is_from_remaining_row:
            lost[place] += 1
    references = shown.get("references", [])
    assert len(references) == lost.total(), (entity.table, references)
    for (table, column), count in lost.items():
        assert sum(f" in {column} of {table} " in text for text in references) == count, (entity.table, references)


def test_each_northbound_table(bench):
    assert _remove_each_table(bench) >= 20


def test_each_interconnection_table(ic_bench):
    assert _remove_each_table(ic_bench) >= 1


def test_switch(bench):
    bench.both(
        "ls-add web",
        "lsp-add web web-1",
        "pg-add servers web-1",
        "lb-add www 10.9.0.1:80 10.1.0.11:80",
        "ls-lb-add web www",
        "--name=ssh acl-add web to-lport 10 tcp.dst==22 allow",
    )
    shown = bench.module("logical_switch", {"name": "web", "state": "absent"}, check=True)["diff"]["before"]
    assert shown["dependent_rows"] == {
        "ACL": ["ssh: to-lport 10 'tcp.dst==22' allow"],
        "Logical_Switch_Port": ["web-1"],
    }
    assert shown["references"] == ["web-1 in ports of Port_Group servers", "www in load_balancer of Logical_Switch web"]


def test_long_lists_are_counted(bench):
    ports = [{"name": f"port-{number:03}"} for number in range(250)]
    document = {
        "logical_switches": [{"name": "web", "ports": ports}],
        "port_groups": [{"name": "servers", "ports": [port["name"] for port in ports]}],
    }
    bench.module("topology", {"document": document})
    shown = bench.module("logical_switch", {"name": "web", "state": "absent"})["diff"]["before"]
    names = [port["name"] for port in ports[:20]]
    assert shown["dependent_rows"]["Logical_Switch_Port"] == [*names, "and 230 more, 250 in total"]
    assert shown["references"][20:] == ["and 230 more, 250 in total"]


def test_row_with_a_second_parent_stays(bench):
    bench.both("ls-add web", "pg-add servers", "acl-add web to-lport 10 ip4 drop", "add Port_Group servers acls {ACL}")
    shown = bench.module("logical_switch", {"name": "web", "state": "absent"})["diff"]["before"]
    assert "dependent_rows" not in shown
    assert shown["references"] == ["to-lport 10 'ip4' drop in acls of Logical_Switch web"]
    assert len(bench.db.rows("ACL")) == 1


@pytest.mark.parametrize("change", [{"columns": {"ports": []}}, {"state": "absent"}])
def test_row_module(bench, change):
    bench.both("ls-add web", "lsp-add web web-1", "pg-add servers web-1")
    result = bench.module("row", {"table": "Logical_Switch", "where": {"name": "web"}, **change})
    assert result["diff"]["before"]["dependent_rows"] == {"Logical_Switch_Port": ["web-1"]}
    assert result["diff"]["before"]["references"] == ["web-1 in ports of Port_Group servers"]
