# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter security_groups: matches of rules, names, and messages.

tests/integration/manage/security_groups/test_security_groups.py has their meaning.
"""

from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.filter.security_groups import security_groups
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.check import check
from hypothesis import given
from hypothesis import strategies as st

Row = dict[str, Any]


def rows(*rules: Any, **others: Row) -> list[Row]:
    """Return the port groups of a group with these rules, and of other groups."""
    return list(security_groups({"web": {"ports": ["web-1"], "rules": list(rules)}, **others})["port_groups"])


def match(**rule: Any) -> str:
    """Return the match of one rule, without the port."""
    text = rows({"direction": "ingress", **rule}, db={"ports": []})[0]["acls"][0]["match"]
    assert check(text) is not None
    return str(text.removeprefix("outport == @sg_web").removeprefix(" && "))


@pytest.mark.parametrize(
    ("rule", "text"),
    [
        ({}, ""),
        ({"protocol": "tcp"}, "tcp"),
        ({"protocol": "tcp", "ports": 80}, "tcp.dst == 80"),
        ({"protocol": "udp", "ports": [443, 80, 80]}, "udp.dst == {80, 443}"),
        ({"protocol": "tcp", "ports": [22, "8000:8100"]}, "(tcp.dst == 22 || 8000 <= tcp.dst <= 8100)"),
        ({"protocol": "icmp"}, "icmp"),
        ({"protocol": "icmp", "type": 8, "code": 0}, "icmp4.type == 8 && icmp4.code == 0"),
        ({"protocol": "icmp6", "type": 128}, "icmp6.type == 128"),
        ({"protocol": "icmp", "family": "ipv6", "type": 128}, "icmp6.type == 128 && ip6"),
        ({"protocol": "ICMPv6", "type": 128}, "icmp6.type == 128"),
        ({"protocol": "vrrp"}, "ip.proto == 112"),
        ({"protocol": 50, "from": "192.0.2.7"}, "ip.proto == 50 && ip4.src == 192.0.2.7"),
        ({"protocol": "6", "ports": 80}, "tcp.dst == 80"),
        ({"family": "ipv6"}, "ip6"),
        ({"from": "0.0.0.0/0"}, "ip4"),
        ({"from": ["0.0.0.0/0", "::/0"]}, "(ip4 || ip6)"),
        ({"from": "192.0.2.7"}, "ip4.src == 192.0.2.7"),
        (
            {"from": ["192.0.2.7", "198.51.100.0/24", "2001:db8::/32"]},
            "(ip4.src == {192.0.2.7, 198.51.100.0/24} || ip6.src == 2001:db8::/32)",
        ),
        ({"from": ["192.0.2.10", "192.0.2.9/32", "192.0.2.9"]}, "ip4.src == {192.0.2.9, 192.0.2.10}"),
        ({"protocol": "006", "comment": None, "name": None}, "tcp"),
        ({"from": {"group": "db"}}, "(ip4.src == $sg_db_ip4 || ip6.src == $sg_db_ip6)"),
        ({"from": {"group": "db"}, "family": "ipv4"}, "ip4.src == $sg_db_ip4"),
        ({"from": {"group": "db"}, "protocol": "icmp", "type": 8}, "icmp4.type == 8 && ip4.src == $sg_db_ip4"),
        ({"from": {"address_set": "partners"}, "family": "ipv4"}, "ip4.src == $partners"),
        ({"from": {"address_set": "other_ip6"}}, "ip6.src == $other_ip6"),
        ({"from": {"address_set": "partners"}, "family": "ipv6"}, "ip6.src == $partners"),
    ],
)
def test_matches(rule: Row, text: str) -> None:
    assert match(**rule) == text


def test_egress_and_options() -> None:
    (acl,) = rows(
        {"direction": "egress", "to": "192.0.2.7", "stateful": False, "log": True, "severity": "info", "meter": "few"}
    )[0]["acls"]
    assert acl == {
        "direction": "from-lport",
        "priority": 1002,
        "match": "inport == @sg_web && ip4.dst == 192.0.2.7",
        "action": "allow-stateless",
        "log": True,
        "severity": "info",
        "meter": "few",
    }


def test_repeated_rules_are_one() -> None:
    rule = {"direction": "ingress", "protocol": "tcp"}
    assert len(rows(rule, dict(rule))[0]["acls"]) == 1


def test_all_ports_are_in_the_group_that_drops() -> None:
    *dummy, last = rows(db={"ports": ["db-1", "web-1"]})
    assert (last["name"], last["ports"]) == ("sg", ["web-1", "db-1"])
    assert all(check(acl["match"]) for acl in last["acls"])
    assert security_groups({}) == {"port_groups": []}


def test_order_has_no_meaning() -> None:
    some = [{"direction": "ingress", "protocol": "tcp", "ports": [port]} for port in range(1, 5)]
    first, second = rows(*some)[0], rows(*reversed(some))[0]
    assert sorted(map(str, first["acls"])) == sorted(map(str, second["acls"]))


PORTS = ["web-1", "web-2", "db-1"]
GROUPS = st.fixed_dictionaries(
    {
        "ports": st.lists(st.sampled_from(PORTS), max_size=3),
        "rules": st.lists(
            st.sampled_from(
                [{"direction": "ingress", "protocol": "tcp"}, {"direction": "egress"}, {"direction": "ingress"}]
            ),
            max_size=3,
        ),
    }
)


@given(st.dictionaries(st.sampled_from("ab"), GROUPS), GROUPS)
def test_another_group_takes_nothing_away(groups: dict[str, Row], other: Row) -> None:
    """The ACLs of a port's other groups stay, and those of the new group only allow packets."""
    before, after = (
        {row["name"]: row for row in security_groups(some)["port_groups"]}
        for some in (groups, {**groups, "new": other})
    )
    dropping = before.pop("sg", {"acls": after["sg"]["acls"]})
    assert {name: row for name, row in after.items() if name not in ("sg", "sg_new")} == before
    assert after["sg"]["acls"] == dropping["acls"]
    assert {acl["action"] for acl in after["sg_new"]["acls"]} <= {"allow-related"}


