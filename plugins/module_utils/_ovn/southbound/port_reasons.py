# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Explain why a port is not bound or not up, with the remedy.

The rules are those of ovn-controller; see `chassis` and `requested-chassis` of Port_Binding in ovn-sb(5).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Callable, Optional

from .ports import NEVER_BOUND, BindingRows, is_down, is_reserved, kind, parent_names
from .read import Row, items

MISSING = (
    "The Southbound has no port of this name. Check the spelling (the gateway of a router port is named cr-NAME), "
    "and whether ovn-northd has processed the port: ovn-appctl -t ovn-northd status, or northbound.ovn.sync."
)


def port_results(view: BindingRows, missing: list[str], unconnected: Mapping[str, str]) -> list[Row]:
    """Return the ports in the format of the module's result, followed by those that do not exist.

    :param unconnected: the reasons why ports connect nothing.
    """
    results = [_result(port, view, unconnected.get(port["logical_port"], "")) for port in view.ports]
    return results + [_missing(name) for name in missing]


def _result(port: Row, view: BindingRows, unconnected: str) -> Row:
    datapath = view.datapath(port)
    group = view.groups.get(port["ha_chassis_group"] or "")
    return {
        "logical_port": port["logical_port"],
        "exists": True,
        "type": port["type"],
        "datapath": datapath.name,
        "datapath_type": datapath.kind,
        "bindable": port["type"] not in NEVER_BOUND,
        "chassis": view.name(port["chassis"]),
        "additional_chassis": sorted(name for uuid in port.get("additional_chassis", ()) if (name := view.name(uuid))),
        "requested_chassis": items(port["options"].get("requested-chassis")),
        "up": port["up"],
        "tunnel_key": port["tunnel_key"],
        "mac": port["mac"],
        "nat_addresses": port["nat_addresses"],
        "ha_chassis_group": group["name"] if group else None,
        "ha_chassis": [_candidate(entry, port) for entry in view.candidates(port)],
        "parent_port": port["parent_port"],
        "mirror_port": port.get("mirror_port"),
        "virtual_parent": port["virtual_parent"],
        "tag": port["tag"],
        "options": port["options"],
        "external_ids": port["external_ids"],
        "reasons": [unconnected] if unconnected else reasons(port, view),
    }


def _candidate(entry: Row, port: Row) -> Row:
    exists = bool(entry["chassis"])
    return {
        "name": entry["name"],
        "priority": entry["priority"],
        "exists": exists,
        "active": exists and entry["chassis"] == port["chassis"],
    }


def _missing(name: str) -> Row:
    return {
        "type": None,
        "datapath": None,
        "datapath_type": None,
        "bindable": None,
        "chassis": None,
        "up": None,
        "tunnel_key": None,
        "ha_chassis_group": None,
        "parent_port": None,
        "mirror_port": None,
        "virtual_parent": None,
        "tag": None,
        "additional_chassis": [],
        "requested_chassis": [],
        "mac": [],
        "nat_addresses": [],
        "ha_chassis": [],
        "options": {},
        "external_ids": {},
        "logical_port": name,
        "exists": False,
        "reasons": [MISSING],
    }


def reasons(port: Row, view: BindingRows) -> list[str]:
    """Return the reasons why the port is not bound or not up; empty if it is both."""
    if port["type"] in NEVER_BOUND:
        return [_never(port)]
    texts = []
    if not port["chassis"]:
        texts.append(UNBOUND.get(kind(port), _unknown)(port, view))
    else:
        if is_down(port):
            texts.append(_down(port, view))
        texts += _wrong_chassis(port, view)
    return texts + _additional(port, view)


def _never(port: Row) -> str:
    network = port["options"].get("network_name") or "(options:network_name is not set)"
    where = {
        "patch": "it connects two datapaths on every chassis that has one of them",
        "localnet": f"it exists on every chassis whose ovn-bridge-mappings contain the network {network}",
        "localport": (
            f"it exists on every chassis that has an interface with external_ids:iface-id={port['logical_port']}"
        ),
    }
    return f"A port of type {port['type']} is never bound and never reported as up: {where[port['type']]}."


def _sync_state(chassis: Optional[str], view: BindingRows) -> str:
    if not view.progress.lag(chassis):
        return ""
    reached = view.progress.reported[chassis or ""]["nb_cfg"]
    return f" (its ovn-controller is not up to date: nb_cfg {reached} of {view.progress.nb_cfg})"


def _interface(port: Row) -> str:
    ver = port["options"].get("iface-id-ver")
    return f"external_ids:iface-id={port['logical_port']}" + (f" and external_ids:iface-id-ver={ver}" if ver else "")


