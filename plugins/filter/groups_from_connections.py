# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: groups_from_connections
short_description: Propose security groups from traffic
version_added: 1.0.0
description:
  - Turns the connections that the C(northbound.ovn.record_connections) playbook has recorded into security groups that
    allow these connections and no others.
  - Ports are in the same group if they use and serve the same protocols and port numbers, and share a peer for each of
    these. Two separate tenants therefore get separate groups.
  - The result is a proposal. Review it, change it, and pass it to the P(northbound.ovn.security_groups#filter) filter.
author: The northbound.ovn authors (@northbound-ovn)
positional: groups
options:
  _input:
    description: The recorded connections, parsed with C(from_json).
    type: dict
    required: true
  groups:
    description: Groups that you define yourself, as a dictionary that maps group names to lists of ports. The filter
      assigns the remaining ports to groups.
    type: dict
    default: {}
  network:
    description:
      - A network definition. The filter then returns its C(security_groups) key for M(northbound.ovn.network), with the
        existing rules first. A workload's connections are added to its smallest security group. Ports without a group
        appear in the rules by their addresses.
    type: dict
notes:
  - Ports without a recorded connection are in no group, so they are not filtered. The record lists them as C(silent).
  - A rule lists up to 16 addresses that belong to no port. If there are more, the rule allows all addresses.
seealso:
  - plugin: northbound.ovn.security_groups
    plugin_type: filter
  - plugin: northbound.ovn.expectations_from_connections
    plugin_type: filter
"""

EXAMPLES = r"""
- name: Write the proposal to a file
  ansible.builtin.copy:
    content: "{{ lookup('ansible.builtin.file', 'connections.json') | from_json | northbound.ovn.groups_from_connections
      | to_nice_yaml(sort_keys=false) }}"
    dest: "{{ playbook_dir }}/groups.yml"
    mode: "0600"
  delegate_to: localhost
"""

RETURN = r"""
_value:
  description: The groups by name, each with its ports and rules. Each rule's comment says how many peers used the rule,
    and when it was last used.
  type: dict
  sample:
    db:
      ports: [db-1]
      rules:
        - direction: ingress
          protocol: tcp
          ports: [5432]
          from: [{group: web}]
          comment: "recorded peers: 2, last used 2026-01-02"
"""

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text


def groups_from_connections(
    record: Any, groups: Mapping[str, Any] | None = None, network: Any = None
) -> dict[str, Any]:
    """The proposed groups."""
    from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import InvalidPolicy
    from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.observed import security_groups
    from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.observed_network import (
        network_groups,
    )

    if groups and network is not None:
        raise AnsibleFilterError("northbound.ovn.groups_from_connections: set either groups or network.")
    try:
        if network is not None:
            return network_groups(record, network)
        return security_groups(record, groups or {})
    except InvalidPolicy as error:
        raise AnsibleFilterError(f"northbound.ovn.groups_from_connections: {error}.") from error


class FilterModule:
    """Registers the filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"groups_from_connections": returns_text(groups_from_connections)}
