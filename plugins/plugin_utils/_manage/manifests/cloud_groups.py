# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read security groups as the commands of OpenStack and AWS write them in JSON. Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import InvalidPolicy, expect, listed, network

# The columns of `openstack security group rule list`, by their names in the other commands.
_COLUMNS = {
    "protocol": "IP Protocol",
    "ethertype": "Ethertype",
    "direction": "Direction",
    "remote_ip_prefix": "IP Range",
    "remote_group_id": "Remote Security Group",
    "remote_address_group_id": "Remote Address Group",
    "security_group_id": "Security Group",
}
_PEERS = {"ingress": "from", "egress": "to"}  # the key of a rule that has its peers
_ICMP = ("icmp", "icmp6", "icmpv6", "ipv6-icmp", "1", "58")


def read_groups(given: Any, ports: Mapping[str, Any], notices: Notices) -> Any:
    """Return the groups by name, each with its ports and rules.

    :param given: the groups in the collection's own format, or the output of a command.
    :param ports: more ports of groups, by name or id.
    """
    rows: list[Row] | None
    if isinstance(given, Mapping) and "SecurityGroups" in given:
        rows = _from_aws(given, notices)
    else:
        rows = _from_openstack(given, notices)
    names_by_id: dict[str, str] = {}
    groups = given
    if rows is not None:
        names_by_id, groups = _named(rows)
    if not ports or not isinstance(groups, Mapping):
        return groups

    added = {names_by_id.get(name, name): listed(more) for name, more in ports.items()}
    extended = dict(groups)
    for name, more in added.items():
        expect(
            isinstance(groups.get(name), Mapping),
            f"ports: {name}",
            f"there is no such security group; there are {', '.join(map(str, groups)) or 'none'}",
        )
        extended[name] = {**groups[name], "ports": listed(groups[name].get("ports")) + more}
    return extended


def _objects(given: Any, place: str) -> list[Mapping[str, Any]]:
    for number, item in enumerate(listed(given)):
        expect(isinstance(item, Mapping), f"{place}[{number}]", f"{item!r:.40} must be an OpenStack or AWS object")
    return listed(given)


def _named(groups: list[Row]) -> tuple[dict[str, str], dict[str, Row]]:
    """The names by id, and the groups by name, or by id if several have the same name. Rules refer to groups by id."""
    seen = Counter(group["name"] for group in groups)
    names = {group["id"]: group["name"] if seen[group["name"]] == 1 else group["id"] for group in groups}

    def by_name(peer: Any) -> Any:
        if isinstance(peer, Mapping):
            return {"group": names.get(peer["group"], peer["group"])}
        return peer

    for group in groups:
        for rule in group["rules"]:
            for key in {"from", "to"} & set(rule):
                rule[key] = [by_name(peer) for peer in rule[key]]
    return names, {names[group["id"]]: {"rules": group["rules"]} for group in groups}


# --- OpenStack ---


def _from_openstack(given: Any, notices: Notices) -> list[Row] | None:
    if isinstance(given, Mapping) and isinstance(given.get("id"), str):
        given = [given]
    if not isinstance(given, list) or not given:
        return None
    objects = _objects(given, "security groups")
    if all("rules" in item or "security_group_rules" in item for item in objects):
        return [_of_openstack(group, notices) for group in objects]
    return _of_rules(objects, notices)


def _of_openstack(group: Mapping[str, Any], notices: Notices) -> Row:
    """A group as `openstack security group show` writes it."""
    identity = str(group.get("id"))
    name = str(group.get("name") or identity)
    rules = []
    for rule in _objects(group.get("rules", group.get("security_group_rules")), f"security group {name}: rules"):
        rules += _openstack_rule(rule, name, notices)
    if not group.get("stateful", True):
        rules = [{**rule, "stateful": False} for rule in rules]
    return {"id": identity, "name": name, "rules": rules}


def _of_rules(rules: Iterable[Mapping[str, Any]], notices: Notices) -> list[Row]:
    """The groups of the rules that `openstack security group rule list` or `rule show` writes."""
    groups: dict[str, Row] = {}
    for number, columns in enumerate(rules):
        rule = {**columns, **{name: columns[column] for name, column in _COLUMNS.items() if column in columns}}
        owner = rule.get("security_group_id")
        place = f"security group rules[{number}]"
        expect(
            bool(owner),
            place,
            "does not name its security group",
            "list the rules of all groups, or use 'openstack security group show'",
        )
        group = groups.setdefault(str(owner), {"id": str(owner), "name": str(owner), "rules": []})
        group["rules"] += _openstack_rule(rule, str(owner), notices)
    return [*groups.values()]


