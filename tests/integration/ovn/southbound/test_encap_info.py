# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module internal_encap_info: problems of other tunnel types, with the tunnel keys of each release's ovn-northd."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Site, late_chassis
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module


@pytest.fixture(params=suites(), name="site")
def _site(request: pytest.FixtureRequest, directory: Path) -> Iterator[Site]:
    """The databases and ovn-northd of a release, a chassis, and a gateway chassis without ovn-controller."""
    site = Site(directory, request.param)
    try:
        site.add("hv1")
        late_chassis(site.sb, "gw1")
        nbctl(
            site,
            "lr-add edge -- lrp-add edge public 02:00:00:00:00:01 192.0.2.1/24 -- lrp-set-gateway-chassis public gw1",
        )
        nbctl(site, "ls-add web -- lsp-add web web-1")
        site.settle()
        yield site
    finally:
        site.stop()


def nbctl(site: Site, line: str) -> None:
    """Run a command line of ovn-nbctl."""
    site.nb.ctl(*line.split())


def read(site: Site, *types: str, **args: Any) -> dict[str, Any]:
    """Return the result of the module."""
    return run_module(
        "internal_encap_info", {"types": list(types), "remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, **args}
    )


def test_chassis(site: Site) -> None:
    found = read(site, "vxlan")
    assert (found["changed"], found["problems"], found["gateways"]) == (False, [], ["gw1"])
    (left_behind, unknown) = sorted(read(site, "vxlan", chassis=["hv1", "hv2"])["problems"])
    assert "gw1 only has geneve and is not one of the chassis to change" in left_behind
    assert "hv2 is not registered" in unknown
    assert read(site, "vxlan", "geneve", chassis=["hv1"])["problems"] == []


def test_hardware_vtep(site: Site) -> None:
    site.sb.ctl("chassis-add", "tor1", "vxlan", "192.0.2.40")
    site.sb.ctl("set", "Chassis", "tor1", "other_config:is-vtep=true")
    assert read(site, "geneve", "vxlan")["problems"] == []
    assert read(site, "geneve")["problems"] == [
        "tor1 is a hardware VTEP, which only supports vxlan; keep vxlan as a second type"
    ]


def test_tunnel_keys_too_large_for_vxlan(site: Site) -> None:
    """ovn-northd keeps existing tunnel keys, even when a chassis has VXLAN."""
    nbctl(
        site,
        (
            "set Logical_Switch web other_config:requested-tnl-key=5000 -- set Logical_Switch_Port web-1 "
            "options:requested-tnl-key=3000"
        ),
    )
    site.settle()
    nbctl(site, "clear Logical_Switch web other_config -- clear Logical_Switch_Port web-1 options")
    site.settle()
    switches, ports = read(site, "vxlan")["problems"]
    assert "these have greater ones: switch web." in switches
    assert "these have greater ones: web-1." in ports
    assert read(site, "geneve", "vxlan")["problems"] == [], "chassis use Geneve then"
    nbctl(
        site,
        (
            "set Logical_Switch web other_config:requested-tnl-key=5 -- set Logical_Switch_Port web-1 "
            "options:requested-tnl-key=3"
        ),
    )
    site.settle()
    assert read(site, "vxlan")["problems"] == [], "the recommended command works"


def test_rules_that_do_not_work_with_vxlan(site: Site) -> None:
    site.nb.ctl("acl-add", "web", "to-lport", "1", 'inport == "web-1" && udp', "drop")
    site.nb.ctl("acl-add", "web", "from-lport", "1", 'inport == "web-1"', "drop")
    site.nb.ctl("acl-add", "web", "to-lport", "2", 'outport == "inport"', "drop")
    (problem,) = read(site, "vxlan")["problems"]
    assert problem.endswith('no longer match: inport == "web-1" && udp; change these rules first')
    site.nb.ctl("set", "NB_Global", ".", "options:vxlan_mode=false")
    assert any("vxlan_mode=false" in problem for problem in read(site, "vxlan")["problems"])
