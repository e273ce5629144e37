# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tables of an overview, which all formats share. Pure: from the result of network_info.

A cell is a list of texts. Only `FixedText` are our own; each other text can come from a database.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.addresses import number_of
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import and_more, printable
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.overview.scope import natural
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import ALLOW

Row = Mapping[str, Any]
Cell = Sequence[str]

FEW = 4  # texts that a cell shows at once
STATES = ("up", "down", "unbound", "disabled", "remote", "unknown")
NO_SOUTHBOUND = "The Southbound was not read, so all chassis and states are unknown."
OTHER_HOSTS = (
    "If a subnet can have other hosts, as a physical network does, they can use addresses that are listed as free."
)
RULES = (
    "These are the rules as they are written, not a test. A connection must pass the egress rules of its sender, "
    "the routers between, and the ingress rules of its receiver. Of all rules of a workload's groups and switch, "
    "the matching one in the lowest tier with the highest priority decides. "
    "Egress rules before and after load balancing decide separately."
)
DEFAULTS = {
    False: (
        "A packet that matches no rule passes, so security groups come with a port group that drops all other packets."
    ),
    True: "A packet that matches no rule is dropped, because default_acl_drop is set.",
}
PEERS = (
    "Each row is what one network has written. A link carries only what both of its rows list, and gives no transit."
)
UNFILTERED = "No ACL that drops or rejects packets concerns these ports. The rules of the other end still apply."
_KINDS = {"security_group": "Security group", "port_group": "Port group", "switch": "Switch"}
_REPLIES = {"allow-related": ["with replies"], "allow-stateless": ["stateless"]}
_NAT = {"dnat_and_snat": "floating IP", "dnat": "DNAT", "snat": "SNAT"}


class FixedText(str):
    """A text without any part from a database."""

    __slots__ = ()
    style = "words"


class Badge(FixedText):
    """A state or an action, which has a color."""

    __slots__ = ()
    style = "state"


class Share(FixedText):
    """A number that is a part of a whole."""

    style = "share"
    percent = 0


class Match(str):
    """A match expression."""

    __slots__ = ()
    style = "match"


class Table(NamedTuple):
    """A table. Those of a series have the `name` of their subnet or group, and a group has `members`."""

    columns: tuple[str, ...]
    rows: list[Sequence[Cell]]
    name: str = ""
    kind: str = ""
    members: Cell = ()


def one_line(text: str) -> str:
    """Return a text without characters that move the cursor or reorder what follows."""
    return text if text.isprintable() else printable(text.replace("\n", " ").replace("\t", " "))


def cut(cell: Cell, most: int = FEW) -> Cell:
    """Return the first texts of a cell, and the number of the others."""
    if len(cell) <= most + 1:
        return cell
    return [*cell[:most], FixedText(and_more(len(cell) - most))]


def states(workloads: Iterable[Row]) -> list[tuple[str, int]]:
    """Return how many workloads have each state."""
    counts = Counter(workload["state"] for workload in workloads)
    return [(state, counts[state]) for state in STATES if counts[state]]


def physical(subnet: Row) -> list[str]:
    """Return the physical networks of a subnet."""
    return [
        f"{place['network']}, VLAN {place['vlan']}" if place["vlan"] else place["network"]
        for place in subnet["physical"]
    ]


def _state(text: str) -> Cell:
    return [Badge(text) if text.isalpha() else text]


def _number(number: int) -> str:
    return f"{number:,}" if number < 10**10 else f"about 2^{(number * 3 // 2).bit_length() - 1}"


def _size(addresses: str) -> int:
    return (number_of(addresses.rpartition("-")[2]) or 0) - (number_of(addresses.partition("-")[0]) or 0)


