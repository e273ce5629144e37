# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn security groups into port groups with ACLs. Pure.

Each group becomes a port group with an ACL for each rule. One more port group has all ports, and drops what no rule
allows.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterable, Mapping
from typing import Any

from ..._ovn.values import InvalidPolicy, expect, flag, known, listed, port_ranges, text
from . import text as _text
from .mistakes import Mistakes
from .notices import Notices
from .text import Row, any_of, one_of, port_group_name
from .tracking import Traffic, check_tracking

_RULE = frozenset(
    {
        "direction",
        "protocol",
        "ports",
        "type",
        "code",
        "from",
        "to",
        "family",
        "stateful",
        "log",
        "severity",
        "meter",
        "name",
        "comment",
    }
)
_PROTOCOLS = ("tcp", "udp", "sctp")
_ICMP = {"icmp": "icmp4", "icmp6": "icmp6"}
# The numbers of protocols without ports, by the names that OpenStack uses.
_OTHERS = {
    "ah": 51,
    "dccp": 33,
    "egp": 8,
    "esp": 50,
    "gre": 47,
    "igmp": 2,
    "ipip": 4,
    "ipv6-encap": 41,
    "ipv6-nonxt": 59,
    "ospf": 89,
    "pgm": 113,
    "rsvp": 46,
    "udplite": 136,
    "vrrp": 112,
}
_ALIASES = {"icmpv6": "icmp6", "ipv6-icmp": "icmp6", "1": "icmp", "6": "tcp", "17": "udp", "58": "icmp6", "132": "sctp"}
_HEADERS = (0, 43, 44, 60)  # of IPv6: Open vSwitch looks for the protocol behind them


def port_groups(groups: Mapping[str, Any], prefix: str, notices: Notices, always_sent: str = "") -> list[Row]:
    """Return the port groups for security groups.

    :param prefix: the name of the port group with all ports, and the beginning of all other names.
    :param always_sent: a match for the packets that ports may send without a rule, instead of all DHCP and neighbor
        discovery.
    """
    names = group_names(groups, prefix)
    mistakes = Mistakes()
    members: dict[str, None] = {}
    ports_of: dict[str, list[str]] = {}
    traffic: list[Traffic] = []
    rows = []
    for group, content in groups.items():
        place = f"security group {group}"
        expect(isinstance(content, Mapping), place, f"must have ports and rules, but is {content!r}")
        known(content, {"ports", "rules"}, place)
        ports = listed(content.get("ports"))
        expect(all(isinstance(port, str) for port in ports), f"{place}: ports", "must be names of ports")
        members.update(dict.fromkeys(ports))
        ports_of[group] = ports
        acls: dict[tuple[str, str], Row] = {}
        for number, rule in enumerate(listed(content.get("rules"))):
            if check_rule(rule, names, f"{place}: rules[{number}]", mistakes):
                acl = _acl(rule, names[group], names)
                acls.setdefault((acl["direction"], acl["match"]), acl)  # a repeated rule allows nothing more
                traffic.append(traffic_of(rule, group))
        rows.append(
            {"name": names[group], "ports": ports, "external_ids": {"security_group": group}, "acls": [*acls.values()]}
        )
    mistakes.raise_if_any()
    check_tracking(ports_of, traffic, notices)
    if rows and not members:
        notices.add("no security group has a port, so nothing is filtered", prefix)
    if rows:
        # the rules decide that
        incoming, (needed, drop) = (
            _text.isolation(direction, prefix, tracked=False) for direction in ("to-lport", "from-lport")
        )
        sent = _text.rule("from-lport", prefix, [always_sent], "allow") if always_sent else needed
        rows.append({"name": prefix, "ports": [*members], "acls": [*incoming, sent, drop]})
    return rows


def group_names(groups: Iterable[str], prefix: str) -> dict[str, str]:
    """Return the name of the port group of each security group."""
    names: dict[str, str] = {}
    owners: dict[str, str] = {}
    for group in groups:
        expect(isinstance(group, str) and bool(group), f"security group {group!r}", "the name must be a string")
        names[group] = f"{prefix}_{port_group_name(group)}"
        other = owners.setdefault(names[group], group)
        expect(
            other == group,
            f"security groups {other} and {group}",
            f"both would have the port group {names[group]}; rename one of them",
        )
    return names


