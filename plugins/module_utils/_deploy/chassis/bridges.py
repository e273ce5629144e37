# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read bridges and their ports, and plan their changes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Optional

from ..._base.ovsdb.client import Client, map_mutations
from ..ovs import snapshot
from ..ovs.controller_status import mappings
from ..ovs.snapshot import OvsSnapshot
from . import bridge_ports

Operation = dict[str, Any]

_TYPES = ("datapath_type", "fail_mode")
_PATCH_KEYS = {"ovn-localnet-port", "ovn-l2gateway-port"}
_DEVICE = "dpdk-devargs"  # key in the options of an interface


def read(client: Client, bridges: list[Mapping[str, Any]]) -> OvsSnapshot:
    """Read the rows that the plan needs."""
    now = snapshot.read(client, [b["name"] for b in bridges], [i for b in bridges for i in b["interfaces"]])
    names = {b["name"] for b in bridges if b["interfaces"] or b.get("prune")}
    snapshot.read_ports(client, now, sorted({*names, *mappings(now.root["external_ids"]).values()}))
    return now


def stale_patches(now: OvsSnapshot, keys: Mapping[str, str]) -> list[Operation]:
    """Return the operations that remove OVN's patch ports from bridges whose network gets another one with `keys`.

    ovn-controller cannot move them.
    """
    wanted = mappings(keys)
    left = {
        bridge
        for network, bridge in mappings(now.root["external_ids"]).items()
        if wanted.get(network, bridge) != bridge
    }
    return [
        unplug(bridge, port["_uuid"])
        for bridge in sorted(left)
        for port in now.ports_of.get(bridge, [])
        if _PATCH_KEYS & port["external_ids"].keys()
    ]


def plan(bridges: list[Mapping[str, Any]], now: OvsSnapshot) -> tuple[list[Operation], dict[str, Any], dict[str, Any]]:
    """Return the operations that create, change or remove the bridges, and their state before and after."""
    operations: list[Operation] = []
    before: dict[str, Any] = {}
    after: dict[str, Any] = {}
    for number, bridge in enumerate(bridges):
        name = bridge["name"]
        row = now.rows["Bridge"].get(name)
        if bridge.get("state") == "absent":
            if row:
                before[name] = {"name": name}
                operations.append(_root([["bridges", "delete", ["uuid", row["_uuid"]]]]))
            continue
        ports, wanted = bridge_ports.compare(bridge, now), _columns(bridge)
        if row:
            names = [
                *(i for i in bridge["interfaces"] if i in ports.present),
                *(i for i in ports.present if i not in bridge["interfaces"]),
            ]
            devices = {i: ports.present[i]["options"].get(_DEVICE) for i in names}
            before[name] = _shown(row, bridge, devices, bridge_ports.kind(ports.bond) if ports.bond else None)
            operations += [
                *_update(name, row, wanted),
                *_set_devices(bridge["devices"], ports.present),
                *bridge_ports.change_bond(bridge, ports),
            ]
        operations += [unplug(name, port["_uuid"]) for port in ports.removed]
        symbols = {f"b{number}p{index}": port for index, port in enumerate(ports.new)}
        operations += [
            operation for symbol, port in symbols.items() for operation in _new_port(bridge, ports, port, symbol)
        ]
        uuids = [["named-uuid", symbol] for symbol in symbols]
        if row is None:
            operations += _create(name, wanted, uuids, f"b{number}")
        elif uuids:
            operations.append(_mutate("Bridge", name, [["ports", "insert", ["set", uuids]]]))
        after[name] = _shown(
            {**(row or {}), **wanted},
            bridge,
            {i: bridge["devices"].get(i) for i in bridge["interfaces"]},
            bridge.get("bond"),
        )
    return operations, before, after


def _new_port(
    bridge: Mapping[str, Any], ports: bridge_ports.BridgePortChanges, name: str, symbol: str
) -> Iterator[Operation]:
    """Yield the operations that create a port. Interfaces of the ports that it replaces keep their rows."""
    members = []
    for index, interface in enumerate(ports.new[name]):
        if interface in ports.present:
            members.append(["uuid", ports.present[interface]["_uuid"]])
        else:
            members.append(["named-uuid", f"{symbol}i{index}"])
            yield {
                "op": "insert",
                "table": "Interface",
                "uuid-name": members[-1][1],
                "row": {"name": interface, **_device(bridge["devices"].get(interface))},
            }
    row = {"name": name, "interfaces": ["set", members], **bridge_ports.columns(bridge, ports, ports.new[name])}
    yield {"op": "insert", "table": "Port", "uuid-name": symbol, "row": row}


