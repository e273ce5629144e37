#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect a workload to a logical switch port."""

from __future__ import annotations

DOCUMENTATION = r"""
module: vif
short_description: Connect workloads to switch ports
version_added: 1.0.0
description:
  - Adds an interface to the integration bridge of a chassis and assigns it to a logical switch port (C(iface-id)).
    ovn-controller then binds the port to this chassis and installs its flows.
  - With O(type=internal), Open vSwitch creates the interface, and the module moves it into a network namespace and
    configures it. With O(type=system), the interface is an existing device, such as the host's end of a veth pair or a
    tap device. With O(type=vhost-user), it is a socket between DPDK and a virtual machine.
  - With the userspace datapath, the host's kernel would also receive the packets of a device of O(type=system),
    bypassing all ACLs. To prevent this, the module adds a C(tc) ingress filter that drops the packets after Open
    vSwitch has read them. O(state=absent) removes the filter. If the host cannot filter, the module refuses to connect
    the device. To connect the host itself, use O(type=internal).
  - The module refuses to connect a port that is running on another chassis, unless the port has the
    C(requested-chassis) option, as in a live migration. If that chassis is down, add V(port_on_other_chassis) to
    O(accept_warnings). Without O(port), this check is skipped if the module cannot read the Southbound.
  - With O(port), the module reads the workload's settings from the Southbound. Without O(port), options that are not
    given stay unchanged.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._warnings
options:
  port:
    description:
      - Name of the logical switch port. The module derives the options that you do not set from this port.
      - O(iface_id), O(name) and, for O(type=internal), O(netns) default to the port name. If the port name is too long
        for an interface or contains special characters, the interface is named C(vif) followed by a hash. With special
        characters, the namespace gets this name too.
      - For O(type=internal), O(mac) and O(addresses) default to the port's addresses. If M(northbound.ovn.network)
        created the port, the prefix lengths, O(gateways) and O(mtu) come from the port's subnet. Otherwise, they are
        derived from the router on the port's switch and from this host's tunnels.
      - If M(northbound.ovn.network) created the port, the module writes the subnet's DNS servers and domain to
        C(/etc/netns/NETNS/resolv.conf), and removes this file with O(state=absent). A file that you created, or that
        belongs to another interface, is left unchanged.
      - In the host's own namespace, the interface gets no default route unless O(gateways) is given. Addresses and
        routes from router advertisements are kept.
      - The task waits up to O(timeout) seconds for the port to appear. In check mode, a missing port causes only a
        warning, since an earlier task may create it.
    type: str
  private_key:
    description:
      - Path of the PEM file with the private key for the Southbound. The module connects to the Southbound to look up
        O(port).
      - If not given, the E(OVN_PRIVATE_KEY) environment variable is used.
      - Unless the private key, certificate and CA certificate are all set, the module uses the files of the
        C(ovn-controller) service.
    type: path
  certificate:
    description: Path of the PEM file with the certificate for O(private_key). If not given, the E(OVN_CERTIFICATE)
      environment variable is used.
    type: path
  ca_cert:
    description: Path of the PEM file with the CA certificate of the Southbound. If not given, the E(OVN_CA_CERT)
      environment variable is used.
    type: path
  db:
    description: Address of the Open vSwitch database on this host.
    type: str
    default: unix:/var/run/openvswitch/db.sock
  timeout:
    description: Timeout for the whole task, in seconds.
    type: int
    default: 30
  name:
    description: Name of the interface, at most 15 characters. Required unless O(port) is given.
    type: str
  iface_id:
    description: Name of the logical switch port. Required unless O(port) is given or O(state=absent).
    type: str
  state:
    description:
      - V(present) adds the interface and configures it.
      - V(absent) removes the interface from the bridge, which also deletes an internal interface. With O(netns), the
        network namespace is removed as well if it contains nothing else.
    type: str
    choices: [present, absent]
    default: present
  type:
    description:
      - V(internal) if Open vSwitch creates the interface, V(system) if it is an existing device.
      - V(vhost-user) if a virtual machine shares its memory with Open vSwitch. This needs DPDK and the userspace
        datapath.
    type: str
    choices: [internal, system, vhost-user]
    default: internal
  socket:
    description: Path of the socket that QEMU creates for O(type=vhost-user). C(ovs-vswitchd) must have permission to
      open it.
    type: path
  bridge:
    description: Integration bridge. The default is the value of C(ovn-bridge), or C(br-int) if it is not set.
    type: str
  external_ids:
    description: Additional keys for C(external_ids) of the interface, such as C(iface-id-ver). They are merged with the
      existing keys; V(null) removes a key.
    type: dict
  netns:
    description: Network namespace of the interface. It is created if it does not exist. An empty string means the
      host's own namespace.
    type: str
  mac:
    description: MAC address of the interface. It must match the logical port's MAC address, unless the port has the
      address V(unknown).
    type: str
  mtu:
    description: MTU of the interface. It must leave room for the tunnel headers in the MTU of the underlay; Geneve
      needs 58 bytes over IPv4.
    type: int
  addresses:
    description: IP addresses of the interface, with prefix lengths. The list replaces the existing addresses.
    type: list
    elements: str
  gateways:
    description: Default gateways to use through the interface, at most one for each IP version.
    type: list
    elements: str
  up:
    description: Whether the interface is up.
    type: bool
    default: true
  wait_installed:
    description: Wait until ovn-controller has installed the flows of the port.
    type: bool
    default: true
seealso:
  - module: northbound.ovn.logical_switch_port
  - module: northbound.ovn.chassis
"""

