# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the service ovn-uplinks must leave as it is, with the kernel of a private network namespace."""

from __future__ import annotations

import json
import sys

import pytest
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

UPLINK = {"network": "public", "port": "up-ex", "device": "veth-ex", "datapath": "system", "mac": "fe:ff:ff:ff:ff:ff"}
# Without firewalld, which is that of the machine.
APPLY = """
import json, sys
from ovn_chassis.uplinks import service
service.PARTS = [part for part in service.PARTS if part.__name__ != "firewalld"]
wanted = json.loads(sys.argv[1])
if sys.argv[2:]:
    uplinks = [service.uplink_of(row) for row in wanted]
    steps = [step for part in service.PARTS for step in part(uplinks) if not step.harmless]
    print("\\n".join(f"{step.text} | {step.remedy}" for step in steps) or "nothing", end="\\n\\n")
else:
    service.apply(wanted)
"""
ADVERTISE = """
import socket, struct
sender = socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6)
sender.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
sender.sendto(struct.pack("!BBHBBHII", 134, 0, 0, 64, 0, 1800, 0, 0), ("ff02::1", 0, 0, socket.if_nametoindex("wire")))
"""
START = """
mount -t tmpfs tmpfs /run
cd "$1"
python=$2 program=$3 uplinks=$4 advertise=$5
apply() { "$python" -c "$program" "$1" >/dev/null; }
check() { "$python" -c "$program" "$uplinks" check; }
# arrives NAMESPACE ADDRESS: the kernel forwards a ping while it is sent, so the receiver has counted it afterwards.
echoes() { ip netns exec $1 nstat --ignore --noupdate --zeros IcmpInEchos; }
arrives() {
    before=$(echoes $1)
    ip netns exec up-ex ping -c 1 -W 0.01 $2 >/dev/null || test $? = 1
    if [ "$(echoes $1)" = "$before" ]; then echo dropped; else echo passes; fi
    echo
}
echo 0 | tee /proc/sys/net/ipv4/ip_forward /proc/sys/net/ipv6/conf/all/forwarding \
    /proc/sys/net/ipv6/conf/default/accept_dad >/dev/null
ip link add name eth0 address f2:00:00:00:00:01 mtu 9000 type veth peer name wire
"""


def isolated(script: str, **uplink: object) -> list[str]:
    """Run a script on a host with the interface eth0, and return the parts of its output between empty lines."""
    arguments = [
        str(ROOT / "roles/ovn_controller/files"),
        sys.executable,
        APPLY,
        json.dumps([{**UPLINK, **uplink}]),
        ADVERTISE,
    ]
    return (
        run("unshare", "--user", "--map-root-user", "--net", "--mount", "sh", "-ec", START + script, "sh", *arguments)
        .strip()
        .split("\n\n")
    )


def test_linux_bridge_keeps_its_address_and_mtu() -> None:
    script = """
        ip link add name br0 type bridge
        ip link set dev eth0 master br0
        show() { ip -json link show dev br0; ip -json link show master br0; echo; }
        apply "$uplinks"; show
        apply []; show
    """
    for text, ports in zip(isolated(script, linux_bridge="br0"), (["eth0", "veth-ex"], ["eth0"])):
        (bridge,), members = map(json.loads, text.splitlines())
        assert (bridge["address"], bridge["mtu"], [one["ifname"] for one in members]) == (
            "f2:00:00:00:00:01",
            9000,
            ports,
        )


