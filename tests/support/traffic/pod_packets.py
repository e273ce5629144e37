# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send packets between pods under Kubernetes policies, in a copy with real daemons.

Each case has its own network there, with a switch for each subnet.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.objects import translate
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.places import UsableSite
from ansible_collections.northbound.ovn.tests.support.runner import run_module

Row = dict[str, Any]


class Probe(NamedTuple):
    """A connection between two hosts of a case. With `through`, it goes to this address of a Service."""

    sender: str
    receiver: str
    protocol: str
    port: int
    through: str = ""


class Case(NamedTuple):
    """Objects, and whether they allow each connection.

    :param hosts: the address of each port. The first address of its /24 or /64 is that of the router.
    :param pods: the hosts that are workloads, without their addresses.
    """

    title: str
    objects: Sequence[Row]
    hosts: Mapping[str, str]
    pods: Sequence[Row]
    allowed: Mapping[Probe, bool]


def differences(cases: Sequence[Case], strict: bool = True) -> list[str]:
    """Return the connections that behave differently. Without `strict`, objects can be refused."""
    document: Row = {}
    expectations = []
    for number, case in enumerate(cases):
        prefix = f"n{number}"
        network = _network(prefix, case.hosts)
        workloads = [
            {**pod, "port": f"{prefix}-{pod['port']}", "addresses": case.hosts[pod["port"]]} for pod in case.pods
        ]
        places = UsableSite([switch["name"] for switch in network["logical_switches"]])
        for kind, rows in (
            *network.items(),
            *translate(case.objects, workloads, {}, prefix, places, {}, strict=strict).document.items(),
        ):
            document.setdefault(kind, []).extend(rows)
        for probe, allowed in case.allowed.items():
            to = {"addresses": [probe.through]} if probe.through else {"ports": [f"{prefix}-{probe.receiver}"]}
            packet = {
                "protocol": probe.protocol,
                "destination_ports": [probe.port],
                "ip_version": ipaddress.ip_address(case.hosts[probe.sender]).version,
            }
            expect = "allow" if allowed else "deny"
            expectations.append(
                {
                    "name": case.title,
                    "from": {"ports": [f"{prefix}-{probe.sender}"]},
                    "to": to,
                    **packet,
                    "expect": expect,
                }
            )
    arguments = {"document": document, "answer_by": "packets", "expectations": expectations}
    result = run_module("reachability", arguments, fails=None, warnings=True)
    assert result.get("total") == len(expectations), result.get("msg")
    assert {check["answered_by"] for check in result["checks"]} == {"packets"}
    return [
        f"{check['name']}: {check['title']}, expected {check['expect']}: {check['summary']}"
        for check in result["failures"]
    ]


def _network(prefix: str, hosts: Mapping[str, str]) -> Row:
    """Return the switches and the router for hosts, which are on two chassis."""
    switches: dict[Any, Row] = {}
    gateways = []
    for number, (name, ip) in enumerate(hosts.items()):
        subnet = ipaddress.ip_interface(f"{ip}/{64 if ':' in ip else 24}").network
        if subnet not in switches:
            switch = f"{prefix}-s{len(switches)}"
            gateways.append(
                {
                    "name": f"{switch}-gateway",
                    "mac": f"02:00:00:00:01:{number:02x}",
                    "networks": [f"{subnet[1]}/{subnet.prefixlen}"],
                }
            )
            up = {
                "name": f"{switch}-up",
                "type": "router",
                "addresses": ["router"],
                "options": {"router-port": f"{switch}-gateway"},
            }
            switches[subnet] = {"name": switch, "ports": [up]}
        port = {
            "name": f"{prefix}-{name}",
            "addresses": [f"02:00:00:00:02:{number:02x} {ip}"],
            "options": {"requested-chassis": f"h{number % 2}"},
        }
        switches[subnet]["ports"].append(port)
    return {"logical_switches": [*switches.values()], "logical_routers": [{"name": prefix, "ports": gateways}]}
