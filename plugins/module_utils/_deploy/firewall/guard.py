# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rules of nftables that refuse hosts at some ports. They are in a table of their own, and concern no other port."""

from __future__ import annotations

import ipaddress
import os
import re
import shutil
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from ..._base.errors import InvalidValue
from ..._base.program.run import Run
from ..._base.untrusted_files import read_text
from .rules import merged

TABLE = "inet northbound_ovn"
FILE = "/etc/northbound-ovn.nft"
_REFUSE = "reject with tcp reset"
_SPARE = 'accept comment "connected"'
_RULE = re.compile(rf"tcp dport \{{ (.+?) \}}(?: ip6? saddr \{{ (.+) \}})? ({_SPARE}|accept|reject)")


class Peer(NamedTuple):
    """A host that is connected to a port of this host."""

    port: int
    address: str


class Guard(NamedTuple):
    """Who may reach the guarded ports. The own address of a host counts before a network that contains it."""

    admitted: dict[int, set[str]]  # addresses and networks, by port
    refused: set[str]  # at all these ports
    closed: set[int]  # the ports that refuse everybody who is not admitted
    spared: frozenset[Peer] = frozenset()  # unlisted clients that were connected when their port closed

    @property
    def setting(self) -> str:
        """The value of `ovn_firewall_refuse` that these rules enforce."""
        if not self.admitted:
            return "nobody"
        return "unlisted" if self.closed.issuperset(self.admitted) else "chassis"

    def lists(self, peer: Peer) -> bool:
        """Whether a rule other than those for spared clients admits a peer."""
        admitted = self.admitted.get(peer.port, set())
        if peer.address in admitted:
            return True
        return not _contains(self.refused, peer.address) and _contains(admitted, peer.address)

    def refuses(self, peer: Peer) -> bool:
        """Whether a peer's port refuses it, unless it is spared."""
        if peer.port not in self.admitted or self.lists(peer):
            return False
        return peer.port in self.closed or _contains(self.refused, peer.address)


def wanted(ports: Iterable[Mapping[str, Any]], refused: Iterable[str]) -> Guard:
    """The rules for the module's options."""
    ports = list(ports)
    for port in ports:
        if not 1 <= port["port"] <= 65535:
            raise InvalidValue(f"port {port['port']} must be between 1 and 65535", option="ports")
    admitted = {port["port"]: _normal(port["admitted"], "ports: admitted") for port in ports}
    return Guard(admitted, _normal(refused, "refused"), {port["port"] for port in ports if not port["others"]})


def _normal(sources: Iterable[str], option: str) -> set[str]:
    try:
        networks = {ipaddress.ip_network(source) for source in sources}
        return {str(network.network_address if network.num_addresses == 1 else network) for network in networks}
    except ValueError as e:
        raise InvalidValue(
            f"{e}. List addresses such as 192.0.2.1 and networks such as 192.0.2.0/24", option=option
        ) from e


def extended(before: Guard, after: Guard) -> Guard:
    """The new rules with those of earlier runs. What the new ones say about a host replaces the earlier rule."""
    admitted = {
        port: after.admitted.get(port, set()) | (before.admitted.get(port, set()) - after.refused)
        for port in {*before.admitted, *after.admitted}
    }
    return Guard(admitted, before.refused | after.refused, before.closed | after.closed, before.spared)


def with_admitted(before: Guard, after: Guard) -> Guard:
    """The new rules with all earlier ones. No host that an earlier rule admits loses its access."""
    both = extended(before, after)
    for port, sources in before.admitted.items():
        both.admitted[port].update(sources)
    return both


def with_spared(before: Guard, after: Guard, connected: Iterable[Peer], elsewhere: Iterable[Peer]) -> Guard:
    """The new rules, with an exception for each client that has relied on an open port.

    :param elsewhere: the clients that other servers spare. They come to this one if their server fails.
    """
    spared = {*after.spared, *elsewhere}
    for peer in connected:
        was_tolerated = not before.lists(peer) and not before.refuses(peer)
        if was_tolerated or peer in before.spared:
            spared.add(peer)
    return after._replace(spared=frozenset(filter(after.refuses, spared)))


def needlessly_admitted(before: Guard, after: Guard) -> set[str]:
    """The addresses and networks that earlier rules admit to a port, and that the new ones refuse there."""
    needless = set()
    for port, admitted in after.admitted.items():
        earlier = before.admitted.get(port, set()) - admitted
        needless |= earlier if port in after.closed else earlier & after.refused
    return needless


def turned_away(guard: Guard) -> set[str]:
    """The addresses and networks that some port refuses.

    A chassis that is also a central host is admitted at all of them.
    """
    return {
        source
        for source in guard.refused
        if "/" in source or not all(source in admitted for admitted in guard.admitted.values())
    }


