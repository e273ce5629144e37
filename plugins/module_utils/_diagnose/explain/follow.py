# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the packet of a question, and read what the databases know about its path."""

from __future__ import annotations

from dataclasses import replace
from typing import Optional

from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.remotes import Server
from ..._base.ovsdb.schema import Schema
from ..._base.text import FEW
from ..._ovn.graph.ports import Network, Row
from ..._ovn.southbound.chassis import chassis_info
from ..._ovn.southbound.port_reasons import port_results
from ..._ovn.southbound.ports import find_ports
from ..._ovn.southbound.read import GLOBAL, native_rows
from ..._ovn.southbound.scratch import is_scratch_site
from ..._verify.reachability.outcomes import Tools, simulate
from ..._verify.reachability.rule import STOPPED
from ..._verify.trace.causes import UnknownNeighbor
from ..._verify.trace.corrections import STATIC_MACS
from ..._verify.trace.neighbors import STRANGER
from ..._verify.trace.verdict import DELIVERED
from .causes.load_balancers import obstacle
from .ends.network_names import are_of_two_networks
from .path.connection import ConnectionPath, NetworkBorder, PathChassis, PathPort, PhysicalHop, bridged_network
from .path.question import PathQuestion
from .path.receivers import PacketTargets, find_targets
from .path.trace import PacketTrace, PathTracer, trace_of

_ANY_MAC = "02:00:5e:00:53:02"  # stands for that of any next hop
_DISABLED_PORTS = (
    Select("Logical_Switch_Port", (("enabled", "==", False),), ("name",)),
    Select("Logical_Router_Port", (("enabled", "==", False),), ("name",)),
)


def follow_path(tools: Tools, network: Network, question: PathQuestion, only_drops: bool) -> ConnectionPath:
    """Return the path of a packet; with a load balancer, to a backend that can receive it, if there is one.

    :param only_drops: whether a sandbox only verifies packets that the trace drops.
    """
    tracer = PathTracer(tools, network)
    try:
        followed = tracer.follow(question.packet)
    except UnknownNeighbor:
        if not are_of_two_networks(network.northbound, question.packet.sender, question.named):
            raise
        # The sender looks for the receiver in its own subnet, as in the copies of a network.
        question = replace(question, packet=replace(question.packet, destination_mac=STRANGER))
        followed = tracer.follow(question.packet)
    path = _read_path(tools.southbound, network, tracer, question, trace_of(followed))

    broken = {receiver.backend for receiver in path.targets.receivers if receiver.backend and obstacle(path, receiver)}
    usable = _other_backends(path.trace, broken)
    blocked = _blocked_backends(tools, path, usable)
    working = [backend for backend in usable if backend not in blocked]
    if working and path.trace.balancing[0].backend not in working:
        followed = tracer.follow(question.packet, backend=working[0])
        path = _read_path(tools.southbound, network, tracer, question, trace_of(followed))

    to_blocked = {}
    for backend in blocked[:FEW]:
        trace = trace_of(tracer.follow(question.packet, backend=backend))
        to_blocked[backend] = _read_path(tools.southbound, network, tracer, question, trace)

    path = replace(path, trace_to_exit=_trace_to_exit(tools, path), to_blocked_backends=to_blocked)
    if not tools.observe or not _needs_real_packets(path, only_drops):
        return path
    ignored = [*broken, *blocked, None] if working and (broken or blocked) else []
    return replace(path, answer=trace_of(followed, followed.worst(ignored)))


def _other_backends(trace: PacketTrace, broken: set[str]) -> list[str]:
    """Return the backends of the first load balancer that are not broken."""
    if not trace.balancing:
        return []
    return [backend for backend in trace.balancing[0].backends if backend not in broken]


def _blocked_backends(tools: Tools, path: ConnectionPath, backends: list[str]) -> list[str]:
    """Return the backends whose packets a flow stops, unless that applies to all of them."""
    if len(backends) < 2:
        return []
    with tools.tracer() as (network, tracer, _warnings):
        packet = replace(path.question.packet, destination_mac=path.trace.packet.destination_mac)
        outcomes = simulate(network, tracer, packet).outcomes
    stopped = {outcome.backend for outcome in outcomes if outcome.verdict.verdict in STOPPED}
    blocked = [backend for backend in backends if backend in stopped]
    return blocked if len(blocked) < len(backends) else []


