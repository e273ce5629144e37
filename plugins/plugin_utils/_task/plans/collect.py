# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the variables of the playbooks capture and collect, choose their hosts, and describe their results."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.archive import DATABASES
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.limits import (
    ARCHIVE,
    CAPTURE,
    MIB,
    limited,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.destination import destination, file_name

_OF_HOST = 20 * MIB  # the most that the files of one host get of an archive
_ENDS = {
    "seconds": "",
    "size": " The file has reached ovn_capture_size.",
    "packets": " The file has reached ovn_capture_packets.",
}


def _now() -> str:
    return time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())


def capture_settings(port: object, file: str, limits: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of the module packet_capture that do not depend on the network."""
    try:
        if port in ("", None):
            raise InvalidValue(
                "missing", option="ovn_capture_port", remedy="name a workload or a router: -e ovn_capture_port=web-1"
            )
        numbers = {name: limited(f"ovn_capture_{name}", limits[name], most) for name, most in CAPTURE.items()}
        return {
            "refusals": [],
            "dest": destination("ovn_capture_file", file or f"{file_name(str(port))}-{_now()}.pcap"),
            **numbers,
        }
    except InvalidValue as e:
        return {"refusals": [e.message]}


def capture_host(point: Mapping[str, Any], hosts: Mapping[str, str]) -> dict[str, Any]:
    """Return the host of the chassis that has a port.

    :param hosts: of the inventory, by the names of their chassis.
    """
    where = f"{point['port']} is on the chassis {point['chassis']}"
    host = hosts.get(point["chassis"])
    if host is None:
        remedy = "add its host, with ovn_system_id if the names differ"
        return {"refusals": [f"{where}, which is not in the group ovn_chassis; {remedy}."]}
    return {"refusals": [], "host": host, "notes": [f"{where}.", *point["notes"]]}


def capture_summary(result: Mapping[str, Any], host: str) -> list[str]:
    """Describe the result of the module packet_capture."""
    where = f"{', '.join(result['interfaces'])} on {host}"
    if "packets" not in result:
        return [f"Would capture the packets of {where} into {result['dest']}."]
    lines = [f"{result['dest']} has {result['packets']} packets of {where}.{_ENDS.get(result['ended_by'], '')}"]
    if result["error"]:
        lines.append(f"The capture has ended early: {result['error']}")
    if result["dropped"]:
        lines.append(f"{result['dropped']} packets came too fast and are missing; narrow ovn_capture_filter.")
    return lines


def collect_settings(
    file: str, size: object, hosts: Sequence[str], selected: Sequence[str], servers: Sequence[str]
) -> dict[str, Any]:
    """Return the path, the size and the hosts of the archive, and the bytes for each host and database.

    The hosts share one half.

    :param hosts: those of the run.
    :param selected: the chassis that the user wants.
    :param servers: the hosts with other roles, which are always wanted.
    """
    try:
        mib = limited("ovn_collect_size", size, ARCHIVE)
        dest = destination("ovn_collect_file", file or f"ovn-{_now()}.zip")
    except InvalidValue as e:
        return {"refusals": [e.message]}
    wanted = {*selected, *servers}
    chosen = [host for host in hosts if host in wanted]
    return {
        "refusals": [],
        "dest": dest,
        "size": mib,
        "hosts": chosen,
        "of_host": min(_OF_HOST, mib * MIB // 2 // len(chosen)),
        "of_database": mib * MIB,
    }


def database_sources(found: Mapping[str, Any]) -> dict[str, Any]:
    """Return the hosts to ask for each database: first a follower with a quorum, the leader, then the longest log.

    :param found: `databases` of the module evidence_fetch, by host.
    """

    def rank(state: Mapping[str, Any]) -> tuple[bool, bool, int, bool]:
        return (
            not state["connected"],
            bool(state["connected"] and state["leader"]),
            -state["index"],
            not state["responds"],
        )

    sources = []
    for name in sorted(DATABASES):
        ranked = sorted((rank(states[name]), host) for host, states in found.items() if name in states)
        sources += [{"database": name, "host": host} for _rank, host in ranked]
    return {"sources": sources}
