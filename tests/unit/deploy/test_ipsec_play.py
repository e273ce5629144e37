# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""deploy leaves out the play that encrypts the tunnels only if nothing sets ovn_ipsec."""

from __future__ import annotations

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import ROOT


@pytest.mark.parametrize("variable", ["", "ovn_ipsec=true", "ovn_ipsec=false"])
@pytest.mark.slow
def test_hosts_of_the_play(tmp_path, variable):
    plays = {play["name"]: play for play in yaml.safe_load((ROOT / "playbooks/deploy.yml").read_text())}
    first = {"hosts": "localhost", "gather_facts": False}  # the hosts of a first play cannot depend on hostvars
    play = {
        "hosts": plays["Encrypt the tunnels"]["hosts"],
        "gather_facts": False,
        "vars_files": [str(ROOT / "playbooks/vars/hosts.yml")],
        "tasks": [{"ansible.builtin.debug": {}}],
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([first, play]))
    (tmp_path / "hosts").write_text(f"[ovn_central]\nc1\n[all:vars]\n{variable}\n")
    [(status, output)] = run_playbooks(tmp_path, [["-i", "hosts", "play.yml"]])
    assert (status, "ok: [c1]" in output) == (0, bool(variable)), output