def _device(device: Optional[str]) -> dict[str, Any]:
    """Return the columns of an interface that DPDK drives instead of the kernel."""
    return {"type": "dpdk", "options": ["map", [[_DEVICE, device]]]} if device else {}


def _set_devices(devices: Mapping[str, str], present: Mapping[str, Mapping[str, Any]]) -> Iterator[Operation]:
    """Yield the operations that change the devices of existing interfaces."""
    for name, device in devices.items():
        if name in present and present[name].get("options", {}).get(_DEVICE) != device:
            yield {"op": "update", "table": "Interface", "where": [["name", "==", name]], "row": _device(device)}


def _columns(bridge: Mapping[str, Any]) -> dict[str, Any]:
    """Return the columns that the options of the bridge set, as native values."""
    columns = {column: bridge[column] for column in _TYPES if bridge.get(column)}
    if bridge.get("mac"):
        columns["other_config"] = {"hwaddr": bridge["mac"]}
    return columns


def _shown(
    row: Mapping[str, Any], bridge: Mapping[str, Any], interfaces: Mapping[str, Optional[str]], bond: Optional[str]
) -> dict[str, Any]:
    """Return the options of a bridge for a diff. `interfaces` contains the DPDK device of each interface."""
    shown = {column: row.get(column) for column in _TYPES if bridge.get(column)}
    if bridge.get("mac"):
        shown["mac"] = (row.get("other_config") or {}).get("hwaddr")
    if bridge["devices"]:
        shown["devices"] = {name: interfaces[name] for name in bridge["devices"] if interfaces.get(name)}
    return {**shown, **({"bond": bond} if bond else {}), "interfaces": [*interfaces]}


def _update(name: str, row: Mapping[str, Any], wanted: Mapping[str, Any]) -> list[Operation]:
    changed = {column: wanted[column] for column in _TYPES if column in wanted and wanted[column] != row[column]}
    operations = []
    if changed:
        operations.append({"op": "update", "table": "Bridge", "where": [["name", "==", name]], "row": changed})
    hwaddr = wanted.get("other_config", {}).get("hwaddr")
    if hwaddr and hwaddr != row["other_config"].get("hwaddr"):
        operations.append(
            _mutate("Bridge", name, map_mutations("other_config", row["other_config"], {"hwaddr": hwaddr}))
        )
    return operations


def _create(name: str, wanted: Mapping[str, Any], ports: list[list[str]], symbol: str) -> list[Operation]:
    row: dict[str, Any] = {"name": name, **wanted, "ports": ["set", [["named-uuid", f"{symbol}local"], *ports]]}
    if "other_config" in row:
        row["other_config"] = ["map", [[k, v] for k, v in row["other_config"].items()]]
    return [
        *_port(name, f"{symbol}local", type="internal"),
        {"op": "insert", "table": "Bridge", "uuid-name": symbol, "row": row},
        _root([["bridges", "insert", ["named-uuid", symbol]]]),
    ]


def _port(name: str, symbol: str, **columns: Any) -> list[Operation]:
    """Return the operations that create a port with one interface of the same name.

    The server deletes it unless a bridge refers to it.
    """
    return [
        {
            "op": "insert",
            "table": "Interface",
            "uuid-name": f"{symbol}i",
            "row": {"name": name, **columns},
        },
        {
            "op": "insert",
            "table": "Port",
            "uuid-name": symbol,
            "row": {"name": name, "interfaces": ["named-uuid", f"{symbol}i"]},
        },
    ]


def plug(bridge: str, name: str, **columns: Any) -> list[Operation]:
    """Return the operations that add a new interface to a bridge.

    `columns` are those of the interface, in JSON form.
    """
    return [
        *_port(name, "port", **columns),
        _mutate("Bridge", bridge, [["ports", "insert", ["named-uuid", "port"]]]),
    ]


def unplug(bridge: str, port_uuid: str) -> Operation:
    """Return the operation that removes a port from its bridge. The server then deletes the port and its interface."""
    return _mutate("Bridge", bridge, [["ports", "delete", ["uuid", port_uuid]]])


def _mutate(table: str, name: str, mutations: list[list[Any]]) -> Operation:
    return {"op": "mutate", "table": table, "where": [["name", "==", name]], "mutations": mutations}


def _root(mutations: list[list[Any]]) -> Operation:
    return {"op": "mutate", "table": "Open_vSwitch", "where": [], "mutations": mutations}
