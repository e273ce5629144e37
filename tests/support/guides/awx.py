# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a playbook of examples/awx with ansible-runner, as AWX runs its jobs."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import yaml
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT
from jinja2.sandbox import ImmutableSandboxedEnvironment

# Root may write everywhere, unless it drops this right.
UNPRIVILEGED = (
    ["setpriv", "--bounding-set=-dac_override,-dac_read_search", "--inh-caps=-all"] if os.geteuid() == 0 else []
)


class AwxDumper(yaml.SafeDumper):
    """Writes extra variables as AWX does: each text that is not in the job template is marked."""

    def represent_data(self, data: Any) -> Any:
        return self.represent_scalar("!unsafe", data) if isinstance(data, str) else super().represent_data(data)


class Project:
    """A job's private directory as AWX creates it."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory / "job"
        self.project = self.directory / "project"
        shutil.copytree(ROOT / "examples" / "awx", self.project)
        (self.directory / "inventory").mkdir()
        (self.directory / "inventory" / "hosts.yml").write_text(
            yaml.safe_dump({"all": {"hosts": {"localhost": {"ansible_connection": "local"}}}})
        )
        (self.directory / "env").mkdir()
        self.environment = {
            "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".cache"),
            "ANSIBLE_PYTHON_INTERPRETER": sys.executable,
            "ANSIBLE_HOME": str(directory / "ansible"),
        }

    def inject(self, inputs: dict[str, str]) -> None:
        """Write the files and the variables of a credential. AWX renders each text of the injectors with the inputs."""
        injectors = yaml.safe_load((self.project / "credential_type.yml").read_text())["injectors"]
        jinja = ImmutableSandboxedEnvironment()
        files = SimpleNamespace()
        for label, text in injectors["file"].items():
            path = self.directory / "env" / label
            path.write_text(jinja.from_string(text).render(**inputs))
            path.chmod(0o600)
            setattr(files, label.removeprefix("template."), str(path))
        for name, text in injectors["env"].items():
            self.environment[name] = jinja.from_string(text).render(**inputs, tower=SimpleNamespace(filename=files))

    def play(self, playbook: str, fails: str = "", **variables: Any) -> tuple[str, dict[str, Any]]:
        """Run a playbook, and return its output and the artifacts of the job."""
        (self.directory / "env" / "envvars").write_text(json.dumps(self.environment))
        given = {"awx_job_id": 7, **variables}
        (self.directory / "env" / "extravars").write_text(yaml.dump(given, Dumper=AwxDumper))
        shutil.rmtree(self.directory / "artifacts", ignore_errors=True)  # those of an earlier job
        run("chmod", "-R", "a-w", self.project)
        command = [
            *UNPRIVILEGED,
            program("ansible-runner"),
            "run",
            str(self.directory),
            "-p",
            playbook,
            "-i",
            "job",
            "--rotate-artifacts",
            "1",
        ]
        done = subprocess.run(command, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False)
        output = done.stdout + done.stderr
        assert (done.returncode != 0) is bool(fails), output
        assert fails in " ".join(output.split()), output
        (stats,) = (event["event_data"] for event in self.events() if event["event"] == "playbook_on_stats")
        return output, stats.get("artifact_data", {})

    def events(self) -> list[dict[str, Any]]:
        """Return the events of the last job, in the order in which AWX shows them."""
        files = (self.directory / "artifacts" / "job" / "job_events").glob("*.json")
        return sorted((json.loads(file.read_text()) for file in files), key=lambda event: event["counter"])
