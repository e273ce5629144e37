# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Match expressions: valid ones, and the errors and warnings for others."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.check import KnownSets, MatchError, check
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.fields import FIELDS
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.parser import excerpt
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.warnings import mentioned, warnings
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.releases import release

VALID = (
    "1",
    "ip4",
    "((ip4))",
    "ip4 && tcp.dst == 443",
    "(ip4 && tcp) || udp",
    "outport == @web && ip4.src == $admins && tcp.dst == {80, 443}",
    '"web-1" == inport',
    'inport == {"a", "b",}',
    "tcp.dst == {80 443}",
    "1024 <= tcp.dst <= 2048",
    "2048 > tcp.dst >= 1024",
    "ip4.src == 10.0.0.0/255.0.0.255",
    "ip6.dst == ::ffff:192.0.2.1",
    "ip6.src == fe80::/10",
    "eth.src == 00:00:00:00:00:01/01:00:00:00:00:00",
    "eth.src == aa:bb:cc:dd:ee:ff",
    "eth.src == 1:002:03:04:05:06",  # 17 characters are a MAC address, in any grouping
    "eth.src == 0:a2:b5:2c:4fb:69",  # and with any digits
    "eth.src == 0x1:0xa:2:3:4:567",
    "eth.dst[40]",
    "!eth.dst",
    "!ct.new && ct.est",
    '!(inport != "p")',
    'is_chassis_resident("p") && !is_chassis_resident("q")',
    "tcp == 1 && ip4 != 0",
    "ip.proto[0..7] == 6",
    "ip4.src[0..7] == 0x1ff",  # only the width of the field matters
    "ip.ttl == 0x0000000000000000000000000000000000000001",
    "ip4.src == 0/0x1",
    "ip4 // to the end\n && tcp /* inside */",
    'inport == "a\\"b\\u0041\\ud834\\udd1e"',
    "reg0[0..3] == 5 && xxreg1 == ::1",
    "(" * 100 + "ip4" + ")" * 100,
)