def _needs_real_packets(path: ConnectionPath, only_drops: bool) -> bool:
    if any(hop.port for hop in path.targets.via):  # the hosts of a sandbox do not forward packets
        return False
    return not only_drops or path.trace.stopped_by is not None


def _read_path(
    southbound: Client, network: Network, tracer: PathTracer, question: PathQuestion, trace: PacketTrace
) -> ConnectionPath:
    targets = find_targets(southbound, network, trace, question.named)
    ends = _ends(network, trace)
    receivers = list(dict.fromkeys([*ends, *_ports_of(targets)]))
    sender = question.packet.sender
    sender_row = network.port(sender, "from")

    entering_at = _port_at_entrance(network, sender_row, trace, receivers)
    gateways = trace.gateways
    if entering_at and entering_at not in receivers:
        gateways = list(dict.fromkeys([entering_at, *gateways]))

    names = [sender, *gateways, *receivers]
    if sender_row["virtual_parent"]:
        names.append(sender_row["virtual_parent"])
    ports = _read_ports(network, names)
    disabled = _disabled_ports(network)

    entrance = None
    if entering_at:
        entrance = NetworkBorder(sender, ports[sender].options.get("network_name"), ports[entering_at].chassis)
    # the chassis on which the packet enters its last switch
    last_chassis = ports[gateways[-1] if gateways else entering_at or sender].chassis
    exits = _exits(trace, last_chassis)
    chassis = _read_chassis(southbound, ports)

    crossings = []
    if not exits:
        crossings += _hops_to_receivers(southbound, network, last_chassis, [ports[name] for name in receivers])
    if gateways:
        crossings += _hops_to_gateway(network, ports[sender], ports[gateways[0]])

    return ConnectionPath(
        question=question,
        network=network,
        tracer=tracer,
        trace=trace,
        trace_to_exit=trace,
        answer=trace,
        targets=targets,
        ports=ports,
        gateways=[ports[name] for name in gateways],
        ends=ends,
        disabled=disabled,
        entrance=entrance,
        exits=exits,
        crossings=crossings,
        chassis=chassis,
        unmapped=_unmapped(southbound, [*exits, entrance], chassis),
        is_scratch_site=not chassis and is_scratch_site(southbound),
    )


def _ends(network: Network, trace: PacketTrace) -> list[str]:
    """Return the ports of workloads at which the trace ends, or would end if the packet was not dropped."""
    ends = []
    delivery = trace.only_delivery
    if trace.verdict == DELIVERED and delivery and delivery.type == "":  # otherwise it is flooded, or leaves OVN
        ends.append(delivery.port)

    last = trace.decided_by
    if last and last.datapath_type == "switch" and last.outport not in ends:
        port = network.find(last.outport)
        if port and port["type"] == "":
            ends.append(last.outport)
    return ends


def _ports_of(targets: PacketTargets) -> list[str]:
    """Return the ports of the next hops and receivers; a virtual port is followed by its parent."""
    names = []
    for workload in targets.workloads:
        if workload.owner and workload.port:
            names += [workload.owner["logical_port"], workload.port]
    return names


def _port_at_entrance(network: Network, sender: Row, trace: PacketTrace, receivers: list[str]) -> Optional[str]:
    """Return the gateway or receiver whose chassis gets a packet from a physical network; `None` for other packets."""
    if sender["type"] != "localnet":
        return None
    for router_port, addresses in network.routers(sender["datapath"]):
        if any(address.mac == trace.packet.destination_mac for address in addresses):
            name: str = router_port["logical_port"]
            gateway = name if router_port["type"] == "l3gateway" else f"cr-{name}"
            if network.find(gateway):
                return gateway
            break
    # it is on the switch, has a floating IP on its own chassis, or the router port is on all chassis
    return receivers[0] if receivers else None


def _read_ports(network: Network, names: list[str]) -> dict[str, PathPort]:
    """Return some ports in the order of their names."""
    names = list(dict.fromkeys(names))
    bindings, missing = find_ports(network.southbound, names)
    results = {port["logical_port"]: port for port in port_results(bindings, missing, {})}
    return {name: PathPort.from_result(results[name], network.entries(results[name])) for name in names}


def _disabled_ports(network: Network) -> frozenset[str]:
    if network.northbound is None:
        return frozenset()
    switch_ports, router_ports = native_rows(network.northbound, *_DISABLED_PORTS)
    return frozenset(port["name"] for port in switch_ports + router_ports)


