# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/reference/playbooks.md lists the variables that each playbook reads, with their defaults, and examples/awx
asks for them.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import jinja2
import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository_variables import Empty, variables_of
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.sources import load_yaml

PLAYBOOKS = sorted(path.stem for path in (ROOT / "playbooks").glob("*.yml"))
CONDITIONS = ("when", "that", "until", "failed_when", "changed_when")
FILES = (
    "ansible.builtin.import_tasks",
    "ansible.builtin.include_tasks",
    "ansible.builtin.import_playbook",
    "import_playbook",
)


def _expressions(data: Any, key: str = "") -> Iterator[jinja2.nodes.Template]:
    if isinstance(data, dict):
        for name, value in data.items():
            yield from _expressions(value, name)
    elif isinstance(data, list):
        for value in data:
            yield from _expressions(value, key)
    elif isinstance(data, str):
        yield jinja2.Environment().parse(f"{{{{ {data} }}}}" if key in CONDITIONS and "{{" not in data else data)


def _names(data: Any) -> set[str]:
    return {node.name for expression in _expressions(data) for node in expression.find_all(jinja2.nodes.Name)}


class _Playbook:
    """The variables that the files of a playbook read, and the expressions behind the variables that they define."""

    def __init__(self, name: str) -> None:
        self.parts: list[Any] = []
        self.defined: dict[str, Any] = {}
        self._table = {variable.name: variable for variable in variables_of(name).values()}
        self._loading: list[Path] = []
        self._load(ROOT / f"playbooks/{name}.yml")

    def _load(self, path: Path) -> None:
        files = sorted(path.parent.glob(re.sub("{{.*}}", "*", path.name)))
        assert files, path
        for file in files:
            if file.resolve() not in self._loading:  # a name with a variable can match the file that has it
                self._loading.append(file.resolve())
                self._add(load_yaml(file.read_text()), path.parent)
                self._loading.pop()

    def _add(self, data: Any, directory: Path) -> None:
        if isinstance(data, list):
            for entry in data:
                self._add(entry, directory)
        elif isinstance(data, dict):
            self.defined |= data.get("vars", {})
            for file in data.get("vars_files", []):
                self.defined |= load_yaml((directory / file).read_text())
            for file in (directory / data[key] for key in FILES if key in data):
                # Other playbooks have their own rows, and plays/inventory.yml reads only the variables that a playbook
                # names.
                if file.resolve().parent != ROOT / "playbooks" and file.name != "inventory.yml":
                    self._load(file)
            for key, value in data.items():
                if key in ("tasks", "block", "rescue", "always"):
                    self._add(value, directory)
                elif key != "vars":
                    self.parts.append({key: value})

    def reads(self) -> set[str]:
        """Return the names in the playbook's expressions, also through variables that it or a role defines."""
        found: set[str] = set()
        new = _names(self.parts) | (ROLES & set(self.defined))
        while new:
            found |= new
            new = {name for variable in new for name in _names(self.defined.get(variable))} - found
        return found | set(self._table)

    def defaults(self, variable: str) -> list[Any]:
        """Return the constants that the expressions use if a variable is not set."""
        if variable in self._table:
            return [self._table[variable].default]
        found = []
        for expression in _expressions([self.parts, self.defined]):
            for node in expression.find_all(jinja2.nodes.Filter):
                if node.name == "default" and variable in {name.name for name in node.find_all(jinja2.nodes.Name)}:
                    with suppress(jinja2.nodes.Impossible):
                        found.append(node.args[0].as_const())
        return found

    def accepts_blank(self, variable: str) -> bool:
        """Return whether the empty text has the same meaning as no value, at least in AWX."""
        if variable in self._table:
            return self._table[variable].empty is not Empty.ERROR
        for expression in _expressions([self.parts, self.defined]):
            for node in expression.find_all((jinja2.nodes.Filter, jinja2.nodes.Test)):
                if (
                    node.name in ("default", "defined")
                    and isinstance(node.node, jinja2.nodes.Name)
                    and node.node.name == variable
                ):
                    blank = [
                        argument.as_const() if isinstance(argument, jinja2.nodes.Const) else None
                        for argument in node.args
                    ]
                    in_awx = any(name.name == "awx_job_id" for name in node.find_all(jinja2.nodes.Name))
                    if blank != [""] and blank[1:] != [True] and not in_awx:
                        return False
        return True


