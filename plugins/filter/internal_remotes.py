# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: internal_remotes
short_description: "Internal: OVSDB remotes for addresses"
version_added: 1.0.0
description:
  - Combines addresses and ports into connection methods, in the format of OVN's daemons and tools.
author: The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._internal
positional: _input, port
options:
  _input:
    description: IP addresses, with or without brackets. Host names are accepted unless O(passive) is set.
    type: list
    elements: str
    required: true
  port:
    description: TCP port, or a list of ports.
    type: raw
    required: true
  tls:
    description: Use TLS instead of plain TCP.
    type: bool
    default: true
  passive:
    description: Return passive connection methods, on which a server listens, instead of active ones for clients.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Show where clients reach the Northbound
  ansible.builtin.debug:
    msg: "{{ ['192.0.2.1', '2001:db8::1'] | northbound.ovn.internal_remotes(6641) }}"
    # ['ssl:192.0.2.1:6641', 'ssl:[2001:db8::1]:6641']
"""

RETURN = r"""
_value:
  description: Connection method for each port and address.
  type: list
  elements: str
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import remotes
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text


class FilterModule:
    """Registers the filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"internal_remotes": returns_text(remotes)}
