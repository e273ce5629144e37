# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A guest for each workload of a site, and one for the outside. Each is a network namespace with static addresses.

The test process holds the sockets of all guests, so a guest needs no process. No guest announces its addresses.
"""

from __future__ import annotations

import array
import fcntl
import json
import socket
import struct
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.meaning.connections import HOSTS, OUTSIDE, sources_of
from ansible_collections.northbound.ovn.tests.support.meaning.generator import PORTS, UPSTREAM_ROUTER
from ansible_collections.northbound.ovn.tests.support.meaning.model import Site
from ansible_collections.northbound.ovn.tests.support.meaning.network import Address, Network, Workload

_FAMILIES = {4: socket.AF_INET, 6: socket.AF_INET6}
_KINDS = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}
_SIOCETHTOOL, _ETHTOOL_STXCSUM = 0x8946, 0x17
_SETTINGS = {
    "ipv4/ip_forward": 0,
    "ipv4/conf/all/rp_filter": 0,
    "ipv4/conf/default/rp_filter": 0,
    "ipv4/conf/all/arp_announce": 2,  # a router ignores ARP requests from outside its subnet
    "ipv6/conf/default/accept_ra": 0,
    "ipv6/conf/default/accept_dad": 0,
}


class Interface(NamedTuple):
    """A guest's device, and the Open vSwitch port of the same name. The addresses have prefix lengths."""

    name: str
    mac: str
    addresses: tuple[str, ...]
    bridge: str = "br-int"
    vlan: int | None = None


def _address_command(address: str, device: str) -> str:
    """Without `nodad`, an IPv6 address cannot be bound for a moment, even if the device skips the detection."""
    command = f"address add {address} dev {device}"
    return f"{command} nodad" if ":" in address else command


class Guest:
    """A network namespace that listens on `PORTS` at each of its addresses, with TCP and UDP."""

    def __init__(self, host: IsolatedChassis, channel: socket.socket, name: str, interfaces: list[Interface]) -> None:
        self._host = host
        self._channel = channel
        self.name = name
        self.interfaces = interfaces
        self.listeners: dict[Address, list[socket.socket]] = {}
        self.accepted: list[socket.socket] = []
        settings = "; ".join(f"echo {value} >/proc/sys/net/{key}" for key, value in _SETTINGS.items())
        script = [f"ip netns add {name}", f"nsenter --net=/run/netns/{name} sh -ec '{settings}'"]
        commands = ["link set lo up"]
        for device, mac, addresses, _bridge, _vlan in interfaces:
            script.append(f"ip link add {device} up type veth peer {device} address {mac} netns {name}")
            commands.append(f"link set {device} up")
            commands += [_address_command(address, device) for address in addresses]
        host.run("sh", "-ec", "\n".join(script))
        self.configure(commands)
        for interface in interfaces:
            self._complete_checksums(interface.name)

    def configure(self, commands: Iterable[str]) -> None:
        """Run commands of `ip`."""
        _run_ip(self._host, [self.name], commands)

    def _complete_checksums(self, device: str) -> None:
        """Turn off the offload, which the userspace datapath does not support."""
        request = array.array("I", [_ETHTOOL_STXCSUM, 0])
        with self._socket(4, "udp") as any_socket:
            fcntl.ioctl(any_socket, _SIOCETHTOOL, struct.pack("16sP24x", device.encode(), request.buffer_info()[0]))

    def plug(self) -> None:
        """Connect the interfaces to their bridges."""
        for name, _mac, _addresses, bridge, vlan in self.interfaces:
            tag = [f"tag={vlan}"] if vlan else []
            self._host.ovs.ctl(
                "add-port", bridge, name, *tag, "--", "set", "Interface", name, f"external_ids:iface-id={name}"
            )

    def _socket(self, version: int, protocol: str) -> socket.socket:
        self._channel.send(json.dumps([self.name, _FAMILIES[version], _KINDS[protocol]]).encode())
        _message, (descriptor,), _flags, _address = socket.recv_fds(self._channel, 1, 1)
        return socket.socket(fileno=descriptor)

    def bound_socket(self, address: Address, protocol: str, port: int) -> socket.socket:
        """Return a socket that does not block, and that leaves no state in the guest when it is closed."""
        created = self._socket(address.version, protocol)
        created.set_inheritable(False)
        created.setblocking(False)
        created.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        created.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        created.bind((str(address), port))
        return created

    def listen(self, address: Address) -> None:
        """Open the ports at one of its addresses."""
        streams = [self.bound_socket(address, "tcp", port) for port in PORTS]
        for stream in streams:
            stream.listen(200)
        self.listeners[address] = [*streams, *(self.bound_socket(address, "udp", port) for port in PORTS)]

    def add_address(self, address: Address, device: str) -> None:
        """Add a further address. It is not the source of packets unless a socket is bound to it."""
        self.configure([f"{_address_command(str(address), device)} preferred_lft 0"])
        self.listen(address)

    def remove_address(self, address: Address) -> None:
        """Remove a further address from a workload's guest."""
        for listener in self.listeners.pop(address):
            listener.close()
        self.configure([f"address delete {address}/{address.max_prefixlen} dev {self.name}"])

    def close(self) -> None:
        """Close all sockets."""
        for sockets in (self.accepted, *self.listeners.values()):
            for one in sockets:
                one.close()

    def remove(self) -> None:
        """Shut down a workload's guest."""
        self.close()
        self._host.ovs.ctl("del-port", self.name)
        self._host.run("sh", "-ec", f"ip link delete {self.name}; ip netns delete {self.name}")


