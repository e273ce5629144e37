# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The repository for AWX, run by ansible-runner as AWX runs its jobs: without the right to write into the project, and
with a credential for the databases.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, schemas
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority
from jinja2.sandbox import ImmutableSandboxedEnvironment

GUIDE = (ROOT / "docs" / "awx.md").read_text()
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

    def play(self, playbook: str, fails: bool = False, **variables: Any) -> tuple[str, dict[str, Any]]:
        """Run a playbook, and return its output and the artifacts of the job."""
        (self.directory / "env" / "envvars").write_text(json.dumps(self.environment))
        given = {"awx_job_id": 7, "ansible_python_interpreter": sys.executable, **variables}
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
        done = subprocess.run(command, capture_output=True, text=True, timeout=900, check=False)
        output = done.stdout + done.stderr
        assert (done.returncode != 0) is fails, output
        events = [
            json.loads(path.read_text())
            for path in (self.directory / "artifacts" / "job" / "job_events").glob("*.json")
        ]
        (stats,) = (event["event_data"] for event in events if event["event"] == "playbook_on_stats")
        return output, stats.get("artifact_data", {})


@pytest.fixture(name="databases")
def _databases(directory: Path) -> Iterator[dict[str, str]]:
    """The inputs of a credential for two databases with TLS.

    The certificate was issued with the commands of the guide.
    """
    ca = CertificateAuthority(directory)
    commands = (
        (ROOT / "docs" / "certificates.md")
        .read_text()
        .split("## Issue a certificate for another client")[1]
        .split("```")[1]
        .removeprefix("sh\n")
    )
    shutil.copy(ca.certificate, directory / "ca.pem")
    run("sh", "-ec", commands.replace("/root", str(directory)).replace("/etc/ovn/pki", str(directory)))
    servers = [
        Ovsdb(directory, schemas(name)[0], port=free_port(), identity=ca.identity("server"))
        for name in ("ovn-nb", "ovn-sb")
    ]
    northbound, southbound = servers
    northbound.ctl("ls-add", "web")
    southbound.ctl("chassis-add", "hv1", "geneve", "192.0.2.1")
    files = {"private_key": "awx-key.pem", "certificate": "awx-cert.pem", "ca_cert": "ca.pem"}
    remotes = {"nb_remotes": ",".join(northbound.remotes), "sb_remotes": ",".join(southbound.remotes)}
    yield {**remotes, **{name: (directory / file).read_text() for name, file in files.items()}}
    for server in servers:
        server.stop()


def test_credential(directory: Path, databases: dict[str, str]) -> None:
    """The play of the guide reads the Northbound, and the inventory of the example the Southbound."""
    project = Project(directory)
    (play,) = yaml.safe_load(re.findall(r"^```yaml\n(.*?)^```", GUIDE, re.MULTILINE | re.DOTALL)[0])
    play["tasks"][-1]["register"] = "found"
    play["tasks"].append(
        {
            "name": "Return the rows",
            "ansible.builtin.set_stats": {
                "data": {"switches": "{{ found.tables.Logical_Switch | map(attribute='name') }}"}
            },
        }
    )
    (project.project / "switches.yml").write_text(yaml.safe_dump([play]))
    project.inject(databases)
    assert project.play("switches.yml")[1] == {"switches": ["web"]}
    command = [program("ansible-inventory"), "-i", str(project.project / "chassis.ovn.yml"), "--list"]
    assert json.loads(run(*command, env={**os.environ, **project.environment}))["ovn_chassis"]["hosts"] == ["hv1"]


def test_playbook_of_the_collection(directory: Path) -> None:
    """The inventory has no central host, which the playbook of the collection tells."""
    assert "no host in the group ovn_central" in " ".join(
        Project(directory).play("playbooks/health.yml", fails=True)[0].split()
    )


