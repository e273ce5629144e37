# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role ovn_bgp refuses the passwords that its daemons cannot use, and prints none."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.playbooks import ROOT, run_playbooks

ROLE = ROOT / "roles/ovn_bgp"
EVPN = {"web": 10}
# A password, the value of ovn_bgp_evpn, and the refusal.
PASSWORDS = [
    ("correct horse", {}, None),
    ("correct horse", EVPN, "accepts no white space"),
    ("correct\thorse", EVPN, "accepts no white space"),
    ("horse\r", EVPN, "accepts no white space"),
    ('"horse"', {}, "accept no quotation marks"),
    ("horse\n", {}, "accept no quotation marks and line breaks"),
    ("horse%/tr" + "x" * 71, EVPN, None),
    ("horse" + "x" * 76, {}, "at most 80 bytes"),
    ("horse" + "ä" * 38, EVPN, "at most 80 bytes"),
    (12345, EVPN, None),
]


def task(file: str, name: str) -> dict[str, Any]:
    """Return a task of the role, whose failure does not end the play."""
    [found] = [one for one in yaml.safe_load((ROLE / "tasks" / file).read_text()) if one["name"].startswith(name)]
    return {**found, "ignore_errors": True}


def outputs(directory: Path, tasks: list[dict[str, Any]]) -> list[str]:
    """Run tasks with the variables of the role, and return the output of each."""
    variables = {
        **yaml.safe_load((ROLE / "defaults/main.yml").read_text()),
        "ansible_python_interpreter": "{{ ansible_playbook_python }}",
    }
    variables["passwords"] = [case[0] for case in PASSWORDS]
    # Ansible quotes the lines of the playbook before a failed task
    (directory / "variables.yml").write_text(yaml.safe_dump(variables))
    play = {
        "hosts": "localhost",
        "gather_facts": False,
        "vars_files": ["variables.yml", str(ROLE / "vars/main.yml")],
        "tasks": tasks,
    }
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    (directory / "hosts").write_text("[ovn_central]\nc1\n")
    [(status, output)] = run_playbooks(directory, [["-ihosts", "play.yml", "--diff", "-v"]])
    assert status == 0, output
    return output.split("TASK [")[1:]


@pytest.mark.slow
def test_refusals_show_no_password(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The mocks of BIRD and FRR refuse the configuration and quote it.

    The real ones only do that for passwords that the role refuses earlier.
    """
    given = [
        {"ovn_bgp_neighbors": [{"password": f"{{{{ passwords[{number}] }}}}"}], "ovn_bgp_evpn": case[1]}
        for number, case in enumerate(PASSWORDS)
    ]
    tasks = [{**task("main.yml", "Check the groups, the passwords"), "vars": variables} for variables in given]
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    (tmp_path / "lines").write_text("password correct horse\n")
    for program, file, daemon in (("bird", "configure.yml", "BIRD"), ("vtysh", "evpn/configure.yml", "FRR")):
        (tmp_path / program).write_text('#!/bin/sh\necho "line 1: $(cat "$3")" >&2\nexit 1\n')
        (tmp_path / program).chmod(0o755)
        tasks.append(task(file, f"Write the {daemon} configuration"))
        tasks[-1]["ansible.builtin.template"] |= {"src": str(tmp_path / "lines"), "dest": str(tmp_path / "written")}
    expected = [case[2] or "ok: [localhost]" for case in PASSWORDS] + ["line 1: password (removed)"] * 2
    for text, output in zip(expected, outputs(tmp_path, tasks), strict=True):
        assert text in output
        assert "horse" not in output
    assert not (tmp_path / "written").exists()
