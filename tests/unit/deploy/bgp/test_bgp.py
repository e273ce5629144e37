# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the role ovn_bgp, the output of BIRD, and the findings of the health check."""

from __future__ import annotations

import copy
import json
import os
import re
import socket
import subprocess
import sys

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.bgp import ask
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.bgp.bird import read
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.bgp.bird import bgp_hosts, bgp_plan
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.bgp import (
    check_announcements,
    check_enough_chassis,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.report import HealthReport
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.site import CheckedSite
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

FACTS = {"interfaces": ["br-ex"], "br_ex": {"ipv4": {"address": "172.16.0.11", "netmask": "255.255.255.0"}}}
SETTINGS = {
    "as": 65101,
    "neighbors": [{"address": "172.16.0.1", "as": 65000}, {"address": "fd00::1", "as": 65000}],
    "routers": {"edge": {"announce": ["floating_ips", "networks"], "prefixes": ["198.51.100.0/24", "2001:db8::/32"]}},
    "addresses": ["fd00::11/64"],
    "controlled": True,
}
NORTHBOUND = {
    "Logical_Router": [{"_uuid": "r", "name": "edge", "options": {}, "ports": ["out", "in"]}],
    "Logical_Router_Port": [
        {"_uuid": "out", "networks": ["172.16.0.10/24", "fd00::10/64"]},
        {"_uuid": "in", "networks": ["10.1.0.1/24"]},
    ],
}
SOUTHBOUND = {
    "Datapath_Binding": [{"external_ids": {"logical-router": "r", "name": "edge"}, "tunnel_key": 4}],
    "RBAC_Permission": [],
    "Advertised_Route": [],
}


def plan(facts=None, northbound=None, southbound=None, **settings):
    given = [
        default if value is None else value
        for value, default in ((facts, FACTS), (northbound, NORTHBOUND), (southbound, SOUTHBOUND))
    ]
    return bgp_plan("h1", given[0], {**SETTINGS, **settings}, *given[1:])


def test_unknown_key_of_a_neighbor_is_not_quoted():
    (refusal,) = plan(neighbors=yaml.safe_load("[{address: 172.16.0.1, as: 1, password:hunter2}]"))["refusals"]
    assert "the entry for 172.16.0.1 has an unknown key" in refusal
    assert "hunter2" not in refusal


def test_session_of_each_ip_version():
    found = plan()
    assert (found["refusals"], found["notes"], found["identifier"]) == ([], [], "172.16.0.11")
    assert found["sessions"] == [
        {
            "neighbor": "172.16.0.1",
            "as": 65000,
            "local": "172.16.0.11",
            "family": "ipv4",
            "routers": [
                {"table": 4, "next_hop": "172.16.0.10", "network": "172.16.0.0/24", "prefixes": ["198.51.100.0/24"]}
            ],
        },
        {
            "neighbor": "fd00::1",
            "as": 65000,
            "local": "fd00::11",
            "family": "ipv6",
            "routers": [{"table": 4, "next_hop": "fd00::10", "network": "fd00::/64", "prefixes": ["2001:db8::/32"]}],
        },
    ]
    options = {
        "dynamic-routing": True,
        "dynamic-routing-redistribute": "nat,connected",
        "requested-tnl-key": 4,
        "dynamic-routing-vrf-id": 4,
    }
    assert found["routers"] == [{"name": "edge", "table": 4, "learn": False, "options": options}]


def test_address_of_a_vlan():
    facts = {"interfaces": ["bond0.100"], "bond0.100": FACTS["br_ex"]}
    assert plan(facts=facts)["sessions"][0]["local"] == "172.16.0.11"


def test_examples_of_the_guide():
    text = (ROOT / "docs/integrations/bgp.md").read_text().partition("\n## Extend logical switches with EVPN\n")[0]
    examples = [yaml.safe_load(block) for block in re.findall(r"```yaml\n(ovn_bgp.*?)```", text, re.DOTALL)]
    assert len(examples) == 4
    for example in examples:
        settings = {name.removeprefix("ovn_bgp_"): value for name, value in example.items()}
        found = plan(**{"controlled": False, "neighbors": SETTINGS["neighbors"][:1], **settings})
        assert (found["refusals"], found["notes"], len(found["routers"])) == ([], [], 1)


def test_prefixes_of_one_version_exclude_the_other():
    found = plan(routers={"edge": {"announce": ["networks"], "prefixes": ["198.51.100.0/24"]}})
    assert [session["routers"][0]["prefixes"] for session in found["sessions"]] == [["198.51.100.0/24"], []]
    assert plan(routers={"edge": {}})["sessions"][0]["routers"][0]["prefixes"] == []


def test_requested_number_decides():
    northbound = copy.deepcopy(NORTHBOUND)
    northbound["Logical_Router"][0]["options"]["requested-tnl-key"] = "77"
    assert plan(northbound=northbound)["routers"][0]["table"] == 77


def test_requested_table_of_the_kernel():
    """Releases that use the option copy it into the Southbound. In others, the table has the number of the router."""
    northbound = copy.deepcopy(NORTHBOUND)
    northbound["Logical_Router"][0]["options"]["dynamic-routing-vrf-id"] = "100"
    assert plan(northbound=northbound)["routers"][0]["table"] == 4
    southbound = copy.deepcopy(SOUTHBOUND)
    southbound["Datapath_Binding"][0]["external_ids"]["dynamic-routing-vrf-id"] = "100"
    router = plan(northbound=northbound, southbound=southbound)["routers"][0]
    assert (router["table"], router["options"]["requested-tnl-key"], router["options"]["dynamic-routing-vrf-id"]) == (
        100,
        4,
        100,
    )


def test_router_without_announcement_ends_dynamic_routing():
    options = plan(routers={"edge": {"announce": []}})["routers"][0]["options"]
    assert (options["dynamic-routing"], options["dynamic-routing-redistribute"]) == (False, None)


def test_missing_router_is_a_note():
    found = plan(routers={"edge": {}, "later": {}})
    assert found["refusals"] == []
    assert "later is not announced yet" in found["notes"][0]


def test_router_in_another_network_is_a_note():
    found = plan(neighbors=[{"address": "10.9.0.1", "as": 65000}], addresses=["10.9.0.11/24"])
    assert (found["routers"], found["notes"]) == (
        [],
        ["h1 announces nothing: no router of ovn_bgp_routers has a port in the network of a neighbor."],
    )


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"as": "0x1"}, "ovn_bgp_as: '0x1' is not an AS number"),
        ({"as": 2**32}, "ovn_bgp_as: 4294967296 is not an AS number"),
        ({"neighbors": []}, "ovn_bgp_neighbors is empty"),
        ({"neighbors": [{"address": "172.16.0.1"}]}, "ovn_bgp_neighbors: as is missing"),
        ({"neighbors": [{"as": 1}]}, "ovn_bgp_neighbors: address is missing"),
        ({"neighbors": [{"address": "tor1", "as": 65000}]}, "address: 'tor1' is not an IP address"),
        ({"neighbors": [{"address": "172.16.0.1", "as": "a"}]}, "ovn_bgp_neighbors: as: 'a' is not an AS number"),
        ({"neighbors": [{"address": "fe80::1", "as": 65000}]}, "Unnumbered sessions cannot announce"),
        ({"neighbors": [{"address": "172.16.9.1", "as": 65000}]}, "h1 has no address in a network of 172.16.9.1"),
        ({"neighbors": [{"address": "172.16.0.11", "as": 65000}]}, "h1 has no address in a network of 172.16.0.11"),
        ({"addresses": ["172.16.0.11"]}, "ovn_bgp_addresses: '172.16.0.11' is not an address with"),
        ({"routers": {"edge": {"anounce": []}}}, "edge: anounce is unknown"),
        ({"routers": {"edge": {"announce": ["nat"]}}}, "edge: announce: 'nat' must be one of floating_ips"),
        ({"routers": {"edge": {"announce": ["load_balancers"]}}}, "edge: prefixes is not set"),
        (
            {"routers": {"edge": {"prefixes": ["198.51.100.1/24"]}}},
            "edge: prefixes: '198.51.100.1/24' is not a network",
        ),
        ({"routers": {"edge": {"learn": True}}}, "edge: learn: this release of OVN does not let chassis write"),
        ({"routers": {"later": {"learn": True}}}, "later: learn: this release of OVN does not let chassis write"),
    ],
)
def test_refused_settings(settings, message):
    found = plan(**settings)
    assert message in found["refusals"][0]


