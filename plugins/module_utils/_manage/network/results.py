# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The results of the module `network`: the addresses that it has chosen, and the interfaces for libvirt. Pure."""

from __future__ import annotations

from typing import Any

from .allocation.allocate import UPLINK, Allocation
from .definition.model import DesiredNetwork, Workload
from .generate.compile import SiteFacts, mtu_of

_BRIDGE = "br-int"


def network_results(
    network: DesiredNetwork, allocation: Allocation, site: SiteFacts, document: dict[str, Any], userspace: bool
) -> dict[str, Any]:
    """Return the results.

    :param userspace: a chassis has the userspace datapath.
    """
    results: dict[str, Any] = {"workloads": {}, "load_balancers": {}}
    for name, workload in network.workloads.items():
        results["workloads"][name] = _workload(workload, allocation, site, userspace)
    for balancer in network.balancers:
        if not balancer.is_forward:
            results["load_balancers"][balancer.name] = _first_and_all(allocation.of_balancer(balancer))
    if network.uplink:
        results["uplink"] = {**_first_and_all(allocation.addresses[UPLINK]), "chassis": site.gateways}
    results["addresses"] = allocation.saved()
    results["document"] = document
    return results


def _workload(workload: Workload, allocation: Allocation, site: SiteFacts, userspace: bool) -> dict[str, Any]:
    mac = allocation.macs[workload.name]
    floating = allocation.addresses.get(("floating_ips", workload.name), [])
    return {
        "port": workload.port,
        "mac": mac,
        "addresses": allocation.addresses["workloads", workload.name],
        "floating_ip": floating[0] if floating else None,
        "floating_ips": floating,
        "libvirt": _libvirt_interface(workload.port, mac, mtu_of(workload.subnet, site), userspace),
    }


def _first_and_all(addresses: list[str]) -> dict[str, Any]:
    return {"address": addresses[0], "addresses": addresses}


def _libvirt_interface(port: str, mac: str, mtu: int, userspace: bool) -> dict[str, str]:
    """Return an interface as libvirt and virt-install take it. Names of ports have no characters that need quotes.

    libvirt only accepts a UUID as `iface-id`. So `profileid` has the name of the port, and the service ovn-libvirt of
    the chassis copies it.

    :param mtu: without it, the tap device gets the MTU of br-int, which is the smallest one of its ports.
    """
    elements = (
        f"<source bridge='{_BRIDGE}'/><mac address='{mac}'/><model type='virtio'/><mtu size='{mtu}'/>"
        f"<virtualport type='openvswitch'><parameters profileid='{port}'/></virtualport>"
    )
    options = (
        f"bridge={_BRIDGE},mac={mac},model=virtio,mtu.size={mtu},"
        f"virtualport.type=openvswitch,virtualport.parameters.profileid={port}"
    )
    if userspace:  # this datapath does not complete the checksums that a guest leaves to its host
        elements += "<driver><host csum='off'/></driver>"
        options += ",xpath1.set=./driver/host/@csum=off"
    return {"xml": f"<interface type='bridge'>{elements}</interface>", "virt_install": options}