def _table(page: str, heading: str) -> list[list[str]]:
    section = (ROOT / page).read_text().split(f" {heading}\n", 1)[1].split("\n#", 1)[0]
    return [line.strip("| ").split(" | ") for line in section.splitlines() if line.startswith("| `")]


ROLES = {name for path in ROOT.glob("roles/*/[tv]a*/*.yml") for name in _names(load_yaml(path.read_text()))}
# These come from the inventory, from the role ovn_controller for migrate_encap, or from the playbook itself for the
# role ovn_daemon.
INVENTORY = {name for path in ROOT.glob("roles/*/defaults/main.yml") for name in load_yaml(path.read_text())}
INVENTORY |= {row[0].strip("`") for row in _table("docs/guides/deploy.md", "Shared variables")} | {
    "ovn_accept_warnings",  # docs/reference/warnings.md
    "ovn_controller_encap",
    "ovn_daemon",
    "ovn_scratch_environment",  # a fact of the ovn_scratch role
}
AWX = ROOT / "examples" / "awx"
SURVEYS = load_yaml((AWX / "surveys.yml").read_text())["surveys"]
# Files on the controller, which vanish with the container of an AWX job, and a map, for which no survey can ask.
NOT_ASKED = {
    "ovn_rule_usage_file",
    "ovn_capture_file",
    "ovn_collect_file",
    "ovn_take_over_file",
    "ovn_record_connections_file",
    "ovn_overview_html",
    "ovn_overview_markdown",
    "ovn_health_file",
    "ovn_health_limits",
    "ovn_health_timeout",
    "ovn_explain_timeout",
    "ovn_archive",
    "ovn_health_backup_age",
    "ovn_backup_fetch",
    "ovn_restore_from",
}
# Settings of a repository of documents, which its inventory has.
NOT_ASKED |= {
    "ovn_documents",
    "ovn_documents_site",
    "ovn_documents_repository",
    "ovn_apply_only_own",
    "ovn_apply_refuse_stale",
    "ovn_documents_refuse_templates",
    "ovn_protect_running",
    "ovn_apply_probe_uplinks",
    "ovn_drift_trusted",
    "ovn_owners",
    "ovn_expectations",
    "ovn_managed_elsewhere",
    "ovn_documents_backup_dir",
    "ovn_northbound",
    "ovn_southbound",
}
NOT_ASKED |= {"ovn_apply_wait", "ovn_apply_answer_by", "ovn_apply_timeout", "ovn_undo_wait", "ovn_undo_timeout"}
# take_over writes this marker into the trial inventory; users do not set it.
NOT_ASKED |= {"ovn_take_over_trial"}


def _documented(name: str) -> dict[str, str]:
    """Return the variables of a playbook, each with its default."""
    return {
        variable.strip("`"): default
        for names, variable, default, _meaning in _table("docs/reference/playbooks.md", "Variables")
        if f"`{name}`" in names
    }


@pytest.mark.parametrize("name", PLAYBOOKS)
def test_variables(name: str) -> None:
    playbook = _Playbook(name)
    documented = _documented(name)
    assert set(documented) - INVENTORY == {
        variable for variable in playbook.reads() - INVENTORY if variable.startswith("ovn_")
    }
    for variable, default in documented.items():
        literal = re.fullmatch("`(.*)`", default)
        if literal and literal[1] not in INVENTORY:
            assert load_yaml(literal[1]) in playbook.defaults(variable), variable


@pytest.mark.parametrize("name", PLAYBOOKS)
def test_job_template(name: str) -> None:
    (play,) = load_yaml((AWX / f"playbooks/{name}.yml").read_text())
    assert play["ansible.builtin.import_playbook"] == f"northbound.ovn.{name}"
    documented = _documented(name)
    questions = {question["variable"]: question for question in SURVEYS.get(name, [])}
    assert set(questions) == set(documented) - NOT_ASKED
    for variable, question in questions.items():
        assert question["required"] is (documented[variable] == "required"), variable
        assert "default" not in question, f"{variable} would override the inventory"
        if "question_description" in question:
            assert question["question_description"] == f"Default: {documented[variable].strip('`')}"
        elif question["type"] == "text":
            assert question["required"] or _Playbook(name).accepts_blank(variable), variable