def test_forwarding_keeps_the_routes_of_router_advertisements() -> None:
    script = """
        echo 1 > /proc/sys/net/ipv6/conf/eth0/accept_ra_from_local
        echo 0 > /proc/sys/net/ipv6/conf/wire/accept_ra
        ip link set dev eth0 up; ip link set dev wire up; ip address add 192.0.2.21/24 dev eth0
        learn() {
            timeout 60 sh -c 'until ip -6 route show default | grep -q .; do "$0" -c "$1" 2>/dev/null; done' \
                "$python" "$advertise"
        }
        show() {
            ip -6 route show default | cut -d ' ' -f 1
            (cd /proc/sys/net; grep . ipv4/ip_forward ipv?/conf/*/forwarding ipv6/conf/*/accept_ra)
            echo
        }
        learn; show
        apply "$uplinks"; show
        ip -6 route flush default; learn
        apply []; show
    """
    before, during, after = (
        set(text.splitlines())
        for text in isolated(script, host={"addresses": ["192.168.250.1/24", "fd00:250::1/64"], "forward": []})
    )
    assert "default" in before
    assert before - during == {"ipv4/conf/eth0/forwarding:0", "ipv6/conf/all/forwarding:0"}
    assert after == before


# A namespace at the port stands for a router of OVN, and another one for a host outside.
OUTSIDE = """
ip address add 192.0.2.21/24 dev eth0; ip link set dev eth0 up
move() { ip netns add $1; ip link set dev $1 netns $1 up; ip -netns $1 address add $2/24 dev $1; }
show() { ip netns exec up-ex ping -c 1 $1 192.0.2.31 >/dev/null && echo passes || echo dropped; echo; }
apply "$uplinks"
move wire 192.0.2.31; move up-ex 192.168.250.2; ip -netns up-ex route add default via 192.168.250.1
"""
NFT = (
    "nft 'add table inet own; add chain inet own last; "
    "add chain inet own forward { type filter hook forward priority 0; }; add rule inet own "
)


@pytest.mark.parametrize(
    "firewall",
    [
        "iptables -P FORWARD DROP",
        "iptables -N LOGDROP; iptables -A LOGDROP -j DROP; iptables -A FORWARD -j LOGDROP",
        (
            "iptables -N last; iptables -N DROPS; iptables -A DROPS -j DROP; iptables -A last -j DROPS; "
            "iptables -A FORWARD -g last"
        ),
        "iptables -P FORWARD DROP; for name in icmp udp; do iptables -A FORWARD -p $name -j REJECT; done",
        NFT + "forward meta l4proto icmp reject; add rule inet own forward reject'",
        "iptables -P FORWARD DROP; iptables -A FORWARD -m limit --limit 900/second --limit-burst 900 -j REJECT",
        NFT + "forward pkttype host limit rate 900/second counter reject; add rule inet own forward drop'",
        "iptables -A FORWARD -m conntrack --ctstate NEW,INVALID -j DROP",
        NFT + "forward ct state vmap { established : accept, new : drop, untracked : drop }'",
        NFT + "forward ct state new counter reject'",
        NFT + "forward counter drop'",
        NFT + "forward drop; add rule inet own forward drop'",
        NFT + "last counter drop; add rule inet own forward jump last'",
        NFT + "last limit rate 900/second reject; add rule inet own forward jump last; add rule inet own forward drop'",
        (
            "iptables -P FORWARD DROP; iptables -N last; iptables -A last -p icmp -j REJECT; "
            "iptables -A FORWARD -j last; iptables -A INPUT -p udp -j last"
        ),
        # iptables cannot read its own table, or only one of its chains
        "nft 'add table ip filter; add chain ip filter FORWARD { type filter hook forward priority 0; policy drop; }; "
        "add rule ip filter FORWARD ct state established tcp dport { 80, 443 } accept'",
        (
            "nft 'add table ip filter; add chain ip filter forward { type filter hook forward priority 0; "
            "policy drop; }'; iptables -P FORWARD DROP"
        ),
    ],
)
@pytest.mark.nightly
def test_packets_pass_a_firewall_that_drops_all_others(firewall: str) -> None:
    script = f"""
        {OUTSIDE}
        {firewall}
        arrives wire 192.0.2.31
        apply "$uplinks"; show -w60
        apply []; nft list ruleset | grep -c northbound || true
    """
    assert isolated(script, mac="02:00:00:00:00:01", host={"addresses": ["192.168.250.1/24"], "forward": []}) == [
        "dropped",
        "passes",
        "0",
    ]


