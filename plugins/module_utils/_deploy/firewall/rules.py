# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rules that admit sources to ports, independent of the firewall that has them."""

from __future__ import annotations

import ipaddress
import socket
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import Any, NamedTuple, Union

from ..._base.errors import InvalidValue, TaskError
from ..._base.program.run import Run, run_checked

Network = Union[ipaddress.IPv4Network, ipaddress.IPv6Network]
# the ports that each source may reach, by protocol and source; 0 for a protocol without ports
Rules = dict[tuple[str, str], set[int]]


class FirewallError(TaskError):
    """A command of the firewall failed."""

    code = "firewall_error"


class Opening(NamedTuple):
    """A rule of the administrator. Empty texts mean any protocol and any source."""

    protocol: str
    first: int
    last: int
    source: str


def desired(options: Iterable[Mapping[str, Any]]) -> Rules:
    """The rules for the module's options. The host itself needs no rule."""
    rules: Rules = {}
    for option in options:
        port = option.get("port")
        if option["protocol"] == "esp" and port is not None:
            raise InvalidValue(f"port {port}: the protocol esp has no ports. Remove the port", option="rules")
        if option["protocol"] != "esp" and not 1 <= (port or 0) <= 65535:
            raise InvalidValue(f"port {port} must be between 1 and 65535", option="rules")
        for source in merged(source for source in option["sources"] if not _is_own(_network(source))):
            rules.setdefault((option["protocol"], source), set()).add(port or 0)
    return rules


def merged(sources: Iterable[str]) -> list[str]:
    """Adjacent addresses as networks, which contain no others: a thousand chassis need few rules.

    An address has no prefix length, as in firewalls.
    """
    networks = [_network(source) for source in sources]
    few: list[Network] = []
    few += ipaddress.collapse_addresses(network for network in networks if network.version == 4)
    few += ipaddress.collapse_addresses(network for network in networks if network.version == 6)
    return [str(network.network_address if network.num_addresses == 1 else network) for network in few]


def _network(source: str) -> Network:
    try:
        return ipaddress.ip_network(source)
    except ValueError as e:
        raise InvalidValue(f"{source} is not a valid address or network: {e}", option="rules") from e


def _is_own(network: Network) -> bool:
    """Whether this is an address of this host: the kernel would then send from the same address. Nothing is sent."""
    address = str(network.network_address)
    with (
        socket.socket(socket.AF_INET if network.version == 4 else socket.AF_INET6, socket.SOCK_DGRAM) as probe,
        suppress(OSError),
    ):
        probe.connect((address, 9))
        return network.num_addresses == 1 and bool(probe.getsockname()[0] == address)
    return False


def closed(wanted: Rules, own: Rules, openings: Iterable[Opening]) -> list[str]:
    """The ports that neither the own rules nor those of the administrator admit, with their sources."""
    openings = list(openings)
    sources: dict[tuple[int, str], list[str]] = {}
    for (protocol, source), ports in wanted.items():
        for port in ports - own.get((protocol, source), set()):
            if not any(_admits(opening, protocol, port, source) for opening in openings):
                sources.setdefault((port, protocol), []).append(source)
    return [
        f"{f'{port}/' if port else ''}{protocol} from {', '.join(found)}"
        for (port, protocol), found in sorted(sources.items())
    ]


def _admits(opening: Opening, protocol: str, port: int, source: str) -> bool:
    if opening.protocol not in ("", protocol) or not opening.first <= port <= opening.last:
        return False
    if not opening.source:
        return True
    inner = ipaddress.ip_network(source)
    outer = ipaddress.ip_network(opening.source, strict=False)
    return inner.version == outer.version and inner.subnet_of(outer)  # type: ignore[arg-type]


def run_firewall(run: Run, command: list[str]) -> str:
    """Run a command of the firewall and return its output."""
    return run_checked(run, command, FirewallError)
