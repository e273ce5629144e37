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
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.guides.awx import Project
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, schemas
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

GUIDE = (ROOT / "docs/integrations/awx.md").read_text()


@pytest.fixture(name="databases")
def _databases(directory: Path) -> Iterator[dict[str, str]]:
    """The inputs of a credential for two databases with TLS.

    The certificate was issued with the commands of the guide.
    """
    ca = CertificateAuthority(directory)
    commands = (
        (ROOT / "docs/guides/certificates.md")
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


@pytest.mark.slow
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


@pytest.mark.slow
def test_playbook_of_the_collection(directory: Path) -> None:
    """The inventory has no central host, which the playbook of the collection tells."""
    Project(directory).play("playbooks/health.yml", fails="no host in the group ovn_central")


@pytest.mark.slow
def test_answer_of_a_failed_job(directory: Path) -> None:
    """AWX shows the output of events, so the text must be in one, between the name of its task and the recap."""
    project = Project(directory)
    answer = {"lines": ["It is broken.", 'Run "this".'], "failure": "Broken.", "artifacts": {"report": {"problems": 1}}}
    tasks = [{"ansible.builtin.import_tasks": str(ROOT / "playbooks/tasks/answer.yml")}]
    play = {"hosts": "all", "gather_facts": False, "vars": {"__ovn_answer": answer}, "tasks": tasks}
    (project.project / "answer.yml").write_text(yaml.safe_dump([play]))
    output, artifacts = project.play("answer.yml", fails="It is broken.")
    assert artifacts == answer["artifacts"]
    assert output.index("TASK [Show the answer]") < output.index('\n  Run "this".\n') < output.index("PLAY RECAP")
    name, text, result, recap = [event for event in project.events() if event["stdout"]][-4:]
    assert "TASK [Show the answer]" in name["stdout"]
    assert text["stdout"].splitlines() == ["  It is broken.", '  Run "this".']
    assert result["event_data"]["res"]["lines"] == answer["lines"]
    assert recap["event"] == "playbook_on_stats"


@pytest.mark.nightly
def test_adopted_document(directory: Path, nb: Ovsdb) -> None:
    """A job cannot keep files, so the exported document is in its artifacts."""
    nb.ctl("ls-add", "old")
    project = Project(directory)
    shutil.copytree(ROOT / "examples" / "repository", project.project, dirs_exist_ok=True)
    (project.directory / "inventory" / "central.yml").write_text(
        yaml.safe_dump({"ovn_central": {"hosts": {"localhost": None}}})
    )
    _output, artifacts = project.play(
        "adopt.yml", ovn_owner="legacy", ansible_become=False, ovn_northbound={"remotes": nb.remotes}
    )
    assert artifacts == {"adopted": {"logical_switches": [{"name": "old"}]}}
    assert nb.row("Logical_Switch")["external_ids"] == ["map", [["northbound.ovn:owner", "legacy"]]]


@pytest.mark.nightly
def test_workflow_with_an_approval(directory: Path, nb: Ovsdb) -> None:
    """The artifacts of the job in check mode are the variables of the next one.

    The history names the user of AWX and the commit.
    """
    project = Project(directory)
    shutil.copytree(
        ROOT / "tests/support/table_repository/documents/provider", project.project / "documents" / "provider"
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


@pytest.mark.slow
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
