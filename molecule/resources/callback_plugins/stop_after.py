# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name each changing task, and kill the playbook before the task that follows number LAB_STOP_AFTER."""

from __future__ import annotations

import os
import signal

from ansible.plugins.callback import CallbackBase


class CallbackModule(CallbackBase):
    """Does nothing unless the environment variable is set. With 0, the playbook runs to its end."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "stop_after"

    def __init__(self):
        super().__init__()
        self.disabled = "LAB_STOP_AFTER" not in os.environ
        self._count = 0
        self._uncounted_task = ""

    def v2_playbook_on_task_start(self, task, is_conditional):
        if 0 < int(os.environ["LAB_STOP_AFTER"]) <= self._count:
            os.kill(os.getpid(), signal.SIGKILL)
        self._uncounted_task = task.get_name()

    def v2_playbook_on_handler_task_start(self, task):
        self.v2_playbook_on_task_start(task, False)

    def v2_runner_on_ok(self, result):
        if self._uncounted_task and result.is_changed():
            print(f"CHANGING TASK {self._uncounted_task}", flush=True)
            self._uncounted_task = ""
            self._count += 1
