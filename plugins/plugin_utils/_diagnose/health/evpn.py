# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check the connections between logical switches and the fabric by EVPN."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few

from .bgp import lost_sessions
from .report import PROBLEM, WARNING, HealthReport


def connections(report: HealthReport, answers: Mapping[str, Mapping[str, Any]]) -> None:
    """Report sessions, devices and tunnels that are missing, and workloads that several hosts announce.

    :param answers: the results of bgp_info, by host.
    """
    owners: dict[tuple[int, str], list[str]] = {}
    for host, answer in answers.items():
        if answer["running"]:
            lost_sessions(report, host, answer)
        else:
            text = (
                "FRR does not respond, so the fabric does not reach the workloads here. "
                "Start ovn-frr-zebra and ovn-frr-bgpd, or check their journals."
            )
            report.add(PROBLEM, "bgp", text, host)
        for network in answer["vnis"]:
            if network["down"]:
                text = (
                    f"VNI {network['vni']}: {few(network['down'])} missing or down, "
                    "so the fabric does not reach the workloads here."
                )
                report.add(PROBLEM, "bgp", f"{text} Restart ovn-evpn@{network['vni']}.", host)
            elif any(session["established"] for session in answer["sessions"]):
                _tunnels(report, host, network)
            for mac in network["announced"]:
                owners.setdefault((network["vni"], mac), []).append(host)
    for (vni, mac), hosts in owners.items():
        if len(hosts) > 1:
            text = (
                f"VNI {vni}: {' and '.join(hosts)} announce {mac}, "
                "so the fabric may send its packets to the wrong one. On the host without this workload,"
            )
            report.add(
                WARNING,
                "bgp",
                (
                    f"{text} run ovn-appctl -t ovn-controller inc-engine/recompute, "
                    f"or stop ovn-evpn@{vni} if ovn-controller is stopped."
                ),
            )


def _tunnels(report: HealthReport, host: str, network: Mapping[str, Any]) -> None:
    missing = sorted(set(network["tunnels"]) - set(network["flooded"]))
    if missing:
        report.add(
            PROBLEM,
            "bgp",
            f"VNI {network['vni']}: broadcasts do not reach {few(missing)}. Restart ovn-frr-zebra.",
            host,
        )
    elif not network["tunnels"]:
        text = (
            f"VNI {network['vni']}: no switch of the fabric has announced it. Configure the VNI on a switch, "
            "and check its route targets."
        )
        report.add(WARNING, "bgp", text, host)
