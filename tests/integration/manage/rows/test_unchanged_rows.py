# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A task never refuses a row that it does not change, whatever other programs have written there."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import ROOTS, Kind
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.declare import Column
from ansible_collections.northbound.ovn.tests.support.generators.rows import RowFactory, Type, type_of
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import warning_texts
from ansible_collections.northbound.ovn.tests.support.samples.referenced_rows import build
from ansible_collections.northbound.ovn.tests.support.samples.refusals import DOCUMENTS, KEPT, OF_CHANGES, rules
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from ansible_collections.northbound.ovn.tests.support.stored_rows import store

Document = dict[str, Any]
OLD = "7.0.0"
PROBLEM = "the existing row already has this problem"
# No column has a check that accepts all of them.
TEXTS = ['a "b" \\', "-1"]


def _atom(base: dict[str, Any], text: str) -> Any:
    if "enum" in base:
        return base["enum"][1][-1] if isinstance(base["enum"], list) else base["enum"]
    least, most = base.get("minInteger", -(2**63)), base.get("maxInteger", 2**63 - 1)
    return {"string": text, "boolean": True, "real": 1.5, "integer": most if len(text) % 2 else least}[base["type"]]


def _strange(type_: Type, column: Column | None, text: str) -> Any:
    """Return a value that the schema allows, in the form of the protocol."""
    if not type_.is_map:
        return ["set", [_atom(type_.key, text)]] if type_.is_set or type_.is_optional else _atom(type_.key, text)
    keys = [_atom(type_.key, text)]
    if column and type_.key["type"] == "string" and "enum" not in type_.key:
        keys = list(dict.fromkeys([*(key for key in column.keys if not key.endswith("*")), *keys]))
    return ["map", [[key, _atom(type_.value or {}, text)] for key in keys]]


def _fill(db: Ovsdb, text: str) -> None:
    """Create a row in each table, with the text in all columns that are not unique."""
    db.wipe()
    entities = {}
    for root in ROOTS.values():
        entities[root.entity.table] = root.entity
        for branch in root.branches.values():
            entities[branch.kind.entity.table] = branch.kind.entity
    factory = RowFactory(db)
    for table, entity in entities.items():
        if table not in db.schema["tables"]:
            continue
        uuid = db.row(table)["_uuid"][1] if table == "NB_Global" else factory.create_row(table)
        declared = {column.name: column for column in entity.columns if not column.key}
        row = {name: _strange(type_of(db, table, name), declared.get(name), text) for name in _free_columns(db, table)}
        db.transact({"op": "update", "table": table, "where": [["_uuid", "==", ["uuid", uuid]]], "row": row})


def _free_columns(db: Ovsdb, table: str) -> Iterator[str]:
    """Return the stored columns that can be changed, and are neither references nor unique."""
    schema = db.schema["tables"][table]
    for name, column in schema["columns"].items():
        is_unique = any(name in index for index in schema.get("indexes", []))
        can_change = column.get("mutable", True) and not column.get("ephemeral")
        if can_change and not is_unique and not type_of(db, table, name).target:
            yield name


def _double(db: Ovsdb) -> None:
    """Put a copy of each row without unique values beside it."""
    schema = db.schema["tables"]
    for kind in ROOTS.values():
        table = kind.entity.table
        for branch in kind.branches.values():
            child_table = branch.kind.entity.table
            if branch.column not in schema.get(table, {}).get("columns", {}):
                continue
            if not schema[child_table].get("indexes") and type_of(db, table, branch.column).most != 1:
                _double_children(db, table, branch.column, child_table)


def _double_children(db: Ovsdb, table: str, column: str, child_table: str) -> None:
    children = {child["_uuid"][1]: child for child in db.rows(child_table)}
    for parent in db.rows(table):
        for uuid in children.keys() & _members(parent[column]):
            copy = {name: value for name, value in children[uuid].items() if name not in ("_uuid", "_version")}
            db.transact(
                {"op": "insert", "table": child_table, "row": copy, "uuid-name": "copy"},
                {
                    "op": "mutate",
                    "table": table,
                    "where": [["_uuid", "==", parent["_uuid"]]],
                    "mutations": [[column, "insert", ["named-uuid", "copy"]]],
                },
            )


def _members(value: Any) -> list[str]:
    return [value[1]] if value[0] == "uuid" else [member for _kind, member in value[1]]


def _tasks(document: Document) -> Iterator[tuple[str, Document]]:
    """Return the modules that manage the rows of a document, with their options."""
    for name, kind in ROOTS.items():
        if name not in document:
            continue
        rows = [document[name]] if kind.entity.singleton else document[name]
        for row in rows:
            yield kind.entity.table.lower(), _options(kind, row)
            yield from _tasks_of_children(kind, row)