@pytest.mark.parametrize(
    ("groups", "says"),
    [
        ([], "must be a dictionary of groups"),
        ({"all": ["h1"]}, "security group all: must have ports and rules, but is"),
        ({"web": {"ports": None}}, "ports: has no value"),
        ({"web": {"port": []}}, "port is not one of ports, rules"),
        (
            {"a-b": {}, "a_b": {}},
            "security groups a-b and a_b: both would have the port group sg_a_b; rename one of them",
        ),
    ],
)
def test_wrong_groups(groups: Any, says: str) -> None:
    with pytest.raises(AnsibleFilterError, match=says):
        security_groups(groups)


@pytest.mark.parametrize(
    ("rule", "says"),
    [
        ({"direction": "in"}, "direction: must be ingress or egress"),
        ({"to": "192.0.2.1"}, "to: a rule for ingress has from instead"),
        ({"protocol": "gree"}, "protocol: 'gree' must be one of any, tcp, udp, sctp, icmp, icmp6, ah, "),
        ({"protocol": 256}, "protocol: 256 must be one of any"),
        ({"protocol": 44}, "protocol: 44 must be one of any"),
        ({"protocol": "icmp6", "family": "ipv4"}, "family: must be ipv6 for the protocol icmp6"),
        ({"ports": 80}, "ports: need the protocol tcp, udp or sctp"),
        ({"protocol": "tcp", "ports": []}, "ports: must have at least one port"),
        ({"protocol": "tcp", "ports": 70000}, "ports: 70000 must be between 0 and 65535"),
        ({"protocol": "tcp", "ports": "9:8"}, "9:8 must be a range from a lower to a higher port"),
        ({"type": 8}, "type: needs the protocol icmp or icmp6"),
        ({"from": "web"}, "from: 'web' must be an address, a network,"),
        ({"from": {"group": "wep"}}, "from: there is no security group 'wep'"),
        ({"from": []}, "from: must not be empty"),
        ({"from": "192.0.2.1", "family": "ipv6"}, "from: 192.0.2.1 is an IPv4 address, but the rule has family"),
        ({"from": ["192.0.2.1", "fd00::1"], "protocol": "icmp6"}, "this ICMP rule applies only to IPv6"),
        ({"from": "192.0.2.7/24"}, "write 192.0.2.7 for this host alone, or 192.0.2.0/24 for the whole subnet"),
        ({"from": "fd00::1%eth0"}, "must be an address"),
        ({"from": {"address_set": "partners"}}, "add family: ipv4 or family: ipv6"),
        ({"from": None}, "from: has no value; give it one, or remove the key for all addresses"),
        ({"log": None}, "log: has no value"),
        ({"action": "drop"}, "action is not one of"),
        ({"sources": 1}, "sources is not one of code, comment, direction"),
    ],
)
def test_wrong_rules(rule: Row, says: str) -> None:
    with pytest.raises(AnsibleFilterError) as failed:
        rows({"direction": "ingress", **rule})
    assert "security group web: rules[0]" in str(failed.value)
    assert says in str(failed.value)


