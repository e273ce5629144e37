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

from uplink_chains import Table
from uplink_steps import MARK, PATH, Problem, Row, Step, Steps, later, read_links, run, sysctl

NFT_NAME = r"[\w./-]+"


def _programs(version: int) -> Iterator[str]:
    """Yield the variants of iptables. The legacy one would load its kernel modules only by listing."""
    name = "ip6tables" if version == 6 else "iptables"
    yield from [program for program in (f"{name}-nft", name) if shutil.which(program, path=PATH)][:1]
    with (
        contextlib.suppress(FileNotFoundError),
        open(f"/proc/net/{'ip6' if version == 6 else 'ip'}_tables_names", encoding="ascii") as tables,
    ):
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
    rules = (rule for version in (4, 6) for _program, table in _tables(version) for rule in table)
    return {found[1] for rule in rules if (found := re.fullmatch(r"-A \S+ -o (\S+) -j DOCKER", rule))}


def _filters_bridge(link: Row, version: int) -> bool:
    """Return whether br_netfilter passes the frames of a Linux bridge to the firewalls."""
    name = "ip6tables" if version == 6 else "iptables"
    everywhere = sysctl(f"bridge/bridge-nf-call-{name}")
    return everywhere == "1" or bool(
        everywhere and link.get("linkinfo", {}).get("info_data", {}).get(f"nf_call_{name}")
    )


def filtered(uplinks: list[Row]) -> list[Row]:
    """Return the uplinks into such a bridge."""
    return [
        one
        for one in uplinks
        if "linux_bridge" in one and _filters_bridge(read_links().get(one["linux_bridge"], {}), 4)
    ]


def _matches(uplink: Row, links: dict[str, Row], version: int) -> list[str]:
    device = uplink["device"]
    if "host" in uplink:
        return (
            [f"-i {device}", f"-o {device}"]
            if any((":" in one) == (version == 6) for one in uplink["host"]["addresses"])
            else []
        )
    # otherwise, physdev would load br_netfilter
    bridged = _filters_bridge(links.get(uplink["linux_bridge"], {}), version)
    return [f"-m physdev --physdev-{side} {device} --physdev-is-bridged" for side in ("in", "out")] if bridged else []


def iptables(uplinks: list[Row]) -> Steps:
    """Accept the packets in a chain FORWARD that drops by default, as those of Docker and ufw do.

    The rules of others come first.
    """
    links = read_links()
    for version in (4, 6):
        wanted = {
            f'{match} -m comment --comment "{MARK}" -j ACCEPT': one["network"]
            for one in uplinks
            for match in _matches(one, links, version)
        }
        for program, table in _tables(version):
            yield from _chain(program, table, wanted)


def _after_others(rules: Iterable[str]) -> int:
    """Return the index after the last rule that is not one of the uplinks."""
    return max((index + 1 for index, rule in enumerate(rules) if MARK not in rule), default=0)


def _chain(program: str, listed: list[str], wanted: dict[str, str]) -> Steps:
    """Keep the wanted rules directly before the default of FORWARD, and nowhere else."""
    chains: dict[str, list[str]] = {"FORWARD": []}
    for rule in (rule for rule in listed if rule.startswith("-A ")):
        chains.setdefault(rule.split()[1], []).append(rule)
    table = Table(chains)
    name, end = table.place("FORWARD")
    drops = table.default("FORWARD") is not None or "-P FORWARD DROP" in listed
    rules, needed = chains.pop(name), {f"-A {name} {rule}": network for rule, network in wanted.items() if drops}
    start = _after_others(rules[:end])

    def delete(some: list[str]) -> Steps:  # of equal rules, iptables deletes the first
        return (
            Step(
                f"{program} has the rule {rule}", later(program, "--wait", "-D", *shlex.split(rule)[1:]), harmless=True
            )
            for rule in some
            if MARK in rule
        )

    yield from delete(rules[end:])
    for rule in (rule for rule in needed if rule not in rules[start:end]):
        add = later(program, "--wait", "-I", name, str(end + 1), *shlex.split(rule)[2:])
        yield Step(
            f"the chain {name} of {program} does not end with a rule for the uplink",
            add,
            needed[rule],
            harmless=rule in rules[:start],
        )
    yield from delete([rule for index, rule in enumerate(rules[:end]) if index < start or rule not in needed])
    yield from delete([rule for others in chains.values() for rule in others])


def nftables(uplinks: list[Row]) -> Steps:
    """Accept the packets in each other chain that drops forwarded ones by default, as many files nftables.conf do.

    Its own rules come first.
    """
    try:
        chains = [
            item["chain"]
            for item in json.loads(run("nft", "--json", "list", "chains"))["nftables"]
            if item.get("chain", {}).get("hook") == "forward"
        ]
    except Problem:  # the host has no nft
        return
    tables: dict[tuple[str, str], dict[str, str]] = {}
    for chain in (chain for chain in chains if chain["family"] in ("ip", "ip6", "inet", "bridge")):
        place = [chain[key] for key in ("family", "table", "name")]
        if not _is_served(*place) and all(re.fullmatch(NFT_NAME, word) for word in place):
            tables.setdefault((chain["family"], chain["table"]), {})[chain["name"]] = chain["policy"]
    for (family, name), policies in tables.items():
        yield from _nft_table(uplinks, family, name, policies)


