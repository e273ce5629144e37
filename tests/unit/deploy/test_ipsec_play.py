# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""deploy leaves out the play that encrypts the tunnels only if nothing sets ovn_ipsec."""

from __future__ import annotations

import re

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import ROOT


@pytest.mark.parametrize(
    ("variables", "options", "hosts"),
    [
        ("", [], []),
        ("[all:vars]\novn_ipsec=false", [], ["c1"]),
        ("[ovn_chassis:vars]\novn_ipsec=true", [], ["c1"]),
        ("[all:vars]\novn_ipsec=true", ["--limit=h1"], ["h1"]),
    ],
)
@pytest.mark.slow
def test_hosts_of_the_play(tmp_path, variables, options, hosts):
    plays = {play["name"]: play for play in yaml.safe_load((ROOT / "playbooks/deploy.yml").read_text())}
    first = {"hosts": "all", "gather_facts": False}  # the hosts of a first play cannot depend on hostvars
    play = {
        "hosts": plays["Encrypt the tunnels"]["hosts"],
        "gather_facts": False,
        "vars_files": [str(ROOT / "playbooks/vars/hosts.yml")],
        "tasks": [{"ansible.builtin.debug": {}}],
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([first, play]))
    (tmp_path / "hosts").write_text(f"[ovn_central]\nc1\n[ovn_chassis]\nh1\n{variables}\n")
    [(status, output)] = run_playbooks(tmp_path, [["-i", "hosts", "play.yml", *options]])
    assert (status, re.findall(r"ok: \[(\w+)\]", output)) == (0, hosts), output