class Guests:
    """The guests of a site with one chassis, by the names of their workloads."""

    def __init__(self, host: IsolatedChassis) -> None:
        self._host = host
        self._channel, theirs = socket.socketpair(type=socket.SOCK_SEQPACKET)
        with theirs:
            program = str(Path(__file__).with_name("socket_server.py"))
            self._server = subprocess.Popen([*host.enter, sys.executable, "-I", program], stdin=theirs.fileno())
        self.by_name: dict[str, Guest] = {}
        self._released: list[Address] = []

    def follow(self, site: Site) -> None:
        """Do what the owners of the guests must do after an edit. Guests that it does not concern stay as they are."""
        if OUTSIDE not in self.by_name:
            self._start_outside(site)
        for network in site.networks.values():
            self.by_name[OUTSIDE].configure(_routes_to(network))

        interfaces = {workload.name: [_interface_of(workload)] for workload in site.workloads}
        for name, guest in list(self.by_name.items()):
            if name != OUTSIDE and guest.interfaces != interfaces.get(name):
                self._released += guest.listeners
                self.by_name.pop(name).remove()
        for workload in site.workloads:
            if workload.name not in self.by_name:
                self._start(workload)
            self._update_further_addresses(workload)

    def _start_outside(self, site: Site) -> None:
        """Start the upstream router, which is also the router of the physical subnets, and the external hosts."""
        interfaces = [Interface(OUTSIDE, "02:00:00:00:99:00", UPSTREAM_ROUTER, "br-ex")]
        for network in site.networks.values():
            for subnet in network.subnets.values():
                if subnet.is_physical:
                    addresses = tuple(f"{cidr[1]}/{cidr.prefixlen}" for cidr in subnet.cidrs)
                    mac = f"02:00:00:00:99:{subnet.vlan}"
                    interfaces.append(Interface(f"vlan{subnet.vlan}", mac, addresses, "br-ex", subnet.vlan))
        guest = self.by_name[OUTSIDE] = Guest(self._host, self._channel, OUTSIDE, interfaces)
        for address in HOSTS:
            guest.add_address(address, "lo")
        guest.plug()

    def _start(self, workload: Workload) -> None:
        guest = Guest(self._host, self._channel, workload.name, [_interface_of(workload)])
        self.by_name[workload.name] = guest
        guest.configure(f"route add default via {cidr[1]}" for cidr in workload.subnet.cidrs)
        for address in workload.own.values():
            guest.listen(address)
        guest.plug()

    def _update_further_addresses(self, workload: Workload) -> None:
        guest = self.by_name[workload.name]
        wanted = sources_of(workload)
        for address in list(guest.listeners):
            if address not in wanted:
                guest.remove_address(address)
                self._released.append(address)
        for address in wanted:
            if address not in guest.listeners:
                guest.add_address(address, workload.name)

    def expire_neighbors(self) -> None:
        """Do at once what the timers of the guests would: forget unanswered requests, and addresses that have moved.

        The guests keep the MAC addresses of routers, and OVN's own entries are the module's job.
        """
        commands = ["neighbor flush to all nud incomplete"]
        commands += [f"neighbor flush to {address}" for address in self._released]
        self._released.clear()
        _run_ip(self._host, self.by_name, commands)

    def close(self) -> None:
        """Close all sockets. The namespaces end with their chassis."""
        for guest in self.by_name.values():
            guest.close()
        self._channel.close()
        self._server.wait()


def _run_ip(host: IsolatedChassis, guests: Iterable[str], commands: Iterable[str]) -> None:
    script = 'for guest; do echo "$0" | nsenter --net=/run/netns/$guest ip -batch -; done'
    host.run("sh", "-ec", script, "\n".join(commands), *guests)


def _interface_of(workload: Workload) -> Interface:
    addresses = tuple(f"{workload.own[cidr.version]}/{cidr.prefixlen}" for cidr in workload.subnet.cidrs)
    return Interface(workload.name, workload.mac, addresses)


def _routes_to(network: Network) -> list[str]:
    """Route all internal addresses to a network's router, which must drop what is not meant to be reachable."""
    cidrs = []
    for subnet in network.subnets.values():
        if not subnet.is_physical:
            cidrs += subnet.cidrs
    for workload in network.workloads.values():
        cidrs += workload.routes
    return [f"route replace {cidr} via {network.router[cidr.version]}" for cidr in cidrs]