OWN = "iptables -N own; iptables -A FORWARD -j own; "
BLOCK = "-d 192.0.2.32 -j"
THEN = f"iptables -A FORWARD {BLOCK} DROP; iptables -P FORWARD DROP"


@pytest.mark.parametrize(
    "firewall",
    [
        f"{OWN} iptables -A own -m state --state NEW,ESTABLISHED -j RETURN; iptables -A own -j DROP; {THEN}",
        f"{OWN} iptables -N back; iptables -A own -p icmp -g back; iptables -A own -j DROP; {THEN}",
        (
            f"{OWN} iptables -A own {BLOCK} DROP; iptables -A own -j LOG --log-prefix 'no return '; "
            "iptables -A own -j REJECT"
        ),
        (
            f"{OWN} iptables -A own {BLOCK} DROP; iptables -A own -m limit --limit 900/second -j REJECT; "
            "iptables -P FORWARD DROP"
        ),
        (
            f"{OWN} iptables -A own {BLOCK} DROP; iptables -A own -p udp -j REJECT; iptables -A INPUT -j own; "
            "iptables -P FORWARD DROP"
        ),
        f"{OWN} iptables -N end; iptables -A end -j DROP; iptables -A own -d 192.0.2.32 -g end; iptables -A own -j end",
        f"{OWN} iptables -A own -p udp --dport 137 -j DROP; iptables -A own -j DROP; iptables -I FORWARD {BLOCK} own",
        NFT + "last ct state new,established return; add rule inet own last drop; add rule inet own forward jump last; "
        "add rule inet own forward ip daddr 192.0.2.32 drop; add rule inet own forward drop'",
        NFT
        + (
            "last ct state vmap { new : return, established : accept }; add rule inet own last drop; "
            "add rule inet own forward jump last; add rule inet own forward ip daddr 192.0.2.32 drop; "
            "add rule inet own forward drop'"
        ),
        NFT
        + (
            'last ip daddr 192.0.2.32 drop; add rule inet own last log prefix "return"; add rule inet own last drop; '
            "add rule inet own forward jump last'"
        ),
        "nft 'add table inet own; add chain inet own forward { type filter hook forward priority 0; policy drop; }'; "
        'apply "$uplinks"; nft add rule inet own forward ip daddr 192.0.2.32 drop',
    ],
)
@pytest.mark.nightly
def test_drop_rules_of_the_host_still_apply(firewall: str) -> None:
    script = f"""
        {OUTSIDE}
        ip -netns wire address add 192.0.2.32/24 dev wire
        {firewall}
        apply "$uplinks"; show -w60; arrives wire 192.0.2.32
        nft --handle --stateless list ruleset >/run/first; apply "$uplinks"
        nft --handle --stateless list ruleset | cmp - /run/first
        apply []; nft list ruleset | grep -c northbound || true
    """
    assert isolated(script, mac="02:00:00:00:00:01", host={"addresses": ["192.168.250.1/24"], "forward": []}) == [
        "passes",
        "dropped",
        "0",
    ]


@pytest.mark.parametrize(
    ("prefix", "inner", "far", "length"),
    [("192.0.2.", "192.168.250.", "198.51.100.", 24), ("2001:db8::", "fd00:250::", "2001:db8:1::", 64)],
)
def test_workloads_use_the_source_address_of_the_default_route(prefix: str, inner: str, far: str, length: int) -> None:
    """The provider accepts only the second address for the internet, and only the first one in its own network."""
    family, icmp = ("ip6", "icmpv6") if ":" in prefix else ("ip", "icmp")
    script = f"""
        ip address add {prefix}21/{length} dev eth0; ip address add {far}77 dev eth0; ip link set dev eth0 up
        move() {{
            ip netns add $1
            ip link set dev $1 netns $1 up
            ip -netns $1 address add $2/{length} dev $1 nodad 2>/dev/null
        }}
        apply "$uplinks"
        move wire {prefix}31; move up-ex {inner}2; ip -netns up-ex route add default via {inner}1
        ip -netns wire address add {far}1 dev wire nodad 2>/dev/null; ip -netns wire route add {far}77 via {prefix}21
        ip netns exec wire nft 'add table inet provider; \
            add chain inet provider in {{ type filter hook input priority 0; }}
            add rule inet provider in {icmp} type != echo-request accept
            add rule inet provider in {family} daddr {prefix}31 {family} saddr {far}77 drop
            add rule inet provider in {family} daddr {far}1 {family} saddr != {far}77 drop'
        ip route add default via {prefix}31 src {far}77
        apply "$uplinks"
        for to in {far}1 {prefix}31; do ip netns exec up-ex ping -c 1 -w 60 $to >/dev/null && echo passes; done
    """
    assert isolated(script, mac="02:00:00:00:00:01", host={"addresses": [f"{inner}1/{length}"], "forward": []}) == [
        "passes\npasses"
    ]


