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
from typing import Any, NamedTuple

from ..._ovn.mistakes import Mistakes
from ..._ovn.network.names import port_group_name
from ..._ovn.network.protocols import PROTOCOL_NUMBERS, has_icmp_fields, protocol_name
from ..._ovn.values import InvalidPolicy, expect, flag, known, listed, port_ranges, text
from .notices import Notices
from .text import Row, any_of, isolation, one_of, port_range
from .text import rule as allowing_acl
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
_HEADERS = (0, 43, 44, 60)  # of IPv6: Open vSwitch looks for the protocol behind them


class RulePlace(NamedTuple):
    """Where the user has written a rule, for messages.

    :param separator: what stands between the rule and one of its keys.
    """

    rule: str
    separator: str = ": "

    def of(self, key: str) -> str:
        """Return the place of a key of the rule."""
        return f"{self.rule}{self.separator}{key}"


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
        ports = ports_of[group] = _members(content, place)
        members.update(dict.fromkeys(ports))
        acls: dict[tuple[str, str], Row] = {}
        for number, rule in enumerate(listed(content.get("rules"))):
            if check_rule(rule, names, RulePlace(f"{place}: rules[{number}]"), mistakes):
                acl = acl_of(rule, names[group], names)
                acls.setdefault((acl["direction"], acl["match"]), acl)  # a repeated rule allows nothing more
                traffic.append(traffic_of(rule, group))
        rows.append(
            {"name": names[group], "ports": ports, "external_ids": {"security_group": group}, "acls": [*acls.values()]}
        )
    mistakes.raise_if_any()
    check_tracking(ports_of, traffic, notices)
    if rows and not members:
        notices.add("input_without_effect", "no security group has a port, so nothing is filtered", prefix)
    if rows:
        rows.append({"name": prefix, "ports": [*members], "acls": _default_deny(prefix, always_sent)})
    return rows


def _members(content: Any, place: str) -> list[str]:
    """Check the keys of a security group, and return its ports."""
    expect(isinstance(content, Mapping), place, f"must have ports and rules, but is {content!r}")
    known(content, {"ports", "rules"}, place)
    ports = listed(content.get("ports"))
    expect(all(isinstance(port, str) for port in ports), f"{place}: ports", "must be names of ports")
    return ports


def _default_deny(port_group: str, always_sent: str) -> list[Row]:
    """Return the ACLs that drop what no rule allows. The rules decide whether connections are tracked."""
    incoming = isolation("to-lport", port_group, tracked=False)
    allow_sent, drop_sent = isolation("from-lport", port_group, tracked=False)
    if always_sent:
        allow_sent = allowing_acl("from-lport", port_group, [always_sent], "allow")
    return [*incoming, allow_sent, drop_sent]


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
            f"both would have the port group {names[group]}",
            "rename one of them",
        )
    return names


def check_rule(
    rule: Any, names: Mapping[str, str], place: RulePlace, mistakes: Mistakes, more_keys: Iterable[str] = ()
) -> bool:
    """Record the mistakes of a rule, and return whether it has none.

    :param names: the port group of each security group.
    :param more_keys: those that the caller reads itself.
    """
    if not isinstance(rule, Mapping):
        example = "{direction: ingress, protocol: tcp, ports: [80]}"
        mistakes.add(place.rule, f"must be a rule such as {example}, but is {rule!r}")
        return False
    earlier = len(mistakes.errors)
    mistakes.attempt(known, rule, _RULE.union(more_keys), place.rule)
    mistakes.attempt(_check_direction, rule, place)
    mistakes.attempt(_protocol, rule, place)
    mistakes.attempt(_is_stateful, rule, place)
    for key in ("from", "to"):
        mistakes.attempt(_peers, rule, key, names, place)
    return len(mistakes.errors) == earlier


def _check_direction(rule: Mapping[str, Any], place: RulePlace) -> None:
    expect(rule.get("direction") in ("ingress", "egress"), place.of("direction"), "must be ingress or egress")
    right = _key_of_peers(rule)
    wrong = "to" if right == "from" else "from"
    expect(wrong not in rule, place.of(wrong), f"a rule for {rule['direction']} has {right} instead")


def _key_of_peers(rule: Mapping[str, Any]) -> str:
    return "from" if rule["direction"] == "ingress" else "to"


def _is_stateful(rule: Mapping[str, Any], place: RulePlace) -> bool:
    return flag(rule.get("stateful", True), place.of("stateful"))


def acl_of(rule: Mapping[str, Any], port_group: str, names: Mapping[str, str]) -> Row:
    """Return the ACL of a valid rule."""
    place = RulePlace(port_group)
    direction = "to-lport" if rule["direction"] == "ingress" else "from-lport"
    terms = [_protocol(rule, place), _peers(rule, _key_of_peers(rule), names, place)]
    action = "allow-related" if _is_stateful(rule, place) else "allow-stateless"
    acl = allowing_acl(direction, port_group, terms, action)
    if "comment" in rule:
        acl["external_ids"] = {"comment": str(rule["comment"])}
    for key in ("name", "log", "severity", "meter"):
        if key in rule:
            acl[key] = rule[key]
    return acl


def traffic_of(rule: Mapping[str, Any], group: str) -> Traffic:
    """Return the packets of a valid rule."""
    place = RulePlace(group)
    return Traffic(
        group=group,
        incoming=rule["direction"] == "ingress",
        tracked=_is_stateful(rule, place),
        protocol=protocol_name(rule),
        versions=tuple(_versions(rule, place)),
        ports=tuple(port_ranges(rule.get("ports"), group, least=0)),
        peers=tuple(listed(rule.get(_key_of_peers(rule)))),
    )