# a wrong match, the column of the mistake, and words of the error message
WRONG = (
    ("", 1, "empty"),
    ("ip4 &&", 7, "expected a comparison"),
    ("&& ip4", 1, "expected a comparison"),
    ("()", 2, "expected a comparison"),
    ("(ip4", 5, '")" is missing'),
    ("ip4)", 4, "has no opening bracket"),
    ("ip4 ip6", 5, "expected && or ||"),
    ("ip4 & tcp", 5, "write &&"),
    ("ip4 | tcp", 5, "write ||"),
    ("ip4 and tcp", 5, "write &&"),
    ("not ip4", 1, "did you mean !?"),
    ("ip4 && ip6 || tcp", 12, "without parentheses"),
    ("tcp.dst in {80, 443}", 9, "write ==, with several values in braces"),
    ("tcp.dst eq 80", 9, "write =="),
    ("tcp.dst 80", 1, "16 bits"),
    ("tcp.dst to 80", 9, "expected an operator after tcp.dst"),
    ("ct.new ct.est", 8, "expected && or ||"),
    ("ip4.src or ip6", 9, "write ||"),
    ("tcp.dst = 80", 9, "write =="),
    ("80 = tcp.dst", 4, "write =="),
    ("tcp.dst === 80", 11, "write =="),
    ("tcp.dport == 80", 1, "did you mean tcp.dst?"),
    ("udp.port == 53", 1, "did you mean udp.src or udp.dst?"),
    ("ip.src == 10.0.0.1", 1, "did you mean ip4.src or ip6.src?"),
    ("ip4.ttl == 7", 1, "did you mean ip.ttl?"),
    ("ipv4", 1, "did you mean ip4?"),
    ("icmp.type == 8", 1, "did you mean icmp4.type or icmp6.type?"),
    ("arp.opcode == 1", 1, "did you mean arp.op?"),
    ("inport == web-1", 11, 'write "web-1"'),
    ("inport == 'web'", 11, "double quotes"),
    ('inport == "web', 11, "closing quote"),
    ("inport == $web", 11, "write @web for the port group"),
    ("inport == 7", 11, 'write "7"'),
    ("inport", 7, "must be compared"),
    ('inport != "web"', 1, "can only be compared with =="),
    ('!(inport == "web")', 3, "can only be compared with =="),
    ('inport[0] == "web"', 7, "inport is a port name"),
    ('inport < "web"', 1, "can be compared with == only"),
    ("ip4.src == admins", 12, "begins with $"),
    ("ip4.src == @admins", 12, "write $admins for the address set"),
    ('ip4.src == "10.0.0.1"', 12, "remove the quotes"),
    ("ip4.src == $admin-hosts", 18, 'OVN reads only "admin"'),
    ("ip4.src == $1", 12, "must be followed by the name"),
    ("ip4.src == 10.0.0.256", 12, "neither a number nor an address"),
    ("ip4.src == 010.0.0.1", 12, "neither a number nor an address"),
    ("ip4.src == 10.0.0.0/33", 12, "between 0 and 32"),
    ("ip4.src == 10.0.0.0 / 8", 21, "without spaces"),
    ("ip4.src == 10.0.0.0/0x1", 12, "format of the value"),
    ("ip4.src == 10.0.0.0/", 12, "has no mask"),
    ("ip4.src == ::1", 12, "did you mean ip6.src?"),
    ("ip4.src == 10.0.0.1 - 10.0.0.9", 21, "is not a range operator"),
    ("eth.src == 1:2:3:4:5:6", 12, "neither a number nor an address"),
    ("tcp.dst == 80-90", 14, "80 <= tcp.dst <= 90"),
    ("tcp.dst == 80,443", 14, "in braces"),
    ("tcp.dst == {}", 13, "expected a constant"),
    ("tcp.dst == 65536", 12, "largest value is 65535"),
    ("tcp.dst == 00", 12, "leading zeros"),
    ("tcp.dst == https", 12, "expected a number or an address"),
    ("tcp.dst == tcp.src", 12, "compared with constants only"),
    ("tcp.dst == {80", 15, "expected a constant"),
    ("tcp.dst < {80}", 11, "with == and != only"),
    ("tcp.dst < 1/1", 11, "compare bits instead"),
    ("tcp.dst[16]", 1, "between 0 and 15"),
    ("tcp.dst[3..1]", 1, "tcp.dst[1..3]"),
    ("tcp.dst[0x1]", 9, "the number of a bit"),
    ("tcp.dst", 1, "16 bits"),
    ("1 < tcp.dst > 5", 13, "a range has the form"),
    ("1 == 1", 6, "expected a field"),
    ("2", 2, "must be compared with a field"),
    ("!ip4", 2, "cannot be negated"),
    ("ip4 == 0", 1, "cannot be negated"),
    ("!!ct.new", 2, "remove both"),
    ("!tcp.dst == 80", 1, "needs parentheses"),
    ("ip.proto[0]", 1, "single bits"),
    ("ip.proto < 6", 1, "can be compared with == only"),
    ("vlan.present < 1", 1, "with == and != only"),
    ("ip.proto == tcp", 13, "compared with constants only"),
    ("f(1)", 1, "is_chassis_resident"),
    ("tcp(80)", 1, "is not a function"),
    ("is_chassis_resident(p)", 21, "in double quotes"),
    ("ip4 /* x", 5, "must end with */"),
    ("ip4;", 4, "remove it"),
    ("é == 1", 1, "is not valid"),
    ('inport == "\\x"', 12, "is not a valid escape"),
    ('inport == "\\u12"', 12, "four hexadecimal digits"),
    ('inport == "\\ud800"', 12, "surrogate"),
    ('inport == "\\u0000"', 12, "null"),
    ('inport == {"a", 1}', 17, "both port names and numbers"),
    ("ip4.src == 18446744073709551616", 12, "2**64"),
    ("ip4.src == 0x", 12, "not a valid hexadecimal number"),
    ("(" * 101 + "ip4" + ")" * 101, 101, "nested more than 100 levels deep"),
)


@pytest.mark.parametrize("text", VALID)
def test_valid(text: str) -> None:
    assert check(text) is not None


@pytest.mark.parametrize(("text", "column", "words"), WRONG)
def test_wrong(text: str, column: int, words: str) -> None:
    with pytest.raises(MatchError) as caught:
        check(text)
    assert words in caught.value.reason
    assert caught.value.column == column
    assert str(caught.value) == f'"{excerpt(text, column)}": column {column}: {caught.value.reason}'


def test_error_shows_a_part_of_a_long_match() -> None:
    terms = ["ip4"] * 500
    for place, begin, end in (
        (0, '"tcp.dport', '...": column'),
        (250, '"...', '...": column'),
        (500, '"...', 'tcp.dport": column'),
    ):
        with pytest.raises(MatchError) as caught:
            check(" && ".join([*terms[:place], "tcp.dport", *terms[place:]]))
        message = str(caught.value)
        assert message.startswith(begin)
        assert end in message
        assert "tcp.dport" in message
        assert len(message) < 350


def test_known_names() -> None:
    names = KnownSets(
        {"v4": ["10.0.0.1", "10.1.0.0/16"], "v6": ["2001:db8::1"], "none": []}, {"web": ["a"], "empty": []}
    )
    check("ip4.src == $v4 && inport == @web", names)
    check("eth.src == $v4 && ip6.src == $v4", names)  # an address is a number, which also fits into larger fields
    check('inport == {$none, "a"}', names)  # an empty set is of any type
    for text, words in (
        ("ip4.src == $v7", "no address set v7"),
        ("inport == @app", "no port group app"),
        ("ip4.src == $v6", "2001:db8::1 in the address set v6 has 128 bits"),
        ("ip4.src < $none", "an empty address set"),
    ):
        with pytest.raises(MatchError, match=words):
            check(text, names)


