# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nftables table of the uplinks through the host: masquerading, forwarded ports, and what must not pass."""

from __future__ import annotations

import contextlib
import ipaddress
import json
import re
import sys
from collections.abc import Iterable, Iterator
from functools import partial

import uplink_conntrack
import uplink_firewalls
import uplink_forwarding
import uplink_links
from uplink_steps import Problem, Row, Step, Steps, kind, read_links, recall, remember, run

TABLE = "inet northbound_ovn_uplinks"
# With the address of their host, workloads would pass for a chassis at the databases and tunnels of other hosts.
OVN_PORTS = {"tcp": "{ 6640-6648, 6652, 7471, 16642 }", "udp": "{ 4789, 6081 }"}
# The metadata services of providers give out the secrets of the host. Some of these addresses also serve DNS.
METADATA = {
    "ip": "{ 169.254.0.0/16, 100.100.100.200, 168.63.129.16, 192.0.0.192 }",
    "ip6": "{ fd00:ec2::/32, fd20:ce::254, fd00:c1::a9fe:a9fe, fd00:42::42, fd00:a9fe:a9fe::1, fd00:100::100:200 }",
}
# their unpublished ports rely on the policy that `uplink_firewalls` opens
CONTAINERS = re.compile(r"docker0|br-[0-9a-f]{12}|podman\d+")
HOOKS = {
    "arrive": "nat hook prerouting priority -110",
    "local": "nat hook output priority -100",
    "leave": "nat hook postrouting priority 90",
    "to_host": "filter hook input priority -10",
    "through": "filter hook forward priority -10",
}


def _names(names: Iterable[str]) -> str:
    return "{ " + ", ".join(f'"{name}"' for name in sorted(names)) + " }"


def _chosen_sources(version: int, links: dict[str, Row]) -> Iterator[str]:
    """Yield a rule for each default route whose `src` is not the only address of its interface.

    Masquerading ignores `src`.
    """
    family = "ip6" if version == 6 else "ip"
    defaults = json.loads(run("ip", "-json", f"-{version}", "route", "show", "default") or "[]")
    for route in ({**default, **hop} for default in defaults for hop in default.get("nexthops", [{}])):
        if route.get("dev") not in links or "prefsrc" not in route:
            continue
        own = [
            one.ip
            for one in map(ipaddress.ip_interface, uplink_links.addresses(links[route["dev"]]))
            if one.version == version
        ]
        if own != [ipaddress.ip_address(route["prefsrc"])]:
            hop = (
                f"rt {family} nexthop {route['gateway']} {family} daddr != {route['gateway']} "
                if "gateway" in route
                else ""
            )
            yield f'oifname "{route["dev"]}" {hop}snat {family} to {route["prefsrc"]}'


def _uplink(uplink: Row, containers: list[str], links: dict[str, Row]) -> Iterator[tuple[str, str]]:
    """Yield the chains and rules of one uplink."""
    inward, outward = f'oifname "{uplink["device"]}"', f'iifname "{uplink["device"]}"'
    # the zone of Proxmox VE's firewall bridges does not see replies, and their packets arrive again without it
    if uplink["host"]["forward"]:
        yield "arrive", 'iifname "fwbr*" ct zone != 0 return'
    for one in uplink["host"]["forward"]:
        family, to, loopback = (
            ("ip6", f"[{one['to']}]", "::1") if ":" in one["to"] else ("ip", one["to"], "127.0.0.0/8")
        )
        rule = (
            f"{family} daddr != {loopback} fib daddr type local {one['protocol']} dport {one['port']} dnat {family} "
            f"to {to}:{one['to_port']}"
        )
        yield from (("arrive", rule), ("local", rule))
    yield "to_host", f"{outward} ct state established,related accept"
    yield "to_host", f"{outward} icmp type echo-request accept"
    yield "to_host", f"{outward} icmpv6 type {{ echo-request, nd-neighbor-solicit, nd-neighbor-advert }} accept"
    yield "to_host", f"{outward} counter reject with icmpx type admin-prohibited"
    for direction in (inward, outward):
        yield "through", f"{direction} tcp flags & (syn | rst) == syn tcp option maxseg size set rt mtu"
        yield "through", f"{direction} ct state established,related accept"
        yield "through", f"{direction} ct state invalid,untracked counter drop"  # it would leave without masquerading
    yield "through", f"{inward} ct status dnat accept"
    yield "through", f"{inward} counter drop"
    for protocol, ports in OVN_PORTS.items():
        yield "through", f"{outward} {protocol} dport {ports} counter reject with icmpx type admin-prohibited"
    for family, addresses in METADATA.items():
        yield (
            "through",
            f"{outward} {family} daddr {addresses} th dport != 53 counter reject with icmpx type admin-prohibited",
        )
    if containers:
        yield "through", f"{outward} oifname {_names(containers)} ct status & dnat == 0 counter drop"
    for network in (ipaddress.ip_interface(address).network for address in uplink["host"]["addresses"]):
        source = f"{outward} {'ip6' if network.version == 6 else 'ip'} saddr {network}"
        yield from (("leave", f"{source} {rule}") for rule in (*_chosen_sources(network.version, links), "masquerade"))
        yield "through", f"{source} counter accept"
    yield "through", f"{outward} counter drop"


