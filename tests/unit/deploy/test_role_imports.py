# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A role imports its own files, whatever the user's directory contains."""

from __future__ import annotations

import re

from ansible.parsing.dataloader import DataLoader
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

IMPORT = re.compile(r"import_tasks:\s+(?:file: )?\"?(.+?\.yml)")


def test_files_of_the_user_are_not_imported(tmp_path, monkeypatch):
    """For an import in an included file, Ansible can prefer tasks/ of the working directory to that of the role."""
    monkeypatch.chdir(tmp_path)
    imported = {}
    for role in (ROOT / "roles").iterdir():
        includable = set(role.glob("tasks/**/*.yml")) - {role / "tasks/main.yml"}
        for file in includable:
            for name in IMPORT.findall(file.read_text()):
                of_user = tmp_path / "tasks" / name
                of_user.parent.mkdir(parents=True, exist_ok=True)
                of_user.touch()
                path = name.replace("{{ role_path }}", str(role))
                imported[file, name] = DataLoader().path_dwim_relative(f"{file.parent}/", "tasks", path)
    assert imported
    assert [source for source, path in imported.items() if path.startswith(str(tmp_path))] == []
