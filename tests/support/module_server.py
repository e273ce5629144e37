# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run modules in other namespaces. Starting Python takes longer than most modules, so one process forks for each."""

from __future__ import annotations

import gc
import json
import os
import subprocess
import sys
import traceback
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.runner import Result, load, run_module


class ModuleServer:
    """A process that runs one module at a time.

    :param enter: the command that enters the namespaces.
    """

    def __init__(self, enter: Sequence[str]) -> None:
        self._process = subprocess.Popen(
            [*enter, sys.executable, "-m", __name__],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            env={**os.environ, "PYTHONPATH": str(ROOT / ".cache")},
        )

    def run(self, task: Mapping[str, Any], environment: Mapping[str, str]) -> Result:
        """Call `run_module` with these arguments."""
        print(json.dumps({"task": task, "environment": environment}), file=self._process.stdin, flush=True)
        line = self._process.stdout.readline()
        assert line, f"{task}: the process ended without a result"
        reply = json.loads(line)
        assert "error" not in reply, f"{task}: {reply['error']}"
        return dict(reply["result"])

    def stop(self) -> None:
        """End the process."""
        self._process.kill()
        self._process.communicate()


def _reply(task: Mapping[str, Any], environment: Mapping[str, str]) -> dict[str, Any]:
    os.environ.clear()
    os.environ.update(environment)
    try:
        return {"result": run_module(**task)}
    except Exception:  # ModuleServer.run() fails the test with this traceback
        return {"error": traceback.format_exc()}


def _serve() -> None:
    gc.disable()
    for line in sys.stdin:
        request = json.loads(line)
        load(request["task"]["name"])
        if os.fork() == 0:
            print(json.dumps(_reply(**request)), flush=True)
            os._exit(0)
        _child, status = os.wait()
        if status:
            return


if __name__ == "__main__":
    _serve()
