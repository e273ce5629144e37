# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the packets of the uplinks through the firewalls of other programs.

A drop in any of them is final, whatever another table accepts.
"""

from __future__ import annotations

import contextlib
import json
import re
import shlex
import shutil
from collections.abc import Iterable, Iterator

from ..port_settings import Problem
from .chains import Table
from .host import HostUplink
from .linux_bridge import BridgeUplink
from .pairs import Uplink
from .steps import MARK, PATH, Step, Steps, later, read_links, run

NFT_NAME = r"[\w./-]+"
_MAY_ACCEPT = re.compile(r"(?!ct state).*\b(accept|jump|goto|vmap)\b")  # a rule of nftables, for new connections

Rules = dict[str, str]  # of an nftables chain, by their handles; several can have the same text


def _programs(version: int) -> Iterator[str]:
    """Yield the variants of iptables. The legacy one would load its kernel modules only by listing."""
    family = "ip6" if version == 6 else "ip"
    name = f"{family}tables"
    if shutil.which(f"{name}-nft", path=PATH):
        yield f"{name}-nft"
    elif shutil.which(name, path=PATH):
        yield name
    with contextlib.suppress(FileNotFoundError), open(f"/proc/net/{family}_tables_names", encoding="ascii") as tables:
        if "filter" in tables.read().split() and shutil.which(f"{name}-legacy", path=PATH):
            yield f"{name}-legacy"


def _tables(version: int) -> Iterator[tuple[str, list[str]]]:
    """Yield each variant of iptables with the rules of its table filter."""
    for program in _programs(version):
        try:
            table = run(program, "--wait", "--list-rules").splitlines()
        except Problem:  # the kernel lacks this IP version, or the table was written for nft only
            continue
        yield program, table


def docker_bridges() -> set[str]:
    """Return the bridges of Docker, which can have any name."""
    bridges = set()
    for version in (4, 6):
        for _program, table in _tables(version):
            for rule in table:
                jump = re.fullmatch(r"-A \S+ -o (\S+) -j DOCKER", rule)
                if jump:
                    bridges.add(jump[1])
    return bridges


def filtered(uplinks: list[Uplink]) -> list[BridgeUplink]:
    """Return the uplinks into a Linux bridge whose IPv4 frames pass the firewalls."""
    return [uplink for uplink in BridgeUplink.among(uplinks) if uplink.is_filtered(read_links(), 4)]


def iptables(uplinks: list[Uplink]) -> Steps:
    """Accept the packets in a chain FORWARD that drops by default, as those of Docker and ufw do.

    The rules of others come first.
    """
    links = read_links()
    for version in (4, 6):
        wanted = {}
        for uplink in uplinks:
            for match in uplink.iptables_matches(links, version):
                wanted[f'{match} -m comment --comment "{MARK}" -j ACCEPT'] = uplink.network
        for program, table in _tables(version):
            yield from _chain(program, table, wanted)


def _after_others(rules: Iterable[str]) -> int:
    """Return the index after the last rule that is not one of the uplinks."""
    return max((index + 1 for index, rule in enumerate(rules) if MARK not in rule), default=0)


def _chain(program: str, listed: list[str], wanted: dict[str, str]) -> Steps:
    """Keep the wanted rules directly before the default of FORWARD, and nowhere else.

    :param wanted: each rule without its chain, with the physical network that needs it.
    """
    chains: dict[str, list[str]] = {"FORWARD": []}
    for rule in listed:
        if rule.startswith("-A "):
            chains.setdefault(rule.split()[1], []).append(rule)
    table = Table(chains)
    name, end = table.place("FORWARD")
    rules = chains.pop(name)
    start = _after_others(rules[:end])  # the rules of the uplinks belong in rules[start:end]
    needed = {}
    if table.default("FORWARD") is not None or "-P FORWARD DROP" in listed:
        needed = {f"-A {name} {rule}": network for rule, network in wanted.items()}

    # Of equal rules, iptables deletes the first.
    yield from _delete(program, rules[end:])
    for rule, network in needed.items():
        if rule not in rules[start:end]:
            add = later(program, "--wait", "-I", name, str(end + 1), *shlex.split(rule)[2:])
            text = f"the chain {name} of {program} does not end with a rule for the uplink"
            yield Step(text, add, network, harmless=rule in rules[:start])
    yield from _delete(program, rules[:start])
    yield from _delete(program, [rule for rule in rules[start:end] if rule not in needed])
    for other_rules in chains.values():
        yield from _delete(program, other_rules)


def _delete(program: str, rules: list[str]) -> Steps:
    """Delete the rules of the uplinks among these."""
    for rule in rules:
        if MARK in rule:
            delete = later(program, "--wait", "-D", *shlex.split(rule)[1:])
            yield Step(f"{program} has the rule {rule}", delete, harmless=True)


def nftables(uplinks: list[Uplink]) -> Steps:
    """Accept the packets in each other chain that drops forwarded ones by default, as many files nftables.conf do.

    Its own rules come first.
    """
    try:
        items = json.loads(run("nft", "--json", "list", "chains"))["nftables"]
    except Problem:  # the host has no nft
        return
    tables: dict[tuple[str, str], dict[str, str]] = {}
    for item in items:
        chain = item.get("chain", {})
        if chain.get("hook") != "forward" or chain["family"] not in ("ip", "ip6", "inet", "bridge"):
            continue
        place = [chain["family"], chain["table"], chain["name"]]
        if not _is_served(*place) and all(re.fullmatch(NFT_NAME, word) for word in place):
            tables.setdefault((chain["family"], chain["table"]), {})[chain["name"]] = chain["policy"]
    for (family, name), policies in tables.items():
        yield from _NftTable(family, name).steps(uplinks, policies)


def _is_served(family: str, table: str, chain: str) -> bool:
    """Return whether firewalld or iptables edits a chain.

    iptables may be missing, or unable to read its table after nft has written to it.
    """
    if family in ("ip", "ip6") and (table, chain) == ("filter", "FORWARD"):
        return any("legacy" not in program for program, _rules in _tables(6 if family == "ip6" else 4))
    return table.startswith("firewalld")


class _NftTable:
    """An nftables table of another program."""

    def __init__(self, family: str, name: str) -> None:
        self._family = family
        self._name = name
        listed = run("nft", "--handle", "--stateless", "--terse", "list", "table", family, name)
        self._flags = "".join(re.findall(r"^\tflags (.*)$", listed, re.MULTILINE))
        self._chains: dict[str, Rules] = {}
        for chain, text in re.findall(rf"^\tchain ({NFT_NAME}) \{{(.*?)^\t\}}", listed, re.MULTILINE | re.DOTALL):
            rules = re.findall(r"^\t\t(.*) # handle (\d+)$", text, re.MULTILINE)
            self._chains[chain] = {handle: rule for rule, handle in rules}
        self._table = Table({chain: rules.values() for chain, rules in self._chains.items()})
        self._kept: set[str] = set()  # the handles of the uplinks' rules that are in the right place

    def steps(self, uplinks: list[Uplink], policies: dict[str, str]) -> Steps:
        """Keep the rules directly before the default of each chain in `policies`, and nowhere else."""
        is_bridge = self._family == "bridge"
        routed = [] if is_bridge else HostUplink.among(uplinks)
        for base, policy in policies.items():
            if not self._drops_by_default(base, policy):
                continue
            if not self._may_accept(base):
                yield from _dropped_frames(uplinks, f"{self._family} {self._name} {base}", is_bridge)
            if "owner" in self._flags:
                yield from self._name_missing_rules(routed)
            else:
                yield from self._add_rules(base, routed)
        yield from self._delete_other_rules()

    def _drops_by_default(self, base: str, policy: str) -> bool:
        if base not in self._chains or "dormant" in self._flags:
            return False
        return policy == "drop" or self._table.default(base) is not None

    def _may_accept(self, base: str) -> bool:
        return any(_MAY_ACCEPT.match(rule) for rule in self._chains[base].values() if MARK not in rule)

    def _add_rules(self, base: str, uplinks: list[HostUplink]) -> Steps:
        chain, end = self._table.place(base)
        place = (self._family, self._name, chain)
        handles = list(self._chains[chain])
        rules = list(self._chains[chain].values())
        start = _after_others(rules[:end])
        present = dict(zip(rules[start:end], handles[start:end]))
        for uplink in uplinks:
            for side in ("iifname", "oifname"):
                rule = f'{side} "{uplink.device}" accept comment "{MARK}"'
                if rule in present:
                    self._kept.add(present[rule])
                    continue
                if end < len(rules):
                    add = later("nft", "insert", "rule", *place, "handle", handles[end], rule)
                else:
                    add = later("nft", "add", "rule", *place, rule)
                text = f"the nftables chain {' '.join(place)} drops its packets"
                yield Step(text, add, uplink.network, harmless=rule in rules[:start])

    def _delete_other_rules(self) -> Steps:
        for chain, rules in self._chains.items():
            place = (self._family, self._name, chain)
            for handle, rule in rules.items():
                if MARK in rule and handle not in self._kept:
                    delete = later("nft", "delete", "rule", *place, "handle", handle)
                    yield Step(f"the chain {' '.join(place)} has the rule {rule}", delete, harmless=True)

    def _name_missing_rules(self, uplinks: list[HostUplink]) -> Steps:
        """Name the uplinks for which a table that only its program can change has no rule."""
        rules: list[str] = []
        for chain_rules in self._chains.values():
            rules += chain_rules.values()
        text = (
            f"the nftables table {self._family} {self._name} drops forwarded packets by default, "
            "and only the program that owns it can add rules"
        )
        for uplink in uplinks:
            device = uplink.device
            if not any(f'"{device}"' in rule for rule in rules):
                remedy = f"Configure that program to accept the packets from and to {device}."
                yield Step(text, None, uplink.network, remedy)


def _dropped_frames(uplinks: list[Uplink], chain: str, is_bridge: bool) -> Steps:
    """Name the uplinks into a Linux bridge whose frames pass a chain that accepts nothing."""
    affected = BridgeUplink.among(uplinks) if is_bridge else filtered(uplinks)
    for uplink in affected:
        bridge = uplink.linux_bridge
        text = f"the nftables chain {chain} drops the frames of {bridge}"
        if is_bridge:
            rules = f"iifname {uplink.device} accept; oifname {uplink.device} accept"
        else:
            text += ", which br_netfilter passes to it"
            rules = f"iifname {bridge} oifname {bridge} accept"
        yield Step(text, None, uplink.network, f"Add this to the chain, and to its file: {rules}")
