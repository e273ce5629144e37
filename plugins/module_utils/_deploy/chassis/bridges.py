# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read bridges and their ports, and plan their changes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.client import Client, map_mutations
from ..ovs import snapshot
from ..ovs.controller_status import mappings
from ..ovs.snapshot import OvsSnapshot
from . import bridge_ports

Operation = dict[str, Any]

_TYPES = ("datapath_type", "fail_mode")
_PATCH_KEYS = {"ovn-localnet-port", "ovn-l2gateway-port"}
_DEVICE = "dpdk-devargs"  # key in the options of an interface


class BridgePlan(NamedTuple):
    """The operations that change bridges, and each bridge before and after them, for a diff."""

    operations: list[Operation]
    before: dict[str, Any]
    after: dict[str, Any]


def read(client: Client, bridges: list[Mapping[str, Any]]) -> OvsSnapshot:
    """Read the rows that the plan needs."""
    interfaces = []
    for bridge in bridges:
        interfaces += bridge["interfaces"]
    now = snapshot.read(client, [bridge["name"] for bridge in bridges], interfaces)
    with_ports = {bridge["name"] for bridge in bridges if bridge["interfaces"] or bridge.get("prune")}
    with_ports.update(mappings(now.root["external_ids"]).values())
    snapshot.read_ports(client, now, sorted(with_ports))
    return now


def stale_patches(now: OvsSnapshot, keys: Mapping[str, str]) -> list[Operation]:
    """Return the operations that remove OVN's patch ports from bridges whose network gets another one with `keys`.

    ovn-controller cannot move them.
    """
    wanted = mappings(keys)
    current = mappings(now.root["external_ids"])
    abandoned = {bridge for network, bridge in current.items() if wanted.get(network, bridge) != bridge}
    operations = []
    for bridge in sorted(abandoned):
        for port in now.ports_of.get(bridge, []):
            if _PATCH_KEYS & port["external_ids"].keys():
                operations.append(unplug(bridge, port["_uuid"]))
    return operations


def plan(bridges: list[Mapping[str, Any]], now: OvsSnapshot) -> BridgePlan:
    """Plan to create, change or remove the bridges."""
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
        ports = bridge_ports.compare(bridge, now)
        operations += _ensure(bridge, row, ports, f"b{number}")
        if row:
            before[name] = _shown_before(row, bridge, ports)
        devices = {interface: bridge["devices"].get(interface) for interface in bridge["interfaces"]}
        after[name] = _shown({**(row or {}), **_columns(bridge)}, bridge, devices, bridge.get("bond"))
    return BridgePlan(operations, before, after)


def _ensure(
    bridge: Mapping[str, Any], row: Optional[Mapping[str, Any]], ports: bridge_ports.BridgePortChanges, symbol: str
) -> Iterator[Operation]:
    """Yield the operations that create or change one bridge and its ports.

    :param symbol: the `uuid-name` of the bridge, with which those of its new rows begin.
    """
    name = bridge["name"]
    wanted = _columns(bridge)
    if row:
        yield from _update(name, row, wanted)
        yield from _set_devices(bridge["devices"], ports.present)
        yield from bridge_ports.change_bond(bridge, ports)
    for port in ports.removed:
        yield unplug(name, port["_uuid"])
    new_ports = []
    for index, port_name in enumerate(ports.new):
        port_symbol = f"{symbol}p{index}"
        yield from _new_port(bridge, ports, port_name, port_symbol)
        new_ports.append(["named-uuid", port_symbol])
    if row is None:
        yield from _create(name, wanted, new_ports, symbol)
    elif new_ports:
        yield _mutate("Bridge", name, [["ports", "insert", ["set", new_ports]]])


def _shown_before(
    row: Mapping[str, Any], bridge: Mapping[str, Any], ports: bridge_ports.BridgePortChanges
) -> dict[str, Any]:
    """Return an existing bridge for a diff. The listed interfaces come first, in their order."""
    names = [name for name in bridge["interfaces"] if name in ports.present]
    names += [name for name in ports.present if name not in bridge["interfaces"]]
    devices = {name: ports.present[name]["options"].get(_DEVICE) for name in names}
    bond = bridge_ports.kind(ports.bond) if ports.bond else None
    return _shown(row, bridge, devices, bond)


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
    if bond:
        shown["bond"] = bond
    shown["interfaces"] = list(interfaces)
    return shown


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
