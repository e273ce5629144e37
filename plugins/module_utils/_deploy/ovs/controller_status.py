# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the configuration of ovn-controller, and its rows in the Southbound."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Optional

from ..._base.errors import NotFound
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.resolver import split_remotes
from .interfaces import everything, is_gone, replaced

Row = Mapping[str, Any]

# With this key of other_config, a new ovs-vswitchd forwards nothing until the key is removed. In some releases, the
# ovn-controller of a gateway chassis keeps it set, also after it exits, and marks this in external_ids.
RESTORE_WAIT = "flow-restore-wait"
RESTORE_WAIT_MARK = "ovn-managed-flow-restore-wait"


class TunnelEndpoint(NamedTuple):
    """A tunnel type and address of a chassis."""

    type: str
    ip: str


@dataclass(frozen=True)
class LocalStatus:
    """What the Open vSwitch database of this host contains. Without arguments, it stands for an unreadable one.

    :param external_ids: those of the table Open_vSwitch, which configure ovn-controller.
    :param restore_wait: `other_config:flow-restore-wait`.
    :param datapath: the type of the integration bridge.
    :param interfaces: see `interfaces.everything`; each also tells whether its device was `replaced`.
    :param ssl: the row of the table SSL.
    """

    external_ids: Mapping[str, str] = field(default_factory=dict)
    restore_wait: bool = False
    bridges: list[str] = field(default_factory=list)
    datapath: Optional[str] = None
    interfaces: list[Row] = field(default_factory=list)
    ssl: Optional[Row] = None
    offloads: bool = False

    @property
    def workloads(self) -> list[Row]:
        """The interfaces that name a logical port."""
        return [interface for interface in self.interfaces if "iface-id" in interface["external_ids"]]

    def uplinks(self, *bridges: str) -> list[Row]:
        """Return the interfaces of these bridges, without those that Open vSwitch itself creates."""
        return [
            interface
            for interface in self.interfaces
            if interface["bridge"] in bridges and interface["type"] not in ("internal", "patch")
        ]


def local_status(client: Client) -> LocalStatus:
    """Read the configuration keys, the certificates, the bridges and the interfaces of this host."""
    roots, bridges, ssl = client.select(
        Select("Open_vSwitch", (), ("external_ids", "other_config")),
        Select("Bridge", (), ("name", "datapath_type")),
        Select("SSL", (), ("private_key", "certificate", "ca_cert")),
    )
    if not roots:
        raise NotFound(
            "the database Open_vSwitch is empty",
            remedy="start Open vSwitch, which initializes it",
            table="Open_vSwitch",
        )
    keys = client.schema.column("Open_vSwitch", "external_ids").to_native(roots[0]["external_ids"])
    other_config = client.schema.column("Open_vSwitch", "other_config").to_native(roots[0]["other_config"])
    datapaths = {row["name"]: row["datapath_type"] for row in bridges}
    interfaces = everything(client)
    recreated = replaced(interface for interface in interfaces if datapaths.get(interface["bridge"]) == "netdev")
    return LocalStatus(
        external_ids=keys,
        offloads=other_config.get("hw-offload", "").lower() == "true",
        restore_wait=other_config.get(RESTORE_WAIT, "").lower() == "true",
        bridges=sorted(datapaths),
        datapath=datapaths.get(integration_bridge(keys)),
        interfaces=[
            {**interface, "replaced": interface["name"] in recreated, "gone": is_gone(interface)}
            for interface in interfaces
        ],
        ssl=ssl[0] if ssl else None,
    )


def is_installed(interface: Row) -> bool:
    """Return whether ovn-controller has connected the interface of a workload."""
    return bool(interface["external_ids"].get("ovn-installed") == "true")


def integration_bridge(keys: Mapping[str, str]) -> str:
    """Return the name of the integration bridge."""
    return keys.get("ovn-bridge", "br-int")


def mappings(keys: Mapping[str, str]) -> dict[str, str]:
    """Return the bridge of each physical network."""
    pairs = (pair.partition(":") for pair in keys.get("ovn-bridge-mappings", "").split(","))
    return {network: bridge for network, _colon, bridge in pairs if bridge}


def southbound_remotes(keys: Mapping[str, str]) -> list[str]:
    """Return the configured addresses of the Southbound."""
    servers, _cluster_ids = split_remotes(keys.get("ovn-remote", ""))
    return servers


def configured_hostname(keys: Mapping[str, str]) -> Optional[str]:
    """Return the hostname that ovn-controller is told to register."""
    return _of_chassis(keys, "hostname")


def configured_encaps(keys: Mapping[str, str]) -> list[TunnelEndpoint]:
    """Return the configured tunnel endpoints: every type with every address."""
    addresses = _items(_of_chassis(keys, "ovn-encap-ip"))
    endpoints = []
    for tunnel_type in _items(_of_chassis(keys, "ovn-encap-type")):
        endpoints += [TunnelEndpoint(tunnel_type, ip) for ip in addresses]
    return endpoints


def _of_chassis(keys: Mapping[str, str], key: str) -> Optional[str]:
    """Return a setting. The key with the system-id as suffix takes precedence."""
    return keys.get(f"{key}-{keys.get('system-id', '')}", keys.get(key))


def _items(text: Optional[str]) -> list[str]:
    return [item for item in (text or "").split(",") if item]


class AddressOwner(NamedTuple):
    """A tunnel address, and the chassis that has registered it."""

    ip: str
    chassis: str
    hostname: str


class Registration(NamedTuple):
    """What the Southbound contains about this chassis.

    :param rivals: the other chassis that have one of its tunnel addresses.
    """

    exists: bool
    hostname: Optional[str]
    encaps: list[TunnelEndpoint]
    rivals: list[AddressOwner]


def read_registration(client: Client, keys: Mapping[str, str]) -> Registration:
    """Read the Southbound rows of this chassis, and all rows with its tunnel addresses."""
    name = keys.get("system-id", "")
    addresses = sorted({encap.ip for encap in configured_encaps(keys)})
    columns = ("type", "ip", "chassis_name")
    chassis, encaps, *encaps_of_addresses = client.select(
        Select("Chassis", (("name", "==", name),), ("name", "hostname")),
        Select("Encap", (("chassis_name", "==", name),), columns),
        *(Select("Encap", (("ip", "==", ip),), columns) for ip in addresses),
    )
    rivals: set[AddressOwner] = set()
    for rows in encaps_of_addresses:
        rivals.update(_owner(client, row) for row in rows if row["chassis_name"] != name)
    return Registration(
        exists=bool(chassis),
        hostname=chassis[0]["hostname"] if chassis else None,
        encaps=[TunnelEndpoint(row["type"], row["ip"]) for row in encaps],
        rivals=sorted(rivals),
    )


def _owner(client: Client, encap: Row) -> AddressOwner:
    (chassis,) = client.select(Select("Chassis", (("name", "==", encap["chassis_name"]),), ("hostname",)))
    return AddressOwner(encap["ip"], encap["chassis_name"], chassis[0]["hostname"] if chassis else "")
