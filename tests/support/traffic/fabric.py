# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask the module trace and the wire the same question: workloads on two chassis, two gateways, and an outside host."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.frames import mac_bytes
from ansible_collections.northbound.ovn.tests.support.ovn import Chassis, Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_accepting, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import drain, wait_for_flows
from ansible_collections.northbound.ovn.tests.support.traffic.frames import answer, end, ends, packet, vlan_of
from ansible_collections.northbound.ovn.tests.support.traffic.wire import Lines, Wire

WORLD = "world"
Place = tuple[str, Optional[int]]  # an interface, and the VLAN of its packets
Question = dict[str, Any]
# a port, and what it receives: the type of an answer, the addresses of the packet, or "packet" for a request
Answer = set[tuple[str, str]]


class Fabric:
    """A network on several chassis.

    :param plan: the network and its places, as in tests/integration/verify/trace/questions/network.yml.
    """

    def __init__(self, directory: Path, release: str, plan: dict[str, Any]) -> None:
        self.site = Site(directory, release)
        self.lines = Lines(directory)
        self.lines.host(WORLD)
        for number, name in enumerate(plan["chassis"], 1):
            ip = f"192.168.0.{number}"
            chassis = self.site.chassis[name] = Chassis(directory, self.site.sb, name, ip, suites()[release])
            self.lines.connect(chassis.ovs, ip, f"{plan.get('physical_network', 'phys')}:br-phys")
        later = [part["document"] for part in plan["later"] if str(part["since"]) <= release]
        for document in (plan["document"], *later):
            run_accepting("topology", {"remotes": self.site.nb.remotes, "document": document})
        ports: dict[str, Ovsdb] = {
            port: self.site.chassis[name].ovs for name, names in plan["places"].items() for port in names
        }
        for name, names in plan["places"].items():
            for port in names:
                self.site.plug(name, port)
        # A local port is never up, and an older release lacks the ports of the later documents.
        ordinary = {row["name"] for row in self.site.nb.rows("Logical_Switch_Port") if row["type"] == ""}
        self.site.settle_ports(*ordinary.intersection(ports))
        wait_for(
            lambda: all(row["status"] == "offline" for row in self.site.sb.rows("Service_Monitor")),
            "the health checks have failed",
        )
        self.site.settle("hv")
        wait_for(self._tunnels, "the tunnels to the gateways are up")
        self.wire = Wire({**ports, WORLD: self.lines.ovs})
        self._places: dict[str, Place] = {
            **{port: (port, None) for port in ports},
            **{port: (place[0], place[1]) for port, place in plan["behind"].items()},
        }
        self._ports = {place: port for port, place in reversed(self._places.items())}
        self._outside = {mac_bytes(host["source_mac"]) for host in plan["outside"]}
        self.options = {
            "remotes": self.site.sb.remotes,
            "nb_remotes": self.site.nb.remotes,
            "executable": ovn_trace(release),
            "answer_by": "simulation",
        }
        self._mirrors = set(plan["mirrors"])
        self._numbers = iter(range(1, 60000))
        wait_for_flows()
        for host in plan["outside"]:
            if "to" in host:
                self._introduce(**host)
        for port, ip in plan["claims"].items():
            self._claim(port, ip)

    def _introduce(self, source: str, source_mac: str, to: str, vlan: int | None = None) -> None:
        """Let an outside host ask for the address of a router, which then knows it.

        Since OVN 26.09, the switch may answer, so it also announces itself.
        """
        fields = {
            "source": source,
            "source_mac": source_mac,
            "destination_mac": "ff:ff:ff:ff:ff:ff",
            "protocol": "arp",
            "vlan": vlan,
            "ttl": 255,
        }

        def known() -> bool:
            for target in (to, source):
                self.wire.send(WORLD, packet({**fields, "destination": target}, b""))
            drain()
            return any(row["ip"] == source for row in self.site.sb.rows("MAC_Binding"))

        wait_for(known, f"a router knows {source}")

    def _tunnels(self) -> bool:
        """Whether no tunnel that ovn-controller monitors is down."""
        rows = [row for chassis in self.site.chassis.values() for row in chassis.ovs.rows("Interface")]
        return all(["state", "up"] in row["bfd_status"][1] for row in rows if ["enable", "true"] in row["bfd"][1])

    def ask(self, question: Question) -> tuple[dict[str, Any], Answer, Answer]:
        """Return the result of the module, and what it says and the wire shows."""
        wait_for_flows()
        number = next(self._numbers)
        ported = {"source_port": 20000 + number} if "destination_port" in question else {}
        result = run_module("trace_info", {**self.options, **ported, **question}, fails=None)
        if result.get("failed"):
            return result, set(), self._unknown(question, result, number)
        said = self._said(result, question["from"])
        shown = self._send(question["from"], result["packet"], number)
        choices = [choice for entry in result["load_balancing"] for choice in entry["backends"]]
        chosen = next(
            (choice for choice in choices if any(what.endswith(f" > {choice}") for dummy, what in shown)), None
        )
        if chosen and said != shown:  # the datapath chooses any backend
            result = run_module("trace_info", {**self.options, **ported, **question, "backend": chosen})
            said = self._said(result, question["from"])
        return result, said, shown

    def _unknown(self, question: Question, result: dict[str, Any], number: int) -> Answer:
        """Return which ARP answers there are for a destination that, according to the module, no host has."""
        if result.get("failure", {}).get("code") != "not_found":
            raise AssertionError(f"{question}: {result['msg']}")
        host = question if "source_mac" in question else self._host(question["from"])
        fields = {**host, "destination": question["to"], "destination_mac": "ff:ff:ff:ff:ff:ff", "protocol": "arp"}
        return {(port, kind) for port, kind in self._send(question["from"], fields, number) if kind == "arp"}

    def _send(self, sender: str, fields: dict[str, Any], number: int) -> Answer:
        """Send a packet, and return what happens to it."""
        interface, vlan = self._places[sender]
        payload = f"question-{number:05}-".encode() * 2
        data = packet({**fields, "vlan": fields.get("vlan") if vlan is None else vlan}, payload, number)
        mark = data[-20:] if fields["protocol"] in ("arp", "dhcp", "rs") else payload
        before = {port: size for port, size in self.wire.sizes().items() if port not in self._mirrors}
        self.wire.send(interface, data)
        drain()
        return self._shown(sender, mac_bytes(fields["source_mac"]), mark, before)

    def _host(self, port: str) -> dict[str, Any]:
        """Return the addresses of the host at a port, as the fields of a packet."""
        mac, ip = self.site.sb.row("Port_Binding", ["logical_port", "==", port])["mac"].split()[:2]
        return {"source": ip, "source_mac": mac}

    def _claim(self, port: str, ip: str) -> None:
        """Let the host at a port claim an address, as keepalived does."""
        fields = {
            **self._host(port),
            "source": ip,
            "destination": ip,
            "destination_mac": "ff:ff:ff:ff:ff:ff",
            "protocol": "arp",
        }
        self.wire.send(port, packet(fields, b""))
        wait_for(
            lambda: [row for row in self.site.sb.rows("Port_Binding") if row["virtual_parent"] == port],
            f"{port} has {ip}",
        )

    def _said(self, result: dict[str, Any], sender: str) -> Answer:
        """What the module says."""
        limits, fields = " ".join(result["limits"]), result["packet"]
        source, destination = fields["source"], end(fields["destination"], fields["destination_port"])
        for entry in result["nat"]:
            if entry["type"] == "snat":
                source = entry["address"]
            else:
                destination = end(entry["address"], fields["destination_port"])
        for entry in result["load_balancing"]:
            destination = (
                entry["backend"]
                if entry["backend"].count(":") in (1, 8) or "]" in entry["backend"]
                else end(entry["backend"], fields["destination_port"])
            )
        what = "packet" if fields["protocol"] in ("arp", "dhcp", "rs") else f"{source} > {destination}"
        found = {
            (self._name(output["port"]), what)
            for output in result["delivered_to"]
            if output["port"] in self._places or output["port"] not in limits
        }
        if result["verdict"] == "answered":
            return found | {(self._name(sender), result["answer"])}
        if result["verdict"] == "unresolved":  # the request reaches these ports, and not the packet
            return set()
        if result["verdict"] == "rejected":
            return {(self._name(sender), "rejected")}
        return found

    def _name(self, port: str) -> str:
        """Return the first port of several that share a place, such as an external port and the physical network."""
        return self._ports[self._places[port]] if port in self._places else port

    def _shown(self, sender: str, own: bytes, mark: bytes, before: dict[str, int]) -> Answer:
        """What has happened to a packet: where frames with `mark` arrived, and which answers the MAC address `own`
        received.
        """
        found: Answer = set()
        for port, size in before.items():
            for frame in self.wire.seen(port, size):
                name = self._ports.get((port, vlan_of(frame)), f"{port} with VLAN {vlan_of(frame)}")
                kind = answer(frame)
                if kind and frame[:6] == own and name == self._name(sender):
                    found.add((name, kind))
                elif (
                    mark in frame
                    and frame[:6] != bytes(6)
                    and (port != WORLD or frame[0] & 1 or frame[:6] in (*self._outside, own))
                ):
                    # Routers send packets to 00:00:00:00:00:00 while they request the MAC address, and the physical
                    # network floods unknown addresses.
                    found.add((name, "packet" if mark == frame[-20:] else ends(frame)))
        return found

    def stop(self) -> None:
        """Stop all daemons."""
        self.wire.close()
        self.lines.stop()
        self.site.stop()
