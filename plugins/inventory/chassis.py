# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An inventory of the chassis in the Southbound."""

from __future__ import annotations

DOCUMENTATION = r"""
name: chassis
short_description: Southbound chassis as hosts
version_added: 1.0.0
description:
  - Reads the hypervisors and gateway chassis of a running deployment from the Southbound, and adds them to the
    C(ovn_chassis) group.
  - The name of the inventory file must end in C(ovn.yml) or C(ovn.yaml).
  - The plugin does not set C(ansible_host), because the Southbound knows only the tunnel addresses. Ansible connects to
    the inventory hostname, unless O(compose) sets another address.
  - Each chassis writes its own row, so Ansible does not evaluate strings from these rows as templates. In O(compose),
    variables that begin with C(ansible_) receive only strings that consist of letters, digits and C(_./:@+-). Always
    use a C(prefix) in O(keyed_groups); otherwise, a chassis can join any group.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - ansible.builtin.constructed
  - ansible.builtin.inventory_cache
  - northbound.ovn._plugin_connection
  - northbound.ovn._plugin_connection.southbound
options:
  plugin:
    description: The name of this plugin.
    type: str
    required: true
    choices: [northbound.ovn.chassis]
  hostname:
    description:
      - Source of the inventory hostname. V(hostname) uses the host's own hostname, and V(name) uses the chassis name
        (C(system-id)).
      - If the P(northbound.ovn.ovn_controller#role) role deployed the chassis, the chassis name is the host's name in
        the inventory used for that deployment.
      - A chassis can report any V(hostname), but with TLS, its V(name) must match its certificate. Therefore, if
        another inventory source defines the same host, O(compose) sets connection variables from the chassis's row only
        if the chassis V(name) matches the inventory hostname.
      - If two chassis have the same hostname, or if a hostname refers to a group or to the control node, such as
        C(localhost), the plugin warns and uses the chassis name instead.
      - Characters other than letters, digits, C(_), C(.) and C(-) become C(_).
    type: str
    choices: [hostname, name]
    default: hostname
  include:
    description: Also return VTEP devices (V(vtep)) and chassis of other availability zones (V(remote)).
    type: list
    elements: str
    choices: [vtep, remote]
    default: []
seealso:
  - module: northbound.ovn.chassis_info
"""

EXAMPLES = r"""
# chassis.ovn.yml: hosts grouped by tunnel type, physical network and datapath, for instance encap_geneve,
# physnet_public and datapath_system
plugin: northbound.ovn.chassis
remotes: ["ssl:192.0.2.1:16642", "ssl:192.0.2.2:16642", "ssl:192.0.2.3:16642"]
private_key: /etc/ovn/tls/key.pem
certificate: /etc/ovn/tls/cert.pem
ca_cert: /etc/ovn/tls/ca.pem
keyed_groups:
  - key: ovn_chassis.encaps | map(attribute='type') | unique
    prefix: encap
  - key: ovn_chassis.bridge_mappings | list
    prefix: physnet
  - key: ovn_chassis.datapath_type
    prefix: datapath
groups:
  gateways: "'enable-chassis-as-gw' in ovn_chassis.cms_options"
compose:
  ansible_host: ovn_chassis.encaps[0].ip # if the tunnel address is also the management address
"""

from contextlib import closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.inventory import RowInventory


class InventoryModule(RowInventory):
    """The `chassis` inventory plugin."""

    NAME = "northbound.ovn.chassis"
    GROUP = VARIABLE = "ovn_chassis"

    def host(self, row: dict[str, Any]) -> str:
        return str(row[self.get_option("hostname")] or row["name"])

    def read(self) -> list[dict[str, Any]]:
        from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.chassis import chassis_info
        from ansible_collections.northbound.ovn.plugins.module_utils._task.module import southbound_queries

        with closing(southbound_queries({**self.get_options(), "leader_only": False})) as client:
            chassis = chassis_info(client)["chassis"]
        return [row for row in chassis if self._is_included(row)]

    def _is_included(self, row: dict[str, Any]) -> bool:
        include = self.get_option("include")
        if row["is_vtep"] and "vtep" not in include:
            return False
        return not row["is_remote"] or "remote" in include
