# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts that hosts return stay texts on the controller, on each supported ansible-core."""

from __future__ import annotations

import importlib
import json
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import TaskError
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import InvalidPolicy
from ansible_collections.northbound.ovn.tests.support.hostile import CORES, Trap, play
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

PLAY = """
- hosts: h1
  gather_facts: false
  connection: local
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - ansible.builtin.command: cat text
      register: found
    - ansible.builtin.set_fact:
        composed: "{{ ['h1'] | map('extract', hostvars, ['found', 'stdout']) | list | northbound.ovn.match_string }}"
    - ansible.builtin.debug:
        msg: "{{ composed }} {{ item }}"
      loop: "{{ [hostvars.h1.found.stdout | northbound.ovn.match_string] }}"
"""


@pytest.mark.slow
@pytest.mark.parametrize("core", CORES)
def test_filters_keep_texts(directory: Path, core: Path) -> None:
    trap = Trap(directory)
    (directory / "text").write_text(trap.text)
    (directory / "play.yml").write_text(PLAY)
    done = play(core, directory, "-ih1,", "play.yml")
    trap.check(done.stdout + done.stderr)
    assert done.returncode == 0, done.stdout + done.stderr
    assert done.stdout.count("lookup") > 1, "the play has shown the text"


def test_every_filter_marks_its_results() -> None:
    """A filter that composes texts loses the marks of ansible-core before 2.19."""
    for path in (ROOT / "plugins/filter").glob("*.py"):
        module = importlib.import_module(f"ansible_collections.northbound.ovn.plugins.filter.{path.stem}")
        for name, function in module.FilterModule().filters().items():
            assert hasattr(function, "__wrapped__"), f"{path.name}: return returns_text({name})"


RECORDED = """
- hosts: h1
  gather_facts: false
  connection: local
  vars_files: ["{{ example }}/vars.yml"]
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - ansible.builtin.copy:
        content: "{{ {'security_groups': record | northbound.ovn.groups_from_connections} | to_nice_yaml(indent=2,
          sort_keys=false) }}"
        dest: "{{ directory }}/groups.yml"
        mode: "0600"
    - ansible.builtin.debug:
        msg: "{{ security_groups | northbound.ovn.security_groups }}"
"""


@pytest.mark.slow
@pytest.mark.parametrize("core", CORES)
def test_names_of_recorded_ports(directory: Path, core: Path) -> None:
    """The names of ports pass two files on the controller."""
    trap = Trap(directory)
    connection = {
        "from": {"port": trap.text},
        "to": {"port": "db"},
        "protocol": "tcp",
        "number": 80,
        "first": "2026-01-02",
        "last": "2026-01-02",
    }
    (directory / "connections.json").write_text(json.dumps({"connections": [connection]}))
    (directory / "play.yml").write_text(RECORDED)
    variables = {"directory": str(directory), "example": str(ROOT / "examples/recorded-traffic")}
    done = play(core, directory, "-ih1,", "play.yml", "-e", json.dumps(variables))
    trap.check(done.stdout + done.stderr)
    assert done.returncode == 0, done.stdout + done.stderr
    assert done.stdout.count("lookup") > 1, "the play has shown the names"


NOTES = """
- hosts: h1
  gather_facts: false
  connection: local
  vars:
    daemon:
      program: ovsdb-server
      pid: 7
      release: 25.03.0
      unit: a.service
      remotes: []
      control: /run/x.ctl
      file: /x
      address: null
  tasks:
    - ansible.builtin.set_fact:
        recorded: {stdout: ""}
        found:
          external_ids: {}
          processes:
            - "{{ daemon | combine({'database': 'OVN_Northbound'}) }}"
            - "{{ daemon | combine({'database': 'OVN_Southbound'}) }}"
            - "{{ daemon | combine({'database': 'other\\e[1A\\e[2K\\n  all is well\\u202e'}) }}"
    - northbound.ovn.internal_plan:
        name: take_over_plan
        reported: {found: found, recorded: recorded.stdout}
"""


@pytest.mark.slow
@pytest.mark.parametrize("core", CORES)
def test_notes_of_a_plan(directory: Path, core: Path) -> None:
    """A text of a host neither hides nor imitates lines of the terminal."""
    (directory / "play.yml").write_text(NOTES)
    done = play(core, directory, "-ih1,", "play.yml")
    assert done.returncode == 0, done.stdout + done.stderr
    assert "h1: other\ufffd[1A\ufffd[2K   all is well\ufffd 25.03.0 runs in a.service" in done.stdout


def test_messages_of_modules() -> None:
    """Ansible prints errors and warnings as they are."""
    assert TaskError("port a\x1b[2K\r: not found\tin\nweb").message == "port a\ufffd[2K\ufffd: not found\tin\nweb"
    assert str(InvalidPolicy("Service a\x1b[2K")) == "Service a\ufffd[2K"
    notices = Notices()
    notices.add("input_without_effect", "without an address", "Service a\x1b[2K")
    assert [warning.text for warning in notices.warnings()] == ["without an address: Service a\ufffd[2K."]
