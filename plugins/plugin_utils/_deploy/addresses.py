# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The management addresses of hosts, and the OVSDB remotes for them."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from jinja2 import UndefinedError

# Other hosts connect to the hosts of these groups.
SERVER_GROUPS = ("ovn_central", "ovn_interconnect", "ovn_sb_relay")
# The last label is not a number, so a mistyped IPv4 address does not match.
_HOST_NAME = re.compile(r"(\w[\w-]*\.)*(?!\d+\.?$)\w[\w-]*\.?")


def is_host_name(value: Any) -> bool:
    """Return whether a value has the form of a host name, as opposed to an address or a network."""
    return isinstance(value, str) and bool(_HOST_NAME.fullmatch(value))


def address_needed(variable: str, name: str, purpose: str) -> str:
    """Return the message for a host name in a variable that takes only IP addresses."""
    return f"{variable}: {name} is a host name, but the role needs an IP address for {purpose}. Write the IP address."


def default_address(variables: Mapping[str, Any]) -> str:
    """Return the address of the default route, or an empty string.

    Facts come from the host itself: a network or a template there would reach others.
    """
    facts = variables.get("ansible_facts") or {}
    for family in ("default_ipv4", "default_ipv6"):
        try:
            return str(ipaddress.ip_address(str((facts.get(family) or {}).get("address"))))
        except ValueError:
            continue
    return ""


def stated_address(variables: Mapping[str, Any], name: str) -> str:
    """Return the IP address in a variable, or an empty string.

    The variable can hold a name, or depend on facts that no play has gathered.
    """
    try:
        return str(ipaddress.ip_address(str(variables.get(name))))
    except (ValueError, UndefinedError):
        return ""


def host_addresses(hosts: Iterable[str], hostvars: Mapping[str, Any], serving: bool = False) -> list[str]:
    """The management address of each host."""
    if not serving:
        return [_address(host, hostvars) for host in hosts]
    present = [host for host in hosts if not _is_absent(host, hostvars)]
    addresses = [_virtual(host, hostvars) or _address(host, hostvars) for host in present]
    return list(dict.fromkeys(addresses))


def _is_absent(host: str, hostvars: Mapping[str, Any]) -> bool:
    return host in hostvars and hostvars[host].get("ovn_databases_state") == "absent"


def _virtual(host: str, hostvars: Mapping[str, Any]) -> str:
    """The address of the active server, to which clients connect instead."""
    if host not in hostvars or hostvars[host].get("ovn_databases_mode") != "active-backup":
        return ""
    return str(hostvars[host].get("ovn_databases_virtual_address", ""))


def _address(host: str, hostvars: Mapping[str, Any]) -> str:
    if host not in hostvars:
        raise InvalidValue(f"northbound.ovn.internal_host_addresses: {host!r} is not a host in the inventory.")
    address = hostvars[host].get("ovn_address") or default_address(hostvars[host])
    if address:
        return str(address)
    raise InvalidValue(
        f"ovn_address: not set for {host}, and no facts of this host are available (it is unreachable, excluded"
        f" by --limit, or has no default route). Set ovn_address for {host} in the inventory."
    )


def remotes(addresses: Iterable[str], port: int | list[int], tls: bool = True, passive: bool = False) -> list[str]:
    """The connection method for each port and address."""
    if isinstance(addresses, (str, bytes)):
        raise InvalidValue(f"northbound.ovn.internal_remotes: {addresses!r} must be a list of addresses, not a string.")
    ports = port if isinstance(port, list) else [port]
    methods = []
    for number in ports:
        methods += [_remote(address, int(number), tls, passive) for address in addresses]
    return methods


def _remote(address: Any, port: int, tls: bool, passive: bool) -> str:
    method = ("p" if passive else "") + ("ssl" if tls else "tcp")
    if is_host_name(address) and not passive:
        return f"{method}:{address}:{port}"
    try:
        host = ipaddress.ip_address(str(address).strip("[]"))
    except ValueError as error:
        expected = "IPv4 or IPv6 address" if passive else "IP address or host name"
        raise InvalidValue(f"northbound.ovn.internal_remotes: {str(address)!r} is not a valid {expected}.") from error
    text = f"[{host}]" if host.version == 6 else str(host)
    return f"{method}:{port}:{text}" if passive else f"{method}:{text}:{port}"
