# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module row with random values for all columns of all schemas: the row is written and found again, and a second
run changes nothing.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import TaskError
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._manage.any_table.desired import RowOptions, desired_row
from ansible_collections.northbound.ovn.plugins.module_utils._manage.any_table.query import query
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows.apply import RowResult, apply
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows.desired import Desired
from ansible_collections.northbound.ovn.tests.support.generators.rows import RowFactory, parent_columns, type_of, values
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import oldest_and_newest, schemas
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

SCHEMAS = [path for name in ("ovn-nb", "ovn-sb", "ovn-ic-nb", "ovn-ic-sb") for path in oldest_and_newest(name)]
SCHEMAS += [schemas(name)[0] for name in ("vswitch", "vtep")]
# Types that no schema of OVN and Open vSwitch has: maps with uuids as keys, and real numbers.
ATOMS = ("integer", "real", "boolean", "string", "uuid")
EVERYTHING: dict[str, Any] = {
    "name": "Everything",
    "version": "1.0.0",
    "tables": {
        "Thing": {
            "isRoot": True,
            "columns": {
                **{f"one_{atom}": {"type": atom} for atom in ATOMS},
                **{f"optional_{atom}": {"type": {"key": atom, "min": 0}} for atom in ATOMS},
                **{f"set_{atom}": {"type": {"key": atom, "min": 0, "max": "unlimited"}} for atom in ATOMS},
                **{
                    f"map_{a}_{b}": {"type": {"key": a, "value": b, "min": 0, "max": "unlimited"}}
                    for a in ATOMS
                    for b in ATOMS
                },
            },
        }
    },
}


def _id(path: Path) -> str:
    schema = json.loads(path.read_text())
    return f"{schema['name']}-{schema['version']}"


@pytest.fixture(scope="module", params=SCHEMAS, ids=_id, name="db")
def _db(request: pytest.FixtureRequest, session_directory: Path) -> Iterator[Ovsdb]:
    server = Ovsdb(session_directory, request.param)
    yield server
    server.stop()


def _writable(db: Ovsdb, table: str) -> list[str]:
    """Return the columns that can have any value. They are neither immutable nor part of the identity."""
    content = db.schema["tables"][table]
    indexed = {name for index in content.get("indexes", []) for name in index}
    return [name for name, column in content["columns"].items() if name not in indexed and column.get("mutable", True)]


def _cases(db: Ovsdb, garden: RowFactory, table: str) -> st.SearchStrategy[dict[str, Any]]:
    """Generate values for some columns. Each referenced root table has two rows."""
    strategies = {}
    for column in _writable(db, table):
        type_ = type_of(db, table, column)
        if type_.target and not db.schema["tables"][type_.target].get("isRoot"):
            continue  # this column contains the rows of another table; test_row.py covers these
        targets = [garden.create_row(type_.target) for dummy in range(2)] if type_.target else []
        strategies[column] = values(type_, targets)
    return st.fixed_dictionaries({}, optional=strategies)


def _set(client: Client, db: Ovsdb, table: str, uuid: str, columns: dict[str, Any]) -> RowResult:
    wanted = desired_row(client, RowOptions(table, uuid=uuid, columns=columns, overrule=True), True)
    assert wanted is not None
    stamp = db.stamp()
    predicted = apply(client, wanted, check=True)
    assert db.stamp() == stamp
    done = apply(client, wanted)
    assert (done.changed, done.before, done.after, done.row) == (
        predicted.changed,
        predicted.before,
        predicted.after,
        predicted.row,
    )
    return done


def _round_trip(
    db: Ovsdb, table: str, uuid: str, cases: st.SearchStrategy[dict[str, Any]], data: st.DataObject
) -> None:
    with closing(db.client()) as client:
        for dummy in range(2):
            columns = data.draw(cases)
            before = query(client, {table: {"conditions": [["_uuid", "==", uuid]]}})[table][0]
            done = _set(client, db, table, uuid, columns)
            (row,) = query(client, {table: {"conditions": [["_uuid", "==", uuid]]}})[table]
            assert done.changed is (row != before)
            assert done.row is not None
            assert _plain(db, table, done.row) == _plain(db, table, row), (
                "the result equals the content of the database"
            )
            for column, value in columns.items():
                _holds(db, table, column, before, row, value)
            assert {name: row[name] for name in row if name not in columns} == {
                name: before[name] for name in row if name not in columns
            }
            stamp = db.stamp()
            assert _set(client, db, table, uuid, columns).changed is False
            assert db.stamp() == stamp


