# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each field of a match, a packet that matches and one that does not, and a switch that shows which of them OVN
selects.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import count
from pathlib import Path
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.fields import FIELDS
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_accepting
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import drain, wait_for_flows
from ansible_collections.northbound.ovn.tests.support.traffic.wire import Wire, control

# The packets in the syntax of Open vSwitch, which builds them. The tests recognise them by the last bytes of eth.src.
_ETHER = "in_port(0),eth(src={src},dst={dst}),"
_IP4 = "eth_type(0x0800),ipv4(src={ip4.src},dst={ip4.dst},proto={proto},tos={tos},ttl={ttl},frag={frag})"
_IP6 = (
    "eth_type(0x86dd),"
    "ipv6(src={ip6.src},dst={ip6.dst},label={label},proto={proto},tclass={tos},hlimit={ttl},frag={frag})"
)
_KINDS = {
    "tcp": (_IP4 + ",tcp(src={l4.src},dst={l4.dst}),tcp_flags({flags})", 6),
    "tcp6": (_IP6 + ",tcp(src={l4.src},dst={l4.dst}),tcp_flags({flags})", 6),
    "udp": (_IP4 + ",udp(src={l4.src},dst={l4.dst})", 17),
    "sctp": (_IP4 + ",sctp(src={l4.src},dst={l4.dst})", 132),
    "icmp4": (_IP4 + ",icmp(type={type},code={code})", 1),
    "icmp6": (_IP6 + ",icmpv6(type={type},code={code})", 58),
    "igmp": (_IP4, 2),
    "nd": (_IP6 + ",icmpv6(type={type},code={code}),nd(target={target},sll={sll},tll={tll})", 58),
    "arp": ("eth_type({ether}),arp(sip={spa},tip={tpa},op={op},sha={sha},tha={tha})", 0),
    "vlan": ("eth_type(0x8100),vlan(vid={vid},pcp={pcp}),encap(" + _IP4 + ",udp(src={l4.src},dst={l4.dst}))", 17),
}
_MARK = 46  # the DSCP that QoS rules set
SINK = "02:00:00:00:ff:01"
_VALUES: dict[str, Any] = {
    "dst": SINK,
    "ip4.src": "10.0.0.1",
    "ip4.dst": "10.0.0.2",
    "ip6.src": "2001:db8::1",
    "ip6.dst": "2001:db8::2",
    "label": 0,
    "tos": 0,
    "ttl": 64,
    "frag": "no",
    "l4.src": 1000,
    "l4.dst": 2000,
    "flags": 2,
    "type": 8,
    "code": 0,
    "target": "2001:db8::9",
    "sll": "02:00:00:00:00:0a",
    "tll": "02:00:00:00:00:0b",
    "ether": "0x0806",
    "op": 1,
    "spa": "10.0.0.1",
    "tpa": "10.0.0.9",
    "sha": "02:00:00:00:00:0a",
    "tha": "00:00:00:00:00:00",
    "vid": 5,
    "pcp": 1,
}


class Case(NamedTuple):
    """A match, a packet that matches, and one that does not, each as its kind and the values that differ from the
    others.
    """

    match: str
    selected: tuple[str, dict[str, Any]]
    other: tuple[str, dict[str, Any]]


def _one(match: str, kind: str, **values: Any) -> Case:
    """Return a case in which the other packet has the default values."""
    return Case(match, (kind, values), (kind, {}))


def _value(field: str, kind: str, key: str, value: Any) -> tuple[str, Case]:
    return field, Case(f"{field} == {value}", (kind, {key: value}), (kind, {}))


