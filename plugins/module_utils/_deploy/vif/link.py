# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the ip(8) commands that configure a network device. Pure: the module runs the commands."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Optional

Command = list[str]  # the arguments of ip


@dataclass(frozen=True)
class Device:
    """A network device. In a desired device, `None` means that the property is not managed."""

    netns: Optional[str] = None  # name of the namespace, empty for that of the host
    mac: Optional[str] = None
    mtu: Optional[int] = None
    up: Optional[bool] = None
    addresses: Optional[tuple[str, ...]] = None
    gateways: Optional[tuple[str, ...]] = None

    def to_diff(self, wanted: Device) -> dict[str, Any]:
        """Return the properties of the device that `wanted` manages."""
        names = ("netns", "mac", "mtu", "up", "addresses", "gateways")
        parts = {name: getattr(self, name) for name in names if getattr(wanted, name) is not None}
        return {name: sorted(part) if isinstance(part, tuple) else part for name, part in parts.items()}


def at(netns: str, *arguments: str) -> Command:
    """Return an ip command for a network namespace."""
    if netns:
        return ["-netns", netns, *arguments]
    return list(arguments)


def delete(name: str, netns: str) -> Command:
    """Return the command that removes a device."""
    return at(netns, "link", "delete", "dev", name)


def reads(netns: str, name: str) -> list[Command]:
    """Return the commands that read a device."""
    return [
        at(netns, "-json", "address", "show", "dev", name),
        at(netns, "-json", "-4", "route", "show", "default", "dev", name),
        at(netns, "-json", "-6", "route", "show", "default", "dev", name),
    ]


def parse(netns: str, outputs: list[str], advertised: bool = True) -> Device:
    """Return the device from the output of the commands of `reads`.

    :param advertised: whether to include the addresses and routes that the kernel has learned from router
        advertisements.
    """
    links, ipv4_routes, ipv6_routes = (json.loads(output or "[]") for output in outputs)
    (link,) = filter(None, links)
    addresses = [entry for entry in link.get("addr_info", []) if entry.get("scope") == "global"]
    routes = [route for route in ipv4_routes + ipv6_routes if "gateway" in route]
    if not advertised:
        addresses = [entry for entry in addresses if not _is_autoconfigured(entry)]
        routes = [route for route in routes if route.get("protocol") != "ra"]
    return Device(
        netns=netns,
        mac=link["address"],
        mtu=link["mtu"],
        up="UP" in link["flags"],
        addresses=tuple(f"{entry['local']}/{entry['prefixlen']}" for entry in addresses),
        gateways=tuple(route["gateway"] for route in routes),
    )


def _is_autoconfigured(address: Mapping[str, Any]) -> bool:
    return bool(address.get("dynamic")) and ":" in address["local"]


def plan(name: str, wanted: Device, now: Device, namespaces: list[str]) -> tuple[list[Command], Device]:
    """Return the commands that configure the device as desired, and the device afterwards.

    :param namespaces: the existing namespaces.
    """
    commands: list[Command] = []
    if wanted.netns and wanted.netns not in namespaces:
        commands += [["netns", "add", wanted.netns], at(wanted.netns, "link", "set", "dev", "lo", "up")]
    if _differs(wanted.netns, now.netns):
        commands.append(at(now.netns or "", "link", "set", "dev", name, "netns", wanted.netns or "1"))
        # the kernel resets these when it moves a device
        now = replace(now, netns=wanted.netns, up=False, addresses=(), gateways=())
    commands += [at(now.netns or "", *command) for command in _configure(name, wanted, now)]
    managed: Mapping[str, Any] = {key: value for key, value in vars(wanted).items() if value is not None}
    return commands, replace(now, **managed)


def _differs(wanted: object, now: object) -> bool:
    """Return whether a property is managed, and has another value."""
    return wanted is not None and wanted != now


def _configure(name: str, wanted: Device, now: Device) -> Iterator[Command]:
    """Yield the commands for a device that is in its namespace already."""
    if _differs(wanted.mac, now.mac):
        yield ["link", "set", "dev", name, "address", str(wanted.mac)]
    if _differs(wanted.mtu, now.mtu):
        yield ["link", "set", "dev", name, "mtu", str(wanted.mtu)]

    for gateway in sorted(set(_surplus(now.gateways, wanted.gateways))):
        yield ["route", "delete", "default", "via", gateway, "dev", name]
    surplus_addresses = _surplus(now.addresses, wanted.addresses)
    for address in reversed(surplus_addresses):
        yield ["address", "delete", address, "dev", name]
    if surplus_addresses:
        # With an address, the kernel may also delete other addresses of its network, and routes.
        now = replace(now, addresses=(), gateways=())

    for address in _missing(now.addresses, wanted.addresses):
        flags = ["nodad"] if ":" in address else []
        yield ["address", "replace", address, *flags, "dev", name]
    if _differs(wanted.up, now.up):
        yield ["link", "set", "dev", name, "up" if wanted.up else "down"]
    for gateway in _missing(now.gateways, wanted.gateways):
        yield ["route", "replace", "default", "via", gateway, "dev", name]


def _surplus(now: Optional[Sequence[str]], wanted: Optional[Sequence[str]]) -> list[str]:
    if wanted is None:
        return []
    return [item for item in now or () if item not in wanted]


def _missing(now: Optional[Sequence[str]], wanted: Optional[Sequence[str]]) -> list[str]:
    return [item for item in wanted or () if item not in (now or ())]


# devices that the kernel creates in every namespace
_EVERYWHERE = {"lo", "erspan0", "gre0", "gretap0", "ip6_vti0", "ip6gre0", "ip6tnl0", "ip_vti0", "sit0", "tunl0"}


def other_devices(output: str, name: str) -> list[str]:
    """Return the devices other than `name` from the output of `ip -json link show` in a namespace."""
    return sorted(link["ifname"] for link in json.loads(output or "[]") if link["ifname"] not in {name, *_EVERYWHERE})
