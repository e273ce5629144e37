# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copies of backups that the playbook backup makes: only their owner can read them, and a failed copy leaves nothing
behind.
"""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.playbooks import ROOT, run_playbooks


@pytest.mark.slow
def test_copies(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HOME", str(directory))
    backup, temporary = directory / "OVN_Northbound-1.db.gz", directory / "temporary"
    temporary.mkdir()
    for path in (backup, Path(f"{backup}.sha256"), directory / "blocked"):
        path.write_text("data")
    local = {
        "ansible_connection": "local",
        "ansible_python_interpreter": "{{ ansible_playbook_python }}",
        "ansible_remote_tmp": str(directory / "remote"),
    }
    inventory = {
        "all": {"vars": local, "hosts": {"c2": {}}},
        "ovn_central": {"hosts": {"c1": {"ovn_address": "127.0.0.1"}}},
    }
    (directory / "hosts.yml").write_text(yaml.safe_dump(inventory))
    play = {
        "hosts": "c1",
        "gather_facts": False,
        "environment": {"TMPDIR": str(temporary)},
        "vars_files": [str(ROOT / "playbooks/vars/backups.yml")],
        "vars": {
            "ovn_databases_backup_directory": str(directory / "blocked/backups"),
            "__ovn_files_to_copy": [str(backup)],
            "__ovn_hosts_to_copy_to": "{{ __ovn_copies }}",
        },
        "tasks": [{"ansible.builtin.include_tasks": str(ROOT / "playbooks/tasks/copy_backups.yml")}],
    }
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    kept, failed = run_playbooks(
        directory,
        [["-ihosts.yml", "play.yml", "-eovn_backup_fetch=kept"], ["-ihosts.yml", "play.yml", "-eovn_backup_copy=c2"]],
    )
    assert kept[0] == 0, kept[1]
    (of_site,) = (directory / ".local/state/northbound.ovn/backups").iterdir()
    for copies in (directory / "kept", of_site):
        modes = {path.name: path.stat().st_mode & 0o777 for path in (copies, *copies.iterdir())}
        assert modes == {copies.name: 0o700, backup.name: 0o600, f"{backup.name}.sha256": 0o600}
    assert failed[0] != 0, failed[1]
    assert "Create the backup directory on other hosts" in failed[1].partition("PLAY RECAP")[0], failed[1]
    assert not list(temporary.iterdir())
