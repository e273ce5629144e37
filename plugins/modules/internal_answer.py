#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin with the same name."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_answer
short_description: "Internal: Show the answer of a playbook"
version_added: 1.0.0
description:
  - Prints lines as plain text on the control node. With a callback that prints JSON, they are only in the result.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  lines:
    description: The verdict, what changed or failed, and the next step.
    type: list
    elements: str
    required: true
  artifacts:
    description: Data for the statistics of the run, which AWX keeps as the artifacts of the job.
    type: dict
    default: {}
extends_documentation_fragment:
  - northbound.ovn._internal
  - northbound.ovn._attributes.info
"""

EXAMPLES = r"""
- name: Show the answer
  northbound.ovn.internal_answer:
    lines: [The chassis h1 is drained.]
  run_once: true
"""

RETURN = r"""
lines:
  description: The printed lines.
  returned: always
  type: list
  elements: str
"""
