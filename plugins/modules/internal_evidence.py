#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the files of a host for an archive, or store the file of an AWX job."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_evidence
short_description: "Internal: Fetch, pack and keep evidence"
version_added: 1.0.0
description:
  - Runs one step of the C(collect) or C(capture) playbook. Each step is an option.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._internal
  - northbound.ovn._attributes
attributes:
  diff_mode:
    support: none
  idempotent:
    support: none
options:
  fetch:
    description: Fetch logs and state without keys and passwords. The control node keeps them for O(archive).
    type: dict
    suboptions:
      roles: {description: Roles of the host., type: list, elements: str, choices: [central, chassis], default: []}
      database:
        description: Database to fetch instead, unless another host has provided it.
        type: str
        choices: [OVN_Northbound, OVN_Southbound]
      size: {description: Maximum size of the compressed files in bytes., type: int, default: 10485760}
  archive:
    description: Write the ZIP file on the control node. The action plugin declares the keys.
    type: dict
  keep:
    description: Move a file from the control node to this host, because the files of an AWX job disappear with it.
    type: dict
    suboptions:
      src: {description: Path on the control node., type: path, required: true}
      directory: {description: Directory on the host. Only root may write its parents., type: path, required: true}
      size: {description: Size of the file in bytes. The action plugin sets it., type: int, default: 0}
      upload: {description: Temporary copy on the host. The action plugin sets it., type: path}
"""

EXAMPLES = r"""
- name: Fetch the logs and the state of a chassis
  northbound.ovn.internal_evidence:
    fetch: {roles: [chassis]}
"""

RETURN = r"""
databases:
  description: How current each database of a central host is.
  returned: with O(fetch)
  type: dict
dest:
  description: Path of the file.
  returned: changed
  type: str
amount:
  description: Number and size of the archive's files, as text.
  returned: with O(archive), except in check mode
  type: str
notes:
  description: Lines about the contents. In check mode, the only line tells what would be written.
  returned: with O(archive)
  type: list
  elements: str
missing:
  description: Files and directories that the archive lacks.
  returned: with O(archive), except in check mode
  type: list
  elements: str
removed:
  description: Files of older jobs that were removed to make room.
  returned: with O(keep), if changed
  type: list
  elements: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.archive import DATABASES
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.catalog import CENTRAL, CHASSIS
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.host_state import host_state
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.job_files import (
    prepare_directory,
    remove_old_files,
    store_file,
)
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.limits import ARCHIVE, MIB, limited
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.snapshot import snapshot, standing
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

FETCH: dict[str, Any] = {
    "roles": {"type": "list", "elements": "str", "choices": [CENTRAL, CHASSIS], "default": []},
    "database": {"type": "str", "choices": list(DATABASES)},
    "size": {"type": "int", "default": 10 * MIB},
}
KEEP: dict[str, Any] = {
    "src": {"type": "path", "required": True},
    "directory": {"type": "path", "required": True},
    "size": {"type": "int", "default": 0},
    "upload": {"type": "path"},
}


def fetch(module: AnsibleModule, params: Mapping[str, Any]) -> dict[str, Any]:
    """Read the files. The action plugin takes them out of the result."""
    run = module.run_command
    size = limited("size", params["size"], ARCHIVE * MIB)
    if params["database"]:
        return {"changed": False, "databases": {}, **snapshot(run, params["database"]).packed(size, can_cut=False)}
    files = host_state(run, params["roles"], size).packed(size)
    databases = {}
    if CENTRAL in params["roles"]:
        databases = {name: standing(run, name) for name in DATABASES}
    return {"changed": False, "databases": databases, **files}


def keep(module: AnsibleModule, params: Mapping[str, Any]) -> dict[str, Any]:
    """Check the directory, and store the file if it has been uploaded."""
    if module.check_mode:
        return {"changed": False}
    dest = os.path.join(params["directory"], os.path.basename(params["src"]))
    try:
        prepare_directory(params["directory"], params["size"])
        if not params["upload"]:
            return {"changed": False}
        store_file(params["upload"], dest)
        return {"changed": True, "dest": dest, "removed": remove_old_files(dest)}
    except OSError as e:
        raise InvalidValue(f"{dest} cannot be written: {e.strerror}") from e


def main() -> None:
    """Run the module."""
    spec = {
        "fetch": {"type": "dict", "options": FETCH},
        "archive": {"type": "dict"},  # only the action plugin runs this step
        "keep": {"type": "dict", "options": KEEP},
    }
    module = AnsibleModule(argument_spec=spec, required_one_of=[("fetch", "keep")], supports_check_mode=True)
    if module.params["keep"]:
        guarded(module, lambda: keep(module, module.params["keep"]))
    else:
        guarded(module, lambda: fetch(module, module.params["fetch"]))


if __name__ == "__main__":
    main()
