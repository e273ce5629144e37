# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a module as a managed host does: from the AnsiballZ payload that Ansible sends, without compiled files.

figure, result = build("network").run({"remotes": nb.remotes, ...}, servers=[nb.daemon.pid])
"""

from __future__ import annotations

import ast
import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
Argv = list[str]
_PLACEHOLDER = "placeholder"
_ARGUMENTS = re.compile(rf"""'\{{"ANSIBLE_MODULE_ARGS": \{{"{_PLACEHOLDER}".*\}}'""")


@dataclass
class Figure:
    """The cost of commands.

    :param wall: wall time in seconds.
    :param cpu: CPU time in seconds, with all processes that the commands start.
    :param server: CPU time of the servers meanwhile, in seconds.
    :param peak: peak memory of the largest process in bytes.
    """

    wall: float
    cpu: float
    server: float
    peak: int

    @property
    def work(self) -> float:
        """The CPU time of all processes with the servers."""
        return self.cpu + self.server


def cpu_seconds(pid: int) -> float:
    """Return the CPU time that a running process has used."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def measure(commands: Iterable[Argv], servers: Sequence[int] = (), may_fail: bool = False) -> tuple[Figure, str]:
    """Run commands one after another, and return their cost and their output.

    :param servers: the IDs of running processes that work for the commands.
    """
    # Users do not have the caches of tools/startup.
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}
    with tempfile.TemporaryDirectory() as directory:
        lines, output = Path(directory, "commands"), Path(directory, "output")
        lines.write_text("".join(json.dumps(argv) + "\n" for argv in commands))
        before = sum(map(cpu_seconds, servers))
        stopwatch = [sys.executable, "-S", str(HERE / "stopwatch.py"), str(lines), str(output)]
        done = subprocess.run(stopwatch, env=environment, input="", capture_output=True, text=True, check=False)
        server = sum(map(cpu_seconds, servers)) - before
        text = output.read_text(errors="replace")
    if done.returncode and not (may_fail and text):
        raise RuntimeError(f"{done.stderr[-2000:]}{text[:2000]}")
    return Figure(server=server, **json.loads(done.stdout)), text


@dataclass(frozen=True)
class Payload:
    """The Python program that Ansible sends to a host, with a placeholder for the arguments."""

    text: str

    def command(self, path: Path, arguments: Mapping[str, Any]) -> Argv:
        """Write the program with these arguments to a file, and return the command line that runs it."""
        (literal,) = _ARGUMENTS.findall(self.text)
        internal = json.loads(ast.literal_eval(literal))["ANSIBLE_MODULE_ARGS"]
        del internal[_PLACEHOLDER]
        internal.update(_ansible_tmpdir=None, _ansible_remote_tmp=str(path.parent), _ansible_keep_remote_files=False)
        given = json.dumps({"ANSIBLE_MODULE_ARGS": {**internal, **arguments}})
        path.write_text(self.text.replace(literal, repr(given)))
        return [sys.executable, str(path)]

    def run(
        self, arguments: Mapping[str, Any], servers: Sequence[int] = (), may_fail: bool = False
    ) -> tuple[Figure, dict[str, Any]]:
        """Run the module, and return its cost and its result.

        :param arguments: its options; `_ansible_check_mode` and `_ansible_diff` select these modes.
        """
        with tempfile.TemporaryDirectory(dir="/tmp") as directory:
            figure, output = measure([self.command(Path(directory, "payload.py"), arguments)], servers, may_fail)
        return figure, json.loads(output)


@cache
def build(module: str, checkout: Path = ROOT) -> Payload:
    """Let Ansible build a module of this collection, or one with a full name such as `ansible.builtin.ping`."""
    if "." not in module:
        module = f"northbound.ovn.{module}"
    with tempfile.TemporaryDirectory() as directory:
        link = Path(directory, "ansible_collections/northbound/ovn")
        link.parent.mkdir(parents=True)
        link.symlink_to(checkout.resolve())
        environment = {
            **os.environ,
            "ANSIBLE_COLLECTIONS_PATH": directory,
            "ANSIBLE_KEEP_REMOTE_FILES": "true",
            "ANSIBLE_REMOTE_TMP": directory,
        }
        # With this interpreter, the module does not run, and the task fails.
        command = ["ansible", "localhost", "-e", "ansible_python_interpreter=/bin/true"]
        command += ["-m", module, "-a", f"{_PLACEHOLDER}=1"]
        done = subprocess.run(command, env=environment, input="", capture_output=True, text=True, check=False)
        files = list(Path(directory).glob("*/AnsiballZ_*.py"))
        if not files:
            raise RuntimeError(f"Ansible has not built {module}: {done.stdout}{done.stderr}")
        return Payload(files[0].read_text())
