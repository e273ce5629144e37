# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Report the faults that chassis find themselves, and the size of packets."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from itertools import chain
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.daemon_findings import FLOWS
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.finding import from_finding
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.vlans import missing
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.priorities import GatewayMember

from .report import PROBLEM, WARNING, HealthReport

Answers = Mapping[str, Mapping[str, Any]]  # the results of a module, by host
_SUBJECTS = {
    "vswitchd_off": "daemons",
    "ovsdb_off": "daemons",
    "no_link": "interfaces",
    "tunnel_address": "tunnels",
    "port_moves": "ports",
}


def findings(
    report: HealthReport,
    answers: Answers,
    gateways: Mapping[str, Sequence[str]],
    standby: Collection[str],
    follows: Callable[[str, Mapping[str, Any]], bool],
) -> set[str]:
    """Report the findings of controller_info, and return the ports that move between chassis.

    :param gateways: the gateway ports that each host has at the moment.
    :param standby: those that another host can take over.
    :param follows: whether a finding of a host only follows from a fault that is reported already.
    """
    moving: set[str] = set()
    for host, answer in answers.items():
        for one in answer["findings"]:
            code, text = one["code"], from_finding(one).message
            # both chassis find a port that moves
            if code == "tunnel_down" or follows(host, one) or one["port"] in moving:
                continue
            moving.update([one["port"]] if code == "port_moves" else [])
            ports = gateways.get(host, ()) if code in ("no_link", "uplink_down") and one["network"] else ()
            # OVN does not notice that the gateway is cut off
            if movable := few(port for port in ports if port in standby):
                command = f"ansible-playbook -i INVENTORY northbound.ovn.drain_chassis -e ovn_host={host}"
                text = f"{text.removesuffix('.')}. Until then, move the gateway {movable}: {command}"
            severity = WARNING if code == "no_link" and one["network"] and not ports else PROBLEM
            report.add(severity, _SUBJECTS.get(code, "chassis"), text, host, cause=one["stops"] == "packets")
        for bridge in answer["chassis"]["dropping"]:
            report.add(
                WARNING,
                "interfaces",
                (
                    f"A flow of {bridge} has dropped packets. Check whether this is intended: "
                    f"ovs-ofctl dump-flows {bridge}"
                ),
                host,
            )
        for name in (
            answer["chassis"]["no_link"] if FLOWS in answer["checked"] and not answer["chassis"]["cut_off"] else ()
        ):
            report.add(WARNING, "interfaces", f"{name} has no link. Check its cable and the switch port.", host)
        for name in answer["chassis"].get("no_lacp", ()):
            report.add(
                WARNING,
                "interfaces",
                f"{name} gets no LACP replies. Configure LACP on its switch port, or set bond: active-backup.",
                host,
            )
        for port in answer["chassis"].get("shadowed", ()):
            report.add(
                WARNING,
                "interfaces",
                f"A program or NAT rule has {port}, but host.forward leads it to OVN. Give one of them another port.",
                host,
            )
        if answer["chassis"].get("uplinks_stopped"):
            report.add(
                WARNING,
                "daemons",
                (
                    "ovn-uplinks is not running, so a reload of the firewall or the network can take the uplinks "
                    "down. Start it."
                ),
                host,
            )
    _forwarded(report, answers, gateways)
    return moving


def _forwarded(report: HealthReport, answers: Answers, gateways: Mapping[str, Sequence[str]]) -> None:
    """Name the hosts whose forwarded ports lead to no router: a network through the host reaches only the routers that
    have their gateway there.
    """
    for host, answer in answers.items():
        for network, ports in answer["chassis"].get("forwarded", {}).items():
            others = [
                other
                for other, its in answers.items()
                if gateways.get(other) and network in its["chassis"].get("forwarded", {})
            ]
            if ports and others and not gateways.get(host):
                report.state.append(
                    f"{host} is not an active gateway, so its forwarded ports {few(ports)} reach no router. "
                    f"The active gateway: {few(others)}"
                )


def broken(answers: Answers) -> set[str]:
    """Return the hosts with a fault of a daemon."""
    return {host for host, answer in answers.items() if any(one["stops"] != "some" for one in answer["findings"])}


def vlans(report: HealthReport, answers: Answers, localnet: Sequence[Mapping[str, Any]]) -> None:
    """Report VLANs that the interfaces of a physical network do not transport. A chassis need not have all, but some.

    :param localnet: the switch ports of this type.
    """
    by_network: dict[str, list[Mapping[str, Any]]] = {}
    for port in localnet:
        by_network.setdefault(port["options"].get("network_name", ""), []).append(port)
    for host, answer in answers.items():
        for network, ports in by_network.items():
            faults = [list(missing(answer["chassis"], network, port["name"], port["tag"])) for port in ports]
            severity = PROBLEM if all(faults) else WARNING
            for finding in chain.from_iterable(faults):
                report.add(severity, "interfaces", finding.message, host)


def drained(report: HealthReport, rows: Sequence[Mapping[str, Any]]) -> None:
    """Name the chassis whose gateways were moved away.

    :param rows: those of Gateway_Chassis and HA_Chassis.
    """
    names = {
        row["chassis_name"]
        for row in rows
        if GatewayMember("", row["chassis_name"], row["priority"], row["external_ids"]).drained
    }
    if names:
        report.state.append(f"drained: {few(sorted(names))}. northbound.ovn.undrain_chassis returns the gateways")


def mtu(report: HealthReport, answers: Answers, dropped: bool) -> None:
    """Report the largest MTU of workloads, and where interfaces have a larger one.

    :param dropped: whether tunnels drop packets of this size.
    """
    found = {host: answer["chassis"]["mtu"] for host, answer in answers.items() if answer["chassis"]["mtu"]}
    if not found:
        return
    least = min(found.values(), key=lambda one: int(one["workloads"]))
    reason = f"the underlay has {least['underlay']}, and the encapsulation adds {least['encapsulation']} bytes"
    report.state += [] if dropped else [f"workloads can have an MTU of up to {least['workloads']}: {reason}"]
    for host, one in found.items():
        if one["encapsulation"] and one["too_large"]:
            text = (
                f"interfaces of workloads have an MTU above {one['workloads']}, so large packets to other chassis can "
                f"be lost. Set the MTU of the workloads to {one['workloads']}, or that of the underlay to "
                f"{1500 + one['encapsulation']} or more. controller_info lists the interfaces."
            )
            report.add(WARNING, "mtu", text, host)
        elif one["encapsulation"] and (one.get("largest") or 0) > least["workloads"]:
            small = few(other for other, its in found.items() if its["underlay"] == least["underlay"])
            text = (
                f"workloads have an MTU above {least['workloads']}, so large packets to {small} can be lost. "
                "Give the underlay the same MTU on all chassis."
            )
            report.add(WARNING, "mtu", text, host)
