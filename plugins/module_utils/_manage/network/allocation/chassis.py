# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the chassis of a site mean for a network: which of them can be its gateways, and the MTU of their tunnels."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple, Optional

from ...._base.ovsdb.client import Client, Select
from ...._ovn.mtu import ETHERNET, OVERHEAD, for_workloads, recorded_underlay
from ...._ovn.southbound.read import items, native_rows, pairs
from ...._ovn.southbound.scratch import is_scratch_site

_CHASSIS = Select("Chassis", (), ("name", "encaps", "other_config"))
_ENCAPS = Select("Encap", (), ("_uuid", "type", "ip"))
_IPSEC = Select("SB_Global", (), ("ipsec",))


class ChassisNetworks(NamedTuple):
    """A chassis with its physical networks.

    :param mtu: what its tunnels leave for workloads.
    """

    name: str
    networks: list[str]
    is_gateway: bool
    mtu: int
    is_userspace: bool
    cms_options: Sequence[str] = ()


def read_chassis(southbound: Client) -> Optional[list[ChassisNetworks]]:
    """Return the chassis of this site, without those of other sites and hardware VTEPs; `None` for a scratch site."""
    rows, encaps, settings = native_rows(southbound, _CHASSIS, _ENCAPS, _IPSEC)
    if not rows and is_scratch_site(southbound):
        return None
    tunnels = {encap["_uuid"]: encap for encap in encaps if encap["type"] in OVERHEAD}
    encrypted = any(row["ipsec"] for row in settings)
    chassis = []
    for row in rows:
        config = row["other_config"]
        its_tunnels = [tunnels[uuid] for uuid in row["encaps"] if uuid in tunnels]
        if not its_tunnels or "true" in (config.get("is-remote"), config.get("is-vtep")):
            continue
        options = items(config.get("ovn-cms-options"))
        types = [encap["type"] for encap in its_tunnels]
        addresses = [encap["ip"] for encap in its_tunnels]
        chassis.append(
            ChassisNetworks(
                name=row["name"],
                networks=list(pairs(config.get("ovn-bridge-mappings"))),
                is_gateway="enable-chassis-as-gw" in options,
                mtu=for_workloads(recorded_underlay(options), types, addresses, encrypted),
                is_userspace=config.get("datapath-type") == "netdev",
                cms_options=options,
            )
        )
    return chassis


def tunnel_mtu(chassis: Iterable[ChassisNetworks]) -> int:
    """Return the MTU that fits all tunnels and an ordinary network; without chassis, that of Geneve over IPv4."""
    return min(ETHERNET, min((host.mtu for host in chassis), default=ETHERNET - OVERHEAD["geneve"]))


def gateways_for(network: str, chassis: Iterable[ChassisNetworks]) -> list[str]:
    """Return the gateway chassis that have a physical network, or all that have it if none of them is a gateway."""
    connected = [host for host in chassis if network in host.networks]
    return [host.name for host in connected if host.is_gateway] or [host.name for host in connected]
