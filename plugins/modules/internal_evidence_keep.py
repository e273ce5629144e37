#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Move a capture or an archive from the controller to a host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_evidence_keep
short_description: "Internal: Keep the file of an AWX job on a host"
version_added: 1.0.0
description:
  - Moves a capture or an archive from the controller into a private directory of the host, because the files of an AWX
    job disappear with it. Only the playbooks C(northbound.ovn.capture) and C(northbound.ovn.collect) need this module.
  - Removes the oldest files of jobs if there are more than 10, or more than 2000 MiB. Fails if less than 1 GiB would
    stay free.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
attributes:
  check_mode:
    details: Does nothing, because the playbooks write no file in check mode.
  diff_mode:
    support: none
options:
  src:
    description: Path of the file on the controller. The task does nothing if another host has taken the file.
    type: path
    required: true
  directory:
    description: Directory on the host. Only root may be able to write the directories above it.
    type: path
    required: true
  size:
    description: Size of the file in bytes. The action plugin sets it.
    type: int
    default: 0
  upload:
    description: Temporary copy on the host. The action plugin sets it after a first call has checked the directory.
    type: path
"""

EXAMPLES = r"""
- name: Keep the archive of a job
  northbound.ovn.internal_evidence_keep:
    src: ovn-20260102T030405Z-job7.zip
    directory: /var/lib/ovn-evidence
"""

RETURN = r"""
dest:
  description: Path of the file on the host.
  returned: changed
  type: str
removed:
  description: Names of the old files that were removed.
  returned: changed
  type: list
  elements: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.job_files import (
    prepare_directory,
    remove_old_files,
    store_file,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

SPEC: dict[str, Any] = {
    "src": {"type": "path", "required": True},
    "directory": {"type": "path", "required": True},
    "size": {"type": "int", "default": 0},
    "upload": {"type": "path"},
}


def work(module: AnsibleModule) -> dict[str, Any]:
    """Check the directory, and store the file if it has been uploaded."""
    params = module.params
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
    module = AnsibleModule(argument_spec=SPEC, supports_check_mode=True)
    guarded(module, lambda: work(module))


if __name__ == "__main__":
    main()
