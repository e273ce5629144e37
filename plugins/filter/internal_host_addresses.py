# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: internal_host_addresses
short_description: "Internal: Management addresses of hosts"
version_added: 1.0.0
description:
  - Returns each host's C(ovn_address), or else the address of its default route, IPv4 before IPv6.
author: The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._internal
positional: _input, hostvars
options:
  _input:
    description: Inventory names of hosts.
    type: list
    elements: str
    required: true
  hostvars:
    description: Ansible's variable C(hostvars).
    type: dict
    required: true
  serving:
    description: Omit hosts whose databases should be absent, and return the virtual address for active-backup hosts.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Show the remotes of the Northbound
  ansible.builtin.debug:
    msg: "{{ groups['ovn_central'] | northbound.ovn.internal_host_addresses(hostvars, serving=true) |
      northbound.ovn.internal_remotes(6641) }}"
"""

RETURN = r"""
_value:
  description: Address of each host, without brackets.
  type: list
  elements: str
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import host_addresses
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text


class FilterModule:
    """Registers the filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"internal_host_addresses": returns_text(host_addresses)}