def test_rows_grow_with_the_groups_only() -> None:
    """Members and remote groups add no rows."""
    rules = [{"direction": "ingress", "protocol": "tcp", "ports": [80, 443], "from": {"group": "g0"}}]
    made = security_groups(
        {f"g{number}": {"ports": [f"p{number}-{one}" for one in range(50)], "rules": rules} for number in range(1000)}
    )["port_groups"]
    assert len(made) == 1001
    assert sum(len(one["acls"]) for one in made) == 1004


WEB = {"direction": "ingress", "protocol": "tcp", "ports": [80]}


@pytest.mark.parametrize(
    ("one", "other", "refused"),
    [
        ({**WEB, "from": "10.1.0.0/24"}, WEB, True),
        ({"direction": "egress"}, WEB, True),  # takes the replies
        ({"direction": "egress", "ports": [53], "protocol": "udp"}, WEB, False),
        ({**WEB, "ports": ["70:79", 81]}, WEB, False),
        ({**WEB, "from": "10.1.0.0/24"}, {**WEB, "from": "10.2.0.0/24"}, False),
        ({**WEB, "from": "::/0"}, {**WEB, "from": "0.0.0.0/0"}, False),
        ({**WEB, "from": {"group": "near"}}, {**WEB, "from": {"group": "near"}}, True),
        ({**WEB, "from": {"group": "near"}}, {**WEB, "from": {"group": "web"}}, False),
    ],
)
def test_untracked_rules_take_no_packets_of_tracked_connections(one: Row, other: Row, refused: bool) -> None:
    groups = {
        "web": {"ports": ["web-1", "web-2"], "rules": [other]},
        "near": {"ports": ["web-2"], "rules": [{**one, "stateful": False}]},
    }
    if refused:
        with pytest.raises(
            AnsibleFilterError, match="security group near and web: port web-2 has rules with stateful=false"
        ):
            security_groups(groups)
    else:
        assert security_groups(groups)
    groups["near"]["ports"] = ["db-1"]
    assert security_groups(groups)


NEAR = {"remote_ip_prefix": "192.0.2.0/24"}
SHOWN = {
    "id": "b1",
    "name": "web",
    "stateful": True,
    "rules": [
        {
            "id": "r1",
            "direction": "egress",
            "ethertype": "IPv4",
            "protocol": None,
            "remote_ip_prefix": None,
            "remote_group_id": None,
        },
        {
            "id": "r2",
            "direction": "ingress",
            "ethertype": "IPv4",
            "protocol": "tcp",
            "port_range_min": 80,
            "port_range_max": 80,
            "remote_ip_prefix": "192.0.2.7/24",
        },
        {
            "id": "r3",
            "direction": "ingress",
            "ethertype": "IPv6",
            "protocol": "icmp",
            "port_range_min": 128,
            "port_range_max": None,
        },
        {
            "id": "r4",
            "direction": "ingress",
            "ethertype": "IPv4",
            "protocol": "udp",
            "port_range_min": 5,
            "port_range_max": 9,
            "remote_group_id": "b1",
        },
        {"id": "r5", "direction": "ingress", "ethertype": "IPv4", "protocol": "vrrp", "remote_address_group_id": "a1"},
    ],
}


