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

from ansible_collections.northbound.ovn.plugins.module_utils._base.addresses import split_remote
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import database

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
_SWITCH = ("Open_vSwitch", "ovs-vswitchd", "ovn-controller")
# It enables and starts the other daemons of MicroOVN when it starts.
_MANAGER = "snap.microovn.daemon.service"
# Ansible reads an inventory as templates, and these values come from the hosts.
_PLAIN = re.compile(r"[\w.:/@-]*")


def take_over_plan(found: Mapping[str, Row], recorded: Mapping[str, str], back: bool = False) -> Row:
    """Return the inventory of a running site, and for each host what moves to the units of the roles.

    :param found: the results of `process_info` by host.
    :param recorded: JSON texts that hosts have kept of `record`, or empty ones.
    :param back: whether the daemons return to the units in these records.
    """
    records: dict[str, Row] = {host: json.loads(text) if text else {} for host, text in recorded.items()}
    daemons = {
        host: {row["database"] or row["program"]: row for row in result.get("processes", ())}
        for host, result in found.items()
    }
    central = [host for host, rows in daemons.items() if _RAFT.keys() & rows.keys()]
    chassis = [host for host, rows in daemons.items() if "ovn-controller" in rows]
    refusals = [f"{host}: {text}" for host, rows in daemons.items() for text in _refusals(rows, found[host])]
    if not central:
        refusals.append("No host runs the databases of OVN. Add the central hosts to the inventory.")
    addresses = [daemons[host][name]["address"] for host in central for name in _RAFT if name in daemons[host]]
    shared: Row = {
        "ovn_tls": any(str(address).startswith("ssl:") for address in addresses),
        "ovn_firewall_refuse": "nobody",
    }
    if None in addresses:
        shared["ovn_databases_mode"] = "standalone"
    groups = {
        "ovn_central": {host: _central(daemons[host]) for host in central},
        "ovn_chassis": {host: _chassis(found[host]["external_ids"]) for host in chassis},
    }
    refusals += [
        f"{host}: {text}"
        for hosts in groups.values()
        for host, variables in hosts.items()
        for text in _templates(variables)
    ]
    inventory = {"all": {"vars": shared, "children": {name: {"hosts": hosts} for name, hosts in groups.items()}}}
    moves = {host: _moves(rows, records[host] if back else _OWN, records[host]) for host, rows in daemons.items()}
    notes = [f"{host}: {_note(name, row, moves[host])}" for host, rows in daemons.items() for name, row in rows.items()]
    return {"refusals": refusals, "notes": notes, "inventory": inventory, "moves": moves}


def _note(name: str, row: Row, moves: Row) -> str:
    """Tell where a daemon runs, and where it continues."""
    moved = moves["moved"].get(name)
    return f"{name} {row['release'] or 'without an answer'} runs in {row['unit']}" + (
        f", and continues in {moved}" if moved else ""
    )


def _refusals(rows: Mapping[str, Row], result: Row) -> Iterator[str]:
    """Name what the playbook cannot move."""
    for row in result.get("processes", ()):
        name = row["database"] or row["program"]
        if name in _OWN and row["pid"] != rows[name]["pid"]:
            yield (
                f"{name} runs in process {row['pid']} and in process {rows[name]['pid']}. "
                "Stop the one that does not belong to this site."
            )
        port = next((port[1] for remote in row["remotes"] if (port := _PORTS.fullmatch(remote))), None)
        if name not in _OWN and port and _RAFT.keys() & rows.keys():
            yield (
                f"{name} (process {row['pid']}) in {row['unit']} uses port {port}, which the databases need. "
                "Let its clients connect to them, and stop it."
            )
    if "ovn-controller" in rows and not result["external_ids"].get("system-id"):
        yield (
            "the Open vSwitch database does not respond, or its external_ids have no system-id. "
            "Check that ovs-vsctl shows it."
        )
    for name, row in rows.items():
        if not row["unit"]:
            yield (
                f"{name} (process {row['pid']}) was not started by a systemd unit, so it could start again. "
                "Write a unit for it, and restart it there."
            )
        if row["database"] and not row["file"]:
            yield (
                f"the database {name} is in a container without a volume, and would be lost when it stops. "
                "Move it to a volume."
            )
        if name in _RAFT and row["address"] and not row["address"].endswith(f":{_RAFT[name]}"):
            yield (
                f"the Raft address of {name} is {row['address']}, but its port must be {_RAFT[name]}. Change it first."
            )
    if len(_RAFT.keys() & rows.keys()) == 1:
        yield "it has only one of the databases OVN_Northbound and OVN_Southbound. Let the same hosts have both."


def _templates(variables: Row) -> Iterator[str]:
    """Name values that Ansible could read as a template."""
    for name, value in variables.items():
        for text in value if isinstance(value, list) else [value]:
            if not _PLAIN.fullmatch(text):
                yield (
                    f"{name} would be {text!r}, which an inventory cannot have. "
                    "Correct the address or the settings of ovn-controller."
                )


def _central(rows: Mapping[str, Row]) -> Row:
    """Return the variables of a central host."""
    address = next((row["address"] for name, row in rows.items() if name in _RAFT and row["address"]), None)
    return {"ovn_address": split_remote(address)[0]} if address else {}


def _chassis(keys: Mapping[str, str]) -> Row:
    """Return the variables of a chassis. The role leaves all other keys as they are."""
    return {
        "ovn_system_id": keys.get("system-id", ""),
        "ovn_controller_encap_ips": keys.get("ovn-encap-ip", "").split(","),
        "ovn_controller_encap_types": keys.get("ovn-encap-type", "").split(","),
        "ovn_controller_datapath": keys.get("ovn-bridge-datapath-type") or "system",
    }


def _moves(rows: Mapping[str, Row], targets: Mapping[str, Row], record: Row) -> Row:
    """Return what moves to other units: databases, ovn-northd, and the environment of replace-switch.sh; and a record
    of where it was.
    """
    moving = {
        name: {**row, "to": targets[name]}
        for name, row in rows.items()
        if name in targets and row["unit"] != targets[name]["unit"]
    }
    northd = moving.get("ovn-northd")
    was = {
        name: {"unit": row["unit"], "file": row["file"], "run": posixpath.dirname(row["control"] or "")}
        for name, row in moving.items()
    }
    return {
        "databases": [moving[name] for name in _RAFT if name in moving],
        "northd": {"from": northd["unit"], "to": northd["to"]["unit"]} if northd else {},
        "switch": _replacement(*(moving[name] for name in _SWITCH)) if moving.keys() >= set(_SWITCH) else {},
        "moved": {name: row["to"]["unit"] for name, row in moving.items()},
        "manager": _MANAGER
        if any(str(row["unit"]).startswith("snap.microovn.") for row in {**was, **record}.values())
        else "",
        "record": json.dumps({**was, **record}),
    }


def _replacement(server: Row, switch: Row, controller: Row) -> dict[str, str]:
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