def _plain(db: Ovsdb, table: str, row: dict[str, Any]) -> dict[str, Any]:
    """Return a row without its references and its parent, which the result shows by name."""
    return {
        name: value
        for name, value in row.items()
        if name in db.schema["tables"][table]["columns"] and not type_of(db, table, name).target
    }


def _holds(db: Ovsdb, table: str, column: str, before: dict[str, Any], row: dict[str, Any], value: Any) -> None:
    type_ = type_of(db, table, column)
    if type_.is_map:
        convert = {"integer": int, "real": float, "boolean": lambda text: text == "True"}.get(type_.key["type"], str)
        wanted = {convert(key): item for key, item in value.items()}
        assert row[column] == ({**before[column], **wanted} if value else {}), column
    elif type_.is_set:
        assert row[column] == sorted(value), column
    else:
        assert row[column] == (None if type_.is_optional and value == "" else value), column


def _some(db: Ovsdb, garden: RowFactory, table: str, uuid: str, examples: int) -> None:
    cases = _cases(db, garden, table)

    @settings(
        max_examples=examples,
        deadline=None,
        suppress_health_check=[*settings.default.suppress_health_check, HealthCheck.function_scoped_fixture],
        database=None,
    )
    @given(data=st.data())
    def case(data: st.DataObject) -> None:
        _round_trip(db, table, uuid, cases, data)

    case()


@pytest.mark.nightly
@pytest.mark.generated
def test_any_values_round_trip(db: Ovsdb) -> None:
    db.wipe()
    alone, garden = [], RowFactory(db)
    for table, content in db.schema["tables"].items():
        if content.get("isRoot") or parent_columns(db, table):
            uuid = (
                db.row(table)["_uuid"][1]
                if content.get("maxRows") == 1 and db.rows(table)
                else garden.create_row(table)
            )
            _some(db, garden, table, uuid, examples=4)
        else:
            alone.append(table)
    assert alone == (["Physical_Locator_Set", "Physical_Locator"] if db.database == "hardware_vtep" else []), (
        "every table is tested"
    )


@pytest.mark.nightly
def test_every_type_round_trips(directory: Path) -> None:
    path = directory / "everything.ovsschema"
    path.write_text(json.dumps(EVERYTHING))
    db = Ovsdb(directory, path)
    try:
        _some(db, RowFactory(db), "Thing", db.insert("Thing", {}), examples=150)
    finally:
        db.stop()


GARBAGE = st.recursive(
    st.none()
    | st.booleans()
    | st.integers()
    | st.floats()
    | st.text(max_size=4)
    | st.sampled_from(["-", "0", "true", "geneve 192.0.2.1", "\ud800"]),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=4), inner, max_size=3),
    max_leaves=5,
)


def _attempt(client: Client, wanted: RowOptions) -> tuple[Desired | None, str]:
    """Write a row, and return it, or the code of the error."""
    try:
        row = desired_row(client, wanted, True)
        assert row is not None
        apply(client, row)
    except TaskError as error:
        return None, error.code
    return row, ""


@pytest.mark.nightly
@pytest.mark.generated
def test_random_values_are_written_or_refused(db: Ovsdb) -> None:
    db.wipe()
    tables = st.sampled_from(sorted(db.schema["tables"]))

    @settings(
        max_examples=120,
        deadline=None,
        suppress_health_check=[*settings.default.suppress_health_check, HealthCheck.function_scoped_fixture],
        database=None,
    )
    @given(data=st.data())
    def case(data: st.DataObject) -> None:
        table = data.draw(tables)
        columns = st.dictionaries(st.sampled_from(sorted(db.schema["tables"][table]["columns"])), GARBAGE, max_size=3)
        wanted = RowOptions(table, where=data.draw(st.none() | columns), columns=data.draw(columns), overrule=True)
        stamp = db.stamp()
        with closing(db.client()) as client:
            taken, error = _attempt(client, wanted)
            if taken:
                assert apply(client, taken).changed is False
            else:
                assert error not in (
                    "timeout",
                    "connect_failed",
                    "connection_lost",
                    "ovsdb_error",
                    "transaction_failed",
                ), wanted
                assert db.stamp() == stamp

    case()
