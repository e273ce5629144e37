# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check routers whose MAC bindings expire, on updates of OVN that lose packets then."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.known_bugs import (
    AGING_LOSES_PACKETS,
    STANDBY_SENDS_ROUTER_MAC,
    Bug,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.releases import parse_version

from .report import NAME, PROBLEM, WARNING, HealthReport

Row = Mapping[str, Any]

_KEY = "mac_binding_age_threshold"
_REMEDY = (
    "If northbound.ovn.network has made the router, run that task again. Otherwise: "
    f"ovn-nbctl --no-leader-only remove Logical_Router {NAME} options {_KEY}"
)


def check(
    report: HealthReport, routers: Sequence[Row], southbound: Row, controller_versions: Mapping[str, str]
) -> None:
    """Report the routers with MAC aging that have a gateway to a physical network.

    :param routers: the rows of Logical_Router, with the names of their ports.
    :param southbound: the result of chassis_info.
    :param controller_versions: the version of ovn-controller by chassis. A chassis that was not asked is taken to have
        that of ovn-northd.
    """
    for router in routers:
        if not _has_aging(router):
            continue
        networks = {
            network for port in router["ports"] for network in southbound["gateway_networks"].get(f"cr-{port}", ())
        }
        connected = [
            chassis["name"] for chassis in southbound["chassis"] if networks.intersection(chassis["bridge_mappings"])
        ]
        versions = {controller_versions.get(name) or southbound["northd_version"] or "" for name in connected}
        if len(connected) > 1 and (affected := _affected(versions, STANDBY_SENDS_ROUTER_MAC)):
            effect = (
                "a chassis that is not its active gateway sends the router's MAC address, "
                "and floating IPs stop answering"
            )
            report.add(
                PROBLEM,
                "routers",
                f"the router has options:{_KEY}. With OVN {affected}, {effect}. {_REMEDY}",
                router["name"],
            )
        elif affected := _affected(versions, AGING_LOSES_PACKETS):
            report.add(
                WARNING,
                "routers",
                f"the router has options:{_KEY}, with which OVN {affected} can lose packets. {_REMEDY}",
                router["name"],
            )


def _has_aging(router: Row) -> bool:
    """Whether some bindings expire.

    The value is a number of seconds, or a list of networks with one each; 0 turns aging off.
    """
    entries = router["options"].get(_KEY, "").split(";")
    return any(entry.rpartition(":")[2].strip("0 ") for entry in entries)


def _affected(versions: Collection[str], bug: Bug) -> str:
    """Return the versions that have a bug, as text; empty if none has it."""
    return few(sorted({version.partition("-")[0] for version in versions if bug.affects(parse_version(version))}))
