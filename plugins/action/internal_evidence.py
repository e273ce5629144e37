# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Fetch, pack and keep the files of `collect` and `capture`. The module of the same name has the documentation."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.archive import DATABASES
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.limits import ARCHIVE, MIB, limited
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.destination import destination, replacing
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.packing import pack, summary
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.store import SentFiles
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import (
    no_cleanup_after_timeout,
    upload,
)

ARCHIVE_SPEC = {
    "dest": {"type": "path", "required": True},
    "size": {"type": "int", "default": 200},  # MiB
    "health": {"type": "dict", "default": {}},  # the report
    "hosts": {"type": "list", "elements": "str", "required": True},  # whose files belong into the archive
    "silent": {"type": "list", "elements": "str", "default": []},  # those that failed to respond to the health check
    "left_out": {"type": "list", "elements": "str", "default": []},  # the other hosts of the deployment
}
KEEP_SPEC = {"src": {"type": "path", "required": True}, "directory": {"type": "path", "required": True}}
SPEC = {
    "fetch": {"type": "dict"},
    "archive": {"type": "dict", "options": ARCHIVE_SPEC},
    "keep": {"type": "dict", "options": KEEP_SPEC},
}


def _standing(given: Any) -> dict[str, Any]:
    """Return the state of a database with the types that the plan expects, whatever the host has sent."""
    state = given if isinstance(given, Mapping) else {}
    index = state.get("index")
    return {
        "responds": bool(state.get("responds")),
        "connected": bool(state.get("connected")),
        "leader": bool(state.get("leader")),
        "index": index if isinstance(index, int) else 0,
    }


class ActionModule(ActionBase):
    """The `internal_evidence` action plugin."""

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the step that the task names."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, options = self.validate_argument_spec(SPEC, required_one_of=[list(SPEC)])
        if options["archive"]:
            return {**result, **self._archive(options["archive"])}
        if options["keep"]:
            return {**result, **self._keep(options["keep"], task_vars or {})}
        return {**result, **self._fetch(options["fetch"], task_vars or {})}

    def _fetch(self, options: Mapping[str, Any], variables: dict[str, Any]) -> dict[str, Any]:
        """Run the module, and store its files or the reason for its failure. The files are in no result or log."""
        host = str(self._task.delegate_to or variables["inventory_hostname"])
        database = next((name for name in DATABASES if name == options.get("database")), None)
        store = SentFiles(constants.DEFAULT_LOCAL_TMP)
        earlier = store.kept(host, database) if database else None
        if earlier and earlier.files:
            return {"changed": False, "msg": f"{earlier.host} has provided the database."}
        try:
            with no_cleanup_after_timeout(self._connection):
                sent = self._execute_module(task_vars=variables)
        except AnsibleError as e:
            store.keep(host, database, {"failed": True, "msg": f"the host cannot be used: {e}"})
            raise
        store.keep(host, database, sent)
        if sent.get("failed"):
            return {"failed": True, "msg": sent.get("msg", "")}
        states = sent["databases"] if isinstance(sent.get("databases"), Mapping) else {}
        return {"changed": False, "databases": {name: _standing(states[name]) for name in DATABASES if name in states}}

    def _archive(self, options: Mapping[str, Any]) -> dict[str, Any]:
        """Write the archive, and forget what the hosts have sent. This contacts no host."""
        store = SentFiles(constants.DEFAULT_LOCAL_TMP)
        try:
            dest = destination("dest", options["dest"])
            size = limited("size", options["size"], ARCHIVE)
            if self._task.check_mode:
                line = f"Would write {dest} with the files of {len(options['hosts'])} hosts."
                return {"changed": True, "dest": dest, "notes": [line]}
            for host in options["silent"]:
                store.keep(host, None, {"failed": True, "msg": "the host does not respond; see the health report"})
            with replacing(dest) as file:
                contents = pack(file, store, size * MIB, options["health"], options["hosts"], options["left_out"])
        except InvalidValue as e:
            return {"failed": True, "msg": e.message, "failure": e.failure()}
        finally:
            store.clear()
        return {
            "changed": True,
            "dest": dest,
            "amount": f"{len(contents['files'])} files in {os.path.getsize(dest) / MIB:.1f} MiB",
            "notes": summary(contents, options["health"]),
            "missing": [entry["name"] for entry in contents["missing"]],
        }

    def _keep(self, options: Mapping[str, Any], variables: dict[str, Any]) -> dict[str, Any]:
        """Upload the file if the host has room for it, and remove it from the control node."""
        source = options["src"]
        if self._task.check_mode or not os.path.exists(source):  # another host may have taken it
            return {"changed": False}

        def run_module(**more: object) -> dict[str, Any]:
            return dict(self._execute_module(module_args={"keep": {**options, **more}}, task_vars=variables))

        with no_cleanup_after_timeout(self._connection):
            checked = run_module(size=os.path.getsize(source))
            if checked.get("failed"):
                return checked
            stored = run_module(upload=upload(self, source))
        if not stored.get("failed"):
            os.unlink(source)
        return stored