def _vif(port: Row, view: BindingRows) -> str:
    if is_reserved(port):
        return (
            "It is reserved in OpenStack, and no server uses it: neutron:device_id is empty. This is not a fault; "
            "to use it, attach it to a server."
        )
    wanted = items(port["options"].get("requested-chassis"))
    if wanted:
        return _requested(port, wanted[0], view)
    if not view.chassis:
        return (
            "The Southbound has no chassis: set ovn-remote, "
            "ovn-encap-type and ovn-encap-ip on the hypervisors (northbound.ovn.chassis)."
        )
    late_note = ""
    if view.late:
        late_note = (
            f" {view.late} of {len(view.chassis)} chassis are not up to date and may not know the port yet "
            "(northbound.ovn.chassis_info)."
        )
    return (
        f"No chassis has claimed it: no OVS interface on an integration bridge has {_interface(port)}. "
        f"Connect the workload (northbound.ovn.vif), and check that its interface has an ofport.{late_note}"
    )


def _requested(port: Row, wanted: str, view: BindingRows) -> str:
    chassis = view.requested(wanted)
    if chassis is None:
        return (
            f"options:requested-chassis names {wanted}, but the Southbound has no chassis with this name or hostname: "
            "start ovn-controller there, or correct the option. Only the chassis in this option can claim the port."
        )
    return (
        f"options:requested-chassis assigns it to {wanted}, which has not claimed "
        f"it{_sync_state(chassis['_uuid'], view)}: an OVS interface on its integration bridge must have "
        f"{_interface(port)} and an ofport. Only the chassis in this option can claim the port."
    )


def _child(port: Row, view: BindingRows) -> str:
    """Explain a container's port or the receiver port of a mirror, which is bound through its parent."""
    names = parent_names(port)
    name = names[0] if names else ""
    parent = view.parents.get(name)
    if parent is None:
        return (
            f"Its parent {name} does not exist in the Southbound: create that port, or correct the name of the parent."
        )
    if kind(parent) != "vif":
        return (
            f"Its parent {name} is of type {kind(parent)}: "
            "only the port of a virtual machine's interface can be a parent."
        )
    if not parent["chassis"]:
        return (
            f"Its parent {name} is not bound to a chassis, and the port is bound together with its parent: "
            f"see the reasons of {name}."
        )
    wanted = items(port["options"].get("requested-chassis"))
    if wanted and view.requested(wanted[0]) is not view.chassis.get(parent["chassis"]):
        return (
            f"Its parent {name} is bound to {view.name(parent['chassis'])}, but options:requested-chassis assigns the "
            f"port to {wanted[0]}: remove the option, since the port is always on the chassis of its parent."
        )
    return (
        f"Its parent {name} is bound to {view.name(parent['chassis'])}, whose ovn-controller has not claimed the port"
        f"{_sync_state(parent['chassis'], view)}: check ovn-controller.log there."
    )


def _virtual(port: Row, view: BindingRows) -> str:
    ip = port["options"].get("virtual-ip", "its address")
    names = items(port["options"].get("virtual-parents"))
    if not names:
        return (
            "No virtual parent can announce its address: options:virtual-parents is empty. "
            "List the ports that may hold the address."
        )
    states = [f"{name} {_state_of_parent(name, view)}" for name in names]
    return (
        f"No virtual parent has announced {ip} yet: {', '.join(states)}. The workload that holds the"
        " address must send a gratuitous ARP, as keepalived does when it takes over an address."
    )


def _state_of_parent(name: str, view: BindingRows) -> str:
    parent = view.parents.get(name)
    if parent is None:
        return "does not exist in the Southbound"
    chassis = view.name(parent["chassis"])
    return f"is bound to {chassis}" if chassis else "is not bound"


def _pinned(option: str, remedy: str) -> Callable[[Row, BindingRows], str]:
    """Return the function that explains ports whose chassis is set in an option."""

    def reason(port: Row, view: BindingRows) -> str:
        name = port["options"].get(option, "")
        if not name:
            return f"options:{option} is not set: {remedy}."
        chassis = view.by_name.get(name)  # this option does not accept a hostname
        if chassis is None:
            return (
                f"options:{option} names {name}, but the Southbound has no chassis with this name: "
                f"start ovn-controller there, or {remedy}."
            )
        state = _sync_state(chassis["_uuid"], view)
        return (
            f"options:{option} names {name}, whose ovn-controller has not claimed the port{state}: "
            "check ovn-controller.log there."
        )

    return reason


