# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan how the daemons of OVN that another system has deployed continue in the units of the roles."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import database

from .found_site import FoundHost, FoundSite

Row = dict[str, Any]

# Where each daemon continues, by its program or the name of its database; and the port of each Raft cluster.
_OWN = {
    "OVN_Northbound": {"unit": "ovn-ovsdb-server-nb.service", "file": database("OVN_Northbound").file},
    "OVN_Southbound": {"unit": "ovn-ovsdb-server-sb.service", "file": database("OVN_Southbound").file},
    "ovn-northd": {"unit": "ovn-northd.service"},
    "Open_vSwitch": {"unit": "ovsdb-server.service", "file": "/var/lib/openvswitch/conf.db"},
    "ovs-vswitchd": {"unit": "ovs-vswitchd.service", "run": "/run/openvswitch"},
    "ovn-controller": {"unit": "ovn-controller.service"},
}
_RAFT = {"OVN_Northbound": "6643", "OVN_Southbound": "6644"}
# The ports of the databases in the units of the roles.
_PORTS = re.compile(r"p(?:tcp|ssl):(6641|6642|6643|6644|16642)(?::.*)?")
_CENTRAL = ("OVN_Northbound", "OVN_Southbound", "ovn-northd")
_SWITCH = ("Open_vSwitch", "ovs-vswitchd", "ovn-controller")
# It enables and starts the other daemons of MicroOVN when it starts.
_MANAGER = "snap.microovn.daemon.service"


def take_over_plan(found: Mapping[str, Row], recorded: Mapping[str, str], back: bool = False) -> Row:
    """Return the inventory of a running site, and for each host what moves to the units of the roles.

    :param found: the results of `internal_process_info` by host.
    :param recorded: JSON texts that hosts have kept of `record`, or empty ones.
    :param back: whether the daemons return to the units in these records.
    """
    refusals = []
    notes = []
    moves = {}
    hosts = []
    without_libraries = []
    for host, result in found.items():
        daemons = {_name(process): process for process in result.get("processes", ())}
        refusals += [f"{host}: {text}" for text in _refusals(daemons, result)]
        hosts.append(FoundHost(host, daemons, result.get("external_ids", {}), result.get("has_incus", False)))
        if daemons and not result.get("has_libraries", True):
            without_libraries.append(host)
        record = json.loads(recorded[host] or "{}")
        refusals += [f"{host}: {_stopped(name, origin)}" for name, origin in record.items() if name not in daemons]
        moves[host] = _moves(daemons, record if back else _OWN, record)
        notes += [f"{host}: {_note(name, process, moves[host])}" for name, process in daemons.items()]
    site = FoundSite(hosts)
    if not site.central:
        refusals.append("No host runs the databases of OVN. Add the central hosts to the inventory.")
    return {
        "refusals": [*refusals, *site.unsafe_values()],
        "notes": notes,
        "inventory": site.inventory(),
        "trial": site.trial_inventory(),
        "moves": moves,
        "without_libraries": without_libraries,
    }


def _name(process: Row) -> str:
    """Return the name of a daemon: that of its database, or else of its program."""
    return str(process["database"] or process["program"])


def _note(name: str, process: Row, moves: Row) -> str:
    """Tell where a daemon runs, and where it continues."""
    note = f"{name} {process['release'] or 'without an answer'} runs in {process['unit']}"
    new_unit = moves["moved"].get(name)
    if new_unit:
        note += f", and continues in {new_unit}"
    return note


def _stopped(name: str, origin: Row) -> str:
    """Tell how to start a recorded daemon. While a database server is down, stopping another can cost the quorum."""
    own = _OWN[name]
    remedy = f"Start {own['unit']} or {origin['unit']}."
    if "file" in own:
        remedy = f"Start {own['unit']} if {own['file']} exists, and otherwise {origin['unit']}."
    return (
        f"{name} is not running, but an earlier run found it here. {remedy} "
        "If you removed the daemon on purpose, delete its entry from /etc/ovn/taken-over.json."
    )


def _refusals(daemons: Mapping[str, Row], result: Row) -> Iterator[str]:
    """Name what the playbook cannot move on a host."""
    for process in result.get("processes", ()):
        yield from _conflicts(process, daemons)
    if "ovn-controller" in daemons and not result["external_ids"].get("system-id"):
        yield (
            "the Open vSwitch database does not respond, or its external_ids have no system-id. "
            "Check that ovs-vsctl shows it."
        )
    for name, process in daemons.items():
        yield from _obstacles(name, process)
    if len(_RAFT.keys() & daemons.keys()) == 1:
        yield "it has only one of the databases OVN_Northbound and OVN_Southbound. Let the same hosts have both."


