# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules that make every playbook and role independent of the user's ansible.cfg and inventory format."""

from __future__ import annotations

import re

import pytest
from ansible import context
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plan import FILES
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import playbook_command
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.sources import load_yaml
from ansible_collections.northbound.ovn.tests.support.project.tasks import named_tasks

SOURCES = [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/[dhtv]*/**/*.yml"), *ROOT.glob("roles/**/*.j2")]


def _matches(pattern):
    return {match for path in SOURCES for match in re.findall(pattern, path.read_text())}


def test_every_play_is_linear():
    """Other strategies ignore run_once and any_errors_fatal."""
    assert {play.get("strategy") for play in named_tasks().values() if "hosts" in play} == {"ansible.builtin.linear"}


def test_plays_tell_the_roles_that_they_are_in_a_playbook():
    """Otherwise, the roles would contact hosts that the playbook has found unreachable."""
    plays = []
    for path in [*ROOT.glob("playbooks/*.yml"), *ROOT.glob("playbooks/plays/*.yml")]:
        plays += [play for play in load_yaml(path.read_text()) if re.search("(import|include)_role", str(play))]
    assert len(plays) > 30
    assert [play["name"] for play in plays if "vars/hosts.yml" not in str(play.get("vars_files"))] == []


def test_control_node_tasks_never_use_sudo():
    """A variable of the group `all` outranks the `become` keyword."""
    for name, task in named_tasks().items():
        if task.get("delegate_to") == "localhost":
            assert task["vars"]["ansible_become"] is False, name
            assert task["vars"]["ansible_connection"] == "local", name


def test_paths_of_users_are_made_absolute():
    """A local task starts in the playbook's directory, and sudo removes PWD."""
    assert not _matches("PWD|(?<!expanduser) [|] realpath")
    for name, task in named_tasks().items():
        if task.get("delegate_to") == "localhost":
            assert not re.search(r"'(dest|path|src|directory)': '{{ (ovn_|item)[\w.]* }}", str(task)), name


def test_conditions_convert_booleans():
    """INI inventories and `-e name=false` give strings, and each of them is true."""
    names = _matches(r"\b(ovn_\w+)(?: \| default\(\w+\))? \| bool")
    for path in ROOT.glob("roles/*/meta/argument_specs.yml"):
        options = load_yaml(path.read_text())["argument_specs"].get("main", {}).get("options", {})
        names.update(name for name, option in options.items() if option.get("type") == "bool")
    variable = rf"(?:{'|'.join(names)})(?: \| default\(\w+\))?"
    assert not _matches(rf"(?:\b(?:not|if|and|or|when:) |  - ){variable}(?: [}}%]| else|\)|\n)")
    assert not _matches(rf"\b{variable} (?:and |or |\| ternary)")


@pytest.mark.parametrize("path", sorted(ROOT.glob("playbooks/*.yml")), ids=lambda path: path.stem)
def test_playbooks_gather_the_addresses_that_they_use(path):
    text = path.read_text()
    for imported in re.findall(r"(?:plays|vars)/(?!databases)\w+\.yml", text):
        text += (path.parent / imported).read_text()
    if re.search("__ovn_names_(northbound|southbound|addresses|raft)", text):
        assert re.search("addresses.yml|gather_subset", text)


def test_actions_print_only_for_people():
    for path in (ROOT / "plugins").rglob("*.py"):
        text = path.read_text()
        assert text.count("display.display(") <= text.count("is_read_by_people()"), path


def test_filters_exist_and_are_documented():
    documented = {path.stem for path in (ROOT / "plugins/filter").iterdir() if not path.is_symlink()}
    assert _matches(r"(?:\|\s+|map\(')northbound\.ovn\.(\w+)") <= documented
    assert _matches(r"northbound\.ovn\.internal_plan(?:\(|', )'(\w+)'") <= set(FILES)


def test_suggested_commands_repeat_the_login_but_no_secret(monkeypatch):
    given = {
        "inventory": ("site.ini",),
        "remote_user": "admin",
        "become_ask_pass": True,
        "vault_ids": ("site@prompt",),
        "extra_vars": ("ansible_become_password=secret",),
    }
    monkeypatch.setattr(context, "CLIARGS", given)
    expected = "ansible-playbook -K -i site.ini -u admin --vault-id site@prompt northbound.ovn.health"
    assert playbook_command("health") == expected
