# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each workaround for ansible-core, without the caches of tools/startup.

OVN_ANSIBLE_CORES replaces the oldest and newest release by other virtual environments, separated by colons.
"""

from __future__ import annotations

import fcntl
import os
import subprocess
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.hostile import CORES, play

pytestmark = pytest.mark.slow

OTHER_CORES = [Path(path) for path in os.environ.get("OVN_ANSIBLE_CORES", "").split(":") if path]
ACTION = """
from pathlib import Path

from ansible_collections.northbound.ovn.plugins.plugin_utils._task import ansible_internals as internals
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import untrusted


class ActionModule(internals.TimeLimitedAction):
    def run(self, tmp=None, task_vars=None):
        super().run(tmp, task_vars)
        return {"value": getattr(self, self._task.args["case"])(task_vars)}

    def quick(self, variables):
        return {
            "extra": list(internals.extra_variables()),
            "vault": internals.decrypted_file(self._loader, "secret").decode(),
            "play": internals.play_id(self),
            "template": internals.render_template(self, "{{ given }} {{ a }}", untrusted({"a": "{{ 1 + 1 }}"}), []),
            "action": internals.run_action(self, "ansible.legacy.command", {"argv": ["pwd"]}, variables)["stdout"],
            "upload": Path(internals.upload(self, "password")).read_text(),
        }

    def time_limit(self, variables):
        try:
            self.execute_within(1, {}, variables)
        except internals.OutOfTime:
            return "out of time"

    def timeout_keyword(self, variables):
        try:
            with internals.no_cleanup_after_timeout(self._connection):
                self._make_tmp_path()
                self._execute_module(task_vars=variables)
        finally:
            Path("tmpdir").write_text(str(self._connection._shell.tmpdir))
"""
FROZEN_MODULE = "#!/bin/sh\n# WANT_JSON\nexec flock {directory}/lock true\n"
PLAY = """
- hosts: all
  connection: local
  gather_facts: false
  vars: {ansible_python_interpreter: "{{ ansible_playbook_python }}"}
  module_defaults:
    ansible.builtin.command: {chdir: /}
  tasks:
    - {probe: {case: quick}, register: quick}
    - {probe: {case: time_limit}, register: limited, run_once: true}
    - {probe: {case: timeout_keyword}, timeout: 3, ignore_errors: true, run_once: true} # it must time out
    - assert:
        that:
          - quick.value.extra == ['given']
          - quick.value.vault == 'plain'
          - quick.value.play == hostvars.a.quick.value.play
          - quick.value.template.startswith('yes ') and '1 + 1' in quick.value.template
          - quick.value.action != '/'
          - quick.value.upload == 'word'
          - limited.value == 'out of time'
"""


@pytest.mark.parametrize("core", OTHER_CORES or CORES)
def test_workarounds(directory, core, monkeypatch):
    monkeypatch.delenv("PYTHONPATH", raising=False)
    files = {
        "action_plugins/probe.py": ACTION,
        "library/probe": FROZEN_MODULE.format(directory=directory),
        "play.yml": PLAY,
        "password": "word",
        "secret": "plain",
    }
    for name, content in files.items():
        (directory / name).parent.mkdir(exist_ok=True)
        (directory / name).write_text(content)
    vault = "--vault-password-file=password"
    subprocess.run(
        [core / "bin/ansible-vault", "encrypt", vault, "secret"], cwd=directory, capture_output=True, check=True
    )

    with (directory / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        done = play(core, directory, "-ia,b", "-egiven=yes", vault, "play.yml")
    assert done.returncode == 0, done.stdout + done.stderr
    assert (directory / "tmpdir").read_text() == "None"
