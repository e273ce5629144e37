# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the interface of a workload on the integration bridge."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Callable, Optional

from ..._base.errors import Conflict, InvalidValue, NotFound
from ..._base.ovsdb.client import Client, Select, guard, map_mutations
from ..._ovn.tables import syntax
from ..chassis import controller_values as values
from ..chassis.bridges import plug, unplug
from ..ovs.snapshot import Attempt, OvsSnapshot, notify, read
from .link import Device

DEVICE = ("netns", "mac", "mtu", "addresses", "gateways")  # options that configure the device of an internal interface
# the type of the interface in the database, by that of the module
KINDS = {"internal": "internal", "system": "", "vhost-user": "dpdkvhostuserclient"}
SOCKET = "vhost-server-path"  # key in the options of an interface
DAEMON_KEYS = ("iface-id", "ovn-installed", "ovn-installed-ts")


@dataclass(frozen=True)
class Vif:
    """The checked options of the module."""

    name: str
    kind: str
    iface_id: str
    bridge: Optional[str]
    external_ids: Mapping[str, Optional[str]]
    link: Device
    socket: Optional[str] = None


def validate(params: Mapping[str, Any]) -> Vif:
    """Return the options with canonical values.

    :raises InvalidValue: a value is not valid, or does not apply to this type.
    """
    checks: dict[str, Callable[[Any], Any]] = {
        "name": values.interface,
        "bridge": values.interface,
        "mac": values.mac,
        "netns": _namespace,
        "addresses": lambda value: tuple(syntax.interface(item) for item in value),
        "gateways": lambda value: tuple(values.ip(item) for item in value),
        "mtu": _mtu,
        "external_ids": _external_ids,
        "socket": _socket,
    }
    result = dict(params)
    for option, check in checks.items():
        if params.get(option) is not None:
            try:
                result[option] = check(params[option])
            except ValueError as e:
                raise _invalid(option, str(e)) from e
    if params["state"] == "present" and not params.get("iface_id"):
        raise _invalid("iface_id", "empty; set it to the name of the logical switch port")
    given = [option for option in DEVICE if params.get(option) is not None]
    kind = params["type"]
    if params["state"] == "present":
        if given and kind != "internal":
            raise _invalid(given[0], f"only valid for type internal; the workload configures a device of type {kind}")
        if bool(params.get("socket")) != (kind == "vhost-user"):
            raise _invalid(
                "socket",
                "required for type vhost-user, and only valid for it; set it to the path that QEMU has for this device",
            )
    wanted = Device(up=params["up"], **{option: result.get(option) for option in DEVICE})
    return Vif(
        result["name"],
        KINDS[kind],
        params.get("iface_id") or "",
        result.get("bridge"),
        result.get("external_ids") or {},
        wanted,
        result.get("socket"),
    )


def _namespace(value: str) -> str:
    if "/" in value or value in (".", "..") or any(c.isspace() for c in value):
        raise ValueError(f'"{value}" is not a valid name of a network namespace; use no slashes or spaces')
    return value


def _socket(value: str) -> str:
    if not value.startswith("/") or len(value.encode()) > 107:
        raise ValueError(f'"{value}" is not the absolute path of a socket; use at most 107 bytes')
    return value


def _mtu(value: int) -> int:
    if not 68 <= value <= 65535:
        raise ValueError(f"must be between 68 and 65535, not {value}")
    return value


def _external_ids(value: Mapping[str, Any]) -> dict[str, Optional[str]]:
    for key in DAEMON_KEYS:
        if key in value:
            raise ValueError(
                f'"{key}" is {"set by the option iface_id" if key == "iface-id" else "written by ovn-controller"}; '
                "remove it from the task"
            )
    return {key: None if item is None else syntax.map_text(item) for key, item in value.items()}


@dataclass(frozen=True)
class VifRows:
    """The existing rows, and the name of the integration bridge."""

    snapshot: OvsSnapshot
    bridge: str
    interface: Optional[Mapping[str, Any]]
    port: Optional[Mapping[str, Any]]

    @property
    def userspace(self) -> bool:
        """Whether the bridge has the userspace datapath."""
        return bool(self.snapshot.rows["Bridge"].get(self.bridge, {}).get("datapath_type") == "netdev")

    @property
    def installed_ts(self) -> Optional[str]:
        """The time when ovn-controller last installed the flows of the interface."""
        return self.interface["external_ids"].get("ovn-installed-ts") if self.interface else None


