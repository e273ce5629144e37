# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of the apply, drift and undo playbooks: one table of their names, types and defaults. Pure."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, fields
from enum import Enum, auto
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.plugin_utils._ovn.booleans import is_boolean, is_true

APPLY = "apply"
DRIFT = "drift"
UNDO = "undo"
PLAYBOOKS = (APPLY, DRIFT, UNDO)


class Empty(Enum):
    """The meaning of a variable that is defined but empty."""

    UNSET = auto()
    ERROR = auto()  # it is a guard, and a pipeline has probably lost its value
    UNSET_IN_AWX = auto()  # likewise, but AWX passes an unanswered survey question as an empty variable


class Variable(NamedTuple):
    """One row of the table.

    :param parse: converts a value that is not empty, or raises `InvalidValue`.
    """

    name: str
    parse: Callable[[Any], Any]
    default: Any
    empty: Empty


def names_in(value: Any) -> list[str]:
    """Return the names in a list or a comma-separated string."""
    if value is None or value is False:
        return []
    items = value if isinstance(value, (list, tuple)) else str(value).split(",")
    names = [str(item).strip() for item in items]
    return list(dict.fromkeys(filter(None, names)))


def _text(value: Any) -> str:
    return "" if value is False else str(value)


def _flag(value: Any) -> bool:
    if not is_boolean(value):
        raise InvalidValue(f"must be true or false, not {value}")
    return is_true(value)


def _seconds(value: Any) -> int:
    if not str(value).isdecimal() or int(value) == 0:
        raise InvalidValue(f"must be a positive number of seconds, not {value}")
    return int(value)


def _one_of(*choices: str) -> Callable[[Any], str]:
    def parse(value: Any) -> str:
        if value not in choices:
            raise InvalidValue(f"must be one of {', '.join(choices)}, not {value}")
        return str(value)

    return parse


def _expectations(value: Any) -> list[Mapping[str, Any]]:
    if not isinstance(value, (list, tuple)) or not all(isinstance(entry, Mapping) for entry in value):
        raise InvalidValue("must be a list of expectations, as for the northbound.ovn.reachability module")
    return list(value)


def _connection(value: Any) -> Mapping[str, Any]:
    if not isinstance(value, Mapping):
        raise InvalidValue("must be a dictionary of connection options, such as remotes")
    return value


def _row(
    name: str, playbooks: Sequence[str], parse: Callable[[Any], Any], default: Any, empty: Empty = Empty.UNSET
) -> Any:
    """Declare a variable that some playbooks read."""
    return field(default=default, metadata=dict.fromkeys(playbooks, Variable(name, parse, default, empty)))


def _pair(of_apply: str, of_undo: str, parse: Callable[[Any], Any], default: Any, empty: Empty = Empty.UNSET) -> Any:
    """Declare a variable that apply and undo read under different names."""
    variable = Variable(of_apply, parse, default, empty)
    return field(default=default, metadata={APPLY: variable, UNDO: variable._replace(name=of_undo)})