def service_of(rule: Mapping[str, Any]) -> str:
    """Return the part of a valid rule's match about protocol and ports; it is empty for all."""
    return _protocol(rule, RulePlace(""))


def _protocol(rule: Mapping[str, Any], place: RulePlace) -> str:
    """Return the part of the match about protocol, ports, type and code."""
    protocol = protocol_name(rule)
    names = ("any", *_PROTOCOLS, *_ICMP)
    is_number = protocol.isascii() and protocol.isdigit() and int(protocol) < 256 and int(protocol) not in _HEADERS
    expect(
        protocol in names or is_number,
        place.of("protocol"),
        f"{rule.get('protocol')!r} must be one of {', '.join((*names, *PROTOCOL_NUMBERS))}, or a number",
    )
    expect(
        protocol != "icmp6" or rule.get("family") != "ipv4", place.of("family"), "must be ipv6 for the protocol icmp6"
    )
    if "ports" in rule:
        expect(protocol in _PROTOCOLS, place.of("ports"), "need the protocol tcp, udp or sctp")
        return _ports(listed(rule["ports"]), f"{protocol}.dst", place.of("ports"))
    if has_icmp_fields(rule):
        return _icmp_fields(rule, protocol, place)
    if is_number:
        return f"ip.proto == {protocol}"
    return "" if protocol == "any" else protocol


def _icmp_fields(rule: Mapping[str, Any], protocol: str, place: RulePlace) -> str:
    expect(protocol in _ICMP, place.of("type"), "needs the protocol icmp or icmp6")
    terms = []
    for key in ("type", "code"):
        if key in rule:
            terms.append(f"{_ICMP[protocol]}.{key} == {_number(rule[key], 255, place.of(key))}")
    return " && ".join(terms)


def _ports(ports: list[Any], field: str, place: str) -> str:
    expect(bool(ports), place, "must have at least one port", "omit it for all ports")
    ranges = port_ranges(ports, place, least=0)
    single = sorted({first for first, last in ranges if first == last})
    terms = [port_range(field, first, last) for first, last in ranges if first != last]
    if single:
        terms.insert(0, one_of(field, [*map(str, single)]))
    return any_of(terms)


def _peers(rule: Mapping[str, Any], key: str, names: Mapping[str, str], place: RulePlace) -> str:
    """Return the part of the match about the other end of the connection, which may have addresses of both families."""
    versions = _versions(rule, place)
    if key not in rule:
        return f"ip{versions[0]}" if "family" in rule else ""
    peers = listed(rule[key])
    expect(bool(peers), place.of(key), "must not be empty", "omit it for all addresses")
    addresses: dict[int, list[str]] = {4: [], 6: []}
    for peer in peers:
        for version, address in _peer(peer, names, versions, place.of(key)):
            addresses[version].append(address)
    end = "src" if key == "from" else "dst"
    terms = []
    for version in versions:
        if "" in addresses[version]:  # a whole family needs no list of addresses
            terms.append(f"ip{version}")
        elif addresses[version]:
            terms.append(one_of(f"ip{version}.{end}", addresses[version]))
    expect(bool(terms), place.of(key), f"has no address of IPv{versions[0]}, which the rule is about")
    return any_of(terms)


def _versions(rule: Mapping[str, Any], place: RulePlace) -> list[int]:
    """Return the IP versions of a rule."""
    if "family" in rule:
        expect(rule["family"] in ("ipv4", "ipv6"), place.of("family"), "must be ipv4 or ipv6")
        return [4] if rule["family"] == "ipv4" else [6]
    protocol = protocol_name(rule)
    if protocol == "icmp6":
        return [6]
    if protocol == "icmp" and has_icmp_fields(rule):
        return [4]
    return [4, 6]


def _peer(peer: Any, names: Mapping[str, str], versions: list[int], place: str) -> Iterable[tuple[int, str]]:
    """Return the addresses of one peer, each with its IP version. An empty text is the whole family."""
    if isinstance(peer, Mapping):
        expect(len(peer) == 1, place, f"{dict(peer)!r} must be {{group: NAME}} or {{address_set: NAME}}")
        ((kind, name),) = peer.items()
        if kind == "group":
            group = text(name, place)
            expect(group in names, place, f"there is no security group {name!r}")
            return [(version, f"${names[group]}_ip{version}") for version in versions]
        expect(kind == "address_set", place, f"{kind!r} must be group or address_set")
        expect(
            isinstance(name, str) and bool(re.fullmatch(r"[A-Za-z_.][\w.]*", name, re.ASCII)),
            place,
            f"{name!r} is not the name of an address set",
        )
        return [(versions[0], f"${name}")]  # an address set has addresses of one family
    try:
        network = ipaddress.ip_network(peer if isinstance(peer, str) else str(peer), strict=False)
    except ValueError:
        raise InvalidPolicy(
            f"{peer!r} is neither an address nor a network, {{group: NAME}} or {{address_set: NAME}}", option=place
        ) from None
    if network.prefixlen == 0:
        return [(network.version, "")]
    if network.num_addresses == 1:
        return [(network.version, str(network.network_address))]
    return [(network.version, str(network))]


def _number(value: Any, most: int, place: str) -> int:
    expect(
        bool(re.fullmatch("[0-9]+", str(value))) and int(value) <= most,
        place,
        f"{value!r} must be between 0 and {most}",
    )
    return int(value)
