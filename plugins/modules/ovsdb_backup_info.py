#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: ovsdb_backup_info
short_description: Find the newest OVSDB backups
version_added: 1.0.0
description:
  - Searches a directory for backups made by M(northbound.ovn.ovsdb_backup) or by the timer of the
    P(northbound.ovn.ovn_databases#role) role, and reads the newest one completely to verify it. Damaged backups are
    skipped with a warning.
  - The module does not need any OVN programs, so it can also run on the control node.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  databases:
    description: Databases whose backups to find.
    type: list
    elements: str
    choices: [OVN_Northbound, OVN_Southbound, OVN_IC_Northbound, OVN_IC_Southbound]
    default: [OVN_Northbound, OVN_Southbound]
  directory:
    description: Directory of the backups.
    type: path
    default: /var/backups/ovn
  not_after:
    description:
      - Consider only backups made at or before this time. Specify the time in UTC, in the same format as the backup
        names, for instance V(20260102T030405Z). You can omit trailing digits, so V(20260102T03) means 03:00.
    type: str
extends_documentation_fragment:
  - northbound.ovn._attributes.info
seealso:
  - module: northbound.ovn.ovsdb_backup
"""

EXAMPLES = r"""
- name: Find the newest backups
  northbound.ovn.ovsdb_backup_info:
  register: backups

- name: Fail if the newest Northbound backup is older than two days
  ansible.builtin.assert:
    that: backups.newest.OVN_Northbound.age | default(999999) < 172800
"""

RETURN = r"""
newest:
  description: The newest intact backup of each database; C(null) if there is none.
  returned: success
  type: dict
  contains:
    file: {description: Path of the backup., type: str, sample: /var/backups/ovn/OVN_Northbound-20260102T030405Z.db.gz}
    time: {description: "Time of the backup, as in its name.", type: str, sample: 20260102T030405Z}
    age: {description: Age of the backup in seconds., type: int, sample: 3600}
    schema_version: {description: Schema version of the backup., type: str, sample: 7.11.0}
    content:
      description: Digest of the schema and all rows. Equal databases have equal digests.
      type: str
      sample: 60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752
    tables:
      description: Number of rows and their digest, for each table that has rows.
      type: dict
      sample: {Logical_Switch: {rows: 2, digest: 5d41402abc4b2a76b9719d911017c592e14f2d1f5e1ee0c6a2e9c4a6f1c2a9d0}}
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import calendar
import re
import time
from typing import Any, Optional

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.backup import backup_files, read_backup
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import DATABASES, ClusterError
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.warning_module import (
    WarningModule,
    warn,
)


def newest(module: AnsibleModule, name: str) -> Optional[dict[str, Any]]:
    """The newest intact backup of a database."""
    for made, file in reversed(backup_files(name, module.params["directory"]).items()):
        if module.params["not_after"] and made > module.params["not_after"]:
            continue
        try:
            content = read_backup(file, name)
        except ClusterError as error:
            warn(module, [Diagnostic("backup_damaged", file, error.message)])
            continue
        age = int(time.time()) - calendar.timegm(time.strptime(made, "%Y%m%dT%H%M%SZ"))
        found = {"schema_version": content.schema_version, "content": content.digest, "tables": content.described()}
        return {"file": file, "time": made, "age": max(0, age), **found}
    return None


def search(module: AnsibleModule) -> dict[str, Any]:
    """The newest intact backup of each database."""
    until = module.params["not_after"]
    if until and not re.fullmatch(r"\d{8}(T\d\d(\d\d(\d\dZ?)?)?)?", until):
        raise InvalidValue(
            f"{until} is not a valid time",
            option="not_after",
            remedy="write it as in the names of the backups, 20260102T030405Z, or the beginning of it",
        )
    try:
        return {name: newest(module, name) for name in module.params["databases"]}
    except OSError as error:
        raise ClusterError(f"the backups cannot be read: {error}", option="directory") from error


def main() -> None:
    module = WarningModule(
        argument_spec={
            "databases": {
                "type": "list",
                "elements": "str",
                "choices": list(DATABASES),
                "default": ["OVN_Northbound", "OVN_Southbound"],
            },
            "directory": {"type": "path", "default": "/var/backups/ovn"},
            "not_after": {"type": "str"},
        },
        supports_check_mode=True,
    )
    guarded(module, lambda: {"changed": False, "newest": search(module)})


if __name__ == "__main__":
    main()
