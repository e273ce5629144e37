# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts that exist only in the inventory.

Every command that Ansible would run there is answered as a real host answered the same task.

Everything before and after the command is real: variables, templates, packing the module, and processing the result.
The variable `simulated_as` of a host names the real one, which must be earlier in the inventory; `simulated_texts` maps
texts in its answers to those of the simulated host.
"""

from __future__ import annotations

import hashlib
import itertools
import json
import os
import re
import time
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.plugins.callback import CallbackBase

DOCUMENTATION = """
name: simulated_hosts
type: aggregate
short_description: Simulate hosts
description: Answers for simulated hosts what a real one answered.
"""

_ANSWERS = Path(os.environ["SIMULATED_ANSWERS"])
_PATIENCE = 300  # seconds for the real host to finish its task
_commands = itertools.count()  # each task of a host runs in a process of its own, so this counts the commands of a task
_really_run = ActionBase._low_level_execute_command
_really_copy = ActionBase._transfer_file


def _run(self: ActionBase, *arguments: Any, **options: Any) -> dict[str, Any]:
    number, variables = next(_commands), self._templar.available_variables
    if self._task.delegate_to:
        return _really_run(self, *arguments, **options)
    host = variables.get("simulated_as", variables["inventory_hostname"])
    path = _ANSWERS / hashlib.sha256(f"{self._task.get_path()} {number} {host}".encode()).hexdigest()
    if "simulated_as" not in variables:
        answer = _really_run(self, *arguments, **options)
        path.with_suffix(".part").write_text(json.dumps(answer))
        path.with_suffix(".part").replace(path)
        return answer
    end = time.monotonic() + _PATIENCE
    while not path.exists():
        if time.monotonic() > end:
            raise TimeoutError(f"{variables['simulated_as']} did not run command {number} of {self._task.get_path()}")
        # the real host is still at this task; waiting must cost no CPU time, which is what the benchmark measures
        time.sleep(0.1)
    text = path.read_text()
    for old, new in variables["simulated_texts"].items():
        # not in the middle of a certificate
        text = re.sub(rf"(?:(?<=\\n)|(?<![\w+/])){re.escape(old)}(?![\w+/])", new, text)
    answer = json.loads(text)
    answer["stdout_lines"], answer["stderr_lines"] = answer["stdout"].splitlines(), answer["stderr"].splitlines()
    return answer


def _copy(self: ActionBase, local_path: str, remote_path: str) -> str:
    if self._task.delegate_to or "simulated_as" not in self._templar.available_variables:
        return _really_copy(self, local_path, remote_path)
    return remote_path


ActionBase._low_level_execute_command = _run
ActionBase._transfer_file = _copy


class CallbackModule(CallbackBase):
    """Does nothing itself, but makes Ansible load this file before it starts the processes of the tasks."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "simulated_hosts"