@dataclass(frozen=True)
class Variables:
    """The checked variables of a run. docs/reference/playbooks.md describes them."""

    directory: str = _row("ovn_documents", [APPLY, DRIFT], _text, "documents")
    selected: Optional[Sequence[str]] = _row("ovn_owner", PLAYBOOKS, names_in, None, Empty.UNSET_IN_AWX)
    order: Sequence[str] = _row("ovn_owners", [APPLY, DRIFT], names_in, (), Empty.UNSET_IN_AWX)
    repository: str = _row("ovn_documents_repository", [APPLY, DRIFT], _text, "")
    refuse_templates: bool = _row("ovn_documents_refuse_templates", [APPLY, DRIFT], _flag, True, Empty.ERROR)

    site: str = _row("ovn_documents_site", PLAYBOOKS, _text, "", Empty.ERROR)
    backup_dir: str = _row("ovn_documents_backup_dir", PLAYBOOKS, _text, "")
    managed_elsewhere: Sequence[str] = _row("ovn_managed_elsewhere", PLAYBOOKS, names_in, ())
    # These two are only checked here. playbooks/vars/documents.yml combines them with the deployment's remotes.
    northbound: Optional[Mapping[str, Any]] = _row("ovn_northbound", PLAYBOOKS, _connection, None, Empty.ERROR)
    southbound: Optional[Mapping[str, Any]] = _row("ovn_southbound", PLAYBOOKS, _connection, None, Empty.ERROR)

    digests: Optional[Sequence[str]] = _pair("ovn_apply_digest", "ovn_undo_digest", names_in, None, Empty.UNSET_IN_AWX)
    comment: str = _pair("ovn_apply_comment", "ovn_undo_comment", _text, "")
    wait: str = _pair("ovn_apply_wait", "ovn_undo_wait", _one_of("none", "sb", "hv"), "hv")
    timeout: int = _pair("ovn_apply_timeout", "ovn_undo_timeout", _seconds, 120)
    only_own: bool = _row("ovn_apply_only_own", [APPLY, UNDO], _flag, True, Empty.ERROR)
    protect_running: bool = _row("ovn_protect_running", [APPLY, UNDO], _flag, True, Empty.ERROR)
    allow_interruptions: Sequence[str] = _row("ovn_allow_interruptions", [APPLY, UNDO], names_in, ())

    expectations: Sequence[Mapping[str, Any]] = _row("ovn_expectations", [APPLY], _expectations, (), Empty.ERROR)
    answer_by: str = _row("ovn_apply_answer_by", [APPLY], _one_of("auto", "packets", "simulation"), "auto")
    probe_uplinks: bool = _row("ovn_apply_probe_uplinks", [APPLY], _flag, True)
    prune_limit: str = _row("ovn_apply_prune_limit", [APPLY], _text, "", Empty.UNSET_IN_AWX)
    refuse_stale: bool = _row("ovn_apply_refuse_stale", [APPLY], _flag, True, Empty.ERROR)
    allow_reverts: Sequence[str] = _row("ovn_allow_reverts", [APPLY], names_in, ())

    trusted: Sequence[str] = _row("ovn_drift_trusted", [APPLY, DRIFT], names_in, ())

    # These describe how Ansible was started.
    check: bool = False
    diff: bool = False
    is_scratch_site: bool = False  # a suggested command would go to the inventory's real hosts


def variables_of(playbook: str) -> dict[str, Variable]:
    """Return the variables that a playbook reads, by their field in `Variables`."""
    return {entry.name: entry.metadata[playbook] for entry in fields(Variables) if playbook in entry.metadata}


def read_variables(playbook: str, given: Mapping[str, Any], check: bool = False) -> Variables:
    """Return the variables of a run.

    :param given: all variables of the task.
    :raises InvalidValue: its message has a line for each wrong variable.
    """
    values = {}
    problems = []
    for key, variable in variables_of(playbook).items():
        try:
            values[key] = _value_of(variable, given)
        except InvalidValue as e:
            problems.append(f"{variable.name}: {e.message}")

    if values.get("expectations") and values.get("wait") == "none":
        problems.append(
            "ovn_apply_wait: must be sb or hv with ovn_expectations, "
            "or the test on the site could see the network from before the change"
        )
    if playbook == UNDO and not values.get("selected"):
        problems.append("ovn_owner: must name the owners whose last change to roll back: -e ovn_owner=NAME")
    if problems:
        raise InvalidValue("\n".join(problems))

    diff = bool(given.get("ansible_diff_mode"))
    return Variables(**values, check=check, diff=diff, is_scratch_site="ovn_scratch_environment" in given)


def _value_of(variable: Variable, given: Mapping[str, Any]) -> Any:
    if variable.name not in given:
        return variable.default
    value = given[variable.name]
    if value == [] and variable.default == ():
        return variable.default
    if value is False or names_in(value):
        return variable.parse(value)
    if variable.empty is Empty.UNSET:
        return variable.default
    if variable.empty is Empty.UNSET_IN_AWX and "awx_job_id" in given:
        return variable.default
    raise InvalidValue("is defined but empty", remedy="set it, or leave it undefined")