EXAMPLES = r"""
- name: Connect a workload in the network namespace web-2, with the settings of its port
  northbound.ovn.vif:
    port: web-2

- name: Connect a workload with custom settings
  northbound.ovn.vif:
    name: web-1
    iface_id: web-1
    netns: web-1
    mac: "02:00:00:00:00:01"
    mtu: 1400
    addresses: [10.1.0.11/24]
    gateways: [10.1.0.1]

- name: Connect the tap device of a virtual machine
  northbound.ovn.vif:
    name: tap0
    type: system
    iface_id: db-1

- name: Disconnect the workload and remove its namespace
  northbound.ovn.vif:
    name: web-1
    netns: web-1
    state: absent
"""

RETURN = r"""
row:
  description: The interface after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the interface.
      type: str
    iface_id:
      description: Logical switch port of the interface.
      type: str
    bridge:
      description: Bridge of the interface.
      type: str
    type:
      description: V(internal), V(system) or V(vhost-user).
      type: str
    external_ids:
      description: The interface's C(external_ids) column, including the keys that ovn-controller sets.
      type: dict
    netns:
      description: Network namespace of the interface, empty for the host's own. Missing in check mode if the interface
        does not exist.
      type: str
    mac:
      description: MAC address of the interface.
      type: str
    mtu:
      description: MTU of the interface.
      type: int
    up:
      description: Whether the interface is up.
      type: bool
    addresses:
      description: Global IP addresses of the interface.
      type: list
      elements: str
    gateways:
      description: Default gateways of the interface.
      type: list
      elements: str
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from functools import partial
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.host import LOCAL_SPEC, open_vswitch
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.vif import vif_port
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.vif.devices import Devices
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.vif.vif import KINDS, validate
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.vif.vif_task import VifTask
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import TLS_SPEC, start, tls
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.warning_module import warn

SPEC: dict[str, Any] = {
    **TLS_SPEC,
    **LOCAL_SPEC,
    "port": {"type": "str"},
    "name": {"type": "str"},
    "iface_id": {"type": "str"},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "type": {"type": "str", "choices": [*KINDS], "default": "internal"},
    "socket": {"type": "path"},
    "bridge": {"type": "str"},
    "external_ids": {"type": "dict"},
    "netns": {"type": "str"},
    "mac": {"type": "str"},
    "mtu": {"type": "int"},
    "addresses": {"type": "list", "elements": "str"},
    "gateways": {"type": "list", "elements": "str"},
    "up": {"type": "bool", "default": True},
    "wait_installed": {"type": "bool", "default": True},
}


def main() -> None:
    """Run the module."""
    module = start(
        SPEC, required_one_of=[("name", "port")], required_if=[("state", "present", ["iface_id", "port"], True)]
    )
    devices = Devices(module.run_command, module.get_bin_path, advertised=not module.params["port"])

    def work() -> dict[str, Any]:
        vif = validate(vif_port.with_names(module.params))
        with open_vswitch(module.params) as client:
            task = VifTask(
                client=client,
                devices=devices,
                run=module.run_command,
                params=module.params,
                tls=tls(module.params),
                check_mode=module.check_mode,
                show_warnings=partial(warn, module),
                is_accepted=module.is_accepted,
                gate=module.gate,
            )
            result = task.apply(vif)
        if not module._diff:
            result.pop("diff")
        return result

    guarded(module, work)


if __name__ == "__main__":
    main()
