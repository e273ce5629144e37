#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage chassis template variables."""

from __future__ import annotations

DOCUMENTATION = r"""
module: chassis_template_var
short_description: Manage chassis template variables
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Chassis_Template_Var) table of the OVN Northbound database. There is one
    row for each chassis.
  - A template variable has a different value on each chassis. Match expressions refer to a variable with a caret, as in
    V(^NODE_IP). Load balancers can also use variables if you set C(template=true) in
    O(northbound.ovn.load_balancer#module:options).
  - If a chassis has no value for a variable, C(ovn-controller) uses the variable's name as a literal string.
  - To remove the variables of a chassis temporarily, set O(variables) to V({}) and keep the row. C(ovn-controller)
    crashes if a row with variables is removed and created again while it runs.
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
  - northbound.ovn._state
options:
  chassis:
    description: Name of the chassis, which is its C(system-id). The chassis need not exist yet. Required unless O(uuid)
      is given.
    type: str
  variables:
    description:
      - Names of variables and their values on this chassis. Names can only contain letters, digits, V(_) and V(.), and
        cannot begin with a digit.
      - Variables that are not given stay unchanged. The value V(null) removes a variable.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.load_balancer
  - name: ovn-nb(5)
    description: The Northbound database, table Chassis_Template_Var.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Set the node address of each chassis
  northbound.ovn.chassis_template_var:
    chassis: "{{ item.chassis }}"
    variables:
      NODE_IP: "{{ item.ip }}"
  loop:
    - {chassis: hv-1, ip: 192.0.2.11}
    - {chassis: hv-2, ip: 192.0.2.12}

- name: Create a load balancer on the node address of each chassis
  northbound.ovn.load_balancer:
    name: node-web
    vips:
      ^NODE_IP:80: 10.1.0.11:8080
    protocol: tcp
    options:
      template: true
      address-family: ipv4

- name: Change one variable of a chassis
  northbound.ovn.chassis_template_var:
    chassis: hv-1
    variables:
      NODE_IP: 192.0.2.21

- name: Remove all variables of a chassis
  northbound.ovn.chassis_template_var:
    chassis: hv-2
    state: absent
"""

RETURN = r"""
row:
  description: The variables after the task; empty if the chassis has none.
  returned: success
  type: dict
  contains:
    chassis:
      description: Name of the chassis.
      returned: when the row exists
      type: str
      sample: hv-1
    variables:
      description: Variables of the chassis and their values.
      returned: when the row exists
      type: dict
      sample: {NODE_IP: 192.0.2.11}
    external_ids:
      description: Keys and values of other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: f6e5d4c3-b2a1-4908-8f7e-6d5c4b3a2907
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.chassis_template_var import (
    CHASSIS_TEMPLATE_VAR,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(CHASSIS_TEMPLATE_VAR)


if __name__ == "__main__":
    main()
