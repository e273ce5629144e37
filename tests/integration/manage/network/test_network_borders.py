# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The borders of networks hold for all packets: deny rules, the links of peers, and the uplinks of strangers.

What may arrive follows from the options, and from the addresses in the result. NETWORK_SEEDS sets the number of random
networks for each property. A proof takes seconds, so each network gets one for only one IP version.
"""

from __future__ import annotations

import os
import random
from collections.abc import Iterable, Iterator
from itertools import permutations, product
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from ansible_collections.northbound.ovn.tests.support.judges.arrivals import Arrivals, Packets
from ansible_collections.northbound.ovn.tests.support.network_databases import DUAL_UPLINK, add_gateways
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install
from netaddr import IPAddress, IPSet

Row = dict[str, Any]
SEEDS = range(int(os.environ.get("NETWORK_SEEDS", "1")))
EVERYTHING = IPSet(["0.0.0.0/0", "::/0"])
LINK_LOCAL = "fe80::/10"
ON_LINK = (LINK_LOCAL, "ff00::/8", "224.0.0.0/4", "255.255.255.255")
OPEN: list[Row] = [{"direction": "ingress"}, {"direction": "egress"}]
# These packets are for OVN itself, or open no connection.
NO_CONNECTIONS = (
    "udp.src == 68 && udp.dst == 67",
    "udp.src == 546 && udp.dst == 547",
    "eth.dst == $svc_monitor_mac",
    "icmp6.type == 129",
)


@pytest.fixture(name="site", params=suites())
def _site(request: pytest.FixtureRequest, directory: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    install(request.param, monkeypatch)
    site = Site(directory, request.param)
    add_gateways(site.sb, "gw1")
    yield site
    site.stop()


class Listener(NamedTuple):
    """A port of a load balancer or forward."""

    addresses: IPSet
    port: int
    backends: list[str]
    backend_port: int


class Created:
    """A network in a site: its options, and the addresses that it has got."""

    def __init__(self, site: Site, options: Row) -> None:
        remotes = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes}
        self.result = run_module("network", {**options, **remotes, "wait": "sb"}, warnings=True)
        self.options = options
        self.name = options["name"]
        self.workloads = options["workloads"]

    def ports(self, workloads: Iterable[str] | None = None) -> list[str]:
        names = self.workloads if workloads is None else workloads
        return [self.result["workloads"][name]["port"] for name in names]

    def members(self, group: str) -> list[str]:
        return [name for name, workload in self.workloads.items() if group in workload.get("groups", ())]

    def in_subnets(self, subnets: Iterable[str]) -> list[str]:
        return [name for name, workload in self.workloads.items() if workload["subnet"] in subnets]

    def addresses(self, workloads: Iterable[str], kind: str = "addresses") -> IPSet:
        addresses = IPSet()
        for name in workloads:
            addresses.update(self.result["workloads"][name][kind])
        return addresses

    def cidrs(self, subnets: Iterable[str]) -> IPSet:
        cidrs = IPSet()
        for name in subnets:
            cidrs.update(self.options["subnets"][name]["cidr"])
        return cidrs

    def balancer(self, name: str) -> Listener:
        options = self.options["load_balancers"][name]
        addresses = IPSet(self.result["load_balancers"][name]["addresses"])
        return Listener(addresses, options["port"], options["to"]["workloads"], options["to"]["port"])

    def listeners(self) -> list[Listener]:
        listeners = [self.balancer(name) for name in self.options["load_balancers"]]
        for name, workload in self.workloads.items():
            for outer, inner in workload.get("forward", {}).items():
                listeners.append(Listener(IPSet(self.result["uplink"]["addresses"]), int(outer), [name], inner))
        return listeners


def among(end: str, addresses: IPSet) -> str:
    """Return the match for some source or destination addresses."""
    return f"({' || '.join(f'ip{cidr.version}.{end} == {cidr}' for cidr in addresses.iter_cidrs()) or '0'})"


def of_version(addresses: IPSet, version: int) -> IPSet:
    return addresses & IPSet(["0.0.0.0/0" if version == 4 else "::/0"])


def balancer(port: int, backend_port: int, backends: list[str], **more: str) -> Row:
    return {"port": port, "to": {"workloads": backends, "port": backend_port}, "health_check": False, **more}


def arriving(arrivals: Arrivals, forbidden: Iterable[Packets]) -> str:
    """Return a line for each kind of packets that arrive."""
    return "\n".join(filter(None, map(arrivals.example, filter(arrivals.follows, forbidden))))


def lost(arrivals: Arrivals, allowed: Iterable[Packets]) -> str:
    """Return a line for each kind of packets that do not arrive."""
    return "\n".join(str(packets) for packets in filter(arrivals.follows, allowed) if not arrivals.example(packets))


def remove_acls(site: Site, port_group: str, part_of_match: str) -> None:
    uuids = site.nb.ctl("--bare", "--columns=acls", "list", "Port_Group", port_group).split()
    chosen = [row["_uuid"][1] for row in site.nb.rows("ACL") if part_of_match in row["match"]]
    assert set(uuids) & set(chosen), part_of_match
    site.nb.ctl("--wait=sb", "remove", "Port_Group", port_group, "acls", *chosen)


def remove_policies(site: Site, router: str, part_of_match: str) -> None:
    chosen = [row["_uuid"][1] for row in site.nb.rows("Logical_Router_Policy") if part_of_match in row["match"]]
    assert chosen, part_of_match
    site.nb.ctl("--wait=sb", "remove", "Logical_Router", router, "policies", *chosen)


# Nothing that a deny rule names arrives.

HUB: Row = {
    "name": "hub",
    "uplink": DUAL_UPLINK,
    "subnets": {"data": {"cidr": ["10.9.0.0/24", "fd00:9::/64"], "groups": []}},
    "workloads": {"pg-1": {"subnet": "data", "address": ["10.9.0.11", "fd00:9::11"]}, "pg-2": {"subnet": "data"}},
    "load_balancers": {"sql": balancer(9022, 22, ["pg-1", "pg-2"], subnet="data")},
    "peers": {"lab": {"cidr": ["10.0.0.0/13", "fd00:1::/48", "2001:db8:2::/48"]}},
}
LOCALNETS = ["public-localnet", "lab-wire-localnet"]
ROUTER_PORTS = ["lab-apps-router", "lab-back-router", "lab-island-router"]
IN_LAB = {"a1": "apps", "a2": "apps", "b1": "back", "b2": "back", "w1": "wire", "i1": "island", "i2": "island"}


def lab(groups: dict[str, list[Row]], members: dict[str, list[str]], outside: str, uses_sql: bool) -> Row:
    """Return a network with each way to a workload."""
    workloads: Row = {name: {"subnet": subnet, "groups": members.get(name, [])} for name, subnet in IN_LAB.items()}
    workloads["a1"]["floating_ip"] = "auto"
    workloads["a2"]["routes"] = ["172.16.0.0/16"]
    workloads["b1"]["floating_ip"] = "auto"
    workloads["b2"]["forward"] = {"2222": 22}
    return {
        "name": "lab",
        "uplink": DUAL_UPLINK,
        "subnets": {
            "apps": {"cidr": ["10.1.0.0/24", "fd00:1::/64"]},
            "back": {"cidr": ["10.2.0.0/24", "2001:db8:2::/64"], "outside": outside},
            "wire": {
                "cidr": ["198.51.100.0/24", "2001:db8:3::/64"],
                "physical": "public",
                "vlan": 200,
                "addresses": ["198.51.100.0/24", "2001:db8:3::/112"],
            },
            "island": {"cidr": ["10.4.0.0/24", "fd00:4::/64"], "isolated": True},
        },
        "workloads": workloads,
        "load_balancers": {
            "inner": balancer(8022, 22, ["a1", "b2"], subnet="apps"),
            "outer": balancer(22, 80, ["a2", "b1"]),
        },
        "security_groups": groups,
        "peers": {"hub": {"cidr": ["10.9.0.0/16", "fd00:9::/48"], "load_balancers": ["sql"] if uses_sql else []}},
    }


def random_word(chance: random.Random) -> Any:
    return chance.choice(
        [
            {"workload": chance.choice([*IN_LAB])},
            {"workload": chance.choice([*IN_LAB])},
            {"subnet": chance.choice([*IN_LAB.values()])},
            {"group": chance.choice(["red", "blue"])},
            {"addresses": ["10.9.0.11", "fd00:9::11"]},
            {"addresses": chance.choice([["10.0.0.0/8", "fd00::/8"], ["172.16.0.0/20", "fd00:172::/64"]])},
        ]
    )


def random_deny_rule(chance: random.Random, direction: str) -> Row:
    rule: Row = {"direction": direction, "action": chance.choice(["drop", "reject"])}
    if chance.random() < 0.85:
        rule["from" if direction == "ingress" else "to"] = [random_word(chance), random_word(chance)]
    if chance.random() < 0.4:
        rule["except"] = [random_word(chance)]
    if chance.random() < 0.5:
        rule.update(protocol="tcp", ports=[chance.choice([22, 80])])
    return rule


def random_lab(chance: random.Random) -> Row:
    groups = {}
    for group in ("red", "blue"):
        groups[group] = [random_deny_rule(chance, "ingress"), random_deny_rule(chance, "egress")]
    groups["open"] = OPEN
    groups["fast"] = [{**rule, "stateful": False} for rule in OPEN]
    members = {}
    for name, group in zip(chance.sample([*IN_LAB], 5), ["red", "blue", "red", "blue", "red"]):
        members[name] = [group, chance.choice(["open", "open", "fast"])]
    return lab(groups, members, chance.choice(["nat", "routed", "none"]), uses_sql=chance.random() < 0.5)


class DenyRule:
    """A rule that drops or rejects, with the addresses that its words stand for."""

    def __init__(self, network: Created, group: str, rule: Row) -> None:
        self._network = network
        self.is_ingress = rule["direction"] == "ingress"
        self.members = network.members(group)
        self.ports = rule.get("ports", [])
        self.service = f"tcp.dst == {self.ports[0]}" if self.ports else "ip"
        words = rule.get("from") or rule.get("to")
        self.named = self._addresses(words) if words else EVERYTHING
        for word in rule.get("except", ()):
            self.named = self.named - self._addresses([word]) - network.addresses(self._workloads(word), "floating_ips")

    def _workloads(self, word: Any) -> list[str]:
        if isinstance(word, dict) and "group" in word:
            return self._network.members(word["group"])
        if isinstance(word, dict) and "workload" in word:
            return [word["workload"]]
        return []

    def _addresses(self, words: list[Any]) -> IPSet:
        addresses = IPSet()
        for word in words:
            if isinstance(word, str):
                addresses.add(word)
                continue
            addresses |= self._network.addresses(self._workloads(word)) | IPSet(word.get("addresses", ()))
            if "subnet" in word:
                addresses |= self._network.cidrs([word["subnet"]])
        return addresses

    def names(self, addresses: IPSet, *ports: int) -> bool:
        return bool(self.named & addresses) and (not self.ports or self.ports[0] in ports)


def deny_rules_of(network: Created) -> Iterator[DenyRule]:
    for group, rules in network.options["security_groups"].items():
        yield from (DenyRule(network, group, rule) for rule in rules if "action" in rule)


def refused_packets(network: Created, hub: Created, release: str) -> Iterator[Packets]:
    unless = [*NO_CONNECTIONS]
    if release < "25.03":
        # a limit in docs/reference/status.md
        unless.append(f"udp.src == 53 && (udp.dst > 32767 || {among('dst', IPSet(ON_LINK))})")
    for deny_rule in deny_rules_of(network):
        for member in deny_rule.members:
            for packets in _denied_at(member, deny_rule, network, hub):
                yield packets._replace(received=f"{packets.received} && {deny_rule.service}", unless=unless)


def _denied_at(member: str, deny_rule: DenyRule, network: Created, hub: Created) -> Iterator[Packets]:
    others = [name for name in network.workloads if name != member]
    named_in_ipv6 = [name for name in others if of_version(network.addresses([name]), 6) & deny_rule.named]
    # The proof lets a physical router forward link-local and multicast packets.
    not_returned = "inport == {" + ", ".join(f'"{port}"' for port in (*network.ports(), *ROUTER_PORTS)) + "}"
    if deny_rule.is_ingress:
        own = among("dst", network.addresses([member]) | IPSet(network.workloads[member].get("routes", ())))
        on_link = among("dst", IPSet(ON_LINK))
        accepted = f"({own} || ({on_link} && {not_returned}))"
        for version in (4, 6):
            yield Packets(version, others, [member], among("src", deny_rule.named), accepted)
            yield Packets(version, LOCALNETS, [member], among("src", deny_rule.named), f"({own} || {on_link})")
            yield Packets(version, hub.ports(), [member], received=among("src", deny_rule.named))
        yield Packets(6, named_in_ipv6, [member], f"ip6.src == {LINK_LOCAL}", not_returned)
        return
    for version in (4, 6):
        yield Packets(version, [member], [*others, *hub.ports(), *LOCALNETS], received=among("dst", deny_rule.named))
    yield Packets(6, [member], named_in_ipv6, received=f"ip6.dst == {LINK_LOCAL} && {not_returned}")


def allowed_packets(network: Created, hub: Created) -> Iterator[Packets]:
    """Yield the connections between workloads that no deny rule names, by each address of their receiver."""
    deny_rules = [*deny_rules_of(network)]
    senders = network.in_subnets(["apps", "back"])
    ways = [(network, listener) for listener in network.listeners()]
    if network.options["peers"]["hub"]["load_balancers"]:
        ways.append((hub, hub.balancer("sql")))
    for owner, receivers in ((network, senders), (hub, hub.workloads)):
        for name, port in product(receivers, (22, 80)):
            ways.append((owner, Listener(owner.addresses([name]), port, [name], port)))
    if network.options["subnets"]["back"]["outside"] != "none":
        ways.append((network, Listener(network.addresses(["a1"], "floating_ips"), 22, ["a1"], 22)))
    for sender, (owner, way) in product(senders, ways):
        if sender in way.backends or "fast" in network.workloads[sender]["groups"]:
            continue
        for address in way.addresses:
            if not _is_named(deny_rules, network, sender, address, owner, way):
                source = of_version(network.addresses([sender]), address.version)
                sent = f"{among('src', source)} && {among('dst', IPSet([address]))} && tcp.dst == {way.port}"
                yield Packets(address.version, [sender], way.backends, sent, f"tcp.dst == {way.backend_port}")


def _is_named(
    deny_rules: list[DenyRule], network: Created, sender: str, address: IPAddress, owner: Created, way: Listener
) -> bool:
    targets = of_version(owner.addresses(way.backends), address.version) | IPSet([address])
    sources = network.addresses([sender])
    if address not in network.cidrs(["apps", "back"]):
        sources |= network.addresses([sender], "floating_ips") | IPSet(network.result["uplink"]["addresses"])
    for deny_rule in deny_rules:
        if deny_rule.is_ingress:
            applies = not set(way.backends).isdisjoint(deny_rule.members)
            is_named = deny_rule.names(of_version(sources, address.version), way.backend_port)
        else:
            applies = sender in deny_rule.members
            is_named = deny_rule.names(targets, way.port, way.backend_port)
        if applies and is_named:
            return True
    return False


@pytest.mark.generated
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.nightly
def test_deny_rules_hold_on_every_way(site: Site, seed: int) -> None:
    hub = Created(site, HUB)
    network = Created(site, random_lab(random.Random(seed)))
    arrivals = Arrivals(site.sb, version=4 if seed % 2 else 6)
    assert arriving(arrivals, refused_packets(network, hub, site.release)) == ""
    assert lost(arrivals, allowed_packets(network, hub)) == ""


def guarded_lab() -> Row:
    """Return a network in which each guard of the deny rules is needed."""
    named = [{"workload": "a1"}, {"workload": "b2"}, {"addresses": ["10.9.0.11", "fd00:9::11"]}]
    groups = {
        "red": [*OPEN, {"direction": "egress", "action": "reject", "to": named}],
        "blue": [*OPEN, {"direction": "ingress", "action": "drop", "from": [{"workload": "a1"}]}],
    }
    return lab(groups, {"a2": ["red"], "b1": ["blue"]}, "nat", uses_sql=False)


@pytest.mark.nightly
def test_deny_rules_need_their_guards(site: Site) -> None:
    hub = Created(site, HUB)
    network = Created(site, guarded_lab())

    def holes(version: int) -> str:
        return arriving(Arrivals(site.sb, version, ["a1", "a2"]), refused_packets(network, hub, site.release))

    remove_policies(site, "lab", LINK_LOCAL)
    by_link_local = holes(6)
    assert 'a1 receives inport == "a2"' in by_link_local
    assert 'b1 receives inport == "a1"' in by_link_local
    assert holes(4) == ""
    remove_acls(site, "lab_senders", "ip4.src")
    remove_acls(site, "lab_sg_red", "ip4.dst == {")  # the rule itself
    by_ipv4 = holes(4)
    assert 'b1 receives inport == "a1"' in by_ipv4
    assert 'receives inport == "a2"' in by_ipv4


@pytest.mark.slow
def test_deny_rules_with_real_packets(site: Site) -> None:
    """The workload a2 runs on the gateway, where the router of the hub applies its load balancer."""
    Created(site, HUB)
    network = Created(site, guarded_lab())
    add_gateways(site.sb, "hv1", network="storage")
    for port, chassis in {"a2": "gw1", "a1": "hv1", "b1": "hv1", "b2": "hv1", "pg-1": "hv1", "pg-2": "gw1"}.items():
        site.sb.ctl("lsp-bind", port, chassis)

    def arrive(*questions: tuple[str, Row, Row]) -> list[bool]:
        expectations = []
        for sender, to, more in questions:
            ssh = {"protocol": "tcp", "destination_ports": [22], "ip_version": 4, "expect": "deny"}
            expectations.append({"from": {"workloads": [sender]}, "to": to, **ssh, **more})
        task = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "answer_by": "packets"}
        checks = run_module("reachability", {**task, "expectations": expectations}, fails=None, warnings=True)["checks"]
        assert {check["verdict"] for check in checks} <= {"delivered", "dropped", "rejected"}, checks
        return [check["verdict"] == "delivered" for check in checks]

    by_peer = ("a2", {"load_balancers": ["sql"]}, {"destination_ports": [9022]})
    of_b1 = network.result["workloads"]["b1"]["addresses"][1]
    by_link_local = ("a1", {"addresses": [of_b1]}, {"ip_version": 6, "source": "fe80::5"})
    others = [("a2", {"workloads": ["b2"]}, {}), ("a1", {"workloads": ["b1"]}, {}), ("a2", {"workloads": ["b1"]}, {})]
    assert arrive(by_peer, by_link_local, *others) == [False, False, False, False, True]
    remove_policies(site, "hub", "ct.dnat")
    remove_policies(site, "lab", LINK_LOCAL)
    assert arrive(by_peer, by_link_local) == [True, True]


# A peer reaches only what both sides list.

NUMBERS = {"east": 1, "mid": 2, "west": 3}


def side(name: str, peers: Row) -> Row:
    """Return a network with its own physical network, whose workloads may use any address."""
    number = NUMBERS[name]
    subnets = {}
    workloads: Row = {}
    for index, subnet in enumerate(("one", "two")):
        subnets[subnet] = {"cidr": [f"10.{number}.{index}.0/24", f"fd00:{number}:{index}::/64"]}
        workloads[subnet] = {"subnet": subnet, "port_security": False, "groups": []}
    workloads["one"].update(floating_ip="auto", forward={"2222": 22})
    workloads["two"]["routes"] = [f"10.{number}.9.0/24"]
    outside = f"100.64.{number}"
    return {
        "name": name,
        "port_prefix": f"{name}-vm-",
        "uplink": {"network": f"{name}net", "gateway": f"{outside}.1/24", "addresses": f"{outside}.10-{outside}.99"},
        "subnets": subnets,
        "workloads": workloads,
        "load_balancers": {
            "first": balancer(81, 80, ["one"], subnet="one"),
            "second": balancer(82, 80, ["one"], subnet="two"),
            "outer": balancer(83, 80, ["one", "two"]),
        },
        "peers": peers,
    }


def random_consent(chance: random.Random, peer: str, is_only_peer: bool) -> Row:
    number = NUMBERS[peer]
    ipv4 = [[f"10.{number}.0.0/16"], [f"10.{number}.0.0/24"], [f"10.{number}.0.0/16", f"100.64.{number}.0/24"]]
    if is_only_peer:
        ipv4.append(["10.0.0.0/8", "100.64.0.0/10"])
    return {
        "cidr": [*chance.choice(ipv4), *chance.choice([[], [f"fd00:{number}::/32"], [f"fd00:{number}::/64"]])],
        "subnets": chance.choice([["one"], ["two"], ["one", "two"], ["one", "two"]]),
        "load_balancers": chance.sample(["first", "second"], chance.randint(0, 2)),
    }


def create_sides(site: Site, sides: list[Row]) -> list[Created]:
    for options in sides:
        add_gateways(site.sb, f"gw-{options['name']}", network=options["uplink"]["network"])
    if site.release >= "26.03":  # a limit in docs/reference/status.md: links must come before load balancers
        for options in sides:
            Created(site, {**options, "load_balancers": {}})
    return [Created(site, options) for options in sides]


def carried(owner: Created, peer: Created) -> IPSet:
    """Return the addresses of a network that both sides list."""
    own = owner.options["peers"].get(peer.name)
    other = peer.options["peers"].get(owner.name)
    if not own or not other:
        return IPSet()
    return owner.cidrs(own["subnets"]) & IPSet(other["cidr"])


def usable_balancers(client: Created, server: Created) -> Iterator[Listener]:
    """Yield the load balancers that the client lists, and whose subnets the server lists."""
    if not carried(server, client):
        return
    listed = server.cidrs(server.options["peers"][client.name]["subnets"])
    for name in client.options["peers"][server.name]["load_balancers"]:
        listener = server.balancer(name)
        if listener.addresses | server.addresses(listener.backends) <= listed:
            yield listener


def unlisted_packets(networks: list[Created]) -> Iterator[Packets]:
    for (client, server), version in product(permutations(networks, 2), (4, 6)):
        senders = client.ports()
        receivers = server.ports()
        yield Packets(version, senders, [f"{server.name}net-localnet"])
        yield Packets(version, [f"{client.name}net-localnet"], [*receivers, f"{server.name}net-localnet"])
        yield Packets(version, senders, receivers, received=among("src", EVERYTHING - carried(client, server)))
        yield Packets(version, senders, receivers, received=among("dst", EVERYTHING - carried(server, client)))
        usable = [f"{among('dst', way.addresses)} && tcp.dst == {way.port}" for way in usable_balancers(client, server)]
        for name in server.workloads:
            own = server.addresses([name])
            translated = among("dst", EVERYTHING - own)
            yield Packets(version, senders, server.ports([name]), translated, among("dst", own), unless=usable)


def listed_packets(networks: list[Created]) -> Iterator[Packets]:
    for client, server in permutations(networks, 2):
        ways = [*usable_balancers(client, server)]
        ways += [Listener(server.addresses([name]), 22, [name], 22) for name in server.workloads]
        for sender, way, version in product(client.workloads, ways, (4, 6)):
            source = of_version(client.addresses([sender]) & carried(client, server), version)
            backend = of_version(server.addresses(way.backends) & carried(server, client), version)
            if source and backend:
                sent = f"{among('src', source)} && {among('dst', way.addresses)} && tcp.dst == {way.port}"
                yield Packets(version, client.ports([sender]), server.ports(way.backends), sent, among("dst", backend))


@pytest.mark.generated
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.slow
def test_peers_reach_only_what_both_list(site: Site, seed: int) -> None:
    """The network mid has two peers. Sometimes, east also waits for west."""
    chance = random.Random(seed)
    of_east = {"mid": random_consent(chance, "mid", is_only_peer=True)}
    if chance.random() < 0.5:
        of_east["west"] = random_consent(chance, "west", is_only_peer=False)
    sides = [
        side("east", of_east),
        side("mid", {name: random_consent(chance, name, is_only_peer=False) for name in ("east", "west")}),
        side("west", {"mid": random_consent(chance, "mid", is_only_peer=True)}),
    ]
    chance.shuffle(sides)
    networks = create_sides(site, sides)
    arrivals = Arrivals(site.sb, version=6 if seed % 3 == 1 else 4, returning=False)
    assert arriving(arrivals, unlisted_packets(networks)) == ""
    assert lost(arrivals, listed_packets(networks)) == ""


@pytest.mark.nightly
def test_peers_need_their_guards(site: Site) -> None:
    everything = {"cidr": ["10.0.0.0/8", "100.64.0.0/10"], "subnets": ["one"]}
    of_east = {"mid": {**everything, "load_balancers": []}}
    of_mid = {"east": {"cidr": ["10.1.0.0/16"], "subnets": ["one"], "load_balancers": []}}
    networks = create_sides(site, [side("east", of_east), side("mid", of_mid)])

    def holes() -> str:
        return arriving(Arrivals(site.sb, 4, ["east-vm-one"], returning=False), unlisted_packets(networks))

    assert holes() == ""
    remove_policies(site, "mid", "ct.dnat")
    assert "mid-vm-one receives" in holes()
    remove_policies(site, "mid", 'inport == "mid-to-peer:east"')
    assert "mid-vm-two receives" in holes()


# Without peers, networks meet only at their external addresses.


def stranger(name: str, number: int, outside: str) -> Row:
    """Return a network with a subnet that each one has, and another of its own."""
    return {
        "name": name,
        "port_prefix": f"{name}-vm-",
        "uplink": DUAL_UPLINK,
        "subnets": {
            "same": {"cidr": ["10.1.0.0/24", "fd00:1::/64"]},
            "own": {"cidr": [f"10.2.{number}.0/24", f"2001:db8:2:{number}::/64"], "outside": outside},
        },
        "workloads": {
            "www": {"subnet": "same", "floating_ip": "auto", "port_security": False, "groups": []},
            "vpn": {"subnet": "own", "routes": [f"172.16.{number}.0/24"], "forward": {"2222": 22}, "groups": []},
        },
        "load_balancers": {
            "inner": balancer(81, 80, ["www", "vpn"], subnet="own" if outside != "routed" else "same"),
            "outer": balancer(82, 80, ["vpn"]),
        },
    }


def packets_to_inside_addresses(networks: list[Created]) -> Iterator[Packets]:
    for (client, server), version in product(permutations(networks, 2), (4, 6)):
        public = [among("dst", server.addresses(server.workloads, "floating_ips"))]
        if server.options["subnets"]["own"]["outside"] == "routed":
            public.append(among("dst", server.cidrs(["own"])))
        for way in server.listeners():
            if not way.addresses & server.cidrs(["same", "own"]):
                public.append(f"{among('dst', way.addresses)} && tcp.dst == {way.port}")
        yield Packets(version, client.ports(), server.ports(), unless=public)
        yield Packets(version, client.ports(), server.ports(), received=among("src", server.cidrs(["same", "own"])))


def packets_to_floating_ips(networks: list[Created]) -> Iterator[Packets]:
    for (client, server), version in product(permutations(networks, 2), (4, 6)):
        sent = among("dst", server.addresses(["www"], "floating_ips"))
        yield Packets(version, client.ports(["www"]), server.ports(["www"]), sent)


@pytest.mark.generated
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.slow
def test_strangers_meet_only_at_outside_addresses(site: Site, seed: int) -> None:
    chance = random.Random(seed)
    networks = []
    for name in ("red", "blue"):
        options = stranger(name, chance.randint(1, 2), chance.choice(["nat", "routed", "none"]))
        networks.append(Created(site, options))
    arrivals = Arrivals(site.sb, 6 if seed % 3 == 2 else 4, networks[0].ports())
    assert arriving(arrivals, packets_to_inside_addresses(networks)) == ""
    assert lost(arrivals, packets_to_floating_ips(networks)) == ""


@pytest.mark.nightly
def test_strangers_need_their_guard(site: Site) -> None:
    networks = [Created(site, stranger("red", 1, "nat")), Created(site, stranger("blue", 2, "nat"))]
    remove_acls(site, "blue_uplink", "")
    assert "blue-vm-" in arriving(Arrivals(site.sb, 4, ["red-vm-www"]), packets_to_inside_addresses(networks))