def _openstack_rule(rule: Mapping[str, Any], group: str, notices: Notices) -> list[Row]:
    place = f"security group {group}"
    direction = str(rule.get("direction"))
    expect(
        direction in ("ingress", "egress"),
        place,
        "a rule has no direction",
        "add --long to 'openstack security group rule list'",
    )
    if rule.get("remote_address_group_id"):
        notices.add(
            "input_not_supported", "rules for an address group are left out; write them with an address_set", group
        )
        return []
    family = str(rule.get("ethertype") or rule.get("ether_type") or "IPv4").lower()
    made: Row = {"direction": direction, "family": family, "protocol": str(rule.get("protocol") or "any").lower()}
    made.update(_openstack_numbers(rule, made["protocol"], place))
    if rule.get("remote_group_id"):
        made[_PEERS[direction]] = [{"group": str(rule["remote_group_id"])}]
    elif rule.get("remote_ip_prefix"):
        # OpenStack stores a prefix with host bits as it was written, and applies it to the whole subnet.
        made[_PEERS[direction]] = [str(network(rule["remote_ip_prefix"], place))]
    return [made]


def _openstack_numbers(rule: Mapping[str, Any], protocol: str, place: str) -> Row:
    """Return the ports of a rule, or for ICMP its type and code, which OpenStack has in the same fields."""
    first = rule.get("port_range_min")
    last = rule.get("port_range_max")
    if "Port Range" in rule:
        first, last = _port_range(str(rule["Port Range"] or ""), place)
    if protocol in _ICMP:
        return {name: number for name, number in (("type", first), ("code", last)) if number is not None}
    given = [number for number in (first, last) if number is not None]
    return {"ports": [_ports(given[0], given[-1])]} if given else {}


def _ports(first: Any, last: Any) -> str:
    return str(first) if str(first) == str(last) else f"{first}:{last}"


def _port_range(text: str, place: str) -> tuple[str | None, str | None]:
    """The column Port Range: 80:443 or, for ICMP, type=3:code=1."""
    numbers = re.fullmatch(r"(?:type=)?(\d*)(?::(?:code=)?(\d*))?", text)
    if numbers is None:
        raise InvalidPolicy(f"{text!r} is not a range of ports", option=place)
    return numbers[1] or None, numbers[2] or None


# --- AWS ---


def _from_aws(given: Mapping[str, Any], notices: Notices) -> list[Row]:
    return [_of_aws(group, notices) for group in _objects(given["SecurityGroups"], "SecurityGroups")]


def _of_aws(group: Mapping[str, Any], notices: Notices) -> Row:
    """A group as `aws ec2 describe-security-groups` writes it."""
    identity = str(group.get("GroupId"))
    name = str(group.get("GroupName") or identity)
    rules = []
    for key, direction in (("IpPermissions", "ingress"), ("IpPermissionsEgress", "egress")):
        for permission in _objects(group.get(key), f"security group {name}: {key}"):
            rules += _aws_rule(permission, direction, name, notices)
    return {"id": identity, "name": name, "rules": rules}


def _aws_rule(permission: Mapping[str, Any], direction: str, group: str, notices: Notices) -> list[Row]:
    protocol = str(permission.get("IpProtocol"))
    made: Row = {"direction": direction, "protocol": "any" if protocol == "-1" else protocol}
    first = permission.get("FromPort")
    last = permission.get("ToPort")
    if protocol in _ICMP:
        made["family"] = "ipv4" if protocol in ("icmp", "1") else "ipv6"
        made.update({name: number for name, number in (("type", first), ("code", last)) if number not in (None, -1)})
    elif protocol in ("tcp", "udp", "6", "17") and first is not None and (first, last) != (0, 65535):
        made["ports"] = [_ports(first, last)]
    peers = _aws_peers(permission, made.get("family"), group)
    if permission.get("PrefixListIds"):
        notices.add(
            "input_not_supported", "rules for a prefix list are left out; write them with an address_set", group
        )
    return [{**made, _PEERS[direction]: peers}] if peers else []


def _aws_peers(permission: Mapping[str, Any], family: str | None, group: str) -> list[Any]:
    """Return the networks and groups of a rule; only the networks of `family`, if the rule has one."""

    def values(key: str, name: str) -> list[Any]:
        place = f"security group {group}: {key}"
        entries = _objects(permission.get(key), place)
        expect(all(entry.get(name) for entry in entries), place, f"{name} is missing")
        return [entry[name] for entry in entries]

    def networks(key: str, name: str) -> list[Any]:
        return [str(network(cidr, f"security group {group}: {key}")) for cidr in values(key, name)]

    ipv4 = networks("IpRanges", "CidrIp")
    ipv6 = networks("Ipv6Ranges", "CidrIpv6")
    groups = [{"group": identity} for identity in values("UserIdGroupPairs", "GroupId")]
    if family == "ipv4":
        return ipv4 + groups
    if family == "ipv6":
        return ipv6 + groups
    return ipv4 + ipv6 + groups
