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
  - The action reads the variables of the playbook itself.
  - With O(step=run), a refusal or a failed test does not fail the task, but sets RV(failure).
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  playbook:
    description: The playbook that runs the action.
    type: str
    choices: [apply, drift, undo]
    required: true
  step:
    description:
      - V(read) checks the variables and reads the documents.
      - V(find_backups) looks for the backups of the owners' last changes on this host.
      - V(run) does the work of the playbook.
    type: str
    choices: [read, find_backups, run]
    default: run
  content:
    description: RV(content) of the V(read) step.
    type: dict
  connection:
    description: Options such as C(remotes), for the documents.
    type: dict
    default: {}
  test_connection:
    description: Options such as C(remotes), for the tests.
    type: dict
    default: {}
  search:
    description: For V(undo), the RV(outcome) of the V(find_backups) step.
    type: dict
  probed:
    description: For a second call of V(apply), the RV(pending) result of the first one as C(reviewed), its C(lines),
      and the C(results) of RV(probes).
    type: dict
extends_documentation_fragment:
  - northbound.ovn._internal
  - northbound.ovn._attributes
"""

EXAMPLES = r"""
- name: Read the documents of all owners
  northbound.ovn.internal_repository:
    playbook: apply
    step: read
  run_once: true
"""

RETURN = r"""
content:
  description: The owners and their documents.
  returned: with O(step=read)
  type: dict
outcome:
  description: The last changes, and the reasons why this host cannot undo them.
  returned: with O(step=find_backups)
  type: dict
lines:
  description: The answer, for M(northbound.ovn.internal_answer).
  returned: with O(step=run)
  type: list
  elements: str
artifacts:
  description: In check mode, the digest for the next job of an AWX workflow.
  returned: with O(step=run)
  type: dict
failure:
  description: A sentence if the run must fail; otherwise empty.
  returned: with O(step=run)
  type: str
pending:
  description: The reviewed change, if its next hops must be probed before it is written.
  returned: with O(step=run)
  type: dict
probes:
  description: The chassis that must probe them, each with its queries.
  returned: with O(step=run)
  type: list
  elements: dict
unmet:
  description: Each connection that has failed its expectation.
  returned: with O(step=run)
  type: list
  elements: str
"""
