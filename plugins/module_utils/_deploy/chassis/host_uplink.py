# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check an uplink through the host: its addresses and forwarded ports must take nothing that the host uses. Pure."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any, Union

from ..ovs.host_ports import rule_for
from .physical_interfaces import InvalidMapping, known_keys

Row = Mapping[str, Any]
Address = Union[ipaddress.IPv4Interface, ipaddress.IPv6Interface]

_OVN_PORTS = {"tcp": {*range(6640, 6649), 6652, 7471, 16642}, "udp": {4789, 6081}}
_EXAMPLE = "such as 192.168.250.1/24"
_NULL_ROUTES = ("blackhole", "unreachable", "prohibit", "throw")
_NARROWEST_DEFAULT = {4: 1, 6: 3}  # VPN clients replace the default route by two halves, or by 2000::/3


def validate(host: Any, settings: Row, others: Sequence[Row]) -> dict[str, Any]:
    """Return the option `host` with canonical values.

    :param settings: the role's variables, with the `routes`, `listening` and `translated` ports, `resolvers` and
        `ssh_connection` of the host. Its `uplink_addresses` and `uplink_ports` are in use already, and are not refused.
    :param others: the uplinks that are already planned.
    """
    known_keys("host: ", host, ("addresses",), ("forward",))
    addresses = [_address(text) for text in _items(host, "addresses")]
    if not addresses:
        raise InvalidMapping(f"host.addresses: empty. Set the host's address in a new subnet, {_EXAMPLE}.")
    earlier = [(other["network"], other["host"]) for other in others if "host" in other]
    used = [(text, f"{text} of the network {name}") for name, other in earlier for text in other["addresses"]]
    for address in addresses:
        if address.version == 6 and settings.get("ipv6") is False:
            raise InvalidMapping(
                f"host.addresses: {address} needs IPv6, which this host's kernel lacks. Remove the address."
            )
        for text, what in (
            used if str(address) in settings.get("uplink_addresses", ()) else [*_used(settings, address), *used]
        ):
            with suppress(ValueError):  # a host name
                if address.network.overlaps(ipaddress.ip_network(text, strict=False)):
                    raise InvalidMapping(
                        f"host.addresses: {address} overlaps {what}. "
                        "Choose a subnet that this host does not use or reach."
                    )
        used.append((str(address), f"{address} in the same list"))
    forward: list[dict[str, Any]] = []
    for entry in _items(host, "forward"):
        forward.append(
            _forward(
                entry, addresses, settings, [*forward, *(one for _name, other in earlier for one in other["forward"])]
            )
        )
    return {"addresses": [str(address) for address in addresses], "forward": forward}


def _items(host: Row, key: str) -> list[Any]:
    value = host.get(key) or []
    if not isinstance(value, list):
        raise InvalidMapping(f"host.{key}: {value} is not a list. Write it in brackets.")
    return value


def _address(text: Any) -> Address:
    try:
        address = ipaddress.ip_interface(str(text))
    except ValueError:
        raise InvalidMapping(
            f"host.addresses: {text} is not a valid address. Write the host's address with its prefix length, "
            f"{_EXAMPLE}."
        ) from None
    network = address.network
    if network.num_addresses < 4:
        raise InvalidMapping(
            f"host.addresses: {text} leaves no address for a router. Write it with the prefix length of a subnet, "
            f"{_EXAMPLE}."
        )
    if (
        not _is_host(address.ip, address)
        or address.ip.is_multicast
        or address.ip.is_loopback
        or address.ip.is_link_local
        or "%" in str(text)
    ):
        raise InvalidMapping(
            f"host.addresses: {text} is not the unicast address of a host. "
            f"Write the host's own address in the subnet, {_EXAMPLE}."
        )
    return address


def _is_host(ip: Any, subnet: Address) -> bool:
    return (
        ip in subnet.network
        and ip != subnet.network.network_address
        and (ip.version == 6 or ip != subnet.network.broadcast_address)
    )


def _used(settings: Row, address: Address) -> Iterator[tuple[str, str]]:
    """Yield the networks and addresses that the host must still reach, and the null routes that would hide the subnet,
    each with its description.
    """
    for route in settings.get("routes") or []:
        length = 0 if route["dst"] == "default" else ipaddress.ip_network(route["dst"], strict=False).prefixlen
        if route.get("type") in _NULL_ROUTES:
            yield from (
                [(route["dst"], f"this host's {route['type']} route to {route['dst']}")]
                if length >= address.network.prefixlen
                else ()
            )
        elif length > _NARROWEST_DEFAULT[6 if ":" in route["dst"] else 4]:
            yield (
                route["dst"],
                f"this host's route to {route['dst']}" + (f" on {route['dev']}" if route.get("dev") else ""),
            )
        if route.get("gateway"):
            yield route["gateway"], f"this host's next hop {route['gateway']}"
    for client in str(settings.get("ssh_connection") or "").split()[:1]:
        yield client, f"the address {client}, from which Ansible connects"
    for remote in settings.get("sb_remotes") or []:
        yield re.sub(r"^\w+:\[?|\]?:\d+$", "", str(remote)), f"the Southbound at {remote}"
    yield from ((resolver, f"this host's DNS server {resolver}") for resolver in settings.get("resolvers") or [])


def _forward(entry: Any, addresses: Sequence[Address], settings: Row, earlier: Sequence[Row]) -> dict[str, Any]:
    known_keys("host.forward: ", entry, ("port", "to"), ("to_port", "protocol"))
    protocol, port = entry.get("protocol") or "tcp", _port(entry, "port")
    if protocol not in tuple(_OVN_PORTS):
        raise InvalidMapping(f"host.forward: protocol: {protocol} must be one of {', '.join(_OVN_PORTS)}.")
    try:
        to = ipaddress.ip_address(str(entry["to"]))
    except ValueError:
        to = None
    if to is None or "%" in str(to) or not any(_is_host(to, address) and to != address.ip for address in addresses):
        subnets = " or ".join(str(address.network) for address in addresses)
        raise InvalidMapping(
            f"host.forward: to: {entry['to']} must be the address of a floating IP, "
            f"load balancer or router in {subnets}."
        )
    ssh = [*str(settings.get("ssh_connection") or "").split()[3:], str(settings.get("ansible_port"))]
    name = f"{port}/{protocol}"
    is_new, rule = name not in settings.get("uplink_ports", ()), rule_for(settings.get("translated") or [], name)
    users = {
        "Ansible connects to it": protocol == "tcp" and str(port) in ssh,
        "OVN uses it": port in _OVN_PORTS[protocol],
        "a program of this host listens on it": is_new and name in (settings.get("listening") or []),
        f"a NAT rule of this host has it: {rule}": is_new and rule,
        "it is listed twice": any(
            (one["port"], one["protocol"], ":" in one["to"]) == (port, protocol, to.version == 6) for one in earlier
        ),
    }
    for reason in (reason for reason, found in users.items() if found):
        raise InvalidMapping(
            f"host.forward: port: {name} cannot be forwarded, because {reason}. Choose another port; "
            "to_port sets that of the workload."
        )
    return {
        "protocol": protocol,
        "port": port,
        "to": str(to),
        "to_port": port if entry.get("to_port") is None else _port(entry, "to_port"),
    }


def _port(entry: Row, key: str) -> int:
    if not re.fullmatch(r"[0-9]{1,5}", str(entry[key])) or not 1 <= int(entry[key]) <= 65535:
        raise InvalidMapping(f"host.forward: {key}: {entry[key]} must be a number between 1 and 65535.")
    return int(entry[key])