def _exits(trace: PacketTrace, chassis: Optional[str]) -> list[NetworkBorder]:
    physical = [delivery for delivery in trace.deliveries if delivery.type == "localnet"]
    return [NetworkBorder(delivery.port, delivery.network, chassis) for delivery in physical]


def _read_chassis(southbound: Client, ports: dict[str, PathPort]) -> dict[str, PathChassis]:
    names = sorted({port.chassis for port in ports.values() if port.chassis})
    return {result["name"]: PathChassis.from_result(result) for result in chassis_info(southbound, names)["chassis"]}


def _unmapped(
    southbound: Client, borders: list[Optional[NetworkBorder]], on_path: dict[str, PathChassis]
) -> frozenset[str]:
    """Return the physical networks that no chassis has. Those outside the path are only read if necessary."""
    networks = {border.network or "" for border in borders if border}
    for chassis in on_path.values():
        networks.difference_update(chassis.bridges)
    if networks:
        for result in chassis_info(southbound)["chassis"]:
            networks.difference_update(result["bridge_mappings"])
    return frozenset(networks - {""})


def _hops_to_receivers(
    southbound: Client, network: Network, start: Optional[str], receivers: list[PathPort]
) -> list[PhysicalHop]:
    """Return where the packet needs a physical network to get to the chassis of a receiver.

    :param start: the chassis on which the packet enters the switch of the receivers.
    """
    hops = []
    for port in receivers:
        if not start or not port.chassis or port.chassis == start or port.type != "":
            continue
        switch = network.port(port.name, "to")["datapath"]
        localnets = [member for member in network.members(switch) if member["type"] == "localnet"]
        if len(localnets) == 1 and not _always_tunnels(southbound):
            hops.append(PhysicalHop(localnets[0], start, port.chassis))
    return hops


def _always_tunnels(southbound: Client) -> bool:
    (settings,) = native_rows(southbound, GLOBAL)
    return bool(settings[0]["options"].get("always_tunnel") == "true")


def _hops_to_gateway(network: Network, sender: PathPort, gateway: PathPort) -> list[PhysicalHop]:
    """Return where the packet needs a physical network to get to the chassis of its first gateway."""
    physical = bridged_network(network, gateway)
    if physical and sender.chassis and gateway.chassis and gateway.chassis != sender.chassis:
        return [PhysicalHop(physical, sender.chassis, gateway.chassis)]
    return []


def _trace_to_exit(tools: Tools, path: ConnectionPath) -> PacketTrace:
    """Return the trace up to the physical network, also if the next hop has not answered yet."""
    waiting = _waiting_port(path.trace) if path.exits else None
    port = path.network.find(waiting) if waiting else None
    if port is None:
        return path.trace

    binding = {
        "logical_port": waiting,
        "ip": path.trace.next_hop,
        "mac": _ANY_MAC,
        "datapath": ["uuid", port["datapath"]],
        "override_dynamic_mac": True,
    }
    tracer = PathTracer(tools._replace(southbound=_WithMacBinding(tools.southbound, binding)), path.network)
    return trace_of(tracer.follow(path.question.packet))


def _waiting_port(trace: PacketTrace) -> Optional[str]:
    """Return the router port at which the trace ends; `None` if it continues.

    Older releases only continue it when the next hop has answered.
    """
    if not trace.own_steps[-1].stage.startswith("lr_in_arp_re"):
        return None
    for step in trace.steps:
        if step.is_generated and step.datapath_type == "router" and step.outport:
            return step.outport
    return None


class _WithMacBinding(Client):
    """The Southbound as if the next hop of a packet had answered the router's request for its MAC address.

    :param binding: the row of Static_MAC_Binding with its answer.
    """

    def __init__(self, southbound: Client, binding: Row) -> None:  # it uses the connection of the other client
        self._southbound = southbound
        self._binding = binding

    @property
    def remote(self) -> Optional[str]:
        """The current server."""
        return self._southbound.remote

    def server(self) -> Server:
        """Return the server of the other client."""
        return self._southbound.server()

    @property
    def schema(self) -> Schema:
        """The schema of the current server."""
        return self._southbound.schema

    def select(self, *selects: Select) -> list[list[Row]]:
        """Run selects in one transaction."""
        results = self._southbound.select(*selects)
        return [[*rows, self._binding] if select == STATIC_MACS else rows for select, rows in zip(selects, results)]
