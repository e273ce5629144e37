# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply the document that the options of a module name, and return its result.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

import os
import socket
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, Optional

from ansible.module_utils.basic import AnsibleModule

from .._base.diagnostic import Diagnostic
from .._base.errors import ConnectFailed, InvalidValue, TaskError
from .._base.ovsdb.client import Client
from .._manage.repository.parsed import ParsedDocument
from .._manage.rows.expected import ExpectedRows
from .._manage.topology.apply import TopologyOutcome
from .._manage.topology.document.diff import count, digest
from .._manage.topology.history.backup_files import Backups
from .._manage.topology.history.interruption import Interruption, interruption_lines
from .._manage.topology.history.last_change import last_change
from .._manage.topology.history.record import Record
from .._manage.topology.history.request import ChangeRequest
from .._manage.topology.history.site import check_site
from .._manage.topology.history.summary import Summary
from .._manage.topology.history.undo import undo_command
from .._manage.topology.ownership.journal import Journal
from .._manage.topology.planner.plan import TreePlan
from .document_file import read
from .match_options import checked_matches
from .module import BACKUP_DIR, northbound, southbound
from .warning_module import warn

if TYPE_CHECKING:
    from .._manage.network.changes.rows import PlannedRows

_GUARDS = ("digest", "site", "prune_limit", "only_own", "protect_running")  # an empty variable must not turn them off


def manage_document(module: AnsibleModule) -> dict[str, Any]:
    """Run the module `topology`."""
    params = module.params
    owner = params["owner"]
    _check_options(params)
    if owner is None and params["only_own"] and "only_own" in module.written:
        raise InvalidValue("needed for only_own, which keeps owners apart", option="owner")
    request = request_of(module, owner)
    if request.backups and params["undo"]:
        with closing(northbound(params)) as client:
            journal = journal_of_site(client, params)
        if journal.is_rolled_back(owner):
            return _already_undone(owner)
        undone, file = last_change(journal, owner, request.backups)
        request = replace(request, undone=undone)
        params.update(src=str(file), exact=True, prune_limit=params["prune_limit"] or "100%")
    with recorded(module, request) as record:
        return _apply(module, record)


def _already_undone(owner: str) -> dict[str, Any]:
    return {
        "changed": False,
        "already_undone": True,
        "counts": count([]),
        "digest": digest(owner, []),
        "msg": f"The last change of {owner} is already rolled back. To go back further, apply an older backup.",
    }


def request_of(module: AnsibleModule, owner: Optional[str]) -> ChangeRequest:
    """Return the conditions that a task sets for its change."""
    params = module.params
    _refuse_empty_guards(module)
    return ChangeRequest(
        task=f"ansible {module._name} of {owner}" if owner else f"ansible {module._name}",
        user=params["user"] or "",
        comment=params["comment"] or "",
        reviewed=params["digest"],
        backups=_backups(module, owner) if owner else None,
        backs_up_parts=bool(params["backup"]),
        repository=params["repository"],
        gate=module.gate,
        describe=partial(describe_change, params),
        may_interrupt=allowed_interruptions(params),
    )


@contextmanager
def recorded(module: AnsibleModule, request: ChangeRequest) -> Iterator[Record]:
    """Return the record of a task's change. An error then says whether the change was written, and names its backup."""
    record = Record(request)
    try:
        yield record
    except TaskError as e:
        if record.backup_file:
            e.results["backup_file"] = record.backup_file
        if record.is_written:
            e.results["changed"] = True
            e.warnings = [*e.warnings, *_interruption_warnings(record)]
        if record.is_written and isinstance(e, ConnectFailed):
            e.add_context("the change was written, but then the task failed")
        raise
    warn(module, _interruption_warnings(record))


def describe_change(
    params: dict[str, Any], client: Client, plan: TreePlan, in_repository: bool = False
) -> tuple[Summary, list[Interruption]]:
    """Return the summary of an owner's change, and the running workloads that it interrupts."""
    if not plan.ownership.owner:
        return Summary(), []
    # A task without a change need not compile these.
    from .._manage.network.changes.interruptions import find_interruptions
    from .._manage.network.changes.rows import PlannedRows

    rows = PlannedRows(client, plan)
    summary = _summary(client, plan, rows, in_repository)
    return summary, find_interruptions(client, partial(southbound, params), plan, rows)


def _summary(client: Client, plan: TreePlan, rows: PlannedRows, in_repository: bool) -> Summary:
    """Describe a change, if the owner is a network, belongs to a repository, or has hashes from an earlier change."""
    ownership = plan.ownership
    if not (ownership.prune or ownership.restored):
        return Summary()
    from .._manage.topology.ownership.hashes import read_hash_row

    stored = read_hash_row(client, str(ownership.owner))
    if not (ownership.derived or ownership.restored or in_repository or stored.hashes):
        return Summary()
    from .._manage.network.changes.summary import summarize

    return summarize(client, plan, rows, stored)


