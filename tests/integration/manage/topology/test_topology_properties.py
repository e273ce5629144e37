# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random documents on a real server.

The result equals the prediction of check mode. A second run changes nothing, in any order of the lists. An export
changes nothing in its own database, and creates an equal one elsewhere. With prune, the result does not depend on
earlier documents; with exact, not on changes by hand either, and a backup restores the earlier state. Rejected
documents have a message and change nothing.
"""

from __future__ import annotations

import copy
import random
import re
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.apply import (
    TopologyOutcome,
    apply_topology,
)
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import BY_TABLE
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.nodes import Problems, nodes
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.export.document import export
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.options import Ownership
from ansible_collections.northbound.ovn.tests.support.dump import canonical
from ansible_collections.northbound.ovn.tests.support.generators.documents import (
    PLACES,
    Document,
    changed,
    has,
    paths_in,
    replaced,
    shuffled,
    with_random_rows,
)
from ansible_collections.northbound.ovn.tests.support.generators.options import TEXT
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities
from ansible_collections.northbound.ovn.tests.support.rpc import Row
from ansible_collections.northbound.ovn.tests.support.samples.referenced_rows import build
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.generated
NOBODY = Ownership()
COMMON_PLACES = ("logical_switches.ports", "logical_routers.nat", "port_groups.acls", "load_balancers")
each_place = pytest.mark.parametrize("place", PLACES)


def _some(cases: Callable[[st.DataObject], None], share: int = 10) -> None:
    """Run a test with generated data; the profile says how often."""

    settings(max_examples=max(3, settings.default.max_examples // share), database=None)(given(data=st.data())(cases))()


_CLIENTS: dict[str, Client] = {}


def _client(db: Ovsdb) -> Client:
    """Return one client for all cases, since reading the schema takes longer than a case."""
    return _CLIENTS.setdefault(db.unix, db.client())


def _export(db: Ovsdb, owner: str | None = None) -> Document:
    return export(_client(db), owner)


def _network(db: Ovsdb) -> Document:
    build(db)
    return _export(db)


def _run(db: Ovsdb, document: Document, ownership: Ownership = NOBODY, check: bool = False) -> TopologyOutcome:
    problems = Problems()
    found = nodes(document, problems)
    problems.raise_if_any()
    return apply_topology(_client(db), found, ownership, check=check)


def _apply(db: Ovsdb, document: Document, ownership: Ownership = NOBODY) -> TopologyOutcome | None:
    """Apply a document and compare the result with check mode; `None` if it was refused."""
    before, stamp = copy.deepcopy(document), db.stamp()
    try:
        predicted = _run(db, document, ownership, check=True)
    except InvalidValue as error:
        assert db.stamp() == stamp
        with pytest.raises(InvalidValue, match=re.escape(error.message)):
            _run(db, document, ownership)
        assert db.stamp() == stamp
        return None
    assert db.stamp() == stamp
    done = _run(db, document, ownership)
    assert (done.changes, done.diff()) == (predicted.changes, predicted.diff())
    stamp = db.stamp()
    assert _run(db, document, ownership).changes == []
    assert db.stamp() == stamp
    assert document == before, "the module does not change its input"
    return done


@pytest.mark.nightly
@each_place
def test_any_document_round_trips(bench: Bench, place: str) -> None:
    db, seen = bench.db, Counter[bool]()
    if not has(place, db.schema):
        _refused_by_release(db, place)
        return
    network = _network(db)

    def cases(data: st.DataObject) -> None:
        for dummy in range(3):
            document = with_random_rows(data, network, db.schema, place)
            db.wipe()
            done = _apply(db, document)
            seen[done is not None] += 1
            if done:
                break
        else:
            return
        stamp = db.stamp()
        assert _run(db, shuffled(document, random.Random(data.draw(st.integers(0, 99))))).changes == []
        exported, there = _export(db), db.canonical()
        assert _run(db, exported).changes == []
        assert db.stamp() == stamp
        db.wipe()
        assert _apply(db, exported)
        assert db.canonical() == there
        assert _export(db) == exported

    _some(cases)
    assert 9 * seen[True] >= seen.total(), f"{seen}: enough of the random documents must be accepted"


def _refused_by_release(db: Ovsdb, place: str) -> None:
    _kind, branch = PLACES[place]
    who = {"uuid": "00000000-0000-4000-8000-000000000001"}
    document = {place.partition(".")[0]: [{**who, branch.option: [who]} if branch else who]}
    with pytest.raises(InvalidValue, match=r"needs OVN .* or newer"):
        _run(db, document)


@pytest.mark.nightly
@each_place
def test_pruned_document_equals_a_new_one(bench: Bench, place: str) -> None:
    db, seen = bench.db, Counter[bool]()
    if not has(place, db.schema):
        return
    network = _network(db)
    ownership = Ownership("shop", prune=True)

    def versions(data: st.DataObject) -> tuple[Document, Document] | None:
        """Generate a document and a later version. The server accepts both."""
        for dummy in range(3):
            first = with_random_rows(data, network, db.schema, place)
            second = changed(data, first, db.schema)
            taken = True
            for document in (first, second):
                db.wipe()
                _foreign(db)
                taken = taken and _apply(db, document, ownership) is not None
            seen[taken] += 1
            if taken:
                return first, second
        return None

    def cases(data: st.DataObject) -> None:
        found = versions(data)
        if found is None:
            return
        first, second = found
        alone = _meaning(db)
        exported = _export(db, "shop")
        assert _run(db, exported, ownership).changes == [], "the export of an owner contains all its rows"
        db.wipe()
        _foreign(db)
        _run(db, first, ownership)
        assert _apply(db, second, ownership) is not None
        assert _meaning(db) == alone
        db.wipe()
        _foreign(db)
        others = db.canonical()
        assert _apply(db, second, ownership)
        assert _apply(db, {}, ownership)
        assert db.canonical() == others, "rows of others remain, and no other row is left"

    _some(cases)
    assert 9 * seen[True] >= seen.total(), f"{seen}: enough of the random documents must be accepted"


@pytest.mark.slow
@pytest.mark.parametrize(
    "place", [pytest.param(place, marks=() if place in COMMON_PLACES else pytest.mark.nightly) for place in PLACES]
)
def test_exact_document_and_backup_give_the_old_network(bench: Bench, directory: Path, place: str) -> None:
    db, seen = bench.db, Counter[bool]()
    if not has(place, db.schema):
        return
    network = _network(db)
    exact = {
        "owner": "shop",
        "exact": True,
        "prune_limit": "100%",
        "backup": True,
        "backup_dir": str(directory),
        "check_match": False,
    }

    def run(fails: str | None = "", check: bool = False, **options: Any) -> dict[str, Any]:
        return bench.module("topology", {**exact, **options}, check=check, fails=fails, warnings=True)

    def exports() -> tuple[Document, Document]:
        return _export(db, "shop"), _export(db, "other")

    def fresh(document: Document) -> tuple[Document, Document] | None:
        db.wipe()
        _foreign(db)
        return None if run(None, document=document).get("failed") else exports()

    def cases(data: st.DataObject) -> None:
        first = with_random_rows(data, network, db.schema, place)
        second = changed(
            data,
            data.draw(st.sampled_from([first, with_random_rows(data, network, db.schema, place)])),
            db.schema,
            inline=True,
        )
        after, alone = fresh(second), fresh(first)
        seen[bool(after and alone)] += 1
        if not after or not alone:
            return
        later = run(document=second)
        assert exports() == after
        assert not run(document=second)["changed"]
        _change_by_hand(data, db)
        if later["changed"]:
            restored = run(src=later["backup_file"])
            assert exports() == alone, restored
            assert not run(document=first)["changed"]
        run(document=second)
        _change_by_hand(data, db)
        reverted = run(document=first, digest=run(check=True, document=first)["digest"])
        assert exports() == alone, reverted
        assert not run(document=first)["changed"]

    _some(cases, share=20)
    assert seen[True], f"{seen}: some of the random documents must be accepted"


def _change_by_hand(data: st.DataObject, db: Ovsdb) -> None:
    """Remove rows of the owner, and empty their columns or copy them from one row to another.

    The server refuses some of this.
    """
    tables = {
        table: [row for row in rows if "other" not in str(row) and "their" not in str(row)]
        for table, rows in db.tables().items()
    }
    for table in data.draw(
        st.lists(
            st.sampled_from(sorted(table for table, rows in tables.items() if rows and table in BY_TABLE)), max_size=4
        )
    ):
        kind = BY_TABLE[table]
        rows = sorted(
            tables[table],
            key=lambda row: str([row.get(option) for option in kind.entity.identity if not kind.options[option].ref]),
        )
        names = sorted(
            {column.name for column in kind.entity.columns} & rows[0].keys() - {"external_ids", "dynamic_addresses"}
        )
        if table == "NB_Global" or not (kind.has_owner or kind.inline):
            continue
        row, other, name = (data.draw(st.sampled_from(some)) for some in (rows, rows, names))
        where = {"table": table, "where": [["_uuid", "==", row["_uuid"]]]}
        other = row if name == "name" else other  # a document cannot tell two switches of one name apart
        is_map = isinstance(row[name], list) and row[name][0] == "map"
        value = data.draw(
            st.sampled_from([["map", []], ["map", [["by", "hand"]]]] if is_map else [["set", []], other[name], True, 7])
        )
        with suppress(RuntimeError):
            db.transact(
                data.draw(st.sampled_from([{"op": "update", **where, "row": {name: value}}, {"op": "delete", **where}]))
            )


def _meaning(db: Ovsdb) -> dict[str, list[Row]]:
    """Return the content with the meaning of empty columns, so that equivalent databases are equal."""
    tables = db.tables()
    for entity in entities():
        for column in entity.columns:
            if column.empty is None or column.key:
                continue
            for row in tables.get(entity.table, []):
                if row.get(column.name) == ["set", []]:
                    row[column.name] = column.empty
    return canonical(db.schema, tables)


def _foreign(db: Ovsdb) -> None:
    """Create rows of another owner, and rows without an owner."""
    db.transact(
        {"op": "insert", "table": "Logical_Switch_Port", "uuid-name": "port", "row": {"name": "theirs-1"}},
        {
            "op": "insert",
            "table": "ACL",
            "uuid-name": "acl",
            "row": {"direction": "to-lport", "priority": 1, "match": "ip4", "action": "drop"},
        },
        {
            "op": "insert",
            "table": "Logical_Switch",
            "row": {"name": "theirs", "ports": ["named-uuid", "port"], "acls": ["named-uuid", "acl"]},
        },
        {
            "op": "insert",
            "table": "Logical_Router",
            "row": {"name": "their-router", "external_ids": ["map", [["northbound.ovn:owner", "other"]]]},
        },
    )


GARBAGE = st.recursive(
    st.none()
    | st.booleans()
    | st.integers()
    | st.floats()
    | TEXT
    | st.sampled_from(["-", "[]", "10.0.0.300", "::g", "a b", "^x", "\n", '"', "0", "\0"]),
    lambda inner: (
        st.lists(inner, max_size=3)
        | st.dictionaries(TEXT | st.sampled_from(["name", "uuid", "ports", "options"]), inner, max_size=3)
    ),
    max_leaves=6,
)


@pytest.mark.slow
def test_random_values_are_written_or_refused(bench: Bench) -> None:
    db = bench.db
    network = _network(db)
    places = [place for place in PLACES if has(place, db.schema)]

    def cases(data: st.DataObject) -> None:
        document = with_random_rows(data, network, db.schema, data.draw(st.sampled_from(places)))
        for dummy in range(data.draw(st.integers(1, 2))):
            path = data.draw(st.sampled_from(list(paths_in(document))))
            document = replaced(document, path, data.draw(GARBAGE))
        db.wipe()
        stamp = db.stamp()
        result = bench.module(
            "topology", {"document": document, "owner": "shop", "prune": True}, fails=None, warnings=True
        )
        if result.get("failed"):
            assert result["msg"]
            assert "Traceback" not in result["msg"]
            assert db.stamp() == stamp, result
        else:
            assert (
                bench.module("topology", {"document": document, "owner": "shop", "prune": True}, warnings=True)[
                    "changed"
                ]
                is False
            )

    _some(cases, share=1)