def _no_router(uplinks: list[Row], links: dict[str, Row]) -> Iterator[str]:
    """Yield the rules that drop what the host would not forward without the uplinks."""
    opened = uplink_forwarding.opened4(uplinks, links)
    matches = ([f"meta nfproto ipv4 iifname {_names(opened)}"] if opened else []) + (
        ["meta nfproto ipv6"] if uplink_forwarding.opened6(uplinks) else []
    )
    if matches:  # with br_netfilter, the frames of a Linux bridge pass this chain too
        yield from (
            f'iifname "{name}" oifname "{name}" accept' for name, link in links.items() if kind(link) == "bridge"
        )
    yield from (f"{match} counter drop" for match in matches)


def text(uplinks: list[Row], links: dict[str, Row]) -> str:
    """Return the table; empty if no uplink goes through the host."""
    links = {name: link for name, link in links.items() if not re.search(r'["\\*$]', name)}  # nft cannot quote these
    own = [uplink for uplink in uplinks if "host" in uplink]
    docker = uplink_firewalls.docker_bridges() if own else ()
    containers = [name for name in links if name in docker or CONTAINERS.fullmatch(name)]
    rules = [rule for uplink in own for rule in _uplink(uplink, containers, links)] + [
        ("through", rule) for rule in _no_router(uplinks, links)
    ]
    # The rules of the receivers come first, so that one uplink reaches only the forwarded ports of another.
    rules.sort(key=lambda rule: not rule[1].startswith("oifname"))
    chains = [
        "\n".join([f"chain {name} {{", f"type {hook}", *(rule for chain, rule in rules if chain == name), "}"])
        for name, hook in HOOKS.items()
    ]
    return "\n".join([f"table {TABLE} {{", *chains, "}", ""]) if own else ""


def _loaded() -> str:
    with contextlib.suppress(Problem):  # no such table, or no nft
        return run("nft", "--stateless", "list", "table", *TABLE.split())
    return ""


def table(uplinks: list[Row]) -> Steps:
    """Load the table if the kernel does not have what was loaded last, or if that is outdated."""
    wanted, loaded = text(uplinks, read_links()), _loaded()
    last, listed = recall("table", ["", ""])
    if wanted and not loaded:
        yield Step(f"the nftables table {TABLE} is missing", partial(_load, wanted, uplinks))
    elif loaded and (wanted, loaded) != (last, listed):
        yield Step(f"the nftables table {TABLE} differs", partial(_load, wanted, uplinks), harmless=loaded == listed)


def _load(wanted: str, uplinks: list[Row]) -> None:
    run("nft", "--file", "-", text=f"table {TABLE}\ndelete table {TABLE}\n{wanted}")  # one transaction
    remember("table", [wanted, _loaded()])
    try:
        uplink_conntrack.forget_stale(uplinks)
    except OSError as error:  # new connections work without it
        print(f"Earlier connections stay as they are: {error}", file=sys.stderr, flush=True)
