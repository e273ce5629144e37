# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write the archive of the playbook collect. The module of the same name has the documentation."""

from __future__ import annotations

import os
from typing import Any

from ansible import constants
from ansible.plugins.action import ActionBase
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.limits import ARCHIVE, MIB, limited
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.destination import destination, replacing
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.packing import pack, summary
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.store import SentFiles

SPEC = {
    "dest": {"type": "path", "required": True},
    "size": {"type": "int", "default": 200},
    "health": {"type": "dict", "default": {}},
    "hosts": {"type": "list", "elements": "str", "required": True},
    "silent": {"type": "list", "elements": "str", "default": []},
    "left_out": {"type": "list", "elements": "str", "default": []},
}


class ActionModule(ActionBase):
    """The `internal_evidence_archive` action plugin."""

    _requires_connection = False

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Write the archive, and forget what the hosts have sent."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, options = self.validate_argument_spec(SPEC)
        store = SentFiles(constants.DEFAULT_LOCAL_TMP)
        try:
            dest = destination("dest", options["dest"])
            size = limited("size", options["size"], ARCHIVE)
            if self._task.check_mode:
                line = f"Would write {dest} with the files of {len(options['hosts'])} hosts."
                return {**result, "changed": True, "dest": dest, "summary": [line]}
            for host in options["silent"]:
                store.keep(host, None, {"failed": True, "msg": "the host does not respond; see the health report"})
            with replacing(dest) as file:
                contents = pack(file, store, size * MIB, options["health"], options["hosts"], options["left_out"])
        except InvalidValue as e:
            return {**result, "failed": True, "msg": e.message, "failure": e.failure()}
        finally:
            store.clear()
        amount = f"{len(contents['files'])} files in {os.path.getsize(dest) / MIB:.1f} MiB"
        notes = summary(contents, options["health"])
        return {
            **result,
            "changed": True,
            "dest": dest,
            "amount": amount,
            "notes": notes,
            "missing": [entry["name"] for entry in contents["missing"]],
            "summary": [f"{dest} has {amount}.", *notes],
        }
