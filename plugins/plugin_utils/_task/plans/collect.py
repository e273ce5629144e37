# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the variables of the playbooks capture and collect, and choose their files and hosts."""

from __future__ import annotations

import os
import time
from collections.abc import Mapping, Sequence
from typing import Any

from ansible import constants
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.archive import DATABASES
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.limits import (
    ARCHIVE,
    CAPTURE,
    MIB,
    limited,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.destination import destination, file_name

from .evidence_answers import has_failed, host_failure

_OF_HOST = 20 * MIB  # the most that the files of one host get of an archive
_MARGIN = 30  # seconds for a task to start and end
_SECONDS_PER_MIB = 3  # of a transfer over a slow link


def _output_file(option: str, file: str, stem: str, extension: str, job: object) -> dict[str, Any]:
    """Return the path on the controller, and whether the file then moves to a central host.

    :param job: the ID of the AWX job, whose files disappear with it; empty outside AWX.
    """
    name = f"{file_name(stem)}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}"
    if job and not file:
        path = os.path.join(constants.DEFAULT_LOCAL_TMP, f"{name}-job{file_name(str(job))}.{extension}")
        return {"dest": path, "moves_to_host": True}
    return {"dest": destination(option, file or f"{name}.{extension}"), "moves_to_host": False}


def _transfer_seconds(mib: int) -> int:
    return _MARGIN + _SECONDS_PER_MIB * mib


def capture_settings(port: object, file: str, limits: Mapping[str, Any], job: object = "") -> dict[str, Any]:
    """Return the options of the module packet_capture that do not depend on the network."""
    try:
        if port in ("", None):
            raise InvalidValue(
                "missing", option="ovn_capture_port", remedy="name a workload or a router: -e ovn_capture_port=web-1"
            )
        numbers = {name: limited(f"ovn_capture_{name}", limits[name], most) for name, most in CAPTURE.items()}
        return {
            "refusals": [],
            "transfer_seconds": _transfer_seconds(numbers["size"]),
            **_output_file("ovn_capture_file", file, str(port), "pcap", job),
            **numbers,
        }
    except InvalidValue as e:
        return {"refusals": [e.message]}


def capture_host(
    point: Mapping[str, Any], hosts: Mapping[str, str], central: str, containers: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the host of the chassis that has a port.

    :param hosts: of the inventory, by the names of their chassis.
    :param central: the host on which the module capture_point_info has returned `point`.
    :param containers: the result of the module internal_host_info, by host.
    """
    for asked, result in (*containers.items(), (central, point)):
        if has_failed(result):
            return {"refusals": [host_failure(asked, result)]}
    where = f"{point['port']} is on the chassis {point['chassis']}"
    host = hosts.get(point["chassis"])
    if host is None:
        remedy = "add its host, with ovn_system_id if the names differ"
        return {"refusals": [f"{where}, which is not in the group ovn_chassis; {remedy}."]}
    return {"refusals": [], "host": host, "notes": [f"{where}.", *point["notes"]]}


def collect_settings(
    file: str, size: object, hosts: Sequence[str], selected: Sequence[str], servers: Sequence[str], job: object = ""
) -> dict[str, Any]:
    """Return the path, the size and the hosts of the archive, and the bytes for each host and database.

    The hosts share one half.

    :param hosts: those of the run.
    :param selected: the chassis that the user wants.
    :param servers: the hosts with other roles, which are always wanted.
    """
    try:
        mib = limited("ovn_collect_size", size, ARCHIVE)
        output = _output_file("ovn_collect_file", file, "ovn", "zip", job)
    except InvalidValue as e:
        return {"refusals": [e.message]}
    wanted = {*selected, *servers}
    chosen = [host for host in hosts if host in wanted]
    return {
        "refusals": [],
        **output,
        "transfer_seconds": _transfer_seconds(mib),
        "size": mib,
        "hosts": chosen,
        "of_host": min(_OF_HOST, mib * MIB // 2 // len(chosen)),
        "of_database": mib * MIB,
    }


def database_sources(found: Mapping[str, Any]) -> dict[str, Any]:
    """Return the hosts to ask for each database: first a follower with a quorum, the leader, then the longest log.

    :param found: `databases` of internal_evidence's `fetch` step, by host.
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