class Overview:
    """The tables of a result."""

    def __init__(self, result: Row, title: str = "") -> None:
        self.result = result
        self.title = one_line(title or result["network"] or "") or FixedText("All networks")
        self._unknown: Cell = [] if result["southbound"] else [FixedText("unknown")]
        self.notices: list[str] = [] if result["southbound"] else [FixedText(NO_SOUTHBOUND)]
        for network in result.get("not_enforcing", ()):
            self.notices.append(f"The network {one_line(network)} is not enforcing its security groups.")

    @cached_property
    def members(self) -> dict[str, list[Row]]:
        """The workloads by subnet."""
        by_subnet: dict[str, list[Row]] = {subnet["name"]: [] for subnet in self.result["subnets"]}
        for workload in self.result["workloads"]:
            by_subnet[workload["subnet"]].append(workload)
        return by_subnet

    @cached_property
    def subnets(self) -> Table:
        """A row for each CIDR, with the largest free range first."""
        rows: list[Sequence[Cell]] = []
        for subnet in self.result["subnets"]:
            name = [subnet["name"]]
            if subnet["other_hosts"]:
                name.append(FixedText("can have other hosts"))
            if subnet.get("dhcp") is False:
                name.append(FixedText("DHCP off"))
            for cidr in subnet["cidrs"]:
                used = Share(_number(cidr["used"]))
                used.percent = -(-100 * cidr["used"] // (cidr["used"] + cidr["free"]))  # rounded up
                free = sorted(cidr["free_ranges"], key=_size, reverse=True)
                rows.append(
                    (name, [cidr["cidr"]], [used], [FixedText(_number(cidr["free"]))], cidr["used_ranges"], free)
                )
            if not subnet["cidrs"]:
                rows.append((name, [FixedText("unknown")], [], [], [], []))
        return Table(("Subnet", "CIDR", "Used", "Free", "Used ranges", "Free ranges"), rows)

    @cached_property
    def workloads(self) -> dict[str, Table]:
        """A table for each subnet."""
        columns = ("Workload", "State", "Chassis", "Addresses", "Floating IPs", "Groups", "MAC")
        tables = {}
        for subnet, members in self.members.items():
            if members:
                tables[subnet] = Table(columns, [self._workload(row) for row in members], subnet)
        return tables

    def _workload(self, row: Row) -> Sequence[Cell]:
        chassis = [row["chassis"]] if row["chassis"] else self._unknown
        names = [row["name"]]
        if row["port"] != row["name"]:
            names.append(row["port"])
        return (
            [*names, *_further_names(row)],
            _state(row["state"]),
            chassis,
            [*row["addresses"], *(f"routes {cidr}" for cidr in row.get("routes", ()))],
            row["floating_ips"],
            row["groups"],
            [row["mac"]] if row["mac"] else [],
        )

    @cached_property
    def services(self) -> Table:
        """Floating IPs, forwarded ports, load balancers and SNAT."""
        rows: list[Sequence[Cell]] = []
        for row in self.result["nat"]:
            kind = FixedText(_NAT[row["type"]] + (", for some packets" if row["conditional"] else ""))
            rows.append(([row["external_ip"]], [kind], [row["router"]], [_target(row["logical_ip"], row["workload"])]))
        for row in self.result["load_balancers"]:
            backends = [_backend(backend) for backend in row["backends"]]
            address = f"{row['vip']} {row['protocol']}" if row["protocol"] else row["vip"]
            names = [row["name"], *_further_names(row)]
            kind = FixedText("forward" if row["forward"] else "load balancer")
            rows.append(([address], [kind], names, backends or [FixedText("no backend")]))
        return Table(("Address", "Kind", "Name", "Inside"), sorted(rows, key=lambda row: row[1][0].casefold()))

    @cached_property
    def gateways(self) -> Table:
        """The active chassis of each gateway."""
        rows: list[Sequence[Cell]] = []
        for row in self.result["gateways"]:
            active = [row["active"]] if row["active"] else self._unknown
            rows.append(([row["router"]], _state(row["state"]), active, row["chassis"], row["addresses"]))
        return Table(("Router", "State", "Active chassis", "Candidates", "Addresses"), rows)

    @cached_property
    def links(self) -> dict[str, Row]:
        """The entries in `peers` of the networks, by their router port."""
        return {side["port"]: side for side in self.result.get("peers", ())}

    def links_of(self, router: Row) -> list[Row]:
        """Return the entries in `peers` of a router's network."""
        return [self.links[port["port"]] for port in router["ports"] if port["port"] in self.links]

    @cached_property
    def peers(self) -> Table:
        """Each side of the links between networks."""
        columns = ("Network", "Peer", "State", "Own subnets", "Addresses of the peer", "Uses load balancers")
        return Table(columns, [_side_of_link(side) for side in self.links.values()])

    @cached_property
    def chassis(self) -> Table:
        """What is bound to each chassis."""
        workloads: dict[str, list[str]] = {}
        for workload in self.result["workloads"]:
            if workload["chassis"]:
                workloads.setdefault(workload["chassis"], []).append(workload["name"])
        gateways: dict[str, list[str]] = {}
        for gateway in self.result["gateways"]:
            if gateway["active"]:
                gateways.setdefault(gateway["active"], []).append(gateway["router"])
        rows: list[Sequence[Cell]] = []
        for name in sorted({**workloads, **gateways}, key=natural):
            rows.append(([name], workloads.get(name, []), gateways.get(name, [])))
        return Table(("Chassis", "Workloads", "Gateways"), rows)

    @cached_property
    def routers(self) -> Table:
        """What each router connects."""
        rows = [_router(router, self.links) for router in self.result["routers"]]
        return Table(("Router", "Connects", "Default route", "Policies"), rows)

    @cached_property
    def rules(self) -> list[Table]:
        """A table for each group and each switch with ACLs."""
        columns = ("Action", "Direction", "Packets", "Priority")
        tables = []
        for holder in self.result["acls"]:
            rows = _rules(holder)
            if rows and holder.get("purpose"):
                tables.append(Table(columns, rows, holder["purpose"], "Built-in", holder["workloads"]))
            elif rows or holder["kind"] == "security_group":
                tables.append(Table(columns, rows, holder["name"], _KINDS[holder["kind"]], holder["workloads"]))
        return tables

    @cached_property
    def unfiltered(self) -> Table:
        """The workloads that no ACL filters, by subnet and direction."""
        rows: list[Sequence[Cell]] = []
        for subnet, members in self.members.items():
            by_directions: dict[str, list[str]] = {}
            for workload in members:
                by_directions.setdefault(" and ".join(workload["unfiltered"]), []).append(workload["name"])
            for directions, names in sorted(by_directions.items()):
                if directions:
                    rows.append(([subnet], [FixedText(directions)], names))
        return Table(("Subnet", "Not filtered", "Workloads"), rows)


def _target(address: str, workload: str | None) -> str:
    return f"{workload} ({address})" if workload else address


def _backend(backend: Row) -> str:
    target = _target(backend["address"], backend["workload"])
    state = backend.get("state", "unchecked")
    return target if state in ("unchecked", "unknown") else f"{target}: {state}"


def _further_names(row: Row) -> list[str]:
    return [f"also {name}" for name in row.get("names", ())]


def _side_of_link(side: Row) -> Sequence[Cell]:
    state: list[str] = [Badge("linked")]
    balancers = []
    if side["state"] == "waiting":
        state = [Badge("waiting"), f"{side['peer']} does not list {side['network']}"]
    for balancer in side["load_balancers"]:
        is_refused = side["state"] == "linked" and not balancer["usable"]
        balancers.append(f"{balancer['name']} (not offered)" if is_refused else balancer["name"])
    return [side["network"]], [side["peer"]], state, side["subnets"], side["cidrs"], balancers


def _router(router: Row, links: Mapping[str, Row]) -> Sequence[Cell]:
    policies = [Match(f"{policy['priority']} {policy['action']}: {policy['match']}") for policy in router["policies"]]
    if not router["enabled"]:
        return [router["name"]], _state("disabled"), [], policies
    neighbors = []
    hops = []
    for port in router["ports"]:
        if not port["enabled"]:
            continue
        hops += port["default_via"]
        if port["subnet"]:
            neighbors.append(port["subnet"])
        elif port["port"] in links:
            side = links[port["port"]]
            if side["state"] == "linked":
                neighbors.append(f"peer {side['peer']}")
        elif port["peer"]:
            neighbors.append(f"router {port['peer']}")
    return [router["name"]], sorted(dict.fromkeys(neighbors), key=natural), hops, policies


def _rules(holder: Row) -> list[Sequence[Cell]]:
    """Return one row for each rule of a network, however many ACLs it has, and one for each other ACL."""
    rows: list[Sequence[Cell]] = []
    for direction in ("ingress", "egress"):
        rows += [_written_rule(rule) for rule in holder.get("written_rules", ()) if rule["direction"] == direction]
        for rule in holder["rules"]:
            if rule["direction"] == direction and rule.get("origin") != "rule":
                rows.append(_rule(rule))
    return rows


def _written_rule(rule: Row) -> Sequence[Cell]:
    action = list(_state(rule["action"]))
    priority = [FixedText("above all that allow")]
    if rule["action"] == "allow":
        action.append(FixedText("stateless" if rule["stateless"] else "with replies"))
        priority = [FixedText(ALLOW)]
    if rule["log"]:
        action.append(FixedText("logged"))
    return action, [FixedText(rule["direction"])], [rule["text"]], priority


def _rule(rule: Row) -> Sequence[Cell]:
    action = list(_state("allow" if rule["action"].startswith("allow") else rule["action"]))
    action += map(FixedText, _REPLIES.get(rule["action"], ()))

    if rule.get("log"):
        action.append(FixedText("logged"))
    direction = [FixedText(rule["direction"])]
    if rule["after_lb"]:
        direction.append(FixedText("after load balancing"))

    word = "from" if rule["direction"] == "ingress" else "to"
    packets = [f"{', '.join(part['services'])} {word} {', '.join(part['peers'])}" for part in rule["traffic"]]
    if rule.get("origin") == "unmatched":
        packets = [FixedText("unmatched: all that no rule allows")]
    elif rule.get("text"):
        packets = [rule["text"]]
    elif not packets:
        packets = [Match(rule["match"])]

    priority = f"{rule['priority']}, tier {rule['tier']}" if rule["tier"] else rule["priority"]
    return action, direction, packets, [FixedText(priority)]
