# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action plugin plan, on each supported ansible-core."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.hostile import CORES, Trap, play

PLAY = """
- hosts: all
  gather_facts: false
  connection: local
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - ansible.builtin.command: cat {{ inventory_hostname }}
      register: read
      when: inventory_hostname != 'c3'
    - ansible.builtin.set_fact:
        found: {members: "{{ read.stdout | from_json }}"}
      when: read is not skipped
    - northbound.ovn.internal_plan:
        name: restart_steps
        reported: {found: found.members}
        given: {hosts: "{{ wanted }}"}
        refusal: Nothing was restarted.
      register: restarts
      run_once: true
    - ansible.builtin.debug:
        msg: "{{ inventory_hostname }} knows {{ restarts.order | map(attribute='host') | join(' then ') }}"
"""


def _member(leads: bool, unit: str = "nb") -> dict[str, Any]:
    status = {"quorate": True, "role": "leader" if leads else "follower", "servers": []}
    return {"OVN_Northbound": {"running": True, "status": status, "unit": unit}}


@pytest.mark.slow
@pytest.mark.parametrize("core", CORES)
def test_plan(directory: Path, core: Path) -> None:
    trap = Trap(directory)
    (directory / "c1").write_text(json.dumps(_member(True)))
    (directory / "c2").write_text(json.dumps(_member(False, trap.text)))
    (directory / "play.yml").write_text(PLAY)

    done = play(core, directory, "-ic1,c2,", "play.yml", "-e", '{"wanted": [c1, c2]}')
    trap.check(done.stdout + done.stderr)
    assert done.returncode == 0, done.stdout + done.stderr
    assert "c1 knows c2 then c1" in done.stdout, "every host gets the plan, with the leader last"
    assert "c2 knows c2 then c1" in done.stdout

    # c3 reports nothing.
    done = play(core, directory, "-ic1,c2,c3,", "play.yml", "-e", '{"wanted": [c1, c3]}')
    assert done.returncode != 0
    assert "Nothing was restarted.\\nOVN_Northbound: no running server found on c3" in done.stdout, done.stdout
    assert "knows" not in done.stdout, "a refusal stops all hosts"

    # A play that follows the plan despite its refusals gets them.
    (directory / "play.yml").write_text(PLAY.replace("refusal: Nothing was restarted.", "refuse: false"))
    done = play(core, directory, "-ic1,c2,c3,", "play.yml", "-e", '{"wanted": [c1, c3]}')
    assert done.returncode == 0, done.stdout + done.stderr
    assert "c3 knows" in done.stdout

    # The notes are shown, also before a refusal.
    member = {"storage": "clustered", "address": "tcp:192.0.2.1:6643", "running": False, "status": None}
    (directory / "c1").write_text(json.dumps({"OVN_Northbound": member}))
    (directory / "play.yml").write_text(
        PLAY.replace("restart_steps", "conversion_plan").replace('hosts: "', 'members: "')
    )
    done = play(
        core, directory, "-ic1,", "play.yml", "-e", '{"wanted": {"OVN_Northbound": {"c1": "ssl:192.0.2.1:6643"}}}'
    )
    assert "\n  OVN_Northbound: to TLS, one host at a time: c1\n" in done.stdout
    assert "no member in contact with the others found on c1" in done.stdout