def test_learning_needs_the_permission():
    assert plan(routers={"edge": {"learn": True}}, controlled=False)["routers"][0]["learn"]
    assert plan(
        routers={"edge": {"learn": True}}, southbound={**SOUTHBOUND, "RBAC_Permission": [{"table": "Learned_Route"}]}
    )["routers"][0]["learn"]


@pytest.mark.parametrize(("number", "name"), [(252, "compat"), (253, "default"), (254, "main"), (255, "local")])
def test_tables_of_the_kernel_are_refused(number, name):
    southbound = {
        **SOUTHBOUND,
        "Datapath_Binding": [{"external_ids": {"logical-router": "r", "name": "edge"}, "tunnel_key": number}],
    }
    assert f"{number}, which is the table {name} of the kernel" in plan(southbound=southbound)["refusals"][0]


def test_old_release_is_refused():
    assert "Upgrade to OVN 25.03" in plan(southbound={})["refusals"][0]


def test_host_without_ipv4_gets_an_identifier():
    found = plan(facts={}, neighbors=[{"address": "fd00::1", "as": 65000}])
    assert found["identifier"].count(".") == 3


def test_address_that_each_host_has_is_no_identifier():
    facts = {
        "interfaces": ["lo", "br-ex"],
        "lo": {"ipv4": {"address": "127.0.0.1", "netmask": "255.0.0.0"}},
        "br_ex": FACTS["br_ex"],
    }
    assert plan(facts=facts)["identifier"] == "172.16.0.11"