def _tasks_of_children(kind: Kind, row: Document) -> Iterator[tuple[str, Document]]:
    for branch in kind.branches.values():
        if branch.parent:
            parent = {branch.parent.option: row.get("uuid", row.get("name"))}
            for child in row.get(branch.option, []):
                yield branch.kind.entity.table.lower(), {**_options(branch.kind, child), **parent}


def _options(kind: Kind, row: Document) -> Document:
    """Return the options that the module of a row accepts: Ansible itself checks their choices."""
    spec = kind.entity.argument_spec()
    spec.pop("dynamic_addresses", None)  # only documents have it
    return {
        option: value
        for option, value in row.items()
        if option == "uuid" or (option in spec and _is_choice(spec[option], value))
    }


def _is_choice(spec: dict[str, Any], value: Any) -> bool:
    inner = spec.get("options", {})
    rows = value if isinstance(value, list) else [value]
    if inner:
        return all(_is_choice(inner[option], item) for row in rows for option, item in row.items())
    return "choices" not in spec or set(rows) <= set(spec["choices"])


def _accepts_itself(bench: Bench) -> list[str]:
    """Apply the content of the database again, as a document and with the module of each row, and return the
    warnings.
    """
    stamp = bench.db.stamp()
    document = bench.export()
    results = [bench.module("topology", {"document": document}, warnings=True)]
    results += [bench.module(name, options, warnings=True) for name, options in _tasks(document)]
    for result in results:
        assert result["changed"] is False, result["diff"]
    assert bench.db.stamp() == stamp
    return [text for result in results for text in warning_texts(result)]


@pytest.mark.slow
@pytest.mark.parametrize("text", TEXTS)
def test_strange_values_remain(bench: Bench, text: str) -> None:
    _fill(bench.db, text)
    assert PROBLEM in str(_accepts_itself(bench))
    _double(bench.db)
    document = bench.export()
    assert bench.module("topology", {"document": document}, warnings=True)["changed"] is False


def test_matches_of_another_release_remain(bench: Bench) -> None:
    """An upgrade leaves matches with fields that the new release does not have."""
    field = "nd_ns_mcast" if bench.db.schema["version"] == OLD else "ct_label.blocked"
    rule = {"direction": "to-lport", "priority": 1, "match": f'{field} || inport == "{field}"', "action": "drop"}
    document = {"logical_switches": [{"name": "app", "acls": [rule]}]}
    build(bench.db)
    bench.refused("topology", {"document": document}, "logical_switches[0].acls[0].match: ", f"the field {field} ")
    store(bench.db, document)
    _accepts_itself(bench)
    bench.refused(
        "topology",
        {"document": {"logical_switches": [{"name": "app", "acls": [{**rule, "priority": 2}]}]}},
        f"the field {field} ",
    )


def test_any_row_remains(bench: Bench) -> None:
    """The module row has no options of its own for a table, but also refuses a BFD session without a port, with which
    some releases crash.
    """
    build(bench.db)
    session = {"logical_port": "gone", "dst_ip": "192.0.2.7"}
    store(bench.db, {"bfd": [session]})
    result = bench.module("row", {"table": "BFD", "where": session}, warnings=True)
    assert result["changed"] is False
    assert result["row"]["dst_ip"] == "192.0.2.7"


@pytest.mark.slow
@pytest.mark.also_on_sid
def test_refused_rows_remain(bench: Bench) -> None:
    """Each refused document is accepted if the database already contains its rows."""
    refused = []
    for document in DOCUMENTS:
        build(bench.db)
        result = bench.module("topology", {"document": document}, fails=None, warnings=True)
        refused.append(result.get("msg", ""))
        if not result.get("failed") or "needs OVN" in result["msg"]:  # only other releases refuse it
            continue
        try:
            store(bench.db, document)
        except RuntimeError as error:
            if "constraint violation" not in str(error):
                raise
            continue  # no database can contain it
        for name, options in [("topology", {"document": document}), *_tasks(document)]:
            result = bench.module(name, options, warnings=True)
            assert result["changed"] is False, (document, result["diff"])
            if name == "topology" and not any(words in refused[-1] for words in KEPT):
                assert "already" in str(warning_texts(result)), (document, result)
    if bench.has("26.03"):  # older releases lack the columns of some rules
        text = "\n".join(refused)
        missing = [f"{place}: {pattern.pattern}" for place, pattern in rules() if not pattern.search(text)]
        missing = [rule for rule in missing if not any(re.escape(known) in rule for known in OF_CHANGES)]
        assert not missing, "add a document to tests/support/samples/refusals.py for each of these rules"
