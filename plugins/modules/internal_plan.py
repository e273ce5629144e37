#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin with the same name."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_plan
short_description: "Internal: Plan an operation"
version_added: 1.0.0
description:
  - Combines the hosts' earlier results into a plan on the control node, shows its notes, and fails if it has refusals.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  name:
    description: The plan.
    type: str
    required: true
  reported:
    description: Arguments by host, each as the name of a registered variable. A host without it gives V({}).
    type: dict
    default: {}
  given:
    description: Other arguments of the plan.
    type: dict
    default: {}
  with_play:
    description: Whether the plan gets the host's groups, variables and play. Such a task runs for each host.
    type: bool
    default: false
  refuse:
    description: Whether the task fails if the plan has refusals.
    type: bool
    default: true
  refusal:
    description: The first line of the message if the plan has refusals.
    type: str
    default: Nothing was changed.
extends_documentation_fragment:
  - northbound.ovn._internal
  - northbound.ovn._attributes.info
"""

EXAMPLES = r"""
- name: Plan the order in which the database servers restart
  northbound.ovn.internal_plan:
    name: restart_steps
    reported: {found: found.members}
    given: {hosts: [c1, c2, c3]}
  run_once: true
"""

RETURN = r"""
refusals:
  description: Why the plan must not be carried out.
  returned: always
  type: list
  elements: str
notes:
  description: What the hosts have reported, and what will change.
  returned: if the plan has notes
  type: list
  elements: str
"""
