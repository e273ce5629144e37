# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load Ansible once, and fork for each ansible-playbook command: loading takes longer than a playbook that fails early.

playbooks.py runs this program. It reads the lists of arguments as JSON, and prints the exit statuses.
"""

from __future__ import annotations

import json
import os
import sys
import tempfile

from ansible import constants
from ansible.cli.playbook import main
from ansible.plugins import loader


def _serve() -> None:
    calls = json.load(sys.stdin)
    if len(calls) > 1:
        loader.init_plugin_loader()
        for kind in ("become", "cache", "callback", "connection", "inventory", "shell", "strategy", "vars"):
            list(getattr(loader, f"{kind}_loader").all(class_only=True))
    running: dict[int, int] = {}
    statuses = [0] * len(calls)
    for number, arguments in enumerate(calls):
        if len(running) > (os.cpu_count() or 1):
            _reap(running, statuses)
        child = os.fork()
        if child == 0:
            log = os.open(f"{number}.log", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
            os.dup2(log, 1)
            os.dup2(log, 2)
            # The first command that ends removes the directory that all have inherited.
            constants.DEFAULT_LOCAL_TMP = tempfile.mkdtemp(dir=os.path.dirname(constants.DEFAULT_LOCAL_TMP))
            main(["ansible-playbook", *arguments])
        running[child] = number
    while running:
        _reap(running, statuses)
    print(json.dumps(statuses))


def _reap(running: dict[int, int], statuses: list[int]) -> None:
    child, status = os.wait()
    statuses[running.pop(child)] = os.waitstatus_to_exitcode(status)


if __name__ == "__main__":
    _serve()
