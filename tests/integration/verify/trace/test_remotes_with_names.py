# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Modules that pass remotes with host names to ovn-trace and ovsdb-client."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.fakes.resolver import Resolver
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import INSTALLED, program, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace, site_with

PORTS = [{"name": f"web-{n}", "addresses": [f"02:00:00:00:00:0{n} 10.1.0.{n}"]} for n in (1, 2)]
NETWORK = {"logical_switches": [{"name": "web", "ports": PORTS}]}
QUESTION = {"from": "web-1", "to": "web-2", "answer_by": "simulation", "timeout": 120}


def listen(server: Ovsdb) -> list[str]:
    """Return the remotes of a new listener. Only the modules know that localhost has its address."""
    port = free_port()
    run(program("ovs-appctl"), "-t", server.control, "ovsdb-server/add-remote", f"ptcp:{port}:127.0.0.2")
    return [f"tcp:localhost:{port}"]


@pytest.fixture(name="options", scope="module")
def _options() -> Iterator[dict[str, Any]]:
    release = next(release for release, suite in suites().items() if suite == INSTALLED.name)
    with site_with(release, NETWORK) as site:
        options = {"remotes": listen(site.sb), "nb_remotes": listen(site.nb), "executable": ovn_trace(release)}
        site.settle()
        yield {**QUESTION, **options}


@pytest.fixture(autouse=True)
def _localhost(resolver: Resolver) -> None:
    resolver.hosts["localhost"] = ["127.0.0.1", "127.0.0.2"]


def test_trace_in_the_site(options: dict[str, Any]) -> None:
    """Without the Northbound there is no slice, so ovn-trace connects to the site."""
    result = run_module("trace_info", {**options, "nb_remotes": []})
    assert result["verdict"] == "delivered"
    assert f"--db={options['remotes'][0]}" in result["command"]


def test_trace_in_a_sandbox(options: dict[str, Any]) -> None:
    """ovsdb-client copies the Northbound."""
    change = {"logical_switches": [{"name": "db"}]}
    assert run_module("trace_info", {**options, "with": change, "executable": None})["verdict"] == "delivered"


def test_programs_get_the_remotes_without_spaces(options: dict[str, Any]) -> None:
    for name in ("remotes", "nb_remotes"):
        options = {**options, name: f" {options[name][0].replace('localhost', '127.0.0.2')} ,"}
    assert run_module("trace_info", {**options, "nb_remotes": []})["verdict"] == "delivered"
    change = {"logical_switches": [{"name": "db"}]}
    assert run_module("trace_info", {**options, "with": change, "executable": None})["verdict"] == "delivered"
    assert run_module("path_info", {**options, "without_quorum": True})


def test_members_are_polled(options: dict[str, Any]) -> None:
    result = run_module("path_info", {**options, "without_quorum": True})
    assert "no_quorum" not in [fault["code"] for fault in result["faults"]]
