# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An answer names the rule of its own switch or router, although equal rules share one logical flow."""

from __future__ import annotations

import shlex
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.integration.verify.reachability.test_reachability_by_packets import expect
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace

TEAM = """
ls-add {0} -- lsp-add {0} {0}-vm -- lsp-set-addresses {0}-vm "02:00:00:00:01:11 10.1.0.11"
-- lr-add {0} -- lrp-add {0} {0}-in 02:00:00:00:01:01 10.1.0.1/24 -- set Logical_Router {0} options:chassis=gw1
-- lsp-add {0} {0}-r -- set Logical_Switch_Port {0}-r type=router addresses=router options:router-port={0}-in
-- pg-add {0} {0}-vm
-- --type=switch acl-add {0} from-lport 5 "tcp.dst == 21" drop
-- --type=port-group acl-add {0} from-lport 5 "tcp.dst == 22" drop
-- lr-policy-add {0} 5 "tcp.dst == 23" drop
-- lr-route-add {0} 10.2.0.0/24 10.1.0.9 -- lr-route-add {0} 10.3.0.0/24 discard
-- lr-nat-add {0} dnat 10.4.0.1 10.3.0.1
"""
PACKETS = [("10.2.0.1", 21), ("10.2.0.1", 22), ("10.2.0.1", 23), ("10.4.0.1", 80)]


@pytest.fixture(params=suites(), name="site")
def _site(request: pytest.FixtureRequest, session_directory: Path) -> Iterator[Site]:
    site = Site(Path(tempfile.mkdtemp(dir=session_directory)), request.param)
    yield site
    site.stop()


def assert_own_rules(site: Site, *teams: str) -> None:
    """Check that the packets of each team meet only its rules."""
    site.settle()
    expectations = [
        expect("allow", {"ports": [f"{team}-vm"]}, *packet, name=team) for team in teams for packet in PACKETS
    ]
    options = {
        "remotes": site.sb.remotes,
        "nb_remotes": site.nb.remotes,
        "executable": ovn_trace(site.release),
    }
    checks = run_module(
        "reachability", {**options, "answer_by": "simulation", "expectations": expectations}, fails=UNMET
    )["checks"]
    for check in checks:
        assert check["decided_by"]["row"], check["summary"]
        assert {row["of"]["name"] for row in check["rows"]} == {check["name"]}, check["summary"]
    assert "NAT" in [row["table"] for row in checks[-1]["rows"]]


@pytest.mark.slow
def test_equal_rules_of_two_teams(site: Site) -> None:
    for team in ("red", "blue"):
        site.nb.ctl(*shlex.split(TEAM.format(team)))
        site.settle()
    assert_own_rules(site, "red", "blue")
    site.nb.ctl("pg-del", "red", "--", "ls-del", "red", "--", "lr-del", "red")
    assert_own_rules(site, "blue")
