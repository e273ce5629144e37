#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show what the documents of owners do not tell: the rules of others at their ports, and their repositories."""

from __future__ import annotations

DOCUMENTATION = r"""
module: topology_owner_info
short_description: Show foreign rules and repositories
version_added: 1.0.0
description:
  - Returns the ACLs, router policies and NAT rules of others that apply to the ports of some owners. A comparison with
    their documents does not show them.
  - Returns the repository of each owner that the playbook C(apply) has written. The playbook C(drift) uses both.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._connection.nb
options:
  owners:
    description: The owners or networks whose foreign rules to return.
    type: list
    elements: str
    default: []
  managed_elsewhere:
    description: Columns of their rows into which others may add rules, such as V(Logical_Switch.acls).
    type: list
    elements: str
seealso:
  - module: northbound.ovn.topology
  - module: northbound.ovn.network
"""

EXAMPLES = r"""
- name: Create a switch with a port
  northbound.ovn.topology:
    owner: shop
    document:
      logical_switches: [{name: web, ports: [{name: web-1}]}]

- name: Check that no rule of others applies to it
  northbound.ovn.topology_owner_info:
    owners: [shop]
  register: shop
  failed_when: shop.foreign_rules | length > 0
"""

RETURN = r"""
foreign_rules:
  description:
    - The rules of others in the switches, routers and port groups of O(owners), and the ACLs of other switches and port
      groups that can match their ports.
    - Whoever has a port in the switch of another owner or program accepts the ACLs of that one, so they are not listed.
  returned: success
  type: list
  elements: dict
  contains:
    owner:
      description: The owner to whose ports the rule applies.
      returned: success
      type: str
    table:
      description: The table of the rule.
      returned: success
      type: str
      sample: ACL
    rule:
      description: The values that identify the rule.
      returned: success
      type: str
      sample: to-lport 2000 outport == @debug && ip
    parent_table:
      description: The table of the row that has the rule.
      returned: success
      type: str
      sample: Port_Group
    parent:
      description: The name of that row.
      returned: success
      type: str
      sample: debug
    author:
      description: The owner of the rule; V(null) if it has none.
      returned: success
      type: str
repositories:
  description: The repository of each owner in the Northbound that has one. See
    O(northbound.ovn.topology#module:repository).
  returned: success
  type: dict
  sample: {shop: networks}
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from contextlib import closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.elsewhere import places
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.foreign_rules import foreign_rules
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.journal import Journal
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import NB_SPEC, OWNER_SPEC, northbound, start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    module = start(
        {
            **NB_SPEC,
            "owners": {"type": "list", "elements": "str", "default": []},
            "managed_elsewhere": OWNER_SPEC["managed_elsewhere"],
        }
    )
    params = module.params

    def work() -> dict[str, Any]:
        elsewhere = places(params["managed_elsewhere"] or ())
        with closing(northbound(params)) as client:
            rules = foreign_rules(client, params["owners"], elsewhere)
            return {
                "changed": False,
                "foreign_rules": [rule._asdict() for rule in rules],
                "repositories": Journal(client).repositories(),
            }

    guarded(module, work)


if __name__ == "__main__":
    main()
