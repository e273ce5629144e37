#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show chassis and their sync state."""

from __future__ import annotations

DOCUMENTATION = r"""
module: chassis_info
short_description: Show chassis and their sync state
version_added: 1.0.0
description:
  - Reads all chassis with their tunnels, bridge mappings, gateway ports and sync state, in one consistent view.
  - The Southbound does not contain the OVN release of a chassis. RV(chassis[].features) lists the features that its
    C(ovn-controller) reports.
  - The module reads only the port bindings of gateway ports, and takes a fraction of a second with 1000 chassis and
    100,000 ports.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.sb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.sb
options:
  names:
    description:
      - Names of the chassis to read, which are the C(system-id) of the hosts. By default, all chassis are read.
      - A name that the Southbound does not contain is not an error. RV(missing) lists it.
    type: list
    elements: str
  count_ports:
    description:
      - Whether to count the ports that are bound to each chassis.
      - This reads the port bindings, which takes about a second more for 100,000 ports. Counting is fast if O(names)
        lists only a few chassis.
    type: bool
    default: false
seealso:
  - module: northbound.ovn.controller_info
    description: Shows the state of ovn-controller on its own host.
  - module: northbound.ovn.port_binding_info
  - name: ovn-sb(5)
    description: All tables and columns.
    link: https://www.ovn.org/support/dist-docs/ovn-sb.5.html
"""

EXAMPLES = r"""
- name: Read all chassis
  northbound.ovn.chassis_info:
  register: southbound

- name: Show the chassis that are not up to date
  ansible.builtin.debug:
    msg: "{{ item.name }} ({{ item.hostname }}) is {{ item.lag }} behind"
  loop: "{{ southbound.chassis | selectattr('late') }}"
  loop_control:
    label: "{{ item.name }}"

- name: Read one chassis and count its ports
  northbound.ovn.chassis_info:
    names: [hv1]
    count_ports: true
  register: before

- name: Check that the chassis hosts no active gateway port
  ansible.builtin.assert:
    that: before.chassis | map(attribute='gateway_ports') | flatten | selectattr('active') | length == 0
"""

