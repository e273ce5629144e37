# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the ports of a bridge: one for each interface, or a bond of all. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple, Optional

from ..._base.errors import Conflict
from ..ovs.snapshot import OvsSnapshot, Row
from .uplinks import bond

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

    :raises Conflict: an interface belongs to another bridge, or to a port that is not the module's to change.
    """
    name, listed = bridge["name"], bridge["interfaces"]
    existing = [
        port
        for port in now.ports_of.get(name, [])
        if port["members"].keys() & listed or (bridge.get("prune") and is_added(port))
    ]
    present = {interface: row for port in existing for interface, row in port["members"].items()}
    for interface in (one for one in listed if one not in present and one in now.rows["Interface"]):
        other = now.bridge_of.get(interface)
        where, command = (
            (f"bridge {other}", f"del-port {other}") if other else ("a bond of another bridge", "del-bond-iface")
        )
        raise _conflict(
            name,
            (
                f"{interface} belongs to {where}; remove it there first (ovs-vsctl {command} {interface}), "
                f"or remove it from {name} in the task"
            ),
        )
    wanted = {bond(name): listed} if bridge.get("bond") else {interface: [interface] for interface in listed}
    removed = [port for port in existing if set(wanted.get(port["name"], ())) != set(port["members"])]
    for port in (one for one in removed if not (bridge.get("prune") and is_added(one))):
        if not bridge.get("bond") or port["members"].keys() - listed:
            members = ", ".join(port["members"])
            raise _conflict(
                name,
                (
                    f"the port {port['name']} has {members}; list them all and set bond, "
                    f"or remove it (ovs-vsctl del-port {name} {port['name']})"
                ),
            )
    kept = {port["name"] for port in existing if port not in removed}
    bonds = (port for port in existing if len(port["members"]) > 1)
    return BridgePortChanges(
        {port: members for port, members in wanted.items() if port not in kept}, removed, present, next(bonds, None)
    )


def is_added(port: Row) -> bool:
    """Return whether the module has added the port with `prune`."""
    return bool(ADDED.items() <= port["external_ids"].items())


def _conflict(bridge: str, text: str) -> Conflict:
    return Conflict(text, option="bridges", table="Bridge", column="ports", object=bridge)


def kind(port: Row) -> str:
    """Return the value of the option `bond` that a bond has, or else its mode."""
    return "lacp" if port["lacp"] in ("active", "passive") else str(port["bond_mode"] or "active-backup")


def columns(bridge: Mapping[str, Any], ports: BridgePortChanges, members: list[str]) -> dict[str, Any]:
    """Return the columns of a new port in JSON form. It has the VLANs of a port that it replaces."""
    row: dict[str, Any] = {"external_ids": _map(ADDED)} if bridge.get("prune") else {}
    for old in [port for port in ports.removed if port["members"].keys() & members][:1]:
        row |= {
            column: ["set", list(old[column])] if column == "trunks" else old[column]
            for column in _VLANS
            if old[column] is not None
        }
    return {**row, **_BONDS[bridge["bond"]], "other_config": _map(_LACP)} if bridge.get("bond") else row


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