def render(guard: Guard) -> str:
    """The rules as a file for `nft`, which replaces the table in one step."""
    if not guard.refused and not guard.closed:
        return ""
    lines = [
        f"table {TABLE}",
        f"delete table {TABLE}",
        f"table {TABLE} {{",
        "\tchain input {",
        "\t\ttype filter hook input priority -10; policy accept;",
        '\t\tiif "lo" accept',
        *(f"\t\t{rule}" for rule in _rules(guard)),
        "\t}",
        "}",
    ]
    return "\n".join(lines) + "\n"


def stored(path: str) -> str:
    """The rules that the host loads when it starts."""
    if not os.path.exists(path):
        return ""
    return read_text(path)


def loaded(run: Run, nft: str, text: str) -> bool:
    """Whether the kernel has these rules, or none if the text is empty."""
    status, listed, _error = run([nft, "--numeric", "list", "table", *TABLE.split()])
    if status:  # there is no such table
        return not text
    return _meaning(listed) == _meaning(text)


def _meaning(text: str) -> list[str]:
    """The words of a table, in one form for the file and for the list of `nft`.

    `nft` sorts addresses, and joins adjacent ones to ranges.
    """
    table = text.partition(f"table {TABLE} {{")[2]
    table = re.sub(r"(?<=saddr )(\{.*?\}|\S+)", lambda sources: _collapsed(sources[0]), table)
    return re.findall(r"[^\s{},;]+", table)


def _collapsed(sources: str) -> str:
    networks: list[object] = []
    try:
        for source in re.findall(r"[^\s{},]+", sources):
            first, _dash, last = source.partition("-")
            if last:
                networks += ipaddress.summarize_address_range(ipaddress.ip_address(first), ipaddress.ip_address(last))
            else:
                networks.append(first)
        return " ".join(merged(map(str, networks)))
    except (ValueError, InvalidValue):  # a rule of somebody else, with a named set for instance
        return sources


def in_force(run: Run, guard: Guard, prune: bool) -> bool:
    """Whether the file and the kernel have these rules. Without `prune`, they may have more."""
    before = stored(FILE)
    text = render(guard if prune else extended(parse(before), guard))
    if text != before:
        return False
    if not shutil.which("nft"):
        return not text
    return loaded(run, "nft", text)


def _rules(guard: Guard) -> Iterator[str]:
    for port, sources in sorted(guard.admitted.items()):
        yield from _each([port], {source for source in sources if "/" not in source}, "accept")
        yield from _each([port], {peer.address for peer in guard.spared if peer.port == port}, _SPARE)
    yield from _each(guard.admitted, guard.refused, _REFUSE)
    for port in sorted(guard.closed):
        yield from _each([port], {source for source in guard.admitted[port] if "/" in source}, "accept")
    if guard.closed:
        yield f"tcp dport {{ {_list(guard.closed)} }} {_REFUSE}"


def _each(ports: Iterable[int], sources: set[str], verdict: str) -> Iterator[str]:
    """A rule for each IP version."""
    ipv6 = {source for source in sources if ":" in source}
    for family, of_family in (("ip", sources - ipv6), ("ip6", ipv6)):
        if of_family:
            # nftables accepts no set with an address and its network.
            distinct = merged(of_family) if any("/" in source for source in of_family) else sorted(of_family)
            yield f"tcp dport {{ {_list(ports)} }} {family} saddr {{ {', '.join(distinct)} }} {verdict}"


def _list(ports: Iterable[int]) -> str:
    return ", ".join(map(str, sorted(ports)))


def parse(text: str) -> Guard:
    """The rules of a file that `render` has written."""
    guard = Guard({}, set(), set())
    spared: set[Peer] = set()
    for ports, sources, verdict in _RULE.findall(text):
        numbers = {int(port) for port in ports.split(", ")}
        for number in numbers:
            guard.admitted.setdefault(number, set())
        if verdict == _SPARE:
            spared.update(Peer(int(ports), address) for address in sources.split(", "))
        elif verdict == "accept":
            for number in numbers:
                guard.admitted[number].update(sources.split(", "))
        elif sources:
            guard.refused.update(sources.split(", "))
        else:
            guard.closed.update(numbers)
    return guard._replace(spared=frozenset(spared))


def peers(run: Run, program: str = "ss") -> set[Peer]:
    """The other hosts that are connected to TCP ports of this host."""
    ends = []
    for line in run([program, "--no-header", "--numeric", "--tcp", "state", "established"])[1].splitlines():
        local_end, remote_end = line.split()[2:4]
        ends.append((_end(local_end), _end(remote_end)))
    own = {local.address for local, _remote in ends}
    return {Peer(local.port, remote.address) for local, remote in ends if remote.address not in own}


def _end(text: str) -> Peer:
    address, _colon, port = text.rpartition(":")
    return Peer(int(port), re.sub(r"\[|\]|%.*|::ffff:(?=.*\.)", "", address))


def _contains(sources: set[str], peer: str) -> bool:
    address = ipaddress.ip_address(peer)
    return peer in sources or any(address in ipaddress.ip_network(source) for source in sources if "/" in source)
