#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage the global settings of an OVN deployment."""

from __future__ import annotations

DOCUMENTATION = r"""
module: nb_global
short_description: Manage global OVN settings
version_added: 1.0.0
description:
  - Changes the only row in the C(NB_Global) table of the OVN Northbound database. If the database is still empty, the
    row is created.
  - Options that are not given stay unchanged. An empty dictionary or string clears an option. Dictionaries are merged
    key by key; a key with the value V(null) is removed.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_remotes
  - northbound.ovn._connection.wait
options:
  name:
    description: Name of the deployment, which identifies it to other deployments in C(ovn-ic).
    type: str
  options:
    description:
      - Settings for C(ovn-northd) and all chassis, for instance C(default_acl_drop), C(ignore_lsp_down),
        C(northd_probe_interval) or C(vxlan_mode).
      - C(ovn-northd) generates C(mac_prefix) and C(svc_monitor_mac) if they are not set. Removing C(mac_prefix) changes
        the MAC address of every port with a dynamic MAC address.
      - ovn-nb(5) describes all settings. The module rejects values that OVN cannot parse, and misspelled names.
        It warns about other unknown names.
      - C(max_tunid) and C(northd_internal_version) are managed by C(ovn-northd) and cannot be set.
    type: dict
  ipsec:
    description: Whether tunnels between chassis are encrypted. Each chassis needs C(ovs-monitor-ipsec) and an IPsec
      certificate.
    type: bool
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.sync
  - name: ovn-nb(5)
    description: The Northbound database, table NB_Global.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Drop packets that match no ACL, on all switches
  northbound.ovn.nb_global:
    options:
      default_acl_drop: true

- name: Encrypt tunnels and restore the default for packets that match no ACL
  northbound.ovn.nb_global:
    ipsec: true
    options:
      default_acl_drop: null
"""

RETURN = r"""
row:
  description: The settings after the task.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the deployment; empty if not set.
      returned: always
      type: str
      sample: north
    options:
      description: Settings, excluding keys managed by C(ovn-northd).
      returned: always
      type: dict
      sample: {default_acl_drop: "true", mac_prefix: "0a:0b:0c", svc_monitor_mac: "02:00:00:00:00:01"}
    ipsec:
      description: Whether tunnels between chassis are encrypted.
      returned: always
      type: bool
      sample: false
    external_ids:
      description: Keys and values of other programs.
      returned: always
      type: dict
      sample: {owner: network-team}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: 0b0b6f7c-1c0e-4a0d-8f55-5d1f0f0c9f0e
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.nb_global import NB_GLOBAL
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(NB_GLOBAL)


if __name__ == "__main__":
    main()