@pytest.mark.parametrize(
    "hops", ["via inet6 fe80::1 dev eth0", "nexthop via inet6 fe80::1 dev eth0 nexthop via inet6 fe80::2 dev eth0"]
)
def test_way_out_without_an_ipv4_address(hops: str) -> None:
    """The host's addresses are on lo, and the provider knows only the second one."""
    script = f"""
        ip link set dev lo up; ip address add 192.0.2.20/32 dev lo; ip address add 192.0.2.21/32 dev lo
        ip link set dev eth0 up; ip address add fe80::21/64 dev eth0
        apply "$uplinks"
        for name in wire up-ex; do ip netns add $name; ip link set dev $name netns $name up; done
        ip -netns up-ex address add 192.168.250.2/24 dev up-ex; ip -netns up-ex route add default via 192.168.250.1
        for address in fe80::1/64 fe80::2/64 192.0.2.31/32
        do ip -netns wire address add $address dev wire nodad 2>/dev/null; done
        ip -netns wire route add 192.0.2.21 via inet6 fe80::21 dev wire
        ip route add default src 192.0.2.21 {hops}
        apply "$uplinks"; ip netns exec up-ex ping -c 1 -w 60 192.0.2.31 >/dev/null && echo passes
        apply []; cat /proc/sys/net/ipv4/conf/eth0/forwarding
    """
    assert isolated(script, mac="02:00:00:00:00:01", host={"addresses": ["192.168.250.1/24"], "forward": []}) == [
        "passes\n0"
    ]


# Each namespace counts the datagrams that reach it. A firewall of the host tracks connections, also while the uplink's
# table is missing.
FLOWS = """
ip link set dev lo up; ip address add {outer}21/{length} dev eth0; ip link set dev eth0 up
nft 'add table inet own; add chain inet own track {{ type filter hook prerouting priority 0; }}; \
    add rule inet own track ct state invalid drop'
count() {{ "$@" nft 'add table inet seen; add chain inet seen in {{ type filter hook input priority 0; }}'; }}
move() {{
    ip netns add $1
    ip link set dev $1 netns $1 up
    ip -netns $1 address add $2/{length} dev $1 nodad 2>/dev/null
    count ip netns exec $1
}}
apply "$plain"; count; move wire {outer}31; move up-ex {inner}2; ip -netns up-ex route add default via {inner}1
send='import socket, sys; s = socket.socket({family}, socket.SOCK_DGRAM); s.bind(("", 4000)); \
    s.sendto(b"", (sys.argv[1], 5000))'
arrives() {{ # SENDER ADDRESS RECEIVER MATCH
    $3 nft "flush chain inet seen in; add rule inet seen in udp sport 4000 $4 counter"
    timeout 60 sh -c 'until $4 nft list table inet seen | grep -q "packets [1-9]"; \
        do ip netns exec $2 "$0" -c "$1" $3; done' "$python" "$send" $1 $2 "$3"
    echo "$4"
}}
"""


