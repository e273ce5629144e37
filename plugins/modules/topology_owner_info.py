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
  - Returns foreign rules, which are ACLs, router policies and NAT rules that apply to an owner's ports but do not
    belong to that owner. Comparing the owner's document with the database does not reveal these rules.
  - Also returns the repository that the C(apply) playbook has recorded for each owner. The C(drift) playbook uses both
    results.
  - With O(documents), it also tells which owners they would change.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_remotes
options:
  owners:
    description: The owners or networks whose foreign rules to return.
    type: list
    elements: str
    default: []
  managed_elsewhere:
    description: Columns of the owners' rows to which others may add rules, such as V(Logical_Switch.acls).
    type: list
    elements: str
  documents:
    description: Documents to compare with the Northbound, in this order and as with
      O(northbound.ovn.topology#module:exact).
    type: list
    elements: dict
    default: []
    suboptions:
      owner: {description: Owner of the document., type: str, required: true}
      document: {description: A topology document or a network definition., type: dict, required: true}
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

- name: Check that no foreign rule applies to the port
  northbound.ovn.topology_owner_info:
    owners: [shop]
  register: shop
  failed_when: shop.foreign_rules | length > 0
"""

RETURN = r"""
foreign_rules:
  description:
    - The foreign rules in the switches, routers and port groups of O(owners), and the ACLs of other switches and port
      groups that can match the owners' ports.
    - If a port is in a switch that belongs to another owner or program, the ACLs of the switch's owner are expected to
      apply and are not listed.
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
      description: The table of the row that contains the rule.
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
changing:
  description: The owners in O(documents) whose rows would change.
  returned: success
  type: list
  elements: str
  sample: [shop]
repositories:
  description: The repository of each owner for which the Northbound records one. See
    O(northbound.ovn.topology#module:repository).
  returned: success
  type: dict
  sample: {shop: networks}
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from collections.abc import Iterator
from contextlib import closing
from functools import partial
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.staged import StagedClient
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.checks.foreign_rules import foreign_rules
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.journal import Journal
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.managed_elsewhere import places
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage_network import chassis_of_site
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    OWNER_SPEC,
    SB_REMOTES_SPEC,
    northbound,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.sandbox_change import SandboxChange

DOCUMENT = {"owner": {"type": "str", "required": True}, "document": {"type": "dict", "required": True}}


def changing_owners(client: Client, params: dict[str, Any]) -> Iterator[str]:
    """Plan each document after the earlier ones."""
    staged = StagedClient(client)
    for entry in params["documents"]:
        options = {**params, "owner": entry["owner"], "exact": True, "prune": True}
        change = SandboxChange(f"the document of {entry['owner']}", entry["document"], options)
        if change.apply(staged, partial(chassis_of_site, params)):
            yield entry["owner"]


def main() -> None:
    """Run the module."""
    module = start(
        {
            **NB_SPEC,
            **SB_REMOTES_SPEC,
            "owners": {"type": "list", "elements": "str", "default": []},
            "managed_elsewhere": OWNER_SPEC["managed_elsewhere"],
            "documents": {"type": "list", "elements": "dict", "default": [], "options": DOCUMENT},
        }
    )
    params = module.params

    def work() -> dict[str, Any]:
        elsewhere = places(params["managed_elsewhere"] or ())
        with closing(northbound(params)) as client:
            rules = foreign_rules(client, params["owners"], elsewhere)
            return {
                "changed": False,
                "foreign_rules": [rule.to_result() for rule in rules],
                "changing": list(changing_owners(client, params)),
                "repositories": Journal(client).repositories(),
            }

    guarded(module, work)


if __name__ == "__main__":
    main()