RETURN = r"""
chassis:
  description: The chassis, sorted by name.
  returned: success
  type: list
  elements: dict
  contains:
    name:
      description: Name of the chassis.
      type: str
      sample: hv1
    uuid:
      description: UUID of the row.
      type: str
    hostname:
      description: Name of the host; empty for a VTEP device.
      type: str
    encaps:
      description: Tunnel endpoints. C(csum) is V(null) if the chassis does not report it.
      type: list
      elements: dict
      sample: [{type: geneve, ip: 198.51.100.21, csum: true, options: {csum: "true"}}]
    transport_zones:
      description: Transport zones of the chassis. Tunnels exist only between chassis that share a zone.
      type: list
      elements: str
    datapath_type:
      description: Datapath of the integration bridge, V(system) or V(netdev).
      type: str
    iface_types:
      description: Interface types that Open vSwitch supports on the chassis.
      type: list
      elements: str
    bridge_mappings:
      description: Maps physical network names to bridges.
      type: dict
      sample: {physnet1: br-ex}
    mac_mappings:
      description: Maps physical network names to the MAC address that the chassis uses on each network.
      type: dict
    cms_options:
      description: Options for the cloud management system (CMS).
      type: list
      elements: str
      sample: [enable-chassis-as-gw]
    is_interconn:
      description: Whether the chassis is a gateway between availability zones.
      type: bool
    is_remote:
      description: Whether the chassis belongs to another availability zone.
      type: bool
    is_vtep:
      description: Whether the chassis is a VTEP device.
      type: bool
    vtep_logical_switches:
      description: Logical switches of a VTEP device.
      type: list
      elements: str
    features:
      description: Features that C(ovn-controller) reports.
      type: list
      elements: str
      sample: [ct-no-masked-label, mac-binding-timestamp, port-up-notif]
    external_ids:
      description: The C(external_ids) of the chassis.
      type: dict
    nb_cfg:
      description:
        - Sequence number of the configuration that the chassis has installed. Newer configurations have higher numbers.
        - V(null) for chassis that do not report a number. These are VTEP devices, chassis in other availability zones,
          and all chassis if C(enable_chassis_nb_cfg_update) is off.
      type: int
    nb_cfg_timestamp:
      description: Time when the chassis installed this configuration, in milliseconds since 1970.
      type: int
    lag:
      description: Number of configurations between RV(chassis[].nb_cfg) and RV(nb_cfg); V(null) if the chassis does not
        report its sequence number.
      type: int
    late:
      description: Whether the chassis is lagging behind the current configuration. Right after a change, this is
        briefly V(true) for every chassis.
      type: bool
    gateway_ports:
      description:
        - Gateway ports that are active on the chassis (RV(chassis[].gateway_ports[].active)), or that can fail over to
          it.
        - A V(chassisredirect) port represents a router's gateway port, and is named after that port with the prefix
          C(cr-). It is active on the running chassis with the highest priority.
        - A port of type V(l3gateway) belongs to a gateway router and stays on its chassis.
      type: list
      elements: dict
      contains:
        port:
          description: Name of the logical port.
          type: str
        type:
          description: V(chassisredirect) or V(l3gateway).
          type: str
        active:
          description: Whether the port is currently active on this chassis.
          type: bool
        priority:
          description: Priority of the chassis for this port.
          type: int
        ha_chassis_group:
          description: Name of the port's HA chassis group.
          type: str
      sample: [{port: cr-edge-public, type: chassisredirect, active: true, priority: 20, ha_chassis_group: edge-public}]
    ports:
      description: Number of ports that are bound to the chassis, as their main or an additional chassis; V(null) unless
        O(count_ports=true).
      type: int
missing:
  description: The O(names) that the Southbound does not contain.
  returned: success
  type: list
  elements: str
gateway_networks:
  description: The physical networks that each gateway port connects to. Ports without a physical network are omitted.
    To host a port, a chassis needs a bridge mapping for one of these networks.
  returned: success
  type: dict
  sample: {cr-edge-public: [public]}
single_gateways:
  description:
    - Router ports that use only one gateway chassis (C(chassis)), although other gateway chassis (C(available)) connect
      to the same physical network. O(names) does not filter this list. It is empty in a site with only two chassis,
      where the failure of a standby would stop the active gateway too.
    - For a network managed by M(northbound.ovn.network), apply the network definition again to add the other gateway
      chassis.
  returned: success
  type: list
  elements: dict
  sample: [{router: shop, port: shop-to-uplink, chassis: gw1, available: [gw2]}]
stale:
  description:
    - Names in C(Chassis_Private) without a chassis. They are left over from removed hosts.
    - Tasks that wait for all chassis also wait for these stale entries. Remove them with C(ovn-sbctl --no-leader-only
      destroy Chassis_Private NAME).
  returned: success
  type: list
  elements: str
nb_cfg:
  description: Sequence number of the configuration that C(ovn-northd) has written to the Southbound.
  returned: success
  type: int
northd_version:
  description: Version that C(ovn-northd) reports.
  returned: success
  type: str
  sample: 25.03.0-20.41.0-77.6
learned_routes:
  description:
    - Whether role-based access control lets chassis write the routes that they learn, which logical routers with
      C(dynamic-routing) need.
    - V(null) if the release does not learn routes.
  returned: success
  type: bool
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from contextlib import closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.chassis import chassis_info
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.single_gateways import single_gateways
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import SB_SPEC, southbound_queries, start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    module = start(
        {**SB_SPEC, "names": {"type": "list", "elements": "str"}, "count_ports": {"type": "bool", "default": False}}
    )
    params = module.params

    def work() -> dict[str, Any]:
        with closing(southbound_queries(params)) as client:
            result = chassis_info(client, params["names"], params["count_ports"])
            singles = [single._asdict() for single in single_gateways(client)]
        return {"changed": False, **result, "single_gateways": singles}

    guarded(module, work)


if __name__ == "__main__":
    main()