@pytest.mark.parametrize(
    ("outer", "inner", "length"), [("192.0.2.", "192.168.250.", 24), ("2001:db8::", "fd00:250::", 64)]
)
@pytest.mark.slow
def test_udp_flows_follow_the_rules(outer: str, inner: str, length: int) -> None:
    """Each client keeps its source port."""
    ip, family = ("ip6", "socket.AF_INET6") if ":" in outer else ("ip", "socket.AF_INET")
    plain = {"mac": "02:00:00:00:00:01", "host": {"addresses": [f"{inner}1/{length}"], "forward": []}}
    forward = [{"protocol": "udp", "port": 5000, "to": f"{inner}2", "to_port": 5001}]
    script = f"""
        plain='{json.dumps([{**UPLINK, **plain}])}' inside='ip netns exec up-ex' outside='ip netns exec wire'
        {FLOWS.format(outer=outer, inner=inner, length=length, family=family)}
        arrives wire {outer}21 '' 'udp dport 5000'
        apply "$uplinks"; arrives wire {outer}21 "$inside" 'udp dport 5001'
        apply "$(echo "$uplinks" | sed s/5001/5002/)"; arrives wire {outer}21 "$inside" 'udp dport 5002'
        nft delete table inet northbound_ovn_uplinks; arrives up-ex {outer}31 "$outside" '{ip} saddr {inner}2'
        apply "$uplinks"; arrives up-ex {outer}31 "$outside" '{ip} saddr {outer}21'
        arrives wire {outer}21 "$inside" 'udp dport 5001'
        apply []; arrives wire {outer}21 '' 'udp dport 5000'
    """
    (arrived,) = isolated(script, **{**plain, "host": {**plain["host"], "forward": forward}})
    assert [line.split()[-1] for line in arrived.splitlines()] == [
        "5000",
        "5001",
        "5002",
        f"{inner}2",
        f"{outer}21",
        "5001",
        "5000",
    ]


@pytest.mark.parametrize(("limit", "largest"), [({}, "1500"), ({"workload_mtu": 1442}, "1436")])
@pytest.mark.slow
def test_host_fragments_what_is_too_large_for_workloads(limit: dict[str, int], largest: str) -> None:
    """The second run finds the route that the first has created."""
    script = f"""
        send='import socket; socket.socket(type=socket.SOCK_DGRAM).sendto(bytes(4000), ("192.0.2.21", 8080))'
        receive='import socket; ipv4 = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(0x800))'
        receive="$receive; print(max(len(ipv4.recv(9000)) for number in range(6)))"
        ip link set dev eth0 mtu 1500
        apply "$uplinks"
        {OUTSIDE}
        ip netns exec up-ex timeout 60 "$python" -c "$receive" &
        timeout 60 sh -c 'while kill -0 $2 2>/dev/null; do ip netns exec wire "$0" -c "$1"; done' "$python" "$send" $!
        wait
    """
    host = {
        "addresses": ["192.168.250.1/24"],
        "forward": [{"protocol": "udp", "port": 8080, "to": "192.168.250.2", "to_port": 80}],
    }
    assert isolated(script, mac="02:00:00:00:00:01", host=host, **limit) == [largest]


@pytest.mark.slow
def test_guest_behind_a_firewall_bridge_of_proxmox_reaches_a_forward() -> None:
    """Its packets pass connection tracking twice: in the zone of its firewall bridge, and then in the host's."""
    script = """
        move() {
            ip netns add $1
            ip link set dev $1 netns $1 up
            ip -netns $1 address add $2.2/24 dev $1
            ip -netns $1 route add default via $2.1
        }
        for name in vmbr1 fwbr100i0; do ip link add name $name up type bridge nf_call_iptables 1; done
        ip link add name fwln100i0 type veth peer name fwpr100p0; ip address add 10.10.10.1/24 dev vmbr1
        ip link set dev eth0 master fwbr100i0 up; ip link set dev fwln100i0 master fwbr100i0 up
        ip link set dev fwpr100p0 master vmbr1 up
        iptables -t raw -I PREROUTING -i fwbr+ -j CT --zone 1
        apply "$uplinks"; move wire 10.10.10; move up-ex 192.168.250
        ip netns exec up-ex timeout 60 "$python" -c 'import socket; \
            print(socket.create_server(("", 80)).accept()[1][0])' &
        timeout 60 sh -c 'until ip netns exec wire "$0" -c "$1" 2>/dev/null; do :; done' "$python" "$connect"; wait
    """
    connect = """connect='import socket; socket.create_connection(("10.10.10.1", 8080))'"""
    forward = [{"protocol": "tcp", "port": 8080, "to": "192.168.250.2", "to_port": 80}]
    assert isolated(
        connect + script, mac="02:00:00:00:00:01", host={"addresses": ["192.168.250.1/24"], "forward": forward}
    ) == ["10.10.10.2"]


