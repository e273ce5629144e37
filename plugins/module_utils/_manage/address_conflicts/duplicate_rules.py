# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for ports of one switch that have the same address."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Union

from ..._base.addresses import is_link_local, parse_numbers, text_of
from ..._base.diagnostic import Diagnostic
from ..._base.text import few
from ..._ovn.relations import has_dynamic_addresses, has_unknown_addresses
from .model import (
    AddressConflict,
    Switch,
    option,
)
from .rows import Row

_VRRP = ("00:00:5e:00:01:", "00:00:5e:00:02:")  # the MAC addresses that the members of a VRRP group share
_Address = Union[str, int]  # a MAC or an IP address


def judge_duplicates(switch: Switch, entries: dict[str, list[str]]) -> Iterator[AddressConflict]:
    """Return the addresses that several ports have, given the entries of each port."""
    holders: dict[_Address, dict[str, None]] = {}
    for uuid, port_entries in entries.items():
        for mac, ips in map(parse_numbers, port_entries):
            for ip in ips:
                holders.setdefault(ip, {})[uuid] = None
            if mac:
                holders.setdefault(mac, {})[uuid] = None
    for address, uuids in holders.items():
        if len(uuids) > 1:
            yield from _duplicate(switch, address, list(uuids))


def _duplicate(switch: Switch, address: _Address, holders: list[str]) -> Iterator[AddressConflict]:
    if isinstance(address, int) and is_link_local(address):
        return
    holders = [uuid for uuid in holders if switch.is_enabled(uuid) and not _is_shared_mac(switch, uuid, address)]
    holders.sort(key=switch.label)
    if _may_share([switch.ports[uuid] for uuid in holders], address):
        return
    if isinstance(address, str):
        kind = "duplicate MAC addresses"
        value = address
    else:
        kind = "duplicate IP addresses"
        value = text_of(address)
    first, *others = map(switch.label, holders)
    diagnostic = Diagnostic(
        "duplicate_address",
        f'switch "{switch.name}"',
        f"{first} has the address {value}, which {few(others)} in the same switch "
        f"{'have' if len(others) > 1 else 'has'} as well",
        "use different addresses, or packets can reach either",
    )
    yield AddressConflict(kind, diagnostic, switch.rows_of(holders), address=value)


def _may_share(ports: list[Row], address: _Address) -> bool:
    """Whether ports may have the same address. The parents of a virtual port may have its address."""
    parents: set[str] = set()
    for port in ports:
        if port.get("type") == "virtual":
            parents.update(name.strip() for name in option(port, "virtual-parents").split(","))
    groups = {_group(port, address) for port in ports if port.get("name") not in parents}
    return len(groups) <= 1


def _is_shared_mac(switch: Switch, uuid: str, address: _Address) -> bool:
    """Whether a port has an address only for failover.

    It then has it with a MAC address of VRRP, or as a further MAC address without an IP address, as Neutron writes it.
    """
    entries = [parse_numbers(entry) for entry in switch.entries(uuid)]
    is_further_mac = any(ips and mac != address for mac, ips in entries) and not has_dynamic_addresses(
        switch.ports[uuid]
    )
    for mac, ips in entries:
        if address == mac or address in ips:
            is_vrrp = mac and mac.startswith(_VRRP)
            if not is_vrrp and (ips or not is_further_mac):
                return False
    return True


def _group(port: Row, address: _Address) -> tuple[str, str]:
    """Return the same value for ports that may have the same address."""
    if port.get("type") == "localport":  # each can be on other chassis
        return "type", "localport"
    if isinstance(address, str):  # nested containers can have the MAC address of their parent
        return "name", port.get("parent_name") or port.get("name", "")
    if has_unknown_addresses(port):  # OVN leaves ARP to such workloads
        return "addresses", "unknown"
    return "name", port.get("name", "")