def _conflicts(process: Row, daemons: Mapping[str, Row]) -> Iterator[str]:
    """Name a process that is a second instance of a daemon, or that uses a port of the databases."""
    name = _name(process)
    if name in _OWN and process["pid"] != daemons[name]["pid"]:
        yield (
            f"{name} runs in process {process['pid']} and in process {daemons[name]['pid']}. "
            "Stop the one that does not belong to this site."
        )
    if name not in _OWN and _RAFT.keys() & daemons.keys():
        for remote in process["remotes"]:
            port = _PORTS.fullmatch(remote)
            if port:
                yield (
                    f"{name} (process {process['pid']}) in {process['unit']} uses port {port[1]}, "
                    "which the databases need. Let its clients connect to them, and stop it."
                )
                return


def _obstacles(name: str, process: Row) -> Iterator[str]:
    """Name why one daemon cannot move to another unit."""
    if not process["unit"]:
        yield (
            f"{name} (process {process['pid']}) was not started by a systemd unit, so it could start again. "
            "Write a unit for it, and restart it there."
        )
    if process["database"] and not process["file"]:
        yield (
            f"the database {name} is in a container without a volume, and would be lost when it stops. "
            "Move it to a volume."
        )
    if name in _RAFT and process["address"] and not process["address"].endswith(f":{_RAFT[name]}"):
        yield (
            f"the Raft address of {name} is {process['address']}, but its port must be {_RAFT[name]}. Change it first."
        )


def _moves(daemons: Mapping[str, Row], targets: Mapping[str, Row], record: Row) -> Row:
    """Return what moves to other units: databases, ovn-northd, and the environments of the scripts that move them.

    The `record` key tells where the daemons were. An earlier `record` takes precedence. The `adopted` key names the
    daemons that this run or an earlier one moves.
    """
    moving = {}
    origins = {}
    for name, process in daemons.items():
        if name in targets and process["unit"] != targets[name]["unit"]:
            moving[name] = {**process, "to": targets[name]}
            run_directory = posixpath.dirname(process["control"] or "")
            origins[name] = {"unit": process["unit"], "file": process["file"], "run": run_directory}
    origins |= record

    northd = {}
    if "ovn-northd" in moving:
        northd = {"from": moving["ovn-northd"]["unit"], "to": moving["ovn-northd"]["to"]["unit"]}
    switch = {}
    if moving.keys() >= set(_SWITCH):
        switch = _switch_replacement(moving["Open_vSwitch"], moving["ovs-vswitchd"], moving["ovn-controller"])
    is_microovn = any(str(origin["unit"]).startswith("snap.microovn.") for origin in origins.values())
    return {
        "databases": [moving[name] for name in _RAFT if name in moving],
        "northd": northd,
        "central": _central_replacement(moving),
        "switch": switch,
        "adopted": list(origins),
        "moved": {name: process["to"]["unit"] for name, process in moving.items()},
        "manager": _MANAGER if is_microovn else "",
        "record": json.dumps(origins),
    }


def _central_replacement(moving: Mapping[str, Row]) -> dict[str, str]:
    """Return the environment of replace-central.sh, which is empty if no central daemon moves."""
    daemons = [moving[name] for name in _CENTRAL if name in moving]
    if not daemons:
        return {}
    environment = {
        "OLD_UNITS": " ".join(daemon["unit"] or "" for daemon in daemons),
        "NEW_UNITS": " ".join(daemon["to"]["unit"] for daemon in daemons),
    }
    for name, short in (("OVN_Northbound", "NB"), ("OVN_Southbound", "SB")):
        if name in moving:
            environment[f"OLD_{short}_SOCKET"] = moving[name]["control"]
            environment[f"OLD_{short}_FILE"] = moving[name]["file"]
            environment[f"NEW_{short}_FILE"] = moving[name]["to"]["file"]
    return environment


def _switch_replacement(server: Row, switch: Row, controller: Row) -> dict[str, str]:
    """Return the environment of replace-switch.sh."""
    names = {"DATABASE": server, "SWITCH": switch, "CONTROLLER": controller}
    return {
        **{f"OLD_{name}": row["unit"] for name, row in names.items()},
        **{f"NEW_{name}": row["to"]["unit"] for name, row in names.items()},
        "OLD_CONTROLLER_SOCKET": controller["control"],
        "OLD_SWITCH_SOCKET": switch["control"],
        "OLD_RUN": posixpath.dirname(switch["control"]),
        "NEW_RUN": switch["to"]["run"],
        "OLD_FILE": server["file"],
        "NEW_FILE": server["to"]["file"],
        "REMOTES": " ".join(remote for remote in server["remotes"] if remote.startswith(("ptcp:", "pssl:"))),
    }
