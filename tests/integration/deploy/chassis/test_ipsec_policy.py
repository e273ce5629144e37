# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The policy that blocks unencrypted tunnel packets: its plan from a real database, and its unit in a real kernel."""

from __future__ import annotations

import errno
import re
import shlex
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import jinja2
import pytest
import yaml
from ansible.plugins.filter.mathstuff import FilterModule
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.chassis.ipsec_policy import ipsec_policy
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, schemas

ROLE = ROOT / "roles/ovn_ipsec"
NO_SWITCH = {"rc": errno.ENOENT}
TUNNEL = "add-port br h2 -- set Port h2 external_ids:ovn-chassis-id=h2@127.0.0.2 -- set Interface h2 type=geneve"
# Connecting a UDP socket looks up the policies, and sends nothing.
PRINT_BLOCKED = """
import socket
blocked = []
for port in (6081, 4789):
    for family, address in ((socket.AF_INET, "127.0.0.1"), (socket.AF_INET6, "::1")):
        try:
            socket.socket(family, socket.SOCK_DGRAM).connect((address, port))
        except PermissionError:
            blocked.append(port)
print(*blocked)
"""


@pytest.fixture
def switch(directory: Path) -> Iterator[Ovsdb]:
    """The database of a Geneve chassis without tunnels."""
    server = Ovsdb(directory, schemas("vswitch")[0])
    vsctl(server, "add-br br -- set Open_vSwitch . external_ids:ovn-encap-type=geneve")
    yield server
    server.stop()


def vsctl(switch: Ovsdb, arguments: str) -> str:
    return run(program("ovs-vsctl"), f"--db={switch.unix}", "--no-wait", *arguments.split())


def read(switch: Ovsdb) -> dict[str, Any]:
    """Return the result of the role's command."""
    command = yaml.safe_load((ROLE / "tasks/plan_policy.yml").read_text())[0]["loop"][0]
    return {"rc": 0, "stdout": vsctl(switch, command.removeprefix("ovs-vsctl"))}


def plan(result: dict[str, Any], **given: Any) -> dict[str, Any]:
    return ipsec_policy(result, **{"policies": [], "planned_types": [], "has_evpn": False, "vteps": [], **given})


def commands(step: str, types: list[str]) -> list[str]:
    """Return the unit's commands for a chassis with these tunnel types."""
    environment = jinja2.Environment(trim_blocks=True, undefined=jinja2.StrictUndefined)
    environment.filters["product"] = FilterModule().filters()["product"]
    variables = yaml.safe_load((ROLE / "vars/main.yml").read_text())
    variables["__ovn_ipsec_policy"] = plan(NO_SWITCH, planned_types=types)
    unit = environment.from_string((ROLE / "templates/ovn-ipsec-policy.service.j2").read_text()).render(variables)
    return re.findall(f"^Exec{step}=(.*)", unit, re.MULTILINE)


def test_unit_blocks_only_the_ports_of_the_chassis() -> None:
    show = shlex.join([sys.executable, "-c", PRINT_BLOCKED])
    script = ["ip link set lo up", "echo 0 >/proc/sys/net/ipv4/conf/lo/disable_xfrm"]
    script.append("ip xfrm policy add dst 127.0.0.9 dir out action block")  # of another program
    script += [*commands("Start", ["geneve"]), show]
    script += [*commands("Reload", ["geneve", "vxlan"]), show]
    script += [*commands("Reload", ["vxlan"]), show]
    script += [*commands("Stop", ["vxlan"]), show, "ip -oneline xfrm policy list | wc -l"]
    output = run("unshare", "--map-root-user", "--net", "sh", "-ec", "\n".join(script))
    assert output.splitlines() == ["6081 6081", "6081 6081 4789 4789", "4789 4789", "", "1"]


def test_only_a_chassis_with_unencrypted_tunnels_waits(switch: Ovsdb) -> None:
    assert not plan(NO_SWITCH)["waits"]
    assert not plan(read(switch))["waits"]
    vsctl(switch, TUNNEL)
    assert plan(read(switch))["waits"]
    assert not plan(read(switch), policies=["policy"])["waits"]
    vsctl(switch, "set Interface h2 options:remote_name=h2")
    assert not plan(read(switch))["waits"]


def test_old_type_stays_blocked_until_the_chassis_has_lost_it(switch: Ovsdb) -> None:
    assert plan(read(switch), planned_types=["vxlan"])["blocked_ports"] == [6081, 4789]


def test_stopped_database_proves_nothing() -> None:
    stopped = {"rc": 1, "stdout": "", "stderr": "database connection failed"}
    assert "database connection failed" in plan(stopped)["refusals"][0]
    assert plan(stopped, planned_types=["geneve"])["waits"]


def test_tunnels_that_would_be_cut_off_are_refused(switch: Ovsdb) -> None:
    vsctl(switch, f"{TUNNEL} -- add-port br other -- set Interface other type=vxlan")
    assert plan(read(switch), has_evpn=True)["refusals"] == []
    assert "interface other" in plan(read(switch), planned_types=["vxlan"])["refusals"][0]
    vsctl(switch, "set Interface other options:dst_port=8472")
    assert plan(read(switch), planned_types=["vxlan"])["refusals"] == []
    assert "EVPN" in plan(read(switch), planned_types=["vxlan"], has_evpn=True)["refusals"][0]
    assert "STT" in plan(read(switch), planned_types=["stt"])["refusals"][0]
    assert "tor1" in plan(read(switch), vteps=["tor1"])["refusals"][0]
    vsctl(switch, "set Interface h2 options:remote_name=h2")
    assert plan(read(switch), vteps=["tor1"])["refusals"] == []
