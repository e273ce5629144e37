#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action plugin with the same name."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_evidence_archive
short_description: "Internal: Write the archive of a deployment"
version_added: 1.0.0
description:
  - Packs the health report and the files of M(northbound.ovn.internal_evidence_fetch) into a ZIP file, with a
    table of contents
    that lists what is missing and why. Only the playbook C(northbound.ovn.collect) needs this module.
  - Runs on the controller and contacts no host. Use C(run_once=true).
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
attributes:
  diff_mode:
    support: none
  idempotent:
    support: none
    details: Each run writes the file.
options:
  dest:
    description: Path of the archive on the controller. It gets the mode V(0600), and replaces an existing file.
    type: path
    required: true
  size:
    description: Maximum size of the archive in MiB, at most 2000.
    type: int
    default: 200
  health:
    description: Report of the playbook C(northbound.ovn.health).
    type: dict
    default: {}
  hosts:
    description: Hosts whose files belong into the archive.
    type: list
    elements: str
    required: true
  silent:
    description: Hosts that were not asked for their files, because they have not responded to the health check.
    type: list
    elements: str
    default: []
  left_out:
    description: The other hosts of the deployment.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Write the archive
  northbound.ovn.internal_evidence_archive:
    dest: ovn.zip
    hosts: "{{ ansible_play_hosts_all }}"
  run_once: true
"""

RETURN = r"""
dest:
  description: Absolute path of the archive.
  returned: success
  type: str
amount:
  description: Number and size of the files, as text.
  returned: success, except in check mode
  type: str
notes:
  description: The lines of RV(summary) after the first.
  returned: success, except in check mode
  type: list
  elements: str
missing:
  description: Names of the files and directories that the archive lacks.
  returned: success, except in check mode
  type: list
  elements: str
summary:
  description: Contents and missing files of the archive, as lines of text.
  returned: success
  type: list
  elements: str
"""