def find(client: Client, vif: Vif) -> VifRows:
    """Read the rows that the plan needs.

    :raises Conflict: the port belongs to another bridge, or another interface uses the logical port.
    """
    bridge = vif.bridge
    if bridge is None:
        keys = read(client).root["external_ids"]
        bridge = keys.get(f"ovn-bridge-{keys.get('system-id')}", keys.get("ovn-bridge", "br-int"))
    snapshot = read(client, [bridge], [vif.name])
    other = snapshot.bridge_of.get(vif.name)
    if other not in (None, bridge):
        raise Conflict(
            f"{vif.name} is a port of bridge {other}, not of {bridge}",
            option="name",
            remedy="choose another name",
            table="Port",
            object=vif.name,
        )
    if vif.iface_id:
        same = Select("Interface", (("external_ids", "includes", ["map", [["iface-id", vif.iface_id]]]),), ("name",))
        rows = client.select(same)[0]
        snapshot.guards.append(guard(same, rows))
        others = sorted(row["name"] for row in rows if row["name"] != vif.name)
        if others:
            raise Conflict(
                f"{vif.iface_id} is already used by interface {others[0]}",
                option="iface_id",
                remedy="remove that interface first, or set another iface_id",
                table="Interface",
                object=vif.name,
            )
    return VifRows(snapshot, bridge, snapshot.rows["Interface"].get(vif.name), snapshot.rows["Port"].get(vif.name))


def again(vif: Vif, keys: Mapping[str, str]) -> Vif:
    """Return the options that add an interface again, which had these `external_ids`."""
    return replace(
        vif, external_ids={**{key: value for key, value in keys.items() if key not in DAEMON_KEYS}, **vif.external_ids}
    )


def present(vif: Vif, found: VifRows) -> Attempt:
    """Return the operations that create the interface or change its keys."""
    wanted: dict[str, Optional[str]] = {**vif.external_ids, "iface-id": vif.iface_id}
    row = found.interface
    names = {stored: name for name, stored in KINDS.items()}
    if found.bridge not in found.snapshot.rows["Bridge"]:
        raise NotFound(
            f"{found.bridge} does not exist",
            option="bridge",
            remedy="check that ovn-controller is running on this host, since it creates the integration bridge",
            table="Bridge",
            object=found.bridge,
        )
    if row and row["type"] != vif.kind:
        raise Conflict(
            f"{vif.name} already exists with type {names.get(row['type'], row['type'])}",
            option="type",
            remedy="remove it first (state: absent)",
            table="Interface",
            object=vif.name,
        )
    now = row["external_ids"] if row else {}
    mutations = map_mutations("external_ids", now, {k: v for k, v in wanted.items() if now.get(k) != v})
    merged = {k: v for k, v in {**now, **wanted}.items() if v is not None}
    options: dict[str, Any] = {"options": ["map", [[SOCKET, vif.socket]]]} if vif.socket else {}
    own = [["name", "==", vif.name]]
    operations: list[dict[str, Any]] = []
    if row is None:
        operations = plug(
            found.bridge,
            vif.name,
            type=vif.kind,
            **options,
            external_ids=["map", [[k, v] for k, v in sorted(merged.items())]],
        )
    else:
        operations += (
            [{"op": "mutate", "table": "Interface", "where": own, "mutations": mutations}] if mutations else []
        )
        operations += (
            [{"op": "update", "table": "Interface", "where": own, "row": options}]
            if vif.socket != row["options"].get(SOCKET)
            else []
        )
    before = {"bridge": found.bridge, "external_ids": {k: now[k] for k in sorted(wanted) if k in now}} if row else {}
    after = {"bridge": found.bridge, "external_ids": {k: v for k, v in sorted(wanted.items()) if v is not None}}
    if vif.socket:
        before.update({"socket": row["options"].get(SOCKET)} if row else {})
        after["socket"] = vif.socket
    shown = {
        "name": vif.name,
        "bridge": found.bridge,
        "type": names[vif.kind],
        "iface_id": vif.iface_id,
        "external_ids": merged,
    }
    return Attempt([*found.snapshot.guards, *operations, *notify()] if operations else [], before, after, shown)


def absent(found: VifRows) -> Attempt:
    """Return the operations that remove the interface from its bridge."""
    if not found.port:
        return Attempt([], {}, {}, {})
    row = found.interface or {"external_ids": {}}
    operations = [*found.snapshot.guards, unplug(found.bridge, found.port["_uuid"]), *notify()]
    return Attempt(
        operations, {"bridge": found.bridge, "external_ids": dict(sorted(row["external_ids"].items()))}, {}, {}
    )


def _invalid(option: str, reason: str) -> InvalidValue:
    return InvalidValue(reason, option=option, table="Interface", object=option)