def _listed(group: Row, **columns: str) -> list[Row]:
    """The rules as `openstack security group rule list -f json` writes them."""
    ranges = {"r2": "80:80", "r3": "type=128", "r4": "5:9"}
    everywhere = {"IPv4": "0.0.0.0/0", "IPv6": "::/0"}
    return [
        {
            "ID": rule["id"],
            "IP Protocol": rule["protocol"],
            "Ethertype": rule["ethertype"],
            "IP Range": rule.get("remote_ip_prefix") or everywhere[rule["ethertype"]],
            "Port Range": ranges.get(rule["id"], ""),
            "Direction": rule["direction"],
            "Remote Security Group": rule.get("remote_group_id"),
            "Remote Address Group": rule.get("remote_address_group_id"),
            "Security Group": group["id"],
            **columns,
        }
        for rule in group["rules"]
    ]


AWS = {
    "SecurityGroups": [
        {
            "GroupId": "b1",
            "GroupName": "web",
            "IpPermissions": [
                {
                    "IpProtocol": "tcp",
                    "FromPort": 80,
                    "ToPort": 80,
                    "IpRanges": [{"CidrIp": "192.0.2.0/24"}],
                    "PrefixListIds": [{"PrefixListId": "pl-1"}],
                },
                {"IpProtocol": "icmpv6", "FromPort": 128, "ToPort": -1, "Ipv6Ranges": [{"CidrIpv6": "::/0"}]},
                {
                    "IpProtocol": "udp",
                    "FromPort": 5,
                    "ToPort": 9,
                    "UserIdGroupPairs": [{"GroupId": "b1", "UserId": "1"}],
                },
                {"IpProtocol": "50", "PrefixListIds": [{"PrefixListId": "pl-1"}]},
            ],
            "IpPermissionsEgress": [{"IpProtocol": "-1", "IpRanges": [{"CidrIp": "0.0.0.0/0"}]}],
        }
    ]
}


@pytest.mark.parametrize(
    ("given", "name", "group"),
    [
        (SHOWN, "sg_web", "web"),
        ([SHOWN], "sg_web", "b1"),
        (_listed(SHOWN), "sg_b1", "b1"),
        (AWS, "sg_web", "web"),
        (AWS, "sg_web", "b1"),
    ],
)
def test_groups_of_clouds(given: Any, name: str, group: str) -> None:
    web, every = security_groups(given, ports={group: ["web-1"]})["port_groups"]
    assert (web["name"], web["ports"], every["ports"]) == (name, ["web-1"], ["web-1"])
    matches = {acl["match"].replace(name, "sg_web").replace(" && ip4 &&", " &&") for acl in web["acls"]}
    assert matches == {
        "inport == @sg_web && ip4",
        "outport == @sg_web && tcp.dst == 80 && ip4.src == 192.0.2.0/24",
        "outport == @sg_web && icmp6.type == 128 && ip6",
        "outport == @sg_web && 5 <= udp.dst <= 9 && "
        + ("(ip4.src == $sg_web_ip4 || ip6.src == $sg_web_ip6)" if given is AWS else "ip4.src == $sg_web_ip4"),
    }


@pytest.mark.parametrize(
    ("given", "says"),
    [
        (
            [{key: value for key, value in rule.items() if key != "Direction"} for rule in _listed(SHOWN)],
            "add --long to",
        ),
        (
            [{key: value for key, value in rule.items() if key != "Security Group"} for rule in _listed(SHOWN)],
            "does not name its security group",
        ),
        (_listed(SHOWN, **{"Port Range": "many"}), "'many' is not a range of ports"),
        ({"SecurityGroups": ["web"]}, r"SecurityGroups\[0\]: 'web' must be"),
        ("web", "must be a dictionary of groups, or the JSON output"),
        ({"web": {}}, "ports: b1: there is no such security group; there are web"),
    ],
)
def test_wrong_groups_of_clouds(given: Any, says: str) -> None:
    with pytest.raises(AnsibleFilterError, match=says):
        security_groups(given, ports={"b1": ["web-1"]})


def test_notices(monkeypatch: pytest.MonkeyPatch) -> None:
    said: list[str] = []
    monkeypatch.setattr("ansible.utils.display.Display.warning", lambda self, text, *args, **options: said.append(text))
    security_groups(SHOWN)
    assert "rules for an address group are left out; write them with an address_set: web" in said[0]
    assert "no security group has a port, so nothing is filtered" in said[1]
