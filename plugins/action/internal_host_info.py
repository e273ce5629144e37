# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the module of the same name, which has the documentation. A round of a health check gets a time limit."""

from __future__ import annotations

import zlib
from typing import Any

from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure, AnsibleError
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.rounds import HostRounds
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import (
    OutOfTime,
    TimeLimitedAction,
    play_id,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.play import TaskSettings


class ActionModule(TimeLimitedAction):
    """The `internal_host_info` action plugin."""

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Choose the observations, and run the module. The report tells why a host has none, so that is no failure."""
        super().run(tmp, task_vars)
        variables = task_vars or {}
        if "round" not in self._task.args:
            return dict(self._execute_module(task_vars=variables))
        number = zlib.crc32(play_id(self).encode())
        rounds = HostRounds(
            variables, TaskSettings(variables, self._templar.template), self._task.args["durations"], number
        )
        try:
            wanted = rounds.observations(self._task.args["round"])
            seconds = rounds.time_limit(wanted)
        except InvalidValue as e:
            raise AnsibleActionFail(e.message) from None
        if not wanted:
            return {"changed": False, "observed": {}}

        observe = [{"name": name, "arguments": arguments} for name, arguments in wanted.items()]
        result = self._observe(seconds, {"observe": observe, **rounds.tls_files}, variables)
        if "observed" in result:
            return result
        failure = {
            key: result[key] for key in ("msg", "unreachable", "module_stdout", "module_stderr") if key in result
        }
        return {
            "incomplete": True,
            "silent": "unreachable" in failure,
            "msg": failure.get("msg", ""),
            "observed": {"daemons": failure},
        }

    def _observe(self, seconds: int, options: dict[str, Any], variables: dict[str, Any]) -> dict[str, Any]:
        """Return the result of the module, or the reason why there is none."""
        try:
            return self.execute_within(seconds, options, variables)
        except OutOfTime:
            reason = f"no response within {seconds} seconds, so it is frozen or overloaded. Check its console."
            return {"unreachable": True, "msg": reason}
        except AnsibleConnectionFailure as e:
            return {"unreachable": True, "msg": str(e)}
        except AnsibleError as e:
            return {"msg": str(e)}