def check_rule(rule: Any, names: Mapping[str, str], place: str, mistakes: Mistakes) -> bool:
    """Record the mistakes of a rule, and return whether it has none.

    :param names: the port group of each security group.
    """
    if not isinstance(rule, Mapping):
        mistakes.add(
            f"{place}: must be a rule such as {{direction: ingress, protocol: tcp, ports: [80]}}, but is {rule!r}"
        )
        return False
    earlier = len(mistakes.messages)
    mistakes.attempt(known, rule, _RULE, place)
    mistakes.attempt(_check_direction, rule, place)
    mistakes.attempt(_protocol, rule, place)
    mistakes.attempt(_is_stateful, rule, place)
    for key in ("from", "to"):
        mistakes.attempt(_peers, rule, key, names, place)
    return len(mistakes.messages) == earlier


def _check_direction(rule: Mapping[str, Any], place: str) -> None:
    expect(rule.get("direction") in ("ingress", "egress"), f"{place}: direction", "must be ingress or egress")
    right, wrong = ("from", "to") if rule["direction"] == "ingress" else ("to", "from")
    expect(wrong not in rule, f"{place}: {wrong}", f"a rule for {rule['direction']} has {right} instead")


def _is_stateful(rule: Mapping[str, Any], place: str) -> bool:
    return flag(rule.get("stateful", True), f"{place}: stateful")


def _acl(rule: Mapping[str, Any], own: str, names: Mapping[str, str]) -> Row:
    """The ACL of a valid rule."""
    incoming = rule["direction"] == "ingress"
    terms = [_protocol(rule, own), _peers(rule, "from" if incoming else "to", names, own)]
    action = "allow-related" if _is_stateful(rule, own) else "allow-stateless"
    acl = _text.rule("to-lport" if incoming else "from-lport", own, terms, action)
    noted = {"external_ids": {"comment": str(rule["comment"])}} if "comment" in rule else {}
    return {**acl, **noted, **{name: rule[name] for name in ("name", "log", "severity", "meter") if name in rule}}


def traffic_of(rule: Mapping[str, Any], group: str) -> Traffic:
    """Return the packets of a valid rule."""
    ports = tuple(port_ranges(rule.get("ports"), group, least=0))
    incoming = rule["direction"] == "ingress"
    peers = tuple(listed(rule.get("from" if incoming else "to")))
    return Traffic(
        group, incoming, _is_stateful(rule, group), _protocol_name(rule), tuple(_versions(rule, group)), ports, peers
    )


def _protocol_name(rule: Mapping[str, Any]) -> str:
    """The protocol: a name of OVN, any, or a number."""
    name = str(rule.get("protocol", "any")).lower()
    name = _ALIASES.get(name, str(_OTHERS.get(name, name)))
    # ICMP for IPv6 is a protocol of its own, with other types.
    return "icmp6" if name == "icmp" and rule.get("family") == "ipv6" and {"type", "code"} & set(rule) else name


def _protocol(rule: Mapping[str, Any], place: str) -> str:
    """The part of the match about protocol, ports, type and code."""
    protocol = _protocol_name(rule)
    names = ("any", *_PROTOCOLS, *_ICMP)
    numbered = protocol.isascii() and protocol.isdigit() and int(protocol) < 256 and int(protocol) not in _HEADERS
    expect(
        protocol in names or numbered,
        f"{place}: protocol",
        f"{rule.get('protocol')!r} must be one of {', '.join((*names, *_OTHERS))}, or a number",
    )
    expect(
        protocol != "icmp6" or rule.get("family") != "ipv4", f"{place}: family", "must be ipv6 for the protocol icmp6"
    )
    if "ports" in rule:
        expect(
            protocol in _PROTOCOLS,
            f"{place}: ports",
            f"need the protocol {', '.join(_PROTOCOLS[:-1])} or {_PROTOCOLS[-1]}",
        )
        return _ports(listed(rule["ports"]), f"{protocol}.dst", f"{place}: ports")
    if "type" in rule or "code" in rule:
        expect(protocol in _ICMP, f"{place}: type", "needs the protocol icmp or icmp6")
        fields = [(name, _number(rule[name], 255, f"{place}: {name}")) for name in ("type", "code") if name in rule]
        return " && ".join(f"{_ICMP[protocol]}.{name} == {number}" for name, number in fields)
    return f"ip.proto == {protocol}" if numbered else "" if protocol == "any" else protocol