def test_adopted_document(directory: Path, nb: Ovsdb) -> None:
    """A job cannot keep files, so the exported document is in its artifacts."""
    nb.ctl("ls-add", "old")
    project = Project(directory)
    shutil.copytree(ROOT / "examples" / "document", project.project, dirs_exist_ok=True)
    (project.directory / "inventory" / "central.yml").write_text(
        yaml.safe_dump({"ovn_central": {"hosts": {"localhost": None}}})
    )
    _output, artifacts = project.play("adopt.yml", ovn_owner="legacy", ovn_northbound={"remotes": nb.remotes})
    assert artifacts == {"adopted": {"logical_switches": [{"name": "old"}]}}
    assert nb.row("Logical_Switch")["external_ids"] == ["map", [["northbound.ovn:owner", "legacy"]]]


@pytest.mark.slow
def test_workflow_with_an_approval(directory: Path, nb: Ovsdb) -> None:
    """The artifacts of the job in check mode are the variables of the next one.

    The history names the user of AWX and the commit.
    """
    project = Project(directory)
    shutil.copytree(
        ROOT / "examples" / "document" / "documents" / "provider", project.project / "documents" / "provider"
    )
    (project.directory / "inventory" / "central.yml").write_text(
        yaml.safe_dump({"ovn_central": {"hosts": {"localhost": None}}})
    )
    project.environment["HOME"] = str(directory)
    given: dict[str, Any] = {
        "ovn_northbound": {"remotes": nb.remotes},
        "ovn_apply_wait": "none",
        "ansible_become": False,
    }
    nb.init()
    (project.directory / "env" / "cmdline").write_text("--check")
    _output, artifacts = project.play("playbooks/apply.yml", **given)
    assert list(artifacts) == ["ovn_apply_digest"]
    (project.directory / "env" / "cmdline").unlink()
    project.play("playbooks/apply.yml", **given, **artifacts, awx_user_name="alice", awx_project_revision="abc123")
    (project.directory / "env" / "cmdline").write_text("--check")
    assert "by alice (abc123)" in project.play("playbooks/undo.yml", **given, ovn_owner="provider")[0]


def test_rules_of_awx() -> None:
    """What the API of AWX 24.6 accepts as a credential type, as a survey, and as the playbook of a job template."""
    credential = yaml.safe_load((ROOT / "examples/awx/credential_type.yml").read_text())
    for given in credential["inputs"]["fields"]:
        assert given.keys() <= {
            "id",
            "label",
            "type",
            "help_text",
            "secret",
            "multiline",
            "format",
            "choices",
            "default",
            "ask_at_runtime",
        }
    assert all(re.fullmatch(r"template\.[a-zA-Z_]\w*", name) for name in credential["injectors"]["file"])
    assert not [name for name in credential["injectors"]["env"] if name.startswith("ANSIBLE_")]

    types = {"text": str, "multiplechoice": str, "multiselect": str, "integer": int}
    for name, questions in yaml.safe_load((ROOT / "examples/awx/surveys.yml").read_text())["surveys"].items():
        assert questions, name
        for question in questions:
            assert question.keys() >= {"type", "question_name", "variable", "required"}
            default = question.get("default", "")
            assert default == "" or isinstance(default, types[question["type"]]), question
            assert question["type"] not in ("multiplechoice", "multiselect") or {*str(default).splitlines()} <= {
                *question["choices"]
            }, question

    for path in (ROOT / "examples/awx/playbooks").iterdir():
        assert re.search(r"^\s*-?\s*(hosts|(ansible\.builtin\.)?import_playbook):", path.read_text(), re.MULTILINE), (
            f"AWX would not list {path.name}"
        )


def test_execution_environment(directory: Path) -> None:
    """ansible-builder accepts the definition, and installs the collections of the project."""
    run(
        program("ansible-builder"),
        "create",
        "--file",
        ROOT / "examples/awx/execution-environment.yml",
        "--context",
        directory,
    )
    assert "northbound.ovn" in (directory / "_build/requirements.yml").read_text()
