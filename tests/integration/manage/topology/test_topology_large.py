# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documents so large that whole tables are read must give the same result as small ones, whose rows are read
individually.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.planner import snapshot
from ansible_collections.northbound.ovn.tests.integration.manage.topology import test_topology as small
from ansible_collections.northbound.ovn.tests.support.steps import Bench

AS_SMALL = [
    test
    for name, test in vars(small).items()
    if name.startswith("test_") and list(inspect.signature(test).parameters) == ["bench"]
]


@pytest.fixture(autouse=True)
def _large(monkeypatch: pytest.MonkeyPatch) -> None:
    """Lower the limits, so that one row counts as many."""
    monkeypatch.setattr(snapshot, "MANY_NAMES", 0)
    monkeypatch.setattr(snapshot, "MANY_UUIDS", 0)


@pytest.mark.parametrize("test", AS_SMALL, ids=lambda test: test.__name__.removeprefix("test_"))
@pytest.mark.slow
def test_same_result_as_small_documents(bench: Bench, test: Callable[[Bench], None]) -> None:
    test(bench)


@pytest.mark.parametrize("test", AS_SMALL, ids=lambda test: test.__name__.removeprefix("test_"))
@pytest.mark.slow
def test_same_result_without_whole_tables(
    bench: Bench, monkeypatch: pytest.MonkeyPatch, test: Callable[[Bench], None]
) -> None:
    """In a document of medium size, the rows below parents come from the search for the owner's rows."""
    monkeypatch.setattr(snapshot, "MANY_UUIDS", 1000)
    test(bench)


@pytest.mark.parametrize("many_uuids", [1, 1000], ids=["whole_table", "rows_of_owner"])
def test_rows_created_after_their_table_was_read(
    bench: Bench, monkeypatch: pytest.MonkeyPatch, many_uuids: int
) -> None:
    """Another client creates a port of the document, and one of the owner, between the reading of the ports and of
    their switch.
    """
    monkeypatch.setattr(snapshot, "MANY_UUIDS", many_uuids)
    document: dict[str, Any] = {"logical_switches": [{"name": "web", "ports": [{"name": "web-1"}]}]}
    args = {"document": document, "owner": "shop", "prune": True}
    bench.module("topology", args)
    document["logical_switches"][0]["ports"].append({"name": "web-2"})
    locate = snapshot.Snapshot.locate
    mark = 'external_ids:"northbound.ovn:owner"=shop'

    def with_concurrent_write(self: snapshot.Snapshot, *rest: Any) -> None:
        monkeypatch.setattr(snapshot.Snapshot, "locate", locate)
        for name in ("web-2", "web-3"):
            bench.db.ctl("lsp-add", "web", name, "--", "set", "Logical_Switch_Port", name, mark)
        locate(self, *rest)

    monkeypatch.setattr(snapshot.Snapshot, "locate", with_concurrent_write)
    bench.module("topology", args)
    assert {row["name"] for row in bench.db.rows("Logical_Switch_Port")} == {"web-1", "web-2", "web-3"}
    assert bench.module("topology", args)["counts"]["removed"] == {"Logical_Switch_Port": 1}
