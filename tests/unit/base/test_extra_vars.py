# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The values in a suggested command reach a playbook unchanged."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars_text
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

NAMES = [
    *("web-1", "2001:db8::1", "größe", "a=b", "!hv*", "007", "true", "web 2", " web", "anna's", '"web"', "CORP\\anna"),
    *("a\nb", "$(id) `id`", "a,b", "[1]", "{{ 7 * 191 }}", "{% if", "{# x #}", "#jinja2:variable_start_string:'x'\nx"),
]
PLAYBOOK = """
- hosts: localhost
  gather_facts: false
  tasks:
    - ansible.builtin.copy: {dest: "{{ playbook_dir }}/received.json", content: "{{ [VARIABLES] | to_json }}"}
"""


def test_names_stay_text(tmp_path: Path) -> None:
    values: dict[str, str | list[str]] = {f"name{number}": name for number, name in enumerate(NAMES)}
    values["all_names"] = NAMES
    (tmp_path / "show.yml").write_text(PLAYBOOK.replace("VARIABLES", ", ".join(values)))
    command = f"ansible-playbook show.yml {extra_vars_text(**values)}"
    subprocess.run(["sh", "-c", command], cwd=tmp_path, stdin=subprocess.DEVNULL, timeout=COMMAND_TIMEOUT, check=True)
    assert json.loads((tmp_path / "received.json").read_text()) == [*NAMES, NAMES]


def test_plain_names_stay_readable() -> None:
    assert extra_vars_text(ovn_owner=["shop", "crm"], ovn_host="hv1") == "-e ovn_owner=shop,crm -e ovn_host=hv1"
