# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: host_addresses
short_description: "Internal: Management addresses of hosts"
version_added: 1.0.0
description:
  - Returns the management address of each host. This is C(ovn_address) or, if that is not set, the address of the
    default route, IPv4 before IPv6.
  - With O(serving), hosts with C(ovn_databases_mode=active-backup) have one address together,
    C(ovn_databases_virtual_address).
author: The northbound.ovn authors (@northbound-ovn)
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
    description: Omit hosts that should have no databases, which are those with C(ovn_databases_state=absent).
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Show the remotes of the Northbound
  ansible.builtin.debug:
    msg: "{{ groups['ovn_central'] | northbound.ovn.host_addresses(hostvars, serving=true) |
      northbound.ovn.remotes(6641) }}"
"""

RETURN = r"""
_value:
  description: Address of each host, without brackets.
  type: list
  elements: str
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import default_address
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text


def host_addresses(hosts: Iterable[str], hostvars: Mapping[str, Any], serving: bool = False) -> list[str]:
    """The management address of each host."""
    if not serving:
        return [_address(host, hostvars) for host in hosts]
    present = [host for host in hosts if not _is_absent(host, hostvars)]
    addresses = [_virtual(host, hostvars) or _address(host, hostvars) for host in present]
    return list(dict.fromkeys(addresses))


def _is_absent(host: str, hostvars: Mapping[str, Any]) -> bool:
    return host in hostvars and hostvars[host].get("ovn_databases_state") == "absent"


def _virtual(host: str, hostvars: Mapping[str, Any]) -> str:
    """The address of the active server, to which clients connect instead."""
    if host not in hostvars or hostvars[host].get("ovn_databases_mode") != "active-backup":
        return ""
    return str(hostvars[host].get("ovn_databases_virtual_address", ""))


def _address(host: str, hostvars: Mapping[str, Any]) -> str:
    if host not in hostvars:
        raise AnsibleFilterError(f"northbound.ovn.host_addresses: {host!r} is not a host in the inventory.")
    address = hostvars[host].get("ovn_address") or default_address(hostvars[host])
    if address:
        return str(address)
    raise AnsibleFilterError(
        f"ovn_address: not set for {host}, and no facts of this host are available (it is unreachable, excluded"
        f" by --limit, or has no default route). Set ovn_address for {host} in the inventory."
    )


class FilterModule:
    """What Ansible loads."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"host_addresses": returns_text(host_addresses)}
