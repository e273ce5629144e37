# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The installation module and its action, with real files. The scenarios test its services with systemd."""

from __future__ import annotations

import grp
import json
import os
import pwd
import stat
import sys
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.installation.files import differences
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.installation.model import parse_list
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.role_list import ListReader
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.runner import run_module

OWNER = {"owner": pwd.getpwuid(os.getuid()).pw_name, "group": grp.getgrgid(os.getgid()).gr_name}


def test_lifecycle(tmp_path: Path) -> None:
    settings, key, old = (tmp_path / "etc" / name for name in ("settings", "key", "old"))
    kept = [
        {"path": str(settings), "content": "host={{ inventory_hostname }}\n", **OWNER},
        {"path": str(key), "content": "correct horse", "mode": "0600", "secret": True, **OWNER},
    ]
    link = {"path": str(old), "link": str(settings)}

    def task(files, changes, check=False):
        role_list = {"role": "ovn_controller", "name": "example", "parts": [{"name": "main", "files": files}]}
        return {
            "northbound.ovn.internal_installation": {"list": role_list, "root": str(tmp_path)},
            "check_mode": check,
            "register": "result",
            "failed_when": f"result is failed or result.paths | map('basename') | sort != {changes}",
        }

    tasks = [
        task([*kept, link], changes=["key", "old", "settings"], check=True),
        task([*kept, link], changes=["key", "old", "settings"]),
        task([*kept, link], changes=[]),
        task(kept, changes=["old"]),
    ]
    (tmp_path / "etc").mkdir()
    (tmp_path / "etc/foreign").touch()
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "h1", "gather_facts": False, "tasks": tasks}]))
    arguments = ["play.yml", "--diff", "-ih1,", "-clocal", f"-eansible_python_interpreter={sys.executable}"]
    [(status, output)] = run_playbooks(tmp_path, [arguments])
    assert status == 0, output
    assert "changed=3 " in output
    assert output.count("+host=h1") == 2
    assert "horse" not in output
    assert settings.read_text() == "host=h1\n"
    assert (key.read_text(), stat.S_IMODE(key.stat().st_mode)) == ("correct horse", 0o600)
    assert not old.is_symlink()

    removal = {"state": "absent", "root": str(tmp_path)}
    for check in (True, False):
        assert sorted(run_module("internal_installation", removal, check=check)["paths"]) == [str(key), str(settings)]
    assert os.listdir(tmp_path / "etc") == ["foreign"]
    assert run_module("internal_installation", removal)["changed"] is False


def test_missing_list_is_not_a_removal(tmp_path: Path) -> None:
    run_module("internal_installation", {"root": str(tmp_path)}, fails="are missing: list")


@pytest.mark.parametrize(
    ("owners", "is_accepted"),
    [
        ({"owner": "daemon", "other_owner": OWNER["owner"]}, True),
        ({"owner": "daemon", "other_owner": "bin"}, False),
        ({"owner": "daemon", "other_owner": "no-such-user"}, False),
        ({"owner": "daemon"}, False),
        ({"owner": OWNER["owner"], "group": "daemon", "other_owner": OWNER["owner"]}, False),
    ],
)
def test_other_owner(tmp_path: Path, owners: dict[str, str], is_accepted: bool) -> None:
    """Only the named user may own the file instead, and its content is still compared."""
    file = tmp_path / "system-id.conf"
    entry = {"path": str(file), "content": "h1", **owners}
    reader = ListReader({"role": "ovn_controller", "parts": [{"name": "main", "files": [entry]}]}, lambda *_: "")
    [listed] = parse_list(reader.read()).parts[0].files
    file.write_text("h1")
    file.chmod(0o644)
    assert (differences(listed) == []) is is_accepted
    file.write_text("h2")
    assert differences(listed) != []