_MAC, _IP, _IP6_ = "02:00:00:00:00:77", "10.7.7.7", "2001:db8::77"
_NS = {"type": 135, "ttl": 255}
_NA = {"type": 136, "ttl": 255}
_ARP = {"arp": "0x0806", "rarp": "0x8035"}
_TO_ALL_NODES = {"dst": "33:33:00:00:00:01", "ip6.dst": "ff02::1"}
CASES: dict[str, Case] = {
    "eth.src": _one("eth.src == 02:00:01:00:00:00/ff:ff:ff:00:00:00", "tcp", src="02:00:01:00"),
    "eth.dst": _one("eth.dst == ff:ff:ff:ff:ff:ff", "tcp", dst="ff:ff:ff:ff:ff:ff"),
    "eth.type": Case("eth.type == 0x86dd", ("tcp6", {}), ("tcp", {})),
    "eth.mcast": _one("eth.mcast", "tcp", dst="01:00:5e:00:00:05"),
    "eth.bcast": _one("eth.bcast", "tcp", dst="ff:ff:ff:ff:ff:ff"),
    "eth.mcastv6": _one("eth.mcastv6", "tcp6", dst="33:33:00:00:00:05"),
    "vlan.tci": _one("vlan.tci == 0x1007", "vlan", vid=7, pcp=0),
    "vlan.present": Case("vlan.present", ("vlan", {}), ("udp", {})),
    "vlan.vid": _one("vlan.vid == 7", "vlan", vid=7),
    "vlan.pcp": _one("vlan.pcp == 7", "vlan", pcp=7),
    "ip.proto": Case("ip.proto == 17", ("udp", {}), ("tcp", {})),
    "ip.dscp": _one("ip.dscp == 32", "tcp", tos=0x80),
    "ip.ecn": _one("ip.ecn == 2", "tcp", tos=2),
    "ip.ttl": _one("ip.ttl == 7", "tcp", ttl=7),
    "ip.frag": _one("ip.frag == 1", "udp", frag="first"),
    "ip.is_frag": _one("ip.is_frag", "udp", frag="first"),
    "ip.later_frag": Case("ip.later_frag", ("igmp", {"frag": "later"}), ("udp", {"frag": "first"})),
    "ip.first_frag": Case("ip.first_frag", ("udp", {"frag": "first"}), ("igmp", {"frag": "later"})),
    "ip6.label": _one("ip6.label == 77", "tcp6", label=77),
    "icmp4.type": _one("icmp4.type == 13", "icmp4", type=13),
    "icmp4.code": _one("icmp4.code == 3", "icmp4", code=3),
    "icmp6.type": _one("icmp6.type == 128", "icmp6", type=128),
    "icmp6.code": _one("icmp6.code == 3", "icmp6", code=3),
    "nd.target": Case(f"nd.target == {_IP6_}", ("nd", {**_NS, "target": _IP6_}), ("nd", _NS)),
    "nd.sll": Case(f"nd.sll == {_MAC}", ("nd", {**_NS, "sll": _MAC}), ("nd", _NS)),
    "nd.tll": Case(f"nd.tll == {_MAC}", ("nd", {**_NA, "tll": _MAC}), ("nd", _NA)),
    "tcp.flags": _one("tcp.flags == 0x12", "tcp", flags=0x12),
    "ip4": Case("ip4", ("tcp", {}), ("tcp6", {})),
    "ip6": Case("ip6", ("tcp6", {}), ("tcp", {})),
    "ip": Case("ip", ("tcp6", {}), ("arp", {})),
    "ip4.src_mcast": _one("ip4.src_mcast", "tcp", **{"ip4.src": "224.0.0.9"}),
    "ip4.mcast": _one("ip4.mcast", "udp", **{"dst": "01:00:5e:00:00:09", "ip4.dst": "224.0.0.9"}),
    "icmp4": Case("icmp4", ("icmp4", {}), ("tcp", {})),
    "icmp6": Case("icmp6", ("icmp6", {"type": 128}), ("tcp6", {})),
    "icmp": Case("icmp", ("icmp6", {"type": 128}), ("tcp", {})),
    "igmp": Case("igmp", ("igmp", {"dst": "01:00:5e:00:00:09", "ip4.dst": "224.0.0.9"}), ("udp", {})),
    "ip6.mcast_rsvd": _one("ip6.mcast_rsvd", "tcp6", **{"ip6.dst": "ff02::"}),
    "ip6.mcast_all_nodes": _one("ip6.mcast_all_nodes", "tcp6", **_TO_ALL_NODES),
    "ip6.mcast_all_rtrs": Case("ip6.mcast_all_rtrs", ("tcp6", {"ip6.dst": "ff02::2"}), ("tcp6", _TO_ALL_NODES)),
    "ip6.mcast_sol_node": Case("ip6.mcast_sol_node", ("tcp6", {"ip6.dst": "ff02::1:ff00:9"}), ("tcp6", _TO_ALL_NODES)),
    "ip6.mcast_flood": Case(
        "ip6.mcast_flood", ("tcp6", _TO_ALL_NODES), ("tcp6", {**_TO_ALL_NODES, "ip6.dst": "ff02::9"})
    ),
    "ip6.mcast": _one("ip6.mcast", "tcp6", **{**_TO_ALL_NODES, "ip6.dst": "ff02::9"}),
    "arp": Case("arp", ("arp", {}), ("tcp", {})),
    "rarp": Case("rarp", ("arp", {"ether": _ARP["rarp"], "op": 3}), ("arp", {})),
    "nd": Case("nd", ("nd", _NA), ("nd", {**_NA, "ttl": 64})),
    "nd_ns": Case("nd_ns", ("nd", _NS), ("nd", _NA)),
    "nd_ns_mcast": Case(
        "nd_ns_mcast", ("nd", {**_NS, "dst": "33:33:ff:00:00:09", "ip6.dst": "ff02::1:ff00:9"}), ("nd", _NS)
    ),
    "nd_na": Case("nd_na", ("nd", _NA), ("nd", _NS)),
    "nd_rs": Case("nd_rs", ("icmp6", {"type": 133, "ttl": 255}), ("nd", _NS)),
    "nd_ra": Case("nd_ra", ("icmp6", {"type": 134, "ttl": 255}), ("nd", _NS)),
    "mldv1": Case(
        "mldv1",
        ("icmp6", {**_TO_ALL_NODES, "type": 131, "ip6.src": "fe80::1"}),
        ("icmp6", {**_TO_ALL_NODES, "type": 131}),
    ),
    "mldv2": Case(
        "mldv2",
        ("icmp6", {"dst": "33:33:00:00:00:16", "type": 143, "ip6.dst": "ff02::16"}),
        ("icmp6", {**_TO_ALL_NODES, "type": 143}),
    ),
    "tcp": Case("tcp", ("tcp6", {}), ("udp", {})),
    "udp": Case("udp", ("udp", {}), ("sctp", {})),
    "sctp": Case("sctp", ("sctp", {}), ("udp", {})),
    **dict(
        _value(f"ip{version}.{end}", kind, f"ip{version}.{end}", value)
        for version, kind, value in ((4, "tcp", _IP), (6, "tcp6", _IP6_))
        for end in ("src", "dst")
    ),
    **dict(_value(f"{kind}.{end}", kind, f"l4.{end}", 80) for kind in ("tcp", "udp", "sctp") for end in ("src", "dst")),
    **{
        f"{name}.{key}": Case(
            f"{name}.{key} == {value}", ("arp", {"ether": ether, key: value}), ("arp", {"ether": ether})
        )
        for name, ether in _ARP.items()
        for key, value in (("op", 4), ("spa", _IP), ("tpa", _IP), ("sha", _MAC), ("tha", _MAC))
    },
}
# Ways to write a match that OVN translates into several flows, or into other values.
_HTTP = {"l4.dst": 80}
COMBINATIONS = (
    _one("tcp.dst == {80, 443}", "tcp", **_HTTP),
    _one("tcp.dst != 2000", "tcp", **_HTTP),
    _one("tcp.dst < 1024", "tcp", **_HTTP),
    _one("79 < tcp.dst <= 81", "tcp", **_HTTP),
    _one("!(tcp.dst >= 100)", "tcp", **_HTTP),
    _one("tcp.dst[4..7] == 5", "tcp", **_HTTP),
    _one("ip4.src == {10.7.0.0/16, 10.8.0.0/16} && tcp.dst == {80, 443}", "tcp", **{**_HTTP, "ip4.src": _IP}),
    _one("ip4.src == $hosts && tcp.dst != {1, 2000}", "tcp", **{**_HTTP, "ip4.src": _IP}),
    _one("ip4.src != 10.0.0.0/24", "tcp", **{"ip4.src": _IP}),
    _one("ip4.src == 10.0.7.7/255.0.255.255", "tcp", **{"ip4.src": "10.9.7.7"}),
    _one("tcp.flags[1] == 0", "tcp", flags=0x10),
    _one("ip.ttl == {7, 8} && (tcp || udp)", "tcp", ttl=7),
    _one("ip.dscp == {32, 46} && tcp", "tcp", tos=0x80),
    _one("tcp.dst == 80 || ip.ecn == 2", "tcp", **_HTTP),
)
# OVN or connection tracking set these fields, and packets do not have them. Each rule of the test names the ports.
INTERNAL = (
    "reg",
    "xreg",
    "xxreg",
    "flags",
    "ct",
    "pkt.mark",
    "inport",
    "outport",
    "__",
    "remote_outport",
    "from_evpn",
    "to_evpn",
    "icmp4.frag",
    "icmp6.frag",
)


