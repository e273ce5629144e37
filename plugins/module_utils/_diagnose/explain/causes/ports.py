# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ports and gateways on the path that are disabled, unbound or down."""

from __future__ import annotations

from collections.abc import Iterator

from ...._ovn.fault import Code, Fault
from ..ends.errors import CLAIM_VIRTUAL_ADDRESS
from ..path.connection import ConnectionPath, PathPort
from ..path.repairs import enable
from .physical import redirection_lacks_mapping


def sender_is_down(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the faults of the sender's port."""
    yield from _faults_of_port(path, path.sender)


def receiver_is_down(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the faults of the ports that receive the packet."""
    for port in path.receiving_ports:
        yield from _faults_of_port(path, port)


def gateway_is_unusable(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the gateways that no chassis has, or that a workload's chassis cannot reach."""
    for gateway in path.gateways:
        if not gateway.chassis and not path.is_scratch_site:
            text = f"No chassis has the gateway {gateway.name}."
            yield Fault(Code.GATEWAY_UNBOUND, text, " ".join(gateway.reasons), _how_to_bind_gateway(gateway))
        yield from redirection_lacks_mapping(path, gateway)


def _faults_of_port(path: ConnectionPath, port: PathPort) -> Iterator[Fault]:
    if port.name in path.disabled:
        yield Fault(
            Code.PORT_DISABLED,
            f"The port {port.name} is disabled.",
            "Its column enabled is false in the Northbound.",
            "If it should be in use, set enabled to true with northbound.ovn.logical_switch_port.",
            commands=enable("Logical_Switch_Port", port.name),
        )
    if not port.is_bindable or port.is_up or path.is_scratch_site:
        return

    seen = " ".join(port.reasons)
    if port.chassis:
        remedy = f"Check ovn-controller and ovs-vswitchd on {port.chassis}."
        yield Fault(Code.PORT_DOWN, f"The port {port.name} is not up on {port.chassis}.", seen, remedy, port.chassis)
    else:
        text = f"The port {port.name} is bound to no chassis."
        yield Fault(Code.PORT_UNBOUND, text, seen, _how_to_bind(port), port=port.name)


def _how_to_bind(port: PathPort) -> str:
    if port.type == "virtual":
        return CLAIM_VIRTUAL_ADDRESS
    if port.parent_port:
        return f"Check its parent {port.parent_port} with northbound.ovn.port_binding_info."
    if port.type:
        return "Check its chassis with northbound.ovn.port_binding_info."

    remedy = (
        f"Check that the workload runs, and that its interface has external_ids:iface-id={port.name} on "
        "the integration bridge"
    )
    if port.requested_chassis:
        remedy += f" on {port.requested_chassis[0]}, or correct options:requested-chassis"
    return f"{remedy}."


def _how_to_bind_gateway(gateway: PathPort) -> str:
    if gateway.type == "l3gateway":
        return "Check options:chassis of the router, and ovn-controller on that chassis."
    if gateway.ha_chassis:
        return f"Check ovn-controller and the tunnels of {', '.join(gateway.ha_chassis)}."
    if gateway.missing_ha_chassis:
        return f"Start ovn-controller on {' or '.join(gateway.missing_ha_chassis)}, or correct the name."
    return "Add chassis to gateway_chassis of the router port."
