# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the links of workloads: which are up, and which are down although OVN has connected them."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import NamedTuple

from ..._base.program.run import Run
from ..._ovn.command import on_host
from ..._ovn.fault import Code, Fault, Stops
from ..ovs.controller_status import LocalStatus, Row, integration_bridge, is_installed
from . import interface_findings


class _NamespaceDevice(NamedTuple):
    namespace: str
    is_up: bool


def check(run: Run, local: LocalStatus) -> Iterator[Fault]:
    """Yield a fault for each connected workload whose link is down. That can be intended."""
    connected = [interface for interface in local.workloads if is_installed(interface)]
    devices = _devices_in_namespaces(run) if any(map(_has_left_the_host, connected)) else {}
    for interface in connected:
        port = interface["external_ids"]["iface-id"]
        if _has_left_the_host(interface):
            namesakes = devices.get(interface["name"], [])
            if len(namesakes) == 1 and not namesakes[0].is_up:
                yield _down_in_namespace(port, interface["name"], namesakes[0].namespace)
        else:
            yield from interface_findings.faults_of_workload(port, interface)


def running_ports(run: Run, local: LocalStatus) -> list[str]:
    """Return the logical ports whose interface on the integration bridge is known to be up.

    A workload that has ended leaves an interface without a device or a link. libvirt sets iface-id on any bridge.
    """
    bridge = integration_bridge(local.external_ids)
    interfaces = [interface for interface in local.workloads if interface["bridge"] == bridge]
    devices = _devices_in_namespaces(run) if any(map(_has_left_the_host, interfaces)) else {}
    ports = set()
    for interface in interfaces:
        if _has_left_the_host(interface):
            is_up = any(device.is_up for device in devices.get(interface["name"], ()))
        else:
            is_up = interface["link_state"] == "up"
        if is_up and not interface_findings.defect_of(interface):
            ports.add(interface["external_ids"]["iface-id"])
    return sorted(ports - {""})


def _has_left_the_host(interface: Row) -> bool:
    """Return whether the device is in another namespace. Open vSwitch then calls it down, whatever its state."""
    return interface["type"] == "internal" and not interface["mac_in_use"]


def _devices_in_namespaces(run: Run) -> dict[str, list[_NamespaceDevice]]:
    """Return the devices of all named network namespaces, by name."""
    devices: dict[str, list[_NamespaceDevice]] = {}
    for namespace in _list(run, "netns", "list"):
        for link in _list(run, "-netns", namespace["name"], "link", "show"):
            devices.setdefault(link["ifname"], []).append(_NamespaceDevice(namespace["name"], "UP" in link["flags"]))
    return devices


def _list(run: Run, *arguments: str) -> list[Row]:
    code, output, _error = run(["ip", "-json", *arguments])
    if code:  # a namespace can be deleted at any time
        return []
    return list(json.loads(output.strip() or "[]"))


def _down_in_namespace(port: str, name: str, namespace: str) -> Fault:
    text = f"The interface {name} of {port} does not work: it is down."
    seen = f"It is in the network namespace {namespace}."
    command = on_host("ip", "-netns", namespace, "link", "set", "dev", name, "up")
    remedy = "Set it up. It has lost its routes, which its task of northbound.ovn.vif or its DHCP client restores."
    return Fault(Code.INTERFACE_DOWN, text, seen, remedy, stops=Stops.SOME, port=port, commands=(command,))
