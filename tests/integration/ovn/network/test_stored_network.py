# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decoding a stored network returns its definition, with the defaults filled in.

NETWORK_SEEDS sets the number of random definitions.
"""

from __future__ import annotations

import os
import random
from contextlib import closing
from ipaddress import ip_network
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.network import records
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.network.read import read_stored_network
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.network.rule_text import rule_text
from ansible_collections.northbound.ovn.tests.support.generators.definitions import Options, random_definition
from ansible_collections.northbound.ovn.tests.support.network_databases import add_site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_texts

pytestmark = pytest.mark.generated
TUNNEL_MTU = 1442


def expected_subnet(definition: Options, subnet: Options) -> records.SubnetRecord:
    is_physical = "physical" in subnet
    outside = "none" if is_physical or "isolated" in subnet else subnet.get("outside", "nat")
    gateways = [str(ip_network(cidr)[1]) for cidr in subnet["cidr"]]
    gateways[0] = subnet.get("gateway", gateways[0])
    inherited = definition["uplink"].get("dns") if is_physical or outside != "none" else None
    dhcp = ["false"]
    if subnet.get("dhcp") is not False:
        dhcp = [f"{key} {value}".replace("pxe", '"pxe"') for key, value in sorted(subnet.get("dhcp", {}).items())]
    return records.SubnetRecord(
        cidr=tuple(subnet["cidr"]),
        gateway=tuple(gateways[:1] if is_physical else gateways),
        outside=() if outside == "none" else (outside,),
        isolated="isolated" in subnet,
        physical=subnet.get("physical", ""),
        vlan=subnet.get("vlan", 0),
        dns=tuple(subnet.get("dns") or inherited or gateways[:1]),
        domain=subnet.get("domain", f"{definition['name'].lower()}.internal"),
        mtu=subnet.get("mtu", 1500 if is_physical else TUNNEL_MTU),
        link_local=subnet.get("link_local", "eui64" if is_physical else "any"),
        dhcp=tuple(dhcp),
    )


def expected_workload(definition: Options, name: str, chosen: Options) -> records.WorkloadRecord:
    workload = definition["workloads"][name]
    security = workload.get("port_security", ())
    assert bool(chosen["floating_ips"]) == ("floating_ip" in workload)
    return records.WorkloadRecord(
        name=name,
        subnet=workload["subnet"],
        address=tuple(chosen["addresses"]),
        mac=workload.get("mac", chosen["mac"]),
        port=workload.get("port", definition.get("port_prefix", "") + name),
        groups=tuple(
            sorted({*workload.get("groups", ()), *definition["subnets"][workload["subnet"]].get("groups", ())})
        ),
        port_security=("false",) if security is False else tuple(security),
        routes=tuple(workload.get("routes", ())),
        names=tuple(workload.get("names", ())),
        chassis=",".join(workload.get("chassis", ())),
        on_demand="on_demand" in workload,
        floating_ip=tuple(chosen["floating_ips"]),
        forward=tuple(("udp", int(port.removesuffix("/udp")), 53) for port in workload.get("forward", ())),
        backend_of=("site",) if name.startswith("web") else (),
    )


def expected_balancer(balancer: Options, chosen: Options) -> records.BalancerRecord:
    return records.BalancerRecord(
        name="site",
        address=tuple(chosen["addresses"]),
        subnet=balancer.get("subnet", ""),
        protocol=balancer.get("protocol", "tcp"),
        port=tuple(balancer["port"]),
        backends=tuple(balancer["to"]["workloads"]),
        backend_port=tuple(balancer["to"].get("port", ())),
        health_check=balancer.get("health_check", True),
        names=tuple(balancer.get("names", ())),
    )


def _ends(words: list[Any]) -> str:
    return ", ".join(word if isinstance(word, str) else " ".join(*word.items()) for word in words)


def expected_rule(rule: Options) -> str:
    service = f"protocol {rule['protocol']}"
    if "ports" in rule:
        service = f"{rule['protocol']} {', '.join(map(str, rule['ports']))}"
    elif "type" in rule:
        service = f"icmp type {rule['type']}"
    end = "from" if rule["direction"] == "ingress" else "to"
    parts = [f"{rule.get('action', 'allow')}s {service} {end} {_ends(rule.get(end, ['anywhere']))}"]
    if "except" in rule:
        parts.append(f"except {_ends(rule['except'])}")
    if "log" in rule:
        parts.append("logged")
    return ", ".join([*parts, *(f'{key} "{rule[key]}"' for key in ("name", "comment") if key in rule)])


@pytest.mark.parametrize("seed", range(int(os.environ.get("NETWORK_SEEDS", "6"))))
def test_decoding_returns_the_definition(nb: Ovsdb, sb: Ovsdb, seed: int) -> None:
    add_site(sb)
    definition = random_definition(random.Random(seed))
    remotes = {"remotes": nb.remotes, "sb_remotes": sb.remotes}
    result = run_module("network", {**definition, **remotes}, warnings=True)
    with closing(nb.client()) as client:
        stored = read_stored_network(client, definition["name"])

    uplink = definition["uplink"]
    ipv4, ipv6 = result["uplink"]["addresses"]
    assert stored.uplink == records.UplinkRecord(
        switch="public-7" if "vlan" in uplink else "public",
        address=(f"{ipv4}/24", f"{ipv6}/64"),
        gateway=("192.0.2.254", "2001:db8::1"),
        chassis=tuple(uplink.get("chassis", result["uplink"]["chassis"])),
        mtu=uplink.get("mtu", 0),
    )
    assert stored.workloads == {
        name: expected_workload(definition, name, chosen) for name, chosen in result["workloads"].items()
    }
    secured = {workload.subnet for workload in stored.workloads.values() if workload.port_security != records.OFF}
    for name, subnet in definition["subnets"].items():
        expected = expected_subnet(definition, subnet)
        if name not in secured or len(subnet["cidr"]) == 1:  # the key has no effect, so no row shows it
            expected = expected._replace(link_local=None)
        assert stored.subnets[name] == expected
    assert stored.balancers == {
        "site": expected_balancer(definition["load_balancers"]["site"], result["load_balancers"]["site"])
    }
    for group, rules in definition["security_groups"].items():
        # An ICMP type implies IPv4, which a match only shows for groups.
        decoded = {rule_text(rule, {}).replace(" (IPv4)", "") for rule in stored.groups[group].rules}
        assert decoded == set(map(expected_rule, rules))
    assert stored.unmatched._asdict() == {"action": "drop", "log": False, "rate": 20, **definition.get("unmatched", {})}
    assert {name: list(map(list, peer)) for name, peer in stored.peers.items()} == {
        name: [peer["cidr"], peer.get("subnets", ["back-end", "front"]), peer.get("load_balancers", [])]
        for name, peer in definition["peers"].items()
    }

    assert [line for line in result["changes"] if line.split()[1][0].isupper()] == [], "each row has a record"
    assert [text for text in warning_texts(result) if "==" in text or ".match" in text] == [], "no warning blames a row"
    # The network module does not validate its own rows, but the topology module does.
    task = {"owner": definition["name"], "exact": True, "document": result["document"], **remotes}
    assert not run_module("topology", task)["changed"]
