# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate whole networks, with everything that decides where a packet goes.

Switch N has the subnets 10.N.0.0/24 and fd00:N::/64. The physical network has 192.0.2.0/24 and 2001:db8::/64, a second
one 203.0.113.0/24 and 2001:db8:2::/64, and another zone 10.200.0.0/24 and fd00:200::/64. The addresses only exist
inside the sandbox.
"""

from __future__ import annotations

import random
from ipaddress import ip_address, ip_network
from itertools import count
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.addressing import Request

Row = dict[str, Any]
HYPERVISORS = ("hv1", "hv2", "gw1")
OUTSIDE = "outside"  # the port to the physical network
STRANGERS = ("192.0.2.200", "2001:db8::200")  # hosts of the physical network
FAR = ("198.51.100.7", "2001:db8:7::7")  # hosts behind its routers
SECOND = "outside2"  # the port to the second physical network
REMOTE, ZONE = "transit-far", "far"  # the port of the router in another zone, and its chassis
_SOURCES = {OUTSIDE: (STRANGERS, FAR), SECOND: (("203.0.113.200", "2001:db8:2::200"),)}
UPSTREAM = "02:00:00:00:99:fe"  # any MAC address that OVN does not know
# The hosts and routers of the physical networks, by switch.
NEIGHBORS = {
    "public": (
        *STRANGERS,
        *(f"192.0.2.{number}" for number in range(250, 255)),
        "2001:db8::250",
        "2001:db8::254",
        "fe80::1",
    ),
    "public2": (*_SOURCES[SECOND][0], "203.0.113.254"),
}
_PROTOCOLS = (("icmp", None), ("tcp", 80), ("tcp", 22), ("udp", 53), ("sctp", 80), ("ip", None))
_TIERS = "25.03"  # the first tested release with ACL tiers
_LEARNING = "25.03"  # and with learned routes


def outside(version: int, sources: tuple[str, str] = STRANGERS) -> Row:
    """Return the addresses of a host outside."""
    return {
        "source": sources[version == 6],
        "source_mac": "02:00:00:00:99:08" if sources == FAR else "02:00:00:00:99:07",
    }


def _localnet(name: str, network: str, vlan: int | None) -> Row:
    return {
        "name": name,
        "type": "localnet",
        "addresses": ["unknown"],
        "options": {"network_name": network},
        **({"tag_request": vlan} if vlan else {}),
    }


class Generator:
    """Draws the rows of one network.

    :ivar document: the network.
    :ivar addresses: destinations of packets, beside those of ports.
    :ivar learned: the routes that BGP has learned: a router port, a prefix and a next hop.
    """

    def __init__(self, seed: int, release: str) -> None:
        self._dice, self._release = random.Random(seed), release
        # OVN applies any one of several rules with the same priority
        self._priorities = self._dice.sample(range(1, 1000), 200)
        self._public = count(20)  # unused addresses of the physical network
        self._is_rich = seed % 4 == 1  # has all rare features, so that a short run covers them
        self.addresses: list[str] = []
        self.learned: list[tuple[str, str, str]] = []
        # the MAC addresses of the next hops that DHCP announces, by port and prefix
        self._host_routes: dict[str, dict[str, str]] = {}
        self._switches = list(range(1, self._dice.randint(2, 4)))
        self._ports: dict[str, int] = {}  # of workloads with addresses of their own, by name, with their switch
        self.document: Row = {"logical_switches": [self._switch(number) for number in self._switches]}
        self._routers()
        self._balancers()
        self._rules()
        self._leases()

    def _some(self, chance: float) -> bool:
        return self._dice.random() < chance

    def _feature(self, chance: float) -> bool:
        return self._some(chance) or self._is_rich

    def _host(self, switch: int, number: int) -> list[str]:
        """Return the MAC address and the IP addresses of a workload."""
        both = [f"10.{switch}.0.{number}", f"fd00:{switch}::{number}"]
        return [
            f"02:00:00:00:{switch:02x}:{number:02x}",
            *self._dice.choices([both, both[::-1], both[:1], both[1:]], [5, 2, 2, 1])[0],
        ]

    def _ip(self, port: str, version: int = 4) -> str:
        """Return an address of a workload."""
        number = 10 + int(port[-1])
        return f"10.{self._ports[port]}.0.{number}" if version == 4 else f"fd00:{self._ports[port]}::{number}"

    def _switch(self, switch: int) -> Row:
        rows: list[Row] = []
        for number in range(1, self._dice.randint(3, 4)):
            name = f"s{switch}-{number}"
            addresses = " ".join(self._host(switch, 10 + number))
            row: Row = {
                "name": name,
                "addresses": [addresses],
                "options": {"requested-chassis": self._dice.choice(HYPERVISORS)},
            }
            if self._some(0.4):
                row["port_security"] = [addresses]
            if self._some(0.04):
                row["enabled"] = False
            if self._some(0.06):
                row["addresses"].append("unknown")
            if number > 1 and self._some(0.15):
                row.update(parent_name=rows[0]["name"], tag_request=number, options={})
            rows.append(row)
            self._ports[name] = switch
        if self._some(0.15):
            rows[0]["port_security"] = []  # it must allow the address
            rows.append(
                {
                    "name": f"s{switch}-v",
                    "type": "virtual",
                    "options": {"virtual-ip": f"10.{switch}.0.50", "virtual-parents": rows[0]["name"]},
                }
            )
        if self._feature(0.25) if switch == 1 else self._some(0.25):
            rows.append(_localnet(f"s{switch}-vlan", "tenants", 100 + switch))
        return {"name": f"s{switch}", "ports": rows, "acls": [], "load_balancer": []}

    def _join(self, switch: Row, router: Row, networks: list[str], mac: str, **more: Any) -> str:
        """Connect a switch with a router, and return the name of the router port."""
        name = f"{router['name']}-{switch['name']}"
        router["ports"].append(
            {"name": name, "mac": mac, "networks": self._dice.sample(networks, len(networks)), **more}
        )
        switch["ports"].append(
            {
                "name": f"{switch['name']}-{router['name']}",
                "type": "router",
                "addresses": ["router"],
                "options": {"router-port": name},
            }
        )
        return name

    def _gateway_router(self, router: Row) -> None:
        """Put a gateway router between the router and the physical network."""
        self._edge = {
            "name": "g",
            "ports": [],
            "static_routes": [],
            "nat": [],
            "policies": [],
            "load_balancer": [],
            "options": {"chassis": "gw1"},
        }
        self.document["logical_routers"].append(self._edge)
        transit: Row = {"name": "join", "ports": [], "acls": [], "load_balancer": []}
        self.document["logical_switches"].append(transit)
        self._join(transit, router, ["100.64.0.1/24", "fd64::1/64"], "02:00:00:00:64:01")
        self._join(transit, self._edge, ["100.64.0.2/24", "fd64::2/64"], "02:00:00:00:64:02")
        router["static_routes"] += [
            {"ip_prefix": "0.0.0.0/0", "nexthop": "100.64.0.2"},
            {"ip_prefix": "::/0", "nexthop": "fd64::2"},
        ]
        self._edge["static_routes"] += [
            {"ip_prefix": "10.0.0.0/8", "nexthop": "100.64.0.1"},
            {"ip_prefix": "fd00::/16", "nexthop": "fd64::1"},
        ]
        if self._some(0.5):
            self._edge["options"]["lb_force_snat_ip"] = "router_ip"

    def _routers(self) -> None:
        """Connect the switches, and the physical network through one of the kinds of gateways."""
        dice, switches = self._dice, self.document["logical_switches"]
        router: Row = {"name": "r", "ports": [], "static_routes": [], "nat": [], "policies": [], "load_balancer": []}
        for number, switch in zip(self._switches, switches):
            if self._some(0.95):
                self._join(
                    switch, router, [f"10.{number}.0.1/24", f"fd00:{number}::1/64"], f"02:00:00:00:{number:02x}:01"
                )
                self.addresses += [f"10.{number}.0.1", f"fd00:{number}::1"]
        self.document["logical_routers"] = [router]
        self._edge: Row = router
        if self._feature(0.25):
            self._transit(router)
        kinds = ["port", "port", "port", "router", "router"]
        if not self._is_rich:
            kinds += ["none", "distributed"]
        kind = dice.choice(kinds)
        if kind == "none":
            return
        wire = _localnet(OUTSIDE, "physical", 20 if self._some(0.3) else None)
        public: Row = {"name": "public", "ports": [wire], "acls": [], "load_balancer": []}
        switches.append(public)
        more: Row = {}
        if kind == "port":
            more["gateway_chassis"] = [
                {"chassis_name": name, "priority": priority}
                for priority, name in enumerate(dice.sample(["gw1", "gw2", "hv1"], 2), 1)
            ]
            for row in router["ports"]:
                if any(
                    port["name"] == f"{row['name'][2:]}-vlan" for switch in switches for port in switch["ports"]
                ) and self._some(0.5):
                    row["options"] = {"reside-on-redirect-chassis": "true"}
        if kind == "router":
            self._gateway_router(router)
        gateway = self._join(public, self._edge, ["192.0.2.1/24", "2001:db8::1/64"], "02:00:00:00:ff:01", **more)
        self.addresses += ["192.0.2.1", "2001:db8::1", *STRANGERS, *FAR]
        if self._feature(0.3):
            public["ports"].append(
                {
                    "name": "p-1",
                    "addresses": ["02:00:00:00:ff:0b 192.0.2.11 2001:db8::11"],
                    "options": {"requested-chassis": "hv2"},
                }
            )
        self._routes(gateway)
        if kind != "distributed":
            self._translations()
        # reside-on-redirect-chassis needs a single gateway port
        if self._feature(0.3) and not any("options" in row for row in router["ports"]):
            self._second_uplink(kind)

    def _transit(self, router: Row) -> None:
        """Connect the router with that of another zone."""
        options = {"requested-tnl-key": "3", "requested-chassis": ZONE}
        remote = {
            "name": REMOTE,
            "type": "remote",
            "addresses": ["02:00:00:00:88:03 100.88.0.3/16 fd88::3/64"],
            "options": options,
        }
        switch: Row = {"name": "transit", "ports": [remote], "other_config": {"requested-tnl-key": "16711700"}}
        self.document["logical_switches"].append(switch)
        self._join(switch, router, ["100.88.0.2/16", "fd88::2/64"], "02:00:00:00:88:02")
        router["static_routes"] += [
            {"ip_prefix": "10.200.0.0/24", "nexthop": "100.88.0.3"},
            {"ip_prefix": "fd00:200::/64", "nexthop": "fd88::3"},
        ]
        self.addresses += ["10.200.0.5", "fd00:200::5"]

    def _second_uplink(self, kind: str) -> None:
        """Connect the gateway with another physical network, or with another VLAN of the first one."""
        dice = self._dice
        switch: Row = {"name": "public2", "ports": [_localnet(SECOND, dice.choice(["physical", "second"]), 21)]}
        self.document["logical_switches"].append(switch)
        more = (
            {"gateway_chassis": [{"chassis_name": dice.choice(["gw1", "gw2"]), "priority": 1}]}
            if kind == "port"
            else {}
        )
        self._join(switch, self._edge, ["203.0.113.1/24", "2001:db8:2::1/64"], "02:00:00:00:fd:01", **more)
        self._edge["static_routes"].append(
            {"ip_prefix": dice.choice(["198.18.0.0/24", "198.18.0.0/24", "0.0.0.0/0"]), "nexthop": "203.0.113.254"}
        )
        self.addresses += ["203.0.113.200", "2001:db8:2::200", "198.18.0.7"]
        if kind != "distributed" and self._some(0.5):
            self._edge["nat"].append(
                {
                    "type": "dnat_and_snat",
                    "external_ip": "203.0.113.20",
                    "logical_ip": self._ip(dice.choice([*self._ports])),
                }
            )
            self.addresses.append("203.0.113.20")

    def _routes(self, gateway: str) -> None:
        routes, dice = self._edge["static_routes"], self._dice
        if self._feature(0.25) and self._release >= _LEARNING:
            self._edge.setdefault("options", {})["dynamic-routing"] = "true"
            self.learned += [
                (gateway, dice.choice(["0.0.0.0/0", "198.51.100.0/26"]), "192.0.2.250"),
                (gateway, "::/0", "2001:db8::250"),
            ]
        elif self._some(0.9):
            hop = dice.choice([{"nexthop": "2001:db8::254"}, {"nexthop": "fe80::1", "output_port": gateway}])
            routes += [{"ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.254"}, {"ip_prefix": "::/0", **hop}]
        if self._some(0.2):
            routes.append({"ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.253"})
        if self._some(0.2):
            routes.append(
                {"ip_prefix": f"10.{dice.choice(self._switches)}.0.0/24", "nexthop": "192.0.2.252", "policy": "src-ip"}
            )
        if self._some(0.15):
            routes.append({"ip_prefix": "198.51.100.0/24", "nexthop": "discard"})
        if self._some(0.1):
            routes.append({"ip_prefix": "198.51.100.0/25", "nexthop": "192.0.2.251", "output_port": gateway})

    def _translations(self) -> None:
        """Add NAT rules of all types."""
        dice, nat = self._dice, self._edge["nat"]
        ports = [*self._ports]
        if self._some(0.7):
            nat.append(
                {
                    "type": "snat",
                    "external_ip": dice.choice(["192.0.2.1", "192.0.2.10"]),
                    "logical_ip": f"10.{dice.choice(self._switches)}.0.0/24",
                }
            )
        if self._some(0.3):
            nat.append(
                {"type": "snat", "external_ip": "2001:db8::1", "logical_ip": f"fd00:{dice.choice(self._switches)}::/64"}
            )
        for port in dice.sample(ports, min(len(ports), dice.randint(0, 3))):
            public = f"192.0.2.{next(self._public)}"
            row: Row = {"type": "dnat_and_snat", "external_ip": public, "logical_ip": self._ip(port)}
            if self._some(0.4) and self._edge["name"] == "r":
                row.update(logical_port=port, external_mac=f"02:00:00:00:fe:{len(nat):02x}")
            elif self._some(0.2):
                row["options"] = {"stateless": "true"}
            elif self._some(0.2):
                row["type"] = "dnat"
            nat.append(row)
            self.addresses.append(public)
        if self._some(0.2):
            nat.append(
                {"type": "dnat_and_snat", "external_ip": "2001:db8::40", "logical_ip": self._ip(dice.choice(ports), 6)}
            )
            self.addresses.append("2001:db8::40")

    def _balancers(self) -> None:
        dice, rows = self._dice, self.document.setdefault("load_balancers", [])
        holders = [*self.document["logical_switches"][: len(self._switches)], *self.document["logical_routers"]]
        for number in range(dice.choice([0, 1, 1, 2, 3])):
            version = dice.choice([4, 4, 4, 6])
            own = "10.96.0." if version == 4 else "fd96::"
            vip = (
                f"192.0.2.{next(self._public)}"
                if version == 4 and STRANGERS[0] in self.addresses and self._some(0.4)
                else f"{own}{number + 1}"
            )
            backends = [
                self._ip(port, version)
                for port in dice.sample([*self._ports], dice.randint(1, min(3, len(self._ports))))
            ]
            row: Row = {"name": f"lb{number}", "protocol": dice.choice(["tcp", "tcp", "udp", "sctp"]), "options": {}}
            if self._some(0.15):
                row["vips"] = {vip: ",".join(backends)}
                del row["protocol"]
            else:
                end = "{}:{}" if version == 4 else "[{}]:{}"
                port = dice.choice([80, 53])
                row["vips"] = {
                    end.format(vip, port): ",".join(
                        end.format(backend, dice.choice([port, 8080])) for backend in backends
                    )
                }
                if self._some(0.3) and version == 4 and row["protocol"] != "sctp":
                    row["ip_port_mappings"] = {
                        backend: f"{self._owner(backend)}:{backend.rpartition('.')[0]}.254" for backend in backends
                    }
                    row["health_checks"] = [{"vip": f"{vip}:{port}"}]
            for option, chance in (("hairpin_snat_ip", 0.1), ("skip_snat", 0.1), ("reject", 0.1)):
                if self._some(chance):
                    row["options"][option] = "169.254.0.9" if option == "hairpin_snat_ip" else "true"
            rows.append(row)
            self.addresses.append(vip)
            for holder in dice.sample(holders, dice.randint(1, len(holders))):
                holder["load_balancer"].append(row["name"])

    def _owner(self, address: str) -> str:
        return next(port for port in self._ports if self._ip(port) == address)

    def _match(self, port: str) -> str:
        """Return a match expression for some packets from or to a port or a port group."""
        dice, other = self._dice, self._dice.choice([*self._ports])
        addresses = [
            f"ip4.{end} == {value}"
            for end in ("src", "dst")
            for value in (self._ip(other), f"10.{dice.choice(self._switches)}.0.0/24", "$some")
        ]
        addresses += [f"ip6.src == {self._ip(other, 6)}", "ip4", "ip6", "ip"]
        protocols = [
            "tcp",
            "udp",
            "sctp",
            "icmp4",
            "icmp",
            "tcp.dst == 80",
            "tcp.dst == {22, 8080}",
            "udp.dst == 53",
            "sctp.dst == 80",
            "tcp.dst >= 80",
            "ip.ttl == 64",
        ]
        parts = [port]
        if self._some(0.7):
            parts.append(dice.choice(addresses))
        if self._some(0.6):
            parts.append(dice.choice(protocols))
        return " && ".join(parts if len(parts) > 1 else [port, "ip"])

    def _acl(self, to: bool, end: str) -> Row:
        dice = self._dice
        row: Row = {"direction": "to-lport" if to else "from-lport", "priority": self._priorities.pop()}
        row["match"] = self._match(f"{'outport' if to else 'inport'} == {end}")
        row["action"] = dice.choice(["drop", "reject", "allow", "allow-related", "allow-related", "allow-stateless"])
        if not to and self._some(0.3):
            row["apply_after_lb"] = True
        if self._release >= _TIERS and self._some(0.2):
            row["tier"] = 1
            row["action"] = dice.choice([row["action"], "pass"])
        return row

    def _rules(self) -> None:
        """Add ACLs to switches and port groups, and policies to the router."""
        dice = self._dice
        ports = [*self._ports]
        self.document["address_sets"] = [
            {"name": "some", "addresses": [self._ip(port) for port in dice.sample(ports, dice.randint(1, len(ports)))]}
        ]
        groups = self.document["port_groups"] = []
        for name in ("one", "two"):
            members = dice.sample(ports, dice.randint(1, len(ports)))
            acls = [self._acl(self._some(0.6), f"@{name}") for _number in range(dice.choice([0, 0, 1, 2, 3]))]
            if acls and self._some(0.5):
                acls.append(
                    {"direction": "to-lport", "priority": 0, "match": f"outport == @{name} && ip", "action": "drop"}
                )
            groups.append({"name": name, "ports": members, "acls": acls})
        for switch in self.document["logical_switches"][: len(self._switches)]:
            own = [row["name"] for row in switch["ports"] if row["name"] in self._ports]
            switch["acls"] += [
                self._acl(self._some(0.6), f'"{dice.choice(own)}"') for _number in range(dice.choice([0, 0, 1, 2]))
            ]
        router = self.document["logical_routers"][0]
        for _number in range(dice.choice([0, 0, 0, 1, 2])):
            row: Row = {
                "priority": self._priorities.pop(),
                "match": self._match("ip").replace("$some", "10.0.0.0/8"),
                "action": dice.choice(["drop", "allow", "reroute"]),
            }
            if row["action"] == "reroute":
                row["match"] = row["match"].replace("ip && ", "ip4 && ", 1)
                row["nexthops"] = [self._ip(dice.choice(ports))]
            router["policies"].append(row)

    def _leases(self) -> None:
        """Let OVN answer DHCP requests in some switches, with routes through a workload or a router of the physical
        network.
        """
        self.document["dhcp_options"] = []
        for number, switch in zip(self._switches, self.document["logical_switches"]):
            if not self._feature(0.4):
                continue
            hop, *others = own = [row for row in switch["ports"] if row["name"] in self._ports]
            router, address = f"10.{number}.0.1", self._ip(hop["name"])
            if self._feature(0.6) and address in hop["addresses"][0].split():
                prefix = self._dice.choice(
                    ["198.51.100.0/24", f"10.{number % len(self._switches) + 1}.0.0/24", "169.254.169.254/32"]
                )
                options = {"router": router, "classless_static_route": f"{{{prefix},{address}, 0.0.0.0/0,{router}}}"}
                routes = {} if ip_address(address) in ip_network(prefix) else {prefix: hop["addresses"][0].split()[0]}
                self._lease(f"10.{number}.0.0/24", others, options if routes else {"router": router}, routes)
                self.addresses += ["169.254.169.254"] * prefix.startswith("169")
            else:
                self._lease(f"10.{number}.0.0/24", own, {"router": router}, {})
        direct = [
            row for switch in self.document["logical_switches"] for row in switch["ports"] if row["name"] == "p-1"
        ]
        if direct and self._feature(0.5):
            self._lease("192.0.2.0/24", direct, {"router": "192.0.2.254"}, {"0.0.0.0/0": UPSTREAM})

    def _lease(self, cidr: str, ports: list[Row], options: Row, routes: dict[str, str]) -> None:
        name = f"leases{len(self.document['dhcp_options'])}"
        server = {"server_id": options["router"], "server_mac": "02:00:00:00:67:01", "lease_time": "3600"}
        self.document["dhcp_options"].append({"name": name, "cidr": cidr, "options": {**server, **options}})
        for port in ports:
            port["dhcpv4_options"] = name
            self._host_routes[port["name"]] = {cidr: "", **routes}

    def _next_hop(self, sender: str, address: str) -> str | None:
        """Return the MAC address to which a route of DHCP leads.

        ovn-trace gets it from here, since it shares the routes of hosts with the sandbox.
        """
        return (
            next(
                (
                    mac
                    for prefix, mac in self._host_routes.get(sender, {}).items()
                    if ip_address(address) in ip_network(prefix)
                ),
                None,
            )
            or None
        )

    def _workloads(self, ports: dict[str, Row]) -> dict[str, list[str]]:
        """Return the IP addresses of the workloads, by port."""
        plain = {name: row["addresses"][0].split()[1:] for name, row in ports.items() if "type" not in row}
        virtual = {name: [row["options"]["virtual-ip"]] for name, row in ports.items() if row.get("type") == "virtual"}
        return plain | virtual

    def requests(self, limit: int) -> list[Request]:
        """Return a sample of the packets from each port to each other port and address, with both IP versions."""
        ports = {row["name"]: row for switch in self.document["logical_switches"] for row in switch["ports"]}
        own = self._workloads(ports)
        hosts = {name: ports[name]["options"].get("virtual-parents", name) for name in own}
        targets = [
            *((name, ip) for name, ips in own.items() for ip in ips),
            *((ip, ip) for ip in dict.fromkeys(self.addresses)),
        ]
        found = []
        for sender in [*own, *(name for name in _SOURCES if name in ports)]:
            for to, address in targets:
                version = ip_address(address).version
                if sender in _SOURCES:
                    more = outside(version, self._dice.choice(_SOURCES[sender]))
                elif any(ip_address(ip).version == version for ip in own[sender]):
                    more = {"destination_mac": self._next_hop(sender, address)}
                else:
                    continue
                # ovn-trace cannot know the MAC addresses of strangers
                is_neighbor = to in STRANGERS and sender == "p-1"
                if hosts.get(to, to) != hosts.get(sender, sender) and to != more.get("source") and not is_neighbor:
                    protocols = self._dice.sample(_PROTOCOLS, 2)
                    found += [
                        Request(sender, to, protocol, destination_port=port, ip_version=version, **more)
                        for protocol, port in protocols
                    ]
        return self._dice.sample(found, min(limit, len(found)))

    def pairs(self, count: int) -> list[tuple[str, str]]:
        """Return some pairs of a sender and a receiver."""
        return [tuple(self._dice.sample([*self._ports], 2)) for _number in range(count if len(self._ports) > 1 else 0)]
