# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interface of a workload as libvirt and virt-install take it. Pure.

libvirt only accepts a UUID as `iface-id`. So `profileid` has the name of the port, and the service ovn-libvirt of the
chassis copies it.
"""

from __future__ import annotations

BRIDGE = "br-int"


def interface(port: str, mac: str, mtu: int, userspace: bool) -> dict[str, str]:
    """Return the result `libvirt` of a workload. Names of ports have no characters that need quotes.

    :param mtu: without it, the tap device gets the MTU of br-int, which is the smallest one of its ports.
    :param userspace: a chassis has the userspace datapath, which does not complete the checksums that a guest leaves to
        its host.
    """
    virtual_port = f"<virtualport type='openvswitch'><parameters profileid='{port}'/></virtualport>"
    driver = "<driver><host csum='off'/></driver>" if userspace else ""
    device = f"<mac address='{mac}'/><model type='virtio'/><mtu size='{mtu}'/>"
    options = f"bridge={BRIDGE},mac={mac},model=virtio,mtu.size={mtu},virtualport.type=openvswitch,virtualport.parameters.profileid={port}"
    return {
        "xml": f"<interface type='bridge'><source bridge='{BRIDGE}'/>{device}{virtual_port}{driver}</interface>",
        "virt_install": options + (",xpath1.set=./driver/host/@csum=off" if userspace else ""),
    }