def test_template_variables_are_not_checked() -> None:
    assert check("ip4.src == ^vip && ) nonsense") is None
    assert check('inport == "^vip"') is not None


def test_releases() -> None:
    check("nd_ns_mcast", release="25.03")
    check("nd_ns_mcast", release="24.03")
    check("nd_ns_mcast")
    check("ct_label.blocked", release="23.03")
    with pytest.raises(MatchError, match=r"OVN 23\.03 has no field nd_ns_mcast; OVN 23\.09 has it"):
        check("nd_ns_mcast", release="23.03")
    with pytest.raises(MatchError, match=r"OVN 26\.03 has no field ct_label\.blocked; OVN 24\.03 has it"):
        check("ct_label.blocked", release="26.03")
    for name, lacking, having in (
        ("rarp.op", "22.03", "23.03"),
        ("ct_label.acl_id", "24.09", "25.03"),
        ("ct_label.blocked", "24.09", "24.03"),
    ):
        assert FIELDS[name].lacks(lacking)
        assert not FIELDS[name].lacks(having)


def test_release_of_a_schema() -> None:
    versions = (
        ("7.0.0", "23.03"),
        ("7.0.2", "23.03"),
        ("7.11.0", "25.03"),
        ("7.17.9", "25.09"),
        ("8.0.0", "26.09"),
        ("6.1.0", "22.03"),
        ("5.9.9", ""),
    )
    for version, name in versions:
        assert release("OVN_Northbound", version) == name
    assert release("hardware_vtep", "1.7.0") == ""


@pytest.mark.parametrize(
    "text",
    [
        "ip4.src == 10.0.0.1 && ip6.dst == ::1",
        "tcp && udp.dst == 53",
        "ct.new && !ct.new",
        "tcp.dst == 80 && tcp.dst == 443",
        "ip4.src == 10.0.0.0/8 && ip4.src == 192.0.2.1",
        "ip4.src == 10.1.0.0/16 && ip4.src != 10.0.0.0/8",
        "tcp.dst == {80, 443} && tcp.dst != {443, 80}",
        "eth.src == 00:00:00:00:00:00/01:00:00:00:00:00 && eth.src[40]",
        "80 >= tcp.dst >= 90",
        "tcp.dst < 0",
        'inport == "a" && inport == "b"',
        'inport == {"a", "b"} && inport == {"c", "d"}',
        "nd && tcp",
        "vlan.vid == 3 && !vlan.present",
        "ip4.mcast && ip4.dst == 10.0.0.1",
        "!(tcp.dst == 80) && udp",
        "(ip4 && ip6) || (tcp && udp)",
    ],
)
def test_contradictions(text: str) -> None:
    node = check(text)
    assert node is not None
    assert [doubt for doubt in warnings(node) if doubt.code == "match_contradiction"]


@pytest.mark.parametrize(
    "text",
    [
        *VALID,
        "0",
        "!ip.later_frag && arp",  # a packet without an IP header is not a later fragment
        "ip4.src != $none && arp",
        'inport == {"a", "b"} && inport == "b"',
        "tcp.dst == {80, 443} && tcp.dst == 443",
        "ip4.src == 10.0.0.0/8 && ip4.src == 10.1.0.0/16",
        "1 <= tcp.dst <= 9 && tcp.dst >= 9",
        "ip4 || ip6",
    ],
)
def test_no_contradictions(text: str) -> None:
    node = check(text)
    assert node is not None
    assert not list(warnings(node))


def test_warnings_by_direction() -> None:
    node = check("ip4 && (outport == @web || ip4.dst == $web)")
    assert node is not None
    (doubt,) = warnings(node, "from-lport")
    assert "use inport" in doubt.text
    assert not list(warnings(node, "to-lport"))
    assert {tuple(name) for name in mentioned(node)} == {("$", "web"), ("@", "web")}


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("icmp4.frag_mtu == 1500", "crashes ovn-controller"),
        ("ip4.src > $v4", "crashes OVN's parser"),
        ("$v4 <= ip4.src", "crashes OVN's parser"),
    ],
)
def test_expressions_that_crash_ovn(text: str, words: str) -> None:
    expression = check(text)
    assert expression is not None
    (doubt,) = warnings(expression)
    assert words in doubt.text


def test_large_expressions_are_checked_in_time() -> None:
    some = " || ".join(f"ip4.src == 10.0.{number}.0/24" for number in range(200))
    node = check(" && ".join(f"({some})" for _copy in range(20)))
    assert node is not None
    assert not list(warnings(node))