def allowed_interruptions(params: dict[str, Any]) -> Optional[list[str]]:
    """Return `ChangeRequest.may_interrupt` for a task."""
    return list(params["allow_interruptions"] or ()) if params["protect_running"] else None


def _interruption_warnings(record: Record) -> list[Diagnostic]:
    if not record.reviewed.interruptions:
        return []
    return [Diagnostic("interruption", "", "\n".join(interruption_lines(record.reviewed.interruptions)))]


def _refuse_empty_guards(module: AnsibleModule) -> None:
    for option in _GUARDS:
        if option in module.written and module.params[option] in (None, ""):
            raise InvalidValue(
                "has no value, as after an empty variable, so it would guard nothing",
                option=option,
                remedy="set it, or omit it",
            )


def _backups(module: AnsibleModule, owner: str) -> Optional[Backups]:
    """Return the backups of an owner; `None` if the task wants none."""
    params = module.params
    is_undo = params.get("undo")
    if params["backup"] is False and not is_undo:
        return None
    backups = Backups(params["backup_dir"], owner, params["backup_keep"])
    if params["backup"] or is_undo:
        backups.check()
    return backups


def how_to_undo(record: Record) -> str:
    """Return the command that rolls back a change, if it has a backup."""
    backups = record.request.backups
    if backups is None or not record.backup_file:
        return ""
    is_default_dir = str(backups.top) == os.path.realpath(os.path.expanduser(BACKUP_DIR))
    command = undo_command(backups.owner, None if is_default_dir else str(backups.top))
    return f"To undo it, run: {command} (the backup is {record.backup_file} on {socket.gethostname()})"


def _check_options(params: dict[str, Any]) -> None:
    has_document = params["document"] is not None or bool(params["src"])
    if has_document and params["undo"]:
        raise InvalidValue(
            "takes the document from the backup of the last change", option="undo", remedy="remove document and src"
        )
    if not has_document and not params["undo"]:
        raise InvalidValue("one of the following is required: document, src, undo")
    if params["batch"] is not None and params["batch"] < 1:
        raise InvalidValue(
            f"{params['batch']} must be at least 1",
            option="batch",
            remedy="omit it to write everything in one transaction",
        )


def journal_of_site(client: Client, params: dict[str, Any]) -> Journal:
    """Read the journal, and fail if the Northbound is that of another site."""
    journal = Journal(client)
    if params["site"] is not None:
        check_site(journal, params["site"])
    return journal


def _apply(module: AnsibleModule, record: Record) -> dict[str, Any]:
    params = module.params
    content = read(module, params["src"]) if params["src"] else params["document"]
    unstated = [option for option in ("exact", "prune") if option not in module.written]
    document = ParsedDocument(content, {**params, "unstated": unstated}, checked_matches(params))
    options = apply_options(module, record)

    with closing(northbound(params)) as client:
        if params["site"] is not None:
            journal_of_site(client, params)
        warn(module, document.match_warnings(client))
        outcome = document.apply(client, batch=params["batch"], **options)

    missing_rows = options["expected"].warnings if module.check_mode else []
    warn(module, [*missing_rows, *outcome.warnings])
    return result_of(module, outcome, record, f"topology of {params['owner']}" if params["owner"] else "topology")


def apply_options(module: AnsibleModule, record: Record) -> dict[str, Any]:
    """Return the options of `apply_source` for a task."""
    params = module.params
    return {
        "check": module.check_mode,
        "expected": ExpectedRows() if module.check_mode else None,
        "wait": params["wait"],
        "southbound": lambda: southbound(params),
        "record": record,
        "refuse": params["refuse"],
        "checks_matches": params.get("check_match", True),
    }


def result_of(module: AnsibleModule, outcome: TopologyOutcome, record: Record, header: str) -> dict[str, Any]:
    """Return the result of a task, with a diff below this header."""
    result = {"changed": bool(outcome.changes), "counts": count(outcome.changes), "digest": record.reviewed.digest}
    if record.backup_file:
        result["backup_file"] = record.backup_file
    if record.backup_file and not record.request.undone:
        result["msg"] = how_to_undo(record)
    if outcome.plans[-1].ownership.exact:
        result["unowned"] = [row.text for row in outcome.plans[-1].unowned]
    lines = list(record.reviewed.summary.lines)
    if lines or outcome.plans[-1].ownership.is_network:
        result["changes"] = lines
    if record.reviewed.interruptions or outcome.plans[-1].ownership.is_network:
        result["interruptions"] = [entry._asdict() for entry in record.reviewed.interruptions]
    if module._diff:
        before, after = outcome.diff()
        diff = {"before_header": header, "after_header": header, "before": before, "after": after}
        if lines:
            diff["prepared"] = "\n".join([f"Changes of network {outcome.plans[-1].ownership.owner}:", *lines, ""])
        result["diff"] = diff
    return result