def _ports(ports: list[Any], field: str, place: str) -> str:
    expect(bool(ports), place, "must have at least one port; omit it to allow all")
    ranges = port_ranges(ports, place, least=0)
    single = sorted({first for first, last in ranges if first == last})
    terms = [_text.port_range(field, first, last) for first, last in ranges if first != last]
    if single:
        terms.insert(0, one_of(field, [*map(str, single)]))
    return any_of(terms)


def _peers(rule: Mapping[str, Any], key: str, names: Mapping[str, str], place: str) -> str:
    """The part of the match about the other end of the connection, which may have addresses of both families."""
    wanted = _versions(rule, place)
    end = "src" if key == "from" else "dst"
    if key not in rule:
        return f"ip{wanted[0]}" if "family" in rule else ""
    found: dict[int, list[str]] = {4: [], 6: []}
    given = listed(rule[key])
    expect(bool(given), f"{place}: {key}", "must not be empty; omit it to allow all addresses")
    for peer in given:
        for version, addresses in _peer(peer, names, wanted, f"{place}: {key}"):
            found[version].append(addresses)
    # A whole family needs no list of addresses.
    terms = [
        f"ip{version}" if "" in texts else one_of(f"ip{version}.{end}", texts)
        for version, texts in found.items()
        if texts and version in wanted
    ]
    expect(bool(terms), f"{place}: {key}", f"has no address of IPv{wanted[0]}, which the rule is about")
    return any_of(terms)


def _versions(rule: Mapping[str, Any], place: str) -> list[int]:
    """The IP versions of a rule."""
    expect(rule.get("family", "ipv4") in ("ipv4", "ipv6"), f"{place}: family", "must be ipv4 or ipv6")
    if "family" in rule:
        return [4 if rule["family"] == "ipv4" else 6]
    protocol = _protocol_name(rule)
    return [6] if protocol == "icmp6" else [4] if protocol == "icmp" and ("type" in rule or "code" in rule) else [4, 6]


def _peer(peer: Any, names: Mapping[str, str], wanted: list[int], place: str) -> Iterable[tuple[int, str]]:
    """The addresses of one peer, each with its IP version. An empty text is the whole family."""
    if isinstance(peer, Mapping):
        expect(len(peer) == 1, place, f"{dict(peer)!r} must be {{group: NAME}} or {{address_set: NAME}}")
        ((kind, name),) = peer.items()
        if kind == "group":
            group = text(name, place)
            expect(group in names, place, f"there is no security group {name!r}")
            return [(version, f"${names[group]}_ip{version}") for version in wanted]
        expect(kind == "address_set", place, f"{kind!r} must be group or address_set")
        expect(
            isinstance(name, str) and bool(re.fullmatch(r"[A-Za-z_.][\w.]*", name, re.ASCII)),
            place,
            f"{name!r} is not the name of an address set",
        )
        return [(wanted[0], f"${name}")]  # an address set has addresses of one family
    try:
        network = ipaddress.ip_network(peer if isinstance(peer, str) else str(peer), strict=False)
    except ValueError:
        raise InvalidPolicy(
            f"{place}: {peer!r} is neither an address nor a network, {{group: NAME}} or {{address_set: NAME}}"
        ) from None
    whole = network.prefixlen == 0
    return [(network.version, "" if whole else str(network.network_address if network.num_addresses == 1 else network))]


def _number(value: Any, most: int, place: str) -> int:
    expect(
        bool(re.fullmatch("[0-9]+", str(value))) and int(value) <= most,
        place,
        f"{value!r} must be between 0 and {most}",
    )
    return int(value)