def test_only_gateways_with_an_as_number():
    hosts = {
        "h1": {"ovn_bgp_as": 65101, "ovn_controller_gateway": True},
        "h2": {"ovn_bgp_as": 65101, "ovn_controller_gateway": "no"},
        "h3": {"ovn_controller_gateway": True},
    }
    assert bgp_hosts(["h1", "h2", "h3"], hosts) == ["h1"]
    assert bgp_hosts(["h1"], {}) == []  # as in a check of the syntax


def test_root_writes_nothing_in_the_directory_of_bird():
    """The user bird could replace a file there by a link to a directory of root."""
    role = ROOT / "roles/ovn_bgp"
    variables = yaml.safe_load((role / "vars/main.yml").read_text())
    unit = (role / "templates/ovn-bgp.service.j2").read_text()
    for name in ("__ovn_bgp_file", "__ovn_bgp_directory"):
        unit = unit.replace(f"{{{{ {name} }}}}", variables[name])
    commands = re.findall(r"=\+(.*)", unit)
    copies = [command.split()[-1] for command in commands if command.startswith("install ")]
    assert [command for command in commands if f"{variables['__ovn_bgp_directory']}/" in command] == []
    assert f"ExecStart=bird -f -c {copies[0]} " in unit


PROTOCOLS = """BIRD 2.17.6 ready.
Name       Proto      Table      State  Since         Info
device1    Device     ---        up     11:37:43.950
kernel_ipv4_4 Kernel     ipv4_4     up     11:38:37.010
  Channel ipv4
    Routes:         5 imported, 0 exported, 5 preferred

session_172_16_0_1 BGP        ---        up     2026-12-22 11:53:18.839  Established
  BGP state:          Established
    Neighbor address: 172.16.0.1
    Neighbor AS:      65000
  Channel ipv4
    Routes:         1 imported, 3 exported, 1 preferred

session_172_16_0_2 BGP        ---        start  11:53:06.491  Connect       Error: BFD session down
  BGP state:          Connect
    Neighbor address: 172.16.0.2
    Neighbor AS:      65000
    Last error:       Error: BFD session down
"""
ROUTES = [
    {"dst": "198.51.100.11", "table": "4"},
    {"dst": "10.1.0.0/24", "table": "4"},
    {"dst": "default", "table": "9"},
]


def run(command):
    if command[0] == "ip":
        return 0, json.dumps(ROUTES) if "-4" in command else "", ""
    if "export" in command:
        return (
            0,
            (
                "BIRD 2.17.6 ready.\nTable master4:\n198.51.100.11/32     blackhole [kernel_ipv4_4 11:53:19.200] * "
                "(10)\n\tvia x\n"
            ),
            "",
        )
    return 0, PROTOCOLS, ""


def test_output_of_bird():
    found = read(run, "/run/bird.ctl")
    up, down = found["sessions"]
    assert (up["neighbor"], up["as"], up["established"], up["learned"], up["announced"]) == (
        "172.16.0.1",
        65000,
        True,
        1,
        ["198.51.100.11/32"],
    )
    assert (down["established"], down["reason"], down["announced"]) == (False, "Error: BFD session down", [])
    assert found["tables"] == {
        "4": {"prefixes": ["10.1.0.0/24", "198.51.100.11/32"], "read": True},
        "9": {"prefixes": ["0.0.0.0/0"], "read": False},
    }


SILENT = "import socket, sys; s = socket.socket(socket.AF_UNIX); s.connect(sys.argv[3]); s.recv(1)"
ENDLESS = "import signal; signal.signal(signal.SIGPIPE, signal.SIG_DFL)\nwhile True: print('x' * 1000)"