def test_bridges_of_docker_with_any_name_stay_closed() -> None:
    script = """
        move() {
            ip netns add $1
            ip link set dev $1 netns $1 up
            ip -netns $1 address add $2.2/24 dev $1
            ip -netns $1 route add default via $2.1
        }
        ip link add name appnet up type bridge; ip link set dev eth0 master appnet up
        ip address add 172.29.7.1/24 dev appnet
        apply "$uplinks"; move wire 172.29.7; move up-ex 192.168.250
        iptables -P FORWARD DROP; apply "$uplinks"
        ip netns exec up-ex ping -c 1 -w 60 172.29.7.2 >/dev/null; arrives wire 172.29.7.2
        iptables -N DOCKER; iptables -I FORWARD -o appnet -j DOCKER; apply "$uplinks"; arrives wire 172.29.7.2
    """
    assert isolated(script, mac="02:00:00:00:00:01", host={"addresses": ["192.168.250.1/24"], "forward": []}) == [
        "passes",
        "dropped",
    ]


def test_new_interface_is_not_a_fault() -> None:
    """The service needs a moment to let it forward."""
    script = """
        apply "$uplinks"; ip address add 192.0.2.21/24 dev eth0; check
        apply "$uplinks"; echo 0 > /proc/sys/net/ipv4/conf/eth0/forwarding; check
    """
    assert isolated(script, host={"addresses": ["192.168.250.1/24"], "forward": []}) == [
        "nothing",
        "eth0 does not forward IPv4 |",
    ]


@pytest.mark.nightly
def test_multicast_passes_a_bridge_that_snoops() -> None:
    """With a querier, a bridge sends neighbor solicitations only to the ports that have joined their group.

    OVN joins none.
    """
    script = """
        ip link add name br0 up type bridge mcast_snooping 1; ip address add fd00:1::1/64 dev br0 nodad
        apply "$uplinks"
        ip link set dev br0 type bridge mcast_query_response_interval 1 mcast_querier 1
        bridge mdb add dev br0 port br0 grp ff02::1:ff00:20
        nft 'add table netdev seen; add chain netdev seen port { type filter hook ingress device up-ex priority 0; }'
        solicit() {
            nft flush chain netdev seen port; nft add rule netdev seen port ip6 daddr ff02::1:ff00:20 counter
            ip neighbor flush dev br0
            ping -c 1 -W 0.2 fd00:1::20 > /dev/null || :
            nft list table netdev seen | grep -q 'packets [1-9]'
        }
        ip link set dev veth-ex type bridge_slave mcast_router 1
        while solicit; do :; done # until the querier is active
        check; apply "$uplinks"; until solicit; do :; done; check
    """
    assert [text.partition(" |")[0] for text in isolated(script, linux_bridge="br0")] == [
        "veth-ex does not receive all multicast",
        "nothing",
    ]


def test_filters_of_a_linux_bridge() -> None:
    script = """
        ip link add name br0 up type bridge; ip address add 192.0.2.21/24 dev br0; apply "$uplinks"
        bridge link set dev veth-ex isolated on flood off; check; apply "$uplinks"; check
        nft 'add table bridge own; add chain bridge own forward { type filter hook forward priority 0; policy drop; }'
        check
        nft add rule bridge own forward iifname veth-ex accept; check
    """
    found = isolated(script, linux_bridge="br0")
    assert "veth-ex does not have flood on" in found[0]
    assert [text.partition(" |")[0] for text in found] == [
        "veth-ex does not have isolated off",
        "nothing",
        "the nftables chain bridge own forward drops the frames of br0",
        "nothing",
    ]