def _vtep(port: Row, view: BindingRows) -> str:
    device = port["options"].get("vtep-physical-switch", "")
    switch = port["options"].get("vtep-logical-switch", "")
    chassis = view.by_name.get(device)
    if chassis is None:
        return (
            f"options:vtep-physical-switch names {device or 'nothing'}, but the Southbound has no chassis with this "
            "name: start ovn-controller-vtep for that device, or correct the option."
        )
    if switch not in chassis["vtep_logical_switches"]:
        return (
            f"The device {device} has no logical switch {switch or '(options:vtep-logical-switch is not set)'}: "
            "create it in its hardware_vtep database, or correct options:vtep-logical-switch."
        )
    return f"ovn-controller-vtep of {device} has not claimed it: check its log."


def _ha(port: Row, view: BindingRows) -> str:
    """Explain a gateway or an external port, which the running chassis with the highest priority in a group claims."""
    group = view.groups.get(port["ha_chassis_group"] or "")
    if group is None:
        if port["type"] == "chassisredirect":
            return "It has no HA chassis group: set gateway_chassis or ha_chassis_group of the logical router port."
        return "It has no HA chassis group: set ha_chassis_group of the logical switch port."
    entries = view.candidates(port)
    if not entries:
        return f"Its HA chassis group {group['name']} is empty: add chassis to it."
    names = ", ".join(f"{entry['name']} (priority {entry['priority']})" for entry in entries)
    existing = [entry for entry in entries if entry["chassis"]]
    if not existing:
        return (
            f"No chassis of the group {group['name']} exists in the Southbound: {names}. Start ovn-controller there, "
            "or add existing chassis."
        )
    states = ", ".join(
        f"{entry['name']} (priority {entry['priority']}){_sync_state(entry['chassis'], view)}" for entry in existing
    )
    return (
        f"No chassis of the group {group['name']} has claimed it: {states}. Check ovn-controller.log there, "
        "and BFD on the tunnels between these chassis."
    )


def _remote(port: Row, view: BindingRows) -> str:
    return (
        "A port of type remote belongs to another availability zone, and ovn-ic binds it: check ovn-ic, "
        "and the port's chassis there."
    )


def _unknown(port: Row, view: BindingRows) -> str:
    return f"No chassis has claimed it, and this collection does not know the type {port['type']}: see ovn-sb(5)."


UNBOUND: dict[str, Callable[[Row, BindingRows], str]] = {
    "vif": _vif,
    "container": _child,
    "mirror": _child,
    "virtual": _virtual,
    "l3gateway": _pinned("l3gateway-chassis", "set options:chassis of the logical router to one that exists"),
    "l2gateway": _pinned("l2gateway-chassis", "set it to a chassis that exists"),
    "vtep": _vtep,
    "chassisredirect": _ha,
    "external": _ha,
    "remote": _remote,
}


def _down(port: Row, view: BindingRows) -> str:
    name = view.name(port["chassis"])
    return (
        f"{name} has claimed it, but has not reported that its flows are "
        f"installed{_sync_state(port['chassis'], view)}: wait a moment, "
        "then check ovn-controller.log and ovs-vswitchd there."
    )


def _wrong_chassis(port: Row, view: BindingRows) -> list[str]:
    """Explain a port that is bound to another chassis than the requested one."""
    wanted = items(port["options"].get("requested-chassis"))
    if kind(port) != "vif" or not wanted:
        return []
    chassis = view.requested(wanted[0])
    if chassis and chassis["_uuid"] == port["chassis"]:
        return []
    state = "has not claimed it" if chassis else "does not exist in the Southbound"
    return [
        f"It is bound to {view.name(port['chassis'])}, which has not released it{_sync_state(port['chassis'], view)};"
        f" options:requested-chassis assigns it to {wanted[0]}, which {state}."
    ]


def _additional(port: Row, view: BindingRows) -> list[str]:
    """Explain missing additional chassis, which a port has during a live migration."""
    if kind(port) != "vif":
        return []
    texts = []
    for name in items(port["options"].get("requested-chassis"))[1:]:  # the first is the main chassis
        chassis = view.requested(name)
        if chassis is None:
            texts.append(
                f"options:requested-chassis also names {name}, "
                "but the Southbound has no chassis with this name or hostname."
            )
        elif chassis["_uuid"] not in port.get("additional_chassis", ()):
            texts.append(
                f"options:requested-chassis also assigns it to {name}, which has not claimed "
                f"it{_sync_state(chassis['_uuid'], view)}: an OVS interface there must have {_interface(port)}."
            )
    return texts
