# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the faults of the physical networks and of the workload interfaces of a chassis. Pure."""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterator, Sequence

from ..._base.errors import few
from ..._ovn.command import Command, on_host, playbook
from ..._ovn.fault import Code, Fault, Stops
from ..ovs.controller_status import LocalStatus, Row, integration_bridge, mappings
from ..ovs.finding import DEPLOY, Results

_REPLACED = "Open vSwitch still reads from a deleted device of this name"
_REOPEN = "Let it open the new device."
_GONE = "the host no longer has a device of this name"


def defect(interface: Row) -> str:
    """Return why an interface transports no packets; empty if it does."""
    if interface["error"] or not interface["ofport"] or interface["ofport"] < 0:
        return f"Open vSwitch cannot use it: {interface['error'] or 'it has no ofport'}"
    if interface["replaced"]:
        return _REPLACED
    # It is in the network namespace of a container, where Open vSwitch cannot read its state.
    if not interface["mac_in_use"]:
        return ""
    if interface["gone"]:
        return _GONE
    if interface["admin_state"] == "down":
        return "it is down"
    if interface["link_state"] == "down":
        return "it has no link"
    return ""


def _reopen(name: str) -> tuple[Command, ...]:
    return tuple(on_host("ovs-vsctl", "set", "Interface", name, f"type={kind}") for kind in ("none", '""'))


def _set_up(name: str) -> tuple[Command, ...]:
    return (on_host("ip", "link", "set", "dev", name, "up"),)


def networks(local: LocalStatus, needed: Collection[str]) -> Results:
    """Check the bridges of all physical networks, and their interfaces.

    If some are needed, the others are only named for their faults.
    """
    bridges = mappings(local.external_ids)
    for network in needed:
        if network not in bridges:
            yield _unmapped(network)
    for network, bridge in bridges.items():
        uplinks = local.uplinks(bridge)
        if bridge not in local.bridges:
            yield _missing_bridge(network, bridge)
        elif uplinks:
            working = [interface["name"] for interface in uplinks if not defect(interface)]
            yield from _faults_of_uplinks(network, bridge, uplinks, working)
            if network in needed or not needed:
                yield from (f"link of {name}" for name in working)
        elif network in needed and not _is_patched(local, bridge):
            yield _no_uplink(network, bridge)


def _is_patched(local: LocalStatus, bridge: str) -> bool:
    """Return whether a patch port that OVN has not created leads to another bridge, which can have the uplink."""
    for interface in local.interfaces:
        is_patch = interface["bridge"] == bridge and interface["type"] == "patch"
        if is_patch and not any(key.startswith("ovn-") for key in interface["port"]):
            return True
    return False


def _unmapped(network: str) -> Fault:
    text = f'The physical network "{network}" has no bridge.'
    seen = "ovn-bridge-mappings does not have it."
    remedy = f"Add it to ovn_controller_bridge_mappings of this host, and run {DEPLOY}."
    return Fault(Code.NO_BRIDGE, text, seen, remedy, stops=Stops.SOME, network=network)


def _missing_bridge(network: str, bridge: str) -> Fault:
    text = f"ovn-bridge-mappings: bridge {bridge} does not exist."
    seen = f'The physical network "{network}" needs it.'
    remedy = "Create it with a deployment, or remove it from the mapping."
    return Fault(Code.NO_BRIDGE, text, seen, remedy, stops=Stops.SOME, network=network, commands=(playbook("deploy"),))


def _no_uplink(network: str, bridge: str) -> Fault:
    text = f'Bridge {bridge} of the physical network "{network}" has no interface.'
    seen = "It has only internal ports and patch ports, so packets reach only this host."
    remedy = f"Name the interface in ovn_controller_bridge_mappings if it is not there, and run {DEPLOY}."
    return Fault(Code.NO_UPLINK, text, seen, remedy, stops=Stops.SOME, network=network)