def test_dormant_table_drops_nothing() -> None:
    script = """
        ip link add name br0 up type bridge; ip address add 192.0.2.21/24 dev br0; apply "$uplinks"
        nft 'add table bridge own { flags dormant; }; \
            add chain bridge own forward { type filter hook forward priority 0; policy drop; }'; check
    """
    assert isolated(script, linux_bridge="br0") == ["nothing"]


def test_table_that_belongs_to_a_running_program() -> None:
    script = """
        mkfifo /run/commands; nft --interactive </run/commands >/dev/null & exec 3>/run/commands
        tell() {
            echo "$1" >&3
            timeout 60 sh -c 'until nft list ruleset | grep -q "$0"; do :; done' "$2"
            apply "$uplinks"
            check
        }
        tell 'add table inet own { flags owner; chain forward { type filter hook forward priority 0; policy drop; }; \
            }' 'policy drop'
        tell 'add rule inet own forward iifname veth-ex accept comment mine' mine
        exec 3>&-; wait
    """
    before, after = isolated(script, host={"addresses": ["192.168.250.1/24"], "forward": []})
    assert (before.partition(" | ")[2], after) == (
        "Configure that program to accept the packets from and to veth-ex.",
        "nothing",
    )


def test_disabled_port_of_a_linux_bridge() -> None:
    script = """
        ip link add name br0 up type bridge; ip address add 192.0.2.21/24 dev br0; apply "$uplinks"
        forwarding() { timeout 60 sh -c 'until bridge link show dev veth-ex | grep -q forwarding; do :; done'; }
        forwarding; bridge link set dev veth-ex state 0
        check | tee /run/found; sed -n 's/.*run: //p' /run/found | sh; forwarding; check
    """
    assert [text.partition(" |")[0] for text in isolated(script, linux_bridge="br0")] == [
        "veth-ex has the spanning tree state disabled",
        "nothing",
    ]


def test_linux_bridge_that_leads_nowhere() -> None:
    """The veth pair of the uplink gives the bridge a link, so its own state shows nothing."""
    script = """
        ip link add name br0 up type bridge; apply "$uplinks"; check
        ip link set dev eth0 master br0; apply "$uplinks"; check
        ip link set dev eth0 up; check
        ip link set dev wire up; check
        ip link set dev eth0 nomaster; ip address add 192.0.2.21/24 dev br0; check
    """
    assert isolated(script, linux_bridge="br0") == [
        "the Linux bridge br0 has no address, and no other port with a link | "
        "Add the interface of the physical network to it, or start the guest that is its router.",
        "eth0 of the Linux bridge br0 has no link | Run: ip link set dev eth0 up",
        "eth0 of the Linux bridge br0 has no link | Check its cable and the port of the switch.",
        "nothing",
        "nothing",
    ]


@pytest.mark.slow
def test_routing_rules_that_lead_the_network_elsewhere() -> None:
    script = """
        ip link set dev eth0 up; apply "$uplinks"; check
        for family in -4 -6; do ip $family route add default dev eth0 table 52; done
        vpn() { for family in -4 -6; do ip $family rule $1 priority 5270 lookup 52; done; }
        vpn add; check | grep -o 'ip -. rule.*main' | tee /run/remedies; echo
        vpn delete; sh /run/remedies; vpn add; check
        ip route add 192.168.250.128/25 dev eth0; check
        ip route delete 192.168.250.128/25; ip address add fd00:250::2/128 dev eth0 nodad; check
    """
    before, broken, after, overlap, taken = isolated(
        script, host={"addresses": ["192.168.250.1/24", "fd00:250::1/64"], "forward": []}
    )
    assert overlap.startswith("the route 192.168.250.128/25 of eth0 takes a part of 192.168.250.0/24")
    assert "fd00:250::2 of eth0 takes a part of fd00:250::/64" in taken
    assert (before, after) == ("nothing", "nothing")
    assert broken.splitlines() == [
        "ip -4 rule add priority 10 to 192.168.250.0/24 lookup main",
        "ip -6 rule add priority 10 to fd00:250::/64 lookup main",
    ]