def _is_served(family: str, table: str, chain: str) -> bool:
    """Return whether firewalld or iptables edits a chain.

    iptables may be missing, or unable to read its table after nft has written to it.
    """
    if family in ("ip", "ip6") and (table, chain) == ("filter", "FORWARD"):
        return any("legacy" not in program for program, _rules in _tables(6 if family == "ip6" else 4))
    return table.startswith("firewalld")


def _nft_table(uplinks: list[Row], family: str, name: str, policies: dict[str, str]) -> Steps:
    """Keep the rules directly before the default of each chain in `policies`, and nowhere else."""
    wanted = {
        f'{side} "{one["device"]}" accept comment "{MARK}"': one["network"]
        for one in uplinks
        if "host" in one
        for side in ("iifname", "oifname")
    }
    flags, chains = _nft_list(family, name)
    table, kept = Table({chain: rules.values() for chain, rules in chains.items()}), set()
    for base in (
        base
        for base in policies
        if base in chains and "dormant" not in flags and (policies[base] == "drop" or table.default(base) is not None)
    ):
        if not any(
            re.match(r"(?!ct state).*\b(accept|jump|goto|vmap)\b", rule)
            for rule in chains[base].values()
            if MARK not in rule
        ):
            yield from _dropped_frames(uplinks, f"{family} {name} {base}", family == "bridge")
        if "owner" in flags:
            yield from _locked(
                uplinks if family != "bridge" else [],
                f"{family} {name}",
                [rule for rules in chains.values() for rule in rules.values()],
            )
            continue
        chain, end = table.place(base)
        place, rules = (family, name, chain), list(chains[chain].items())
        start = _after_others(rule for _handle, rule in rules[:end])
        present = {rule: handle for handle, rule in rules[start:end]}
        for rule, network in wanted.items() if family != "bridge" else ():
            if rule in present:
                kept.add(present[rule])
                continue
            add = (
                later("nft", "insert", "rule", *place, "handle", rules[end][0], rule)
                if rules[end:]
                else later("nft", "add", "rule", *place, rule)
            )
            yield Step(
                f"the nftables chain {' '.join(place)} drops its packets",
                add,
                network,
                harmless=rule in dict(rules[:start]).values(),
            )
    for chain, found in chains.items():
        for handle in (handle for handle in found if MARK in found[handle] and handle not in kept):
            delete = later("nft", "delete", "rule", family, name, chain, "handle", handle)
            yield Step(f"the chain {family} {name} {chain} has the rule {found[handle]}", delete, harmless=True)


def _locked(uplinks: list[Row], table: str, rules: list[str]) -> Steps:
    """Name the uplinks through the host for which a table that only its program can change has no rule."""
    for one in (one for one in uplinks if "host" in one and not any(f'"{one["device"]}"' in rule for rule in rules)):
        text = (
            f"the nftables table {table} drops forwarded packets by default, "
            "and only the program that owns it can add rules"
        )
        yield Step(
            text, None, one["network"], f"Configure that program to accept the packets from and to {one['device']}."
        )


def _dropped_frames(uplinks: list[Row], chain: str, is_bridge: bool) -> Steps:
    """Name the uplinks into a Linux bridge whose frames pass a chain that accepts nothing."""
    for one in (one for one in uplinks if "linux_bridge" in one) if is_bridge else filtered(uplinks):
        name, device = one["linux_bridge"], one["device"]
        rules = (
            f"iifname {device} accept; oifname {device} accept"
            if is_bridge
            else f"iifname {name} oifname {name} accept"
        )
        text = f"the nftables chain {chain} drops the frames of {name}" + (
            "" if is_bridge else ", which br_netfilter passes to it"
        )
        yield Step(text, None, one["network"], f"Add this to the chain, and to its file: {rules}")


def _nft_list(*table: str) -> tuple[str, dict[str, dict[str, str]]]:
    """Return the flags of a table, and the rules of each chain by their handles. Several can have the same text."""
    listed = run("nft", "--handle", "--stateless", "--terse", "list", "table", *table)
    chains = re.findall(rf"^\tchain ({NFT_NAME}) \{{(.*?)^\t\}}", listed, re.MULTILINE | re.DOTALL)
    flags = "".join(re.findall(r"^\tflags (.*)$", listed, re.MULTILINE))
    return flags, {
        name: {handle: rule for rule, handle in re.findall(r"^\t\t(.*) # handle (\d+)$", text, re.MULTILINE)}
        for name, text in chains
    }
