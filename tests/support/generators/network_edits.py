# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A network for running guests, and at least one edit of each key that the `network` module declares."""

from __future__ import annotations

from collections.abc import Iterator
from copy import deepcopy
from typing import Any, NamedTuple

import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition import keys

# Where the example of each section belongs.
PATHS = {
    keys.NetworkKeys: (),
    keys.UplinkKeys: ("uplink",),
    keys.SubnetKeys: ("subnets", "web"),
    keys.OutsideKeys: ("subnets", "web", "outside"),
    keys.DhcpKeys: ("subnets", "web", "dhcp"),
    keys.WorkloadKeys: ("workloads", "web-1"),
    keys.BalancerKeys: ("load_balancers", "website"),
    keys.BackendKeys: ("load_balancers", "website", "to"),
    keys.RuleKeys: ("security_groups", "web"),
    keys.EndKeys: ("security_groups", "web", "to"),
    keys.UnmatchedKeys: ("unmatched",),
    keys.PeerKeys: ("peers", "crm"),
    keys.SavedKeys: ("addresses",),
}

RUNNING = yaml.safe_load("""
name: shop
uplink:
  {network: public, gateway: 172.29.99.254/24, addresses: 172.29.99.10-172.29.99.99, address: 172.29.99.10,
   dns: [172.29.99.254]}
subnets:
  web: {cidr: 172.29.1.0/24}
  office: {cidr: 172.29.2.0/24}
workloads:
  web-1:
    {subnet: web, address: 172.29.1.11, mac: "02:00:00:00:01:11", groups: [open, web], floating_ip: 172.29.99.11,
     forward: {2222: 7000}, port_security: [172.29.1.100], routes: [172.29.50.0/24]}
  db-1: {subnet: web, address: 172.29.1.12, mac: "02:00:00:00:01:12", groups: [db]}
  client: {subnet: office, address: 172.29.2.13, groups: []}
load_balancers:
  website: {port: 80, address: 172.29.99.80, health_check: false, to: {group: open, port: 7000}}
security_groups:
  open: [{direction: ingress}, {direction: egress}]
  db: [{direction: ingress}]
  web: {direction: egress}
peers:
  crm: {cidr: 172.29.70.0/24}
document:
  address_sets: [{name: admins, addresses: [172.29.2.13]}]
""")

# The edits for which the example of a key does not fit. `null` removes a key, and `/` starts at the top.
_EDITS = yaml.safe_load("""
NetworkKeys:
  name: [{name: shop2, uplink: null, workloads: {}, load_balancers: {}, document: {}}]
  uplink: [{uplink: null, load_balancers: {}, /workloads/web-1/floating_ip: null, /workloads/web-1/forward: null}]
  subnets: [{/subnets/office: null, /subnets/staff: {cidr: 172.29.2.0/24}, /workloads/client/subnet: staff}]
  workloads: [{/workloads/db-1: null}, {/workloads/new: {subnet: web, groups: []}}]
  load_balancers: [{load_balancers: {}}]
  security_groups: [{/security_groups/spare: []}]
  peers: [{peers: {}}]
  document: [{document: {}}]
UplinkKeys:
  network: [{network: other}]
  gateway: [{gateway: 172.29.99.253/24}]
  addresses: [{addresses: 172.29.99.5-172.29.99.120}]
  dns: [{dns: [172.29.99.253]}, {dns: [172.29.99.253, 172.29.99.254]}]
  address: [{address: 172.29.99.20}]
  chassis: [{chassis: [h1, h2]}, {chassis: [h2]}]
  mtu: [{mtu: 1400}]
SubnetKeys:
  cidr: [{cidr: 172.29.0.0/23}, {cidr: 172.29.1.0/25}, {cidr: [172.29.1.0/24, "fd00:1::/64"]}]
  gateway: [{gateway: 172.29.1.254}]
  addresses: [{addresses: 172.29.1.10-172.29.1.99}]
  dns: [{dns: [172.29.99.253]}]
  mtu: [{/subnets/office/mtu: 1300}]
  outside: [{/subnets/office/outside: none}]
  isolated: [{/subnets/office/isolated: true}]
  physical: [{/subnets/office/physical: public, /subnets/office/addresses: 172.29.2.10-172.29.2.99}]
  vlan: [{/subnets/office/physical: public, /subnets/office/vlan: 20}]
  dhcp: [{dhcp: false}]
DhcpKeys:
  server:
    - {/subnets/office/physical: public, /subnets/office/dhcp: {server: 172.29.2.2},
       /workloads/client/mac: "02:00:00:00:02:13"}
UnmatchedKeys:
  action: [{action: reject}, {action: allow, log: true}]
OutsideKeys:
  ipv4: [{/subnets/office/outside: {ipv4: routed}}]
WorkloadKeys:
  subnet: [{/workloads/db-1: {subnet: office, groups: [db]}}]
  groups: [{groups: [open]}]
  floating_ip: [{floating_ip: null}, {floating_ip: 172.29.99.21}, {/workloads/client/floating_ip: auto}]
  forward: [{forward: {2222: 22}}, {forward: {2222: 7000, 2223: 22}}]
  address: [{address: 172.29.1.21}]
  mac: [{mac: "02:00:00:00:01:21"}]
  chassis: [{chassis: h1}, {chassis: h2}]
  port_security: [{port_security: null}, {port_security: false}]
  routes: [{routes: null}]
  was:
    - {/workloads/db-1: null, /workloads/pg-1: {was: db-1, subnet: web, groups: [db]}}
    - {/workloads/db-1: null, /workloads/pg-1: {was: db-1, port: db-1, subnet: web, groups: [db]}}
BalancerKeys:
  port: [{port: 81}, {port: [80, 81]}]
  to: [{to: {workloads: [web-1, db-1], port: 7000}}]
  address: [{address: 172.29.99.81}]
  subnet: [{subnet: web, address: null}]
  health_check: [{health_check: true}]
BackendKeys:
  group: [{group: db}]
  workloads: [{group: null, workloads: [web-1]}]
RuleKeys:
  action: [{action: drop, protocol: tcp, ports: [25]}]
  ports: [{protocol: tcp, ports: [25]}]
  type: [{protocol: icmp, type: 8}]
  code: [{protocol: icmp, type: 8, code: 0}]
  from: [{direction: ingress, from: internet}]
  stateful: [{stateful: true}]
PeerKeys:
  cidr: [{cidr: 172.29.70.0/23}]
""")


class Edit(NamedTuple):
    """A definition that differs from `RUNNING` in one key, and in those that this key needs."""

    section: str
    key: str
    number: int
    definition: dict[str, Any]

    @property
    def title(self) -> str:
        """Its name in the IDs of tests."""
        return f"{self.section}.{self.key}-{self.number}"


def edits() -> Iterator[Edit]:
    """Return the edits of all keys. A key that `_EDITS` lacks gets the value of its example."""
    for section in keys.Section.__subclasses__():
        for name, key in section.by_name.items():
            changes = _EDITS.get(section.__name__, {}).get(name, [{name: yaml.safe_load(key.example)}])
            for number, change in enumerate(changes):
                yield Edit(section.__name__, name, number, _edited(PATHS[section], change))


def _edited(path: tuple[str, ...], change: dict[str, Any]) -> dict[str, Any]:
    definition: dict[str, Any] = deepcopy(RUNNING)
    for place, value in change.items():
        *parents, key = place.split("/")[1:] if place.startswith("/") else (*path, place)
        entry = definition
        for parent in parents:
            entry = entry.setdefault(parent, {})
        if value is None:
            del entry[key]
        else:
            entry[key] = value
    return definition