def uncovered() -> set[str]:
    """Return the fields of packets without a case."""
    return {name for name in FIELDS if not name.startswith(INTERNAL)} - CASES.keys()


class Selection:
    """A switch with a port and a rule for each case. Packets that a rule selects arrive at one other port."""

    def __init__(self, directory: Path, release: str, cases: Iterable[Case]) -> None:
        self._cases = [(f"p{number}", case) for number, case in enumerate(cases)]
        self.site = Site(directory, release)
        ovs = self.site.add("hv1", suites()[release]).ovs
        ports = [*(port for port, _case in self._cases), "sink"]
        ovs.ctl(
            *(
                word
                for port in ports
                for word in (
                    "--",
                    "add-port",
                    "br-int",
                    port,
                    "--",
                    "set",
                    "Interface",
                    port,
                    f"external_ids:iface-id={port}",
                )
            )
        )
        rules = [
            {"priority": 2, "match": f'inport == "{port}" && outport == "sink" && ({case.match})'}
            for port, case in self._cases
        ]
        switch = {
            "name": "lab",
            "other_config": {"vlan-passthru": True},
            "ports": [
                {"name": port, "addresses": ["unknown"] if port != "sink" else [SINK, "unknown"]} for port in ports
            ],
            "acls": [
                {**rule, "direction": "to-lport"}
                for rule in (
                    *({**rule, "action": "allow"} for rule in rules),
                    {"priority": 1, "match": "1", "action": "drop"},
                )
            ],
            "qos_rules": [
                {**rule, "direction": "to-lport", "action": {"dscp": _MARK}}
                for rule, (_port, case) in zip(rules, self._cases)
                if _is_marked(case)
            ],
        }
        document = {
            "address_sets": [{"name": "hosts", "addresses": [_IP, "10.8.0.0/16"]}],
            "logical_switches": [switch],
        }
        run_accepting("topology", {"remotes": self.site.nb.remotes, "document": document})
        self._wire = Wire({"sink": ovs})
        self._vswitchd = control(ovs.directory)
        self.site.settle_ports(*ports)
        wait_for_flows()

    def wrong(self) -> Iterator[tuple[str, str]]:
        """Send all packets, and return the matches that select another one than they say, with what happened."""
        numbers = count(1)
        sent = {
            next(numbers): (port, case, packet) for port, case in self._cases for packet in (case.selected, case.other)
        }
        for number, (port, _case, packet) in sent.items():
            self._vswitchd.call("netdev-dummy/receive", port, _flow(*packet, number))
        drain()
        arrived = {int.from_bytes(frame[10:12], "big"): frame for frame in self._wire.seen("sink")}
        for number, (_port, case, packet) in sent.items():
            selected = number in arrived and (
                not _is_marked(case) or int.from_bytes(arrived[number][14:16], "big") >> 6 & 63 == _MARK
            )
            if selected is not (packet is case.selected):
                yield (
                    case.match,
                    f"{case.match}: {'selects' if selected else 'does not select'} {_flow(*packet, number)}",
                )

    def stop(self) -> None:
        """Stop all daemons."""
        self._vswitchd.close()
        self._wire.close()
        self.site.stop()


def _is_marked(case: Case) -> bool:
    """Return whether a QoS rule has to mark the selected packets, because ACLs cannot drop the others."""
    return case.match.startswith(("nd", "mld"))


def _flow(kind: str, values: dict[str, Any], number: int) -> str:
    template, protocol = _KINDS[kind]
    values = {**_VALUES, "proto": protocol, **values}
    values["src"] = f"{values.get('src', '02:00:00:00')}:{number >> 8:02x}:{number & 255:02x}"
    text = _ETHER + template
    for key, value in values.items():
        text = text.replace(f"{{{key}}}", str(value))
    return text
