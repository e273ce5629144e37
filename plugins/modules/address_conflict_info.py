#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find addresses that contradict each other."""

from __future__ import annotations

DOCUMENTATION = r"""
module: address_conflict_info
short_description: Find address conflicts
version_added: 1.0.0
description:
  - Finds conflicting addresses in the Northbound, such as the same address on two ports, a workload outside its subnet,
    or the same floating IP on two routers. The C(northbound.ovn.health) playbook reports these conflicts as warnings.
  - M(northbound.ovn.topology) and the single-row modules run the same checks on the rows that they write. This module
    checks all rows, including rows written by other programs.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
seealso:
  - module: northbound.ovn.topology
"""

EXAMPLES = r"""
- name: Find address conflicts
  northbound.ovn.address_conflict_info:
  register: addresses

- name: Fail if there are address conflicts
  ansible.builtin.assert:
    that: addresses.conflicts == []
    fail_msg: "{{ addresses.summary }}"
"""

RETURN = r"""
conflicts:
  description: All conflicts; empty if there are none.
  returned: success
  type: list
  elements: dict
  contains:
    code:
      description: The code that a task's warning about this conflict has.
      returned: success
      type: str
      sample: duplicate_address
    kind:
      description: Type of conflict.
      returned: success
      type: str
      sample: duplicate IP addresses
    text:
      description: Description with the address, the names of the rows, and the remedy.
      returned: success
      type: str
summary:
  description: The conflicts as a short list of strings. Beyond ten conflicts of the same type, the rest are counted.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from contextlib import closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import condensed
from ansible_collections.northbound.ovn.plugins.module_utils._manage.address_conflicts.check import (
    all_contradictions,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import NB_SPEC, northbound, start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    module = start(NB_SPEC)

    def work() -> dict[str, Any]:
        with closing(northbound(module.params)) as client:
            found = all_contradictions(client)
        return {
            "changed": False,
            "conflicts": [
                {"code": finding.diagnostic.code, "kind": finding.kind, "text": finding.diagnostic.text}
                for finding in found
            ],
            "summary": [line.text for line in condensed(finding.diagnostic for finding in found)],
        }

    guarded(module, work)


if __name__ == "__main__":
    main()
