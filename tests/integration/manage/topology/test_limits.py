# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documents beyond every limit end with a message, and a module's own work ends with its timeout."""

from __future__ import annotations

import time
from functools import reduce
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows import typed
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.nodes import Problems, nodes
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT


def _nested(depth: int) -> Any:
    return reduce(lambda inner, _number: {"x": inner}, range(depth), {})


@pytest.mark.parametrize("depth", [100, 300])
def test_nested_values(nb: Ovsdb, depth: int) -> None:
    for name, options in (
        ("topology", {"document": {"logical_switches": [{"name": "web", "external_ids": _nested(depth)}]}}),
        ("logical_switch", {"name": "web", "external_ids": _nested(depth)}),
        ("row", {"table": "Logical_Switch", "where": {"name": "web"}, "columns": {"external_ids": _nested(depth)}}),
    ):
        result = run_module(name, {"remotes": nb.remotes, **options}, fails=None)
        assert result.get("failed"), result
        assert "external_ids" in result["msg"] or "inside each other" in result["msg"], result


def test_many_errors() -> None:
    """The message has the first errors and the number of the others.

    Only the first ones suggest a name, which takes long.
    """
    problems = Problems()
    nodes(
        {"logical_switches": [{"name": f"s{number}", f"prts{number}": "x" * 9999} for number in range(30_000)]},
        problems,
    )
    with pytest.raises(
        InvalidValue, match=r"^30,000 errors in the document: .*did you mean ports\?.*; and 29,950 more$"
    ) as caught:
        problems.raise_if_any()
    assert len(str(caught.value.details)) < 200_000


def test_long_values_in_errors() -> None:
    problems = Problems()
    nodes({"logical_switches": [{"name": "web", "ports": [{"name": "web-1", "type": ["x" * 10**6]}]}]}, problems)
    with pytest.raises(
        InvalidValue, match=r"^1 error in the document: logical_switches\[0\]\.ports\[0\]\.type: .* \.\.\. .*"
    ) as caught:
        problems.raise_if_any()
    assert len(caught.value.message) < 1100


def test_too_many_rows_and_elements(monkeypatch: pytest.MonkeyPatch, nb: Ovsdb) -> None:
    monkeypatch.setattr(f"{nodes.__module__}.MOST_ROWS", 5)
    monkeypatch.setattr(typed, "MOST_ELEMENTS", 3)
    ports = [{"name": f"web-{number}"} for number in range(5)]
    with pytest.raises(InvalidValue, match="more than 5 rows; divide it"):
        nodes({"logical_switches": [{"name": "web", "ports": ports}]}, Problems())
    addresses = [f"10.0.0.{number}" for number in range(4)]
    for name, options in (
        ("topology", {"document": {"address_sets": [{"name": "admins", "addresses": addresses}]}}),
        ("address_set", {"name": "admins", "addresses": addresses}),
    ):
        assert (
            "addresses: has 4 elements, but must have at most 3"
            in run_module(name, {"remotes": nb.remotes, **options}, fails="invalid_value")["msg"]
        )


def test_many_missing_references(nb: Ovsdb) -> None:
    """One search finds all missing rows of a table."""
    switches = [{"name": f"s{number}", "load_balancer": [f"lb{number}"]} for number in range(2000)]
    result = run_module(
        "topology", {"remotes": nb.remotes, "document": {"logical_switches": switches}}, fails="invalid_value"
    )
    assert 'logical_switches[0].load_balancer: no Load_Balancer named "lb0"' in result["msg"]
    assert result["msg"].startswith("2,000 errors in the document: ")


@pytest.mark.slow
def test_timeout_ends_the_work_of_the_module(nb: Ovsdb, monkeypatch: pytest.MonkeyPatch) -> None:
    def compute(_problems: Problems) -> None:
        """Stand for a document that takes a long time to read on any machine, without a request to the server."""
        end = time.process_time() + 30
        while time.process_time() < end:
            pass

    task = {"remotes": nb.remotes, "document": {"address_sets": [{"name": "admins"}]}}
    with monkeypatch.context() as slow:
        slow.setattr(Problems, "raise_if_any", compute)
        result = run_module("topology", {**task, "timeout": EXPIRING_TIMEOUT}, fails="timeout")
    assert result["failure"]["code"] == "timeout", result
    assert "increase the timeout" in result["msg"]
    assert nb.rows("Address_Set") == []
    assert run_module("topology", task)["changed"]