def _faults_of_uplinks(network: str, bridge: str, uplinks: Sequence[Row], working: Sequence[str]) -> Iterator[Fault]:
    """Yield the interfaces that are broken on this host. If none is, and none works, yield the missing links.

    :param working: the names of the interfaces that transport packets.
    """
    if working:
        code = Code.SPARE_DOWN
        seen = f'The physical network "{network}" still has {few(working)}.'
    else:
        code = Code.UPLINK_DOWN
        seen = f'The physical network "{network}" has no working interface.'
    is_any_broken = False
    for interface in uplinks:
        name = interface["name"]
        commands: tuple[Command, ...] = ()
        if interface["error"]:
            text = f"Open vSwitch cannot use {name}: {interface['error']}."
            remedy = "Correct the interface, or remove it from the bridge."
        elif interface["replaced"]:
            text = f"{name} was created again, and {_REPLACED}."
            remedy = _REOPEN
            commands = _reopen(name)
        elif interface["gone"]:
            text = f"Open vSwitch cannot use {name}: {_GONE}."
            remedy = f"If it was renamed, put the new name into ovn_controller_bridge_mappings, and run {DEPLOY}."
        elif interface["admin_state"] == "down":
            text = f"{name} is down."
            remedy = "Set it up."
            commands = _set_up(name)
        else:
            continue
        is_any_broken = True
        yield Fault(
            code, f"Bridge {bridge}: {text}", seen, remedy, stops=Stops.SOME, network=network, commands=commands
        )
    unplugged = sorted(interface["name"] for interface in uplinks if interface["link_state"] == "down")
    if unplugged and not working and not is_any_broken:
        text = f"{few(unplugged)} {'has' if len(unplugged) == 1 else 'have'} no link."
        remedy = "Check its cable and the switch port."
        yield Fault(Code.NO_LINK, text, seen, remedy, stops=Stops.SOME, network=network)


def workloads(local: LocalStatus, needed: Collection[str]) -> Results:
    """Check the interfaces of these logical ports."""
    bridge = integration_bridge(local.external_ids)
    for port in needed:
        interfaces = [interface for interface in local.interfaces if interface["external_ids"].get("iface-id") == port]
        on_bridge = [interface for interface in interfaces if interface["bridge"] == bridge]
        if not interfaces:
            yield _no_interface(port)
        elif not on_bridge:
            yield _on_another_bridge(port, interfaces[0], bridge)
        elif all(defect(interface) for interface in on_bridge):
            yield interface_down(port, on_bridge[0])
        else:
            yield f"interface of {port}"


def _no_interface(port: str) -> Fault:
    text = f"The port {port} has no interface."
    seen = f"No Open vSwitch interface has external_ids:iface-id={port}."
    remedy = "Start the workload, or correct its iface-id."
    return Fault(Code.NO_INTERFACE, text, seen, remedy, stops=Stops.SOME, port=port)


def _on_another_bridge(port: str, interface: Row, wanted: str) -> Fault:
    text = f"The interface {interface['name']} of {port} is not on {wanted}."
    seen = f"Open vSwitch has it on the bridge {interface['bridge']}."
    return Fault(Code.NO_INTERFACE, text, seen, f"Connect the workload to {wanted}.", stops=Stops.SOME, port=port)


def interface_down(port: str, interface: Row) -> Fault:
    """Return the fault of a workload whose interface has a `defect`."""
    name = interface["name"]
    text = f"The interface {name} of {port} does not work: {defect(interface)}."
    seen = "Open vSwitch reports this state."
    commands: tuple[Command, ...] = ()
    if interface["replaced"]:
        seen = "The device has no packet socket."
        remedy = _REOPEN
        commands = _reopen(name)
    elif interface["type"] == "internal" and not interface["error"]:
        remedy = (
            "Connect the workload again, for example with its task of northbound.ovn.vif. "
            "A restart of Open vSwitch can take an internal interface out of its namespace."
        )
    elif interface["admin_state"] == "down" and not interface["error"] and not interface["gone"]:
        remedy = "Set it up."
        commands = _set_up(name)
    else:
        remedy = f"Check whether the workload runs, and its interface: ip link show {shlex.quote(name)}"
    return Fault(Code.INTERFACE_DOWN, text, seen, remedy, stops=Stops.SOME, port=port, commands=commands)
