# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the ports of a bridge: one for each interface, or a bond of all. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple, Optional

from ..._base.errors import Conflict
from ..ovs.snapshot import OvsSnapshot, Row
from .uplinks import bond, loop_message

ADDED = {"northbound.ovn:added": "true"}  # in external_ids of the ports that `prune` may remove
# Without the fallback, a bond forwards nothing until the switches answer LACP.
_LACP = {"lacp-time": "fast", "lacp-fallback-ab": "true"}
_BONDS = {
    "active-backup": {"bond_mode": "active-backup", "lacp": "off"},
    "lacp": {"bond_mode": "balance-tcp", "lacp": "active"},
}
_VLANS = ("tag", "trunks", "vlan_mode")


class BridgePortChanges(NamedTuple):
    """The changes of the ports of a bridge.

    :param new: the interfaces of each port to create.
    :param removed: the ports to remove, some of whose interfaces continue in new ones.
    :param present: the interfaces that the bridge has, of those that are listed or will be removed.
    :param bond: the existing bond among them.
    """

    new: dict[str, list[str]]
    removed: list[Row]
    present: dict[str, Row]
    bond: Optional[Row]


def compare(bridge: Mapping[str, Any], now: OvsSnapshot) -> BridgePortChanges:
    """Compare the ports of a bridge with its options.

    :raises Conflict: an interface belongs to another bridge, or to a port that is not the module's to change;
        or a new port can form a loop.
    """
    listed = bridge["interfaces"]
    existing = []
    present: dict[str, Row] = {}
    for port in now.ports_of.get(bridge["name"], []):
        if port["members"].keys() & listed or _may_prune(bridge, port):
            existing.append(port)
            present.update(port["members"])
    for interface in listed:
        if interface not in present and interface in now.rows["Interface"]:
            raise _belongs_to_other_bridge(bridge["name"], interface, now.bridge_of.get(interface))

    wanted = _wanted_ports(bridge)
    new = dict(wanted)
    removed = []
    for port in existing:
        if set(wanted.get(port["name"], ())) == set(port["members"]):
            new.pop(port["name"], None)
        else:
            _check_removal(bridge, port)
            removed.append(port)
    if new and len(wanted) > 1 and not bridge["separate_ports"]:
        raise Conflict(loop_message(bridge["name"], listed), option="bridges", table="Bridge", object=bridge["name"])
    bonds = [port for port in existing if len(port["members"]) > 1]
    return BridgePortChanges(new, removed, present, bonds[0] if bonds else None)


def _wanted_ports(bridge: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return the interfaces of each port that the bridge must have."""
    if bridge.get("bond"):
        return {bond(bridge["name"]): bridge["interfaces"]}
    return {interface: [interface] for interface in bridge["interfaces"]}


def _may_prune(bridge: Mapping[str, Any], port: Row) -> bool:
    return bool(bridge.get("prune")) and is_added(port)


def _check_removal(bridge: Mapping[str, Any], port: Row) -> None:
    """Refuse to remove a port of others, unless all its interfaces continue in the bond."""
    joins_bond = bridge.get("bond") and port["members"].keys() <= set(bridge["interfaces"])
    if not joins_bond and not _may_prune(bridge, port):
        raise _conflict(
            bridge["name"],
            f"the port {port['name']} has {', '.join(port['members'])}",
            f"list them all and set bond, or remove it (ovs-vsctl del-port {bridge['name']} {port['name']})",
        )


def _belongs_to_other_bridge(bridge: str, interface: str, other: Optional[str]) -> Conflict:
    if other:
        owner = f"bridge {other}"
        command = f"del-port {other}"
    else:
        owner = "a bond of another bridge"
        command = "del-bond-iface"
    return _conflict(
        bridge,
        f"{interface} belongs to {owner}",
        f"remove it there first (ovs-vsctl {command} {interface}), or remove it from {bridge} in the task",
    )


def is_added(port: Row) -> bool:
    """Return whether the module has added the port with `prune`."""
    return bool(ADDED.items() <= port["external_ids"].items())


def _conflict(bridge: str, problem: str, remedy: str) -> Conflict:
    return Conflict(problem, option="bridges", remedy=remedy, table="Bridge", column="ports", object=bridge)


def kind(port: Row) -> str:
    """Return the value of the option `bond` that a bond has, or else its mode."""
    return "lacp" if port["lacp"] in ("active", "passive") else str(port["bond_mode"] or "active-backup")


def columns(bridge: Mapping[str, Any], ports: BridgePortChanges, members: list[str]) -> dict[str, Any]:
    """Return the columns of a new port in JSON form. It has the VLANs of a port that it replaces."""
    row: dict[str, Any] = {}
    if bridge.get("prune"):
        row["external_ids"] = _map(ADDED)
    replaced = [port for port in ports.removed if port["members"].keys() & members]
    if replaced:
        row |= _vlan_columns(replaced[0])
    if bridge.get("bond"):
        row |= _BONDS[bridge["bond"]]
        row["other_config"] = _map(_LACP)
    return row


def _vlan_columns(port: Row) -> dict[str, Any]:
    row = {column: port[column] for column in _VLANS if port[column] is not None}
    if "trunks" in row:
        row["trunks"] = ["set", list(row["trunks"])]
    return row


def change_bond(bridge: Mapping[str, Any], ports: BridgePortChanges) -> Iterator[dict[str, Any]]:
    """Yield the operation that changes the kind of a bond that stays."""
    if ports.bond and not ports.new and bridge.get("bond") not in (None, kind(ports.bond)):
        yield {
            "op": "update",
            "table": "Port",
            "where": [["name", "==", bond(bridge["name"])]],
            "row": _BONDS[bridge["bond"]],
        }


def _map(values: Mapping[str, str]) -> list[Any]:
    return ["map", [*map(list, values.items())]]
