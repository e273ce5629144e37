# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the faults of the physical networks and of the workload interfaces of a chassis. Pure."""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterator, Sequence
from enum import Enum

from ..._base.text import few
from ..._ovn.command import Command, on_host, playbook
from ..._ovn.fault import Code, Fault, Stops
from ..ovs.controller_status import LocalStatus, Row, integration_bridge, mappings
from ..ovs.finding import DEPLOY, Results
from ..ovs.interfaces import DEVICE_GONE

_REOPEN = "Let it open the new device."


class Defect(Enum):
    """Why an interface transports no packets. The value is the reason as messages give it."""

    ERROR = "Open vSwitch cannot use it"
    NO_OFPORT = "Open vSwitch cannot use it: it has no ofport"
    REPLACED = "Open vSwitch still reads from a deleted device of this name"
    GONE = DEVICE_GONE
    DOWN = "it is down"
    NO_LINK = "it has no link"


def defect_of(interface: Row) -> Defect | None:
    """Return the defect that must be corrected first, or None if the interface works."""
    if interface["error"]:
        return Defect.ERROR
    if not interface["ofport"] or interface["ofport"] < 0:
        return Defect.NO_OFPORT
    if interface["replaced"]:
        return Defect.REPLACED
    if interface["gone"]:
        return Defect.GONE
    # It is in the network namespace of a container, where Open vSwitch cannot read its state.
    if not interface["mac_in_use"]:
        return None
    if interface["admin_state"] == "down":
        return Defect.DOWN
    if interface["link_state"] == "down":
        return Defect.NO_LINK
    return None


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
            working = [interface["name"] for interface in uplinks if not defect_of(interface)]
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
        defect = defect_of(interface)
        commands: tuple[Command, ...] = ()
        if defect is Defect.ERROR:
            text = f"Open vSwitch cannot use {name}: {interface['error']}."
            remedy = "Correct the interface, or remove it from the bridge."
        elif defect is Defect.REPLACED:
            text = f"{name} was created again, and {defect.value}."
            remedy = _REOPEN
            commands = _reopen(name)
        elif defect is Defect.GONE:
            text = f"Open vSwitch cannot use {name}: {defect.value}."
            remedy = f"If it was renamed, put the new name into ovn_controller_bridge_mappings, and run {DEPLOY}."
        elif defect is Defect.DOWN:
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
        elif all(defect_of(interface) for interface in on_bridge):
            yield from faults_of_workload(port, on_bridge[0])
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


def faults_of_workload(port: str, interface: Row) -> Iterator[Fault]:
    """Yield a fault if the interface of a workload has a defect."""
    defect = defect_of(interface)
    if defect is None:
        return
    name = interface["name"]
    reason = f"{defect.value}: {interface['error']}" if defect is Defect.ERROR else defect.value
    text = f"The interface {name} of {port} does not work: {reason}."
    seen = "Open vSwitch reports this state."
    commands: tuple[Command, ...] = ()
    if defect is Defect.REPLACED:
        seen = "The device has no packet socket."
        remedy = _REOPEN
        commands = _reopen(name)
    elif interface["type"] == "internal" and defect is not Defect.ERROR:
        remedy = (
            "Connect the workload again, for example with its task of northbound.ovn.vif. "
            "A restart of Open vSwitch can take an internal interface out of its namespace."
        )
    elif defect is Defect.DOWN:
        remedy = "Set it up."
        commands = _set_up(name)
    else:
        remedy = f"Check whether the workload runs, and its interface: ip link show {shlex.quote(name)}"
    yield Fault(Code.INTERFACE_DOWN, text, seen, remedy, stops=Stops.SOME, port=port, commands=commands)