def test_ports_of_other_nat_rules() -> None:
    """Each rule has its own port. Those from 9000 leave the host's ports to others."""
    script = r"""
        ip link set dev eth0 up; ip link set dev wire up; ip address add 192.0.2.21/24 dev eth0
        ip route add default via 192.0.2.1
        apply "$uplinks"
        nft -f - <<END
        table inet others {
            chain arrive {
                type nat hook prerouting priority dstnat
                iifname eth0 tcp dport 8001 dnat ip to 10.98.0.2:9001
                ip daddr 192.0.2.21 udp dport { 8002, 8004-8005 } redirect to :9002
                meta l4proto { tcp, udp } th dport 8006 dnat ip to 10.98.0.2
                dnat ip to tcp dport map { 8007 : 10.98.0.2, 8008 : 10.98.0.3 }
                iifname wire tcp dport 9003 redirect to :3128
                ip daddr 10.96.0.1 tcp dport 9004 dnat to 10.98.0.2
                tcp dport != 9005 dnat ip to 10.98.0.2
                tcp dport 9006 ct status dnat accept comment "no redirect"
            }
        }
END
        cat > /run/iptables-legacy-save <<END
#!/bin/sh
echo '-A DOCKER ! -i docker0 -p tcp -m tcp --dport 8010 -j DNAT --to-destination 172.17.0.2:9010
-A PREROUTING -i eth0 -p udp -m multiport --dports 8011,8012:8013 -j REDIRECT --to-ports 9011
-A DOCKER -d 127.0.0.1/32 ! -i docker0 -p tcp -m tcp --dport 9012 -j DNAT --to-destination 172.17.0.2:80
-A PREROUTING -p tcp -m multiport ! --dports 9013,9014 -j DNAT --to-destination 10.98.0.2
-A OUTPUT -p tcp -m tcp --dport 9015 -j REDIRECT --to-ports 12345
-A INPUT -p tcp -m tcp --dport 9016 -m conntrack --ctstate DNAT -j ACCEPT'
END
        chmod +x /run/iptables-legacy-save
        PATH=/run:$PATH PYTHONPATH=$ANSIBLE_COLLECTIONS_PATH "$python" -c '
import json, subprocess
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.host_ports import translated
print(json.dumps(translated(lambda command: (0, subprocess.check_output(command, text=True), ""))))'
    """
    forward = [{"protocol": "tcp", "port": 9000, "to": "192.168.250.20", "to_port": 22}]
    (found,) = isolated(script, host={"addresses": ["192.168.250.1/24"], "forward": forward})
    ports = {(one["protocol"], port) for one in json.loads(found) for port in range(one["first"], one["last"] + 1)}
    assert ports == {
        *(("tcp", port) for port in (8001, 8006, 8007, 8008, 8010)),
        *(("udp", port) for port in (8002, 8004, 8005, 8006, 8011, 8012, 8013)),
    }


@pytest.mark.parametrize(
    "flush", ["ip address flush dev veth-ex", "ip route flush dev veth-ex; ip -6 route flush dev veth-ex root fd00::/8"]
)
@pytest.mark.slow
def test_flushed_addresses_and_routes_return(flush: str) -> None:
    script = f"""
        show() {{
            ip -brief address show dev veth-ex
            ip route show dev veth-ex | cut -d ' ' -f 1
            ip -6 route show dev veth-ex | cut -d ' ' -f 1
            echo
        }}
        apply "$uplinks"; apply "$uplinks"; show
        {flush}
        apply "$uplinks"; show; check
    """
    before, after, differences = isolated(
        script, host={"addresses": ["192.168.250.1/24", "fd00:250::1/64"], "forward": []}
    )
    assert "fe80::/64" in before
    assert ({*after.split()} - {"UP", "UNKNOWN"}, differences) == (
        {*before.split()} - {"UP", "UNKNOWN", "LOWERLAYERDOWN"},
        "nothing",
    )