@pytest.mark.parametrize(
    ("program", "message"),
    [
        (
            "import sys; sys.exit('Unable to connect to server control socket')",
            "Unable to connect to server control socket\nBIRD has not answered completely",
        ),
        (SILENT, "BIRD has not answered completely"),
        (ENDLESS, "BIRD has not answered completely"),
    ],
    ids=["stopped", "silent", "endless"],
)
def test_bird_without_an_answer(program, message, tmp_path, monkeypatch):
    """A compromised BIRD neither blocks the host nor fills its memory. birdc itself would wait for ever."""
    monkeypatch.setattr(ask, "_SECONDS", "1")
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    (tmp_path / "birdc").write_text(f"#!{sys.executable}\n{program}\n")
    (tmp_path / "birdc").chmod(0o755)
    sizes = []

    def call(command):
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        sizes.append(len(done.stdout))
        return done.returncode, done.stdout, done.stderr

    with socket.socket(socket.AF_UNIX) as silent:
        silent.bind(str(tmp_path / "bird.ctl"))
        silent.listen()
        found = read(
            lambda command: call(command) if "birdc" in str(command) else (0, "", ""), str(tmp_path / "bird.ctl")
        )
    assert (found["running"], found["message"]) == (False, message)
    assert sizes[0] <= 10_000_000


ADVERTISED = {
    "tables": {
        "Datapath_Binding": [{"_uuid": "d", "external_ids": {}, "tunnel_key": 4}],
        "Advertised_Route": [
            {"datapath": "d", "ip_prefix": "198.51.100.11"},
            {"datapath": "d", "ip_prefix": "10.1.0.0/24"},
        ],
    }
}


def report(change=lambda answer: None, chassis=3, hosts=("h1",), advertised=None):
    answer = {
        "running": True,
        "sessions": [{"neighbor": "172.16.0.1", "established": True, "reason": "", "announced": ["198.51.100.11/32"]}],
        "tables": {"4": {"prefixes": ["10.1.0.0/24", "198.51.100.11/32"], "read": True}},
    }
    change(answer)
    central = {
        "c1": {},
        "c2": {"__ovn_health_second": {"observed": {"advertised": {"failed": True}}}},
        "c3": {"__ovn_health_second": {"observed": {"advertised": advertised or ADVERTISED}}},
    }
    chassis_hosts = {f"h{number}": {} for number in range(1, chassis + 1)}
    for host in hosts:
        chassis_hosts[host]["__ovn_health_first"] = {"observed": {"bgp": answer}}
    site = CheckedSite(central | chassis_hosts, {"ovn_central": list(central), "ovn_chassis": list(chassis_hosts)})
    health = HealthReport()
    check_announcements(health, site)
    check_enough_chassis(health, site)
    return [line for line in health.result()["lines"][:-1] if not line.startswith("ok")]


def test_health_without_findings():
    assert report() == []


def test_health_of_a_requested_table():
    """The routes in the table that the router requests are live, whatever its number."""
    advertised = copy.deepcopy(ADVERTISED)
    advertised["tables"]["Datapath_Binding"] = [
        {"_uuid": "d", "external_ids": {"dynamic-routing-vrf-id": "4"}, "tunnel_key": 9}
    ]
    assert report(advertised=advertised) == []


@pytest.mark.parametrize(
    ("change", "line"),
    [
        (lambda answer: answer.update(running=False), "PROBLEM  h1: BIRD does not respond"),
        (
            lambda answer: answer["sessions"][0].update(established=False, reason="x"),
            "PROBLEM  h1: no BGP session with 172.16.0.1 (x).",
        ),
        (lambda answer: answer["sessions"][0].update(announced=[]), "warning  h1: 198.51.100.11/32 not announced"),
        (
            lambda answer: answer["tables"]["4"].update(read=False),
            "warning  h1: BIRD does not announce the router with the routing table 4",
        ),
        (
            lambda answer: answer["tables"]["4"]["prefixes"].append("198.51.100.9/32"),
            "warning  h1: routing table 4 has old routes, such as 198.51.100.9/32",
        ),
    ],
)
def test_health_findings(change, line):
    assert [found[: len(line)] for found in report(change)] == [line]


def test_two_chassis_cannot_tell_which_one_is_cut_off():
    assert "Add a third chassis" in report(chassis=2, hosts=("h1", "h2"))[0]


def test_mistyped_learn_is_refused() -> None:
    settings = {
        "as": 65101,
        "addresses": ["172.16.0.11/24"],
        "neighbors": [{"address": "172.16.0.1", "as": 65000}],
        "routers": {"edge": {"learn": "ture"}},
        "controlled": False,
    }
    tables = ("Logical_Router", "Logical_Router_Port", "Advertised_Route", "Datapath_Binding", "RBAC_Permission")
    empty = dict.fromkeys(tables, ())
    (refusal,) = bgp_plan("gw1", {}, settings, empty, empty)["refusals"]
    assert "learn: 'ture' must be true or false" in refusal
