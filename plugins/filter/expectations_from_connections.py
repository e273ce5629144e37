# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: expectations_from_connections
short_description: Expect that recorded traffic passes
version_added: 1.0.0
description:
  - Turns the connections that the C(northbound.ovn.record_connections) playbook has recorded into expectations for
    M(northbound.ovn.reachability), which then tests that new rules still allow them.
  - Connections that other networks opened are left out, because an expectation needs a port as sender.
author: The northbound.ovn authors (@northbound-ovn)
options:
  _input:
    description: The recorded connections, parsed with C(from_json).
    type: dict
    required: true
seealso:
  - module: northbound.ovn.reachability
  - plugin: northbound.ovn.groups_from_connections
    plugin_type: filter
"""

EXAMPLES = r"""
- name: Check that all recorded connections are still possible
  northbound.ovn.reachability:
    expectations: "{{ lookup('ansible.builtin.file', 'connections.json') | from_json |
      northbound.ovn.expectations_from_connections }}"
"""

RETURN = r"""
_value:
  description: The expectations.
  type: list
  elements: dict
"""

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text


def expectations_from_connections(record: Any) -> list[dict[str, Any]]:
    """The expectations."""
    from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import InvalidPolicy
    from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.observed import expectations

    try:
        return expectations(record)
    except InvalidPolicy as error:
        raise AnsibleFilterError(f"northbound.ovn.expectations_from_connections: {error}.") from error


class FilterModule:
    """Registers the filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"expectations_from_connections": returns_text(expectations_from_connections)}
