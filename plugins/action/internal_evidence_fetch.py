# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Fetch files for an archive.

The module of the same name reads them; the controller keeps them, so that they are in no result or log.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.archive import DATABASES
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.store import SentFiles
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import no_cleanup_after_timeout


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
    """The `internal_evidence_fetch` action plugin."""

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the module, and keep its files or the reason for its failure."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        host = str(self._task.delegate_to or (task_vars or {})["inventory_hostname"])
        database = next((name for name in DATABASES if name == self._task.args.get("database")), None)
        store = SentFiles(constants.DEFAULT_LOCAL_TMP)
        earlier = store.kept(host, database) if database else None
        if earlier and earlier.files:
            return {**result, "changed": False, "msg": f"{earlier.host} has provided the database."}
        try:
            with no_cleanup_after_timeout(self._connection):
                sent = self._execute_module(task_vars=task_vars)
        except AnsibleError as e:
            store.keep(host, database, {"failed": True, "msg": f"the host cannot be used: {e}"})
            raise
        store.keep(host, database, sent)
        if sent.get("failed"):
            return {**result, "failed": True, "msg": sent.get("msg", "")}
        states = sent["databases"] if isinstance(sent.get("databases"), Mapping) else {}
        return {
            **result,
            "changed": False,
            "databases": {name: _standing(states[name]) for name in DATABASES if name in states},
        }
