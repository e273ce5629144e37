# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Modules that manage rows: their options, and how they apply a desired row.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

from contextlib import closing
from dataclasses import replace
from typing import Any, Callable, Optional

from ansible.module_utils.basic import AnsibleModule

from .._base.errors import InvalidValue
from .._base.ovsdb.client import Client
from .._manage.rows.apply import apply
from .._manage.rows.desired import Desired, ListAction, desired
from .._manage.rows.expected import ExpectedRows
from .._manage.rows.map_entries import without_keep
from .._manage.rows.refuse import REFUSALS
from .._ovn.match.columns import has_matches
from .._ovn.tables.declare import Entity, InvalidRow
from .match_options import MATCH_SPEC, REFUSE_SPEC, checked_matches
from .module import (
    ANY_SPEC,
    IC_WAIT_SPEC,
    NORTHBOUND,
    STATE_SPEC,
    UUID_SPEC,
    WAIT_SPEC,
    any_database,
    database_spec,
    northbound,
    southbound,
    start,
)
from .outcome import guarded
from .warning_module import warn

LIST_SPEC: dict[str, Any] = {
    "list_action": {"type": "str", "choices": [action.value for action in ListAction], "default": "replace"}
}


def run(entity: Entity) -> None:
    """Run a module that manages the rows of one table."""
    spec = {
        **database_spec(entity.database),
        **(WAIT_SPEC if entity.database == NORTHBOUND else IC_WAIT_SPEC),
        **_row_spec(entity),
    }
    module = start(spec)
    guarded(module, lambda: _manage_options(module, northbound(module.params, entity.database), entity))


def run_one_of(entities: dict[str, Entity]) -> None:
    """Run a module for a table that several databases have.

    :param entities: the declarations, by the value of the option `database`. The first one is the default.
    """
    default = next(iter(entities))
    database = {"database": {"type": "str", "choices": list(entities), "default": default}}
    module = start({**ANY_SPEC, **WAIT_SPEC, **_row_spec(entities[default]), **database})

    def work() -> dict[str, Any]:
        entity = entities[module.params["database"]]
        return _manage_options(module, any_database(module.params, entity.database), entity)

    guarded(module, work)


def _row_spec(entity: Entity) -> dict[str, Any]:
    """Return the options that describe and identify a row."""
    spec = entity.argument_spec()
    if has_matches(entity):
        spec.update(MATCH_SPEC)
    if entity.table == "ACL":
        spec.update(REFUSE_SPEC)
    if entity.has_lists:
        spec.update(LIST_SPEC)
    if entity.similar:
        spec["additional"] = {"type": "bool", "default": False}
    if entity.table == "Logical_Router_Static_Route":
        spec["additional"]["aliases"] = ["ecmp"]
    if not entity.permanent:
        spec.update(STATE_SPEC)
    if not entity.singleton:
        spec.update(UUID_SPEC)
    return spec


def _manage_options(module: AnsibleModule, client: Client, entity: Entity) -> dict[str, Any]:
    """Apply the row that the module's options describe.

    What a check refuses may remain if the existing row already has it.
    """

    def attempt(options: dict[str, Any], keeps_entries: bool, label: str = "") -> dict[str, Any]:
        def describe(client: Client, _expected: Optional[ExpectedRows]) -> Desired:
            matches = checked_matches(module.params)
            wanted = replace(desired(entity, options, matches=matches), label=label, keeps_entries=keeps_entries)
            if matches:
                for error in matches.unsupported(client.schema):
                    raise error
                warn(module, matches.warnings(client))
            return wanted

        return manage(module, client, describe)

    given, keeps_entries = without_keep(entity, module.params)
    try:
        return attempt(given, keeps_entries)
    except REFUSALS as refusal:
        removes = module.params.get("state") == "absent" or module.params.get("list_action") == "remove"
        if refusal.written or removes or isinstance(refusal, InvalidRow):
            raise
        from .._manage.rows.unchanged import changing, existing_problem

        with closing(client):
            remainder = changing(client, entity, given, keeps_entries)
        if remainder is None:
            raise
        options, label = remainder
        result = attempt(options, keeps_entries=True, label=label)  # it omits the unchanged entries
        warn(module, [existing_problem(refusal)])
        return result


def manage(
    module: AnsibleModule, client: Client, describe: Callable[[Client, Optional[ExpectedRows]], Optional[Desired]]
) -> dict[str, Any]:
    """Apply the desired row that `describe` returns, and return the module's result.

    If it returns `None`, change nothing.
    """
    params = module.params
    present = params.get("state") != "absent"
    list_action = ListAction(params.get("list_action", "replace"))
    if not present and list_action is not ListAction.REPLACE:
        raise InvalidValue(
            f"{list_action.value} cannot be combined with state: absent, which removes the whole row",
            option="list_action",
            remedy="to remove only the listed entries, set list_action: remove and omit state",
        )
    expected = ExpectedRows() if module.check_mode and present else None
    with closing(client):
        wanted = describe(client, expected)
        if wanted is None:
            return _nothing_to_do(module)
        outcome = apply(
            client,
            replace(wanted, list_action=list_action, additional=params.get("additional", False)),
            present=present,
            check=module.check_mode,
            diff=module._diff,
            expected=expected,
            wait=params.get("wait", "none"),
            southbound=lambda: southbound(params),
            comment=f"ansible {module._name}: {wanted}",
            refuse=params.get("refuse", ()),
            gate=module.gate,
            checks_matches=params.get("check_match", True),
        )
    if expected:
        warn(module, expected.warnings)
    warn(module, outcome.warnings)
    result = {"changed": outcome.changed, "row": outcome.row or {}, "uuid": outcome.uuid}
    if module._diff:
        result["diff"] = {
            "before_header": str(wanted),
            "after_header": str(wanted),
            "before": outcome.before,
            "after": outcome.after,
        }
    return result


def _nothing_to_do(module: AnsibleModule) -> dict[str, Any]:
    result = {"changed": False, "row": {}, "uuid": None}
    if module._diff:
        result["diff"] = {"before": {}, "after": {}}
    return result
