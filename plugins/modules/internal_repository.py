#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin with the same name."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_repository
short_description: "Internal: Apply or compare the documents of a repository"
version_added: 1.0.0
description:
  - Runs the C(northbound.ovn.apply), C(northbound.ovn.drift) and C(northbound.ovn.undo) playbooks.
  - Except with O(step=read), a refusal or a failed test does not fail the task, but sets RV(failure).
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  step:
    description: V(read) checks the variables and reads the documents. The others do the work of their playbook.
    type: str
    choices: [read, apply, drift, undo]
    required: true
  given:
    description: The variables of the playbook that the step needs.
    type: dict
    required: true
  content:
    description: RV(content) of the step V(read).
    type: dict
    default: {}
  defaults:
    description: Options such as C(remotes), under C(topology) for the documents and C(reachability) for the tests.
    type: dict
    default: {}
  probed:
    description: For a second call of V(apply), the RV(pending) result of the first one as C(planned), its C(lines), and
      the C(results) of RV(probes).
    type: dict
extends_documentation_fragment:
  - northbound.ovn._internal
  - northbound.ovn._attributes
"""

EXAMPLES = r"""
- name: Read the documents of all owners
  northbound.ovn.internal_repository:
    step: read
    given: {directory: documents, order: [], selected: [], user: alice, settings: {}}
  run_once: true
"""

RETURN = r"""
content:
  description: The owners and their documents.
  returned: with O(step=read)
  type: dict
lines:
  description: The answer, for M(northbound.ovn.internal_answer).
  returned: unless O(step=read)
  type: list
  elements: str
artifacts:
  description: In check mode, the digest for the next job of an AWX workflow.
  returned: unless O(step=read)
  type: dict
failure:
  description: A sentence if the run must fail; otherwise empty.
  returned: unless O(step=read)
  type: str
pending:
  description: The reviewed change, if its next hops must be probed before it is written.
  returned: unless O(step=read)
  type: dict
probes:
  description: The chassis that must probe them, each with its queries.
  returned: unless O(step=read)
  type: list
  elements: dict
unmet:
  description: Each connection that has failed its expectation.
  returned: unless O(step=read)
  type: list
  elements: str
"""
