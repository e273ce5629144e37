# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check a change against its site and its review, back up what it changes, and record it in the journal."""

from __future__ import annotations

import os
import re
import socket
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import datetime, timezone
from pathlib import Path
from typing import Callable, Optional

from ...._base.diagnostic import Diagnostic, Gate
from ...._base.errors import Conflict, InvalidValue, NotFound, TaskError
from ...._base.ovsdb.client import Client, invoking_user
from ...._base.ovsdb.schema import check_text
from ...._base.text import few
from ...._ovn.marks import CLUSTER_OWNER
from ...rows.operations import Operation
from ..document.diff import count, digest
from ..ownership.footprint import later_changes
from ..ownership.journal import Entry, Journal, SiteId, time_of
from ..ownership.source import Source
from ..planner.plan import TreePlan
from .backup_files import BackupFailed, Backups, discard
from .interruption import Interruption, WouldInterrupt, confirmation, interruption_lines

LONGEST = {"user": 200, "comment": 1000, "repository": 200}


def _new_id() -> str:
    return f"{datetime.now(timezone.utc):%Y%m%dT%H%M%S.%fZ}-{os.urandom(4).hex()}"


@dataclass
class Record:
    """One change, by one task.

    :param task: names the module and the owner in the log of the database.
    :param reviewed: the digest that the change must have.
    :param backups: where a backup goes if the change deserves one.
    :param requires_backup: back up every change, and fail if that is impossible.
    :param repository: where the owner's document is kept; empty to forget it, and `None` to leave it as it is.
    :param source: the commit of that document.
    :param undone: the id of the change that this one rolls back. It must still be the owner's last one.
    :param run: identifies the changes of several owners that are written together.
    :param gate: gets the warnings about the change before it is written. Nothing stops the restore of a backup.
    :param summarize: returns the lines that tell a plan in the user's words.
    :param find_interruptions: returns the running workloads that a plan interrupts.
    :param may_interrupt: the only workloads that the change may interrupt; `None` for no limit.
    :param checks_unchanged: whether to look for address conflicts if the plan has no change.
    :param digest: that of the change, once it is planned.
    :param summary: its lines, likewise.
    :param warnings: those about the last plan.
    :param is_written: the database has confirmed the change.
    """

    task: str = ""
    user: str = ""
    comment: str = ""
    reviewed: Optional[str] = None
    backups: Optional[Backups] = None
    requires_backup: bool = False
    repository: Optional[str] = None
    source: Optional[Source] = None
    undone: Optional[str] = None
    run: Optional[str] = None
    gate: Optional[Gate] = None
    summarize: Optional[Callable[[Client, TreePlan], list[str]]] = None
    find_interruptions: Optional[Callable[[Client, TreePlan], list[Interruption]]] = None
    may_interrupt: Optional[Collection[str]] = None
    checks_unchanged: bool = True
    id: str = field(default_factory=_new_id)
    digest: str = ""
    summary: list[str] = field(default_factory=list)
    warnings: list[Diagnostic] = field(default_factory=list)
    interruptions: list[Interruption] = field(default_factory=list)
    is_written: bool = False
    _backup: Optional[Path] = None
    _entry: Entry = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.user = self.user or invoking_user()
        if self.reviewed is not None and not re.fullmatch("[0-9a-f]{32}", self.reviewed):
            raise InvalidValue(
                f'"{self.reviewed}" is not valid',
                option="digest",
                remedy="use the result digest of a run in check mode, or omit it",
            )
        for option, most in LONGEST.items():
            text = getattr(self, option) or ""
            check_text(text)
            if len(text) > most:
                raise InvalidValue(f"has {len(text)} characters; shorten it to {most}", option=option)

    def review(self, client: Client, plan: TreePlan, check: bool) -> None:
        """Refuse another change than the intended one, summarize it, and write the backup.

        Nothing happens once a part of the change is written.
        """
        if plan.journal.has(self.id):
            return
        owner = plan.ownership.owner
        counts = count(plan.changes)
        if owner and self.undone and plan.journal.latest(owner) != self.undone:
            raise Conflict(
                f"another run has changed the rows of {owner} in the meantime; nothing was rolled back",
                option="undo",
                object=owner,
            )
        self.digest = digest(owner, plan.changes)
        if plan.changes and self.reviewed not in (None, self.digest):
            rows = ", ".join(f"{sum(tables.values())} {action}" for action, tables in counts.items())
            problem = (
                f"the document or the Northbound has changed since the review of {self.reviewed}, "
                f"and the rows would now be {rows}; nothing was written"
            )
            raise Conflict(problem, option="digest", remedy="review the change again with --check --diff")
        self.warnings = [*self._rollback_warnings(plan), *self._check_repository(plan)]
        if self.gate and plan.changes and not plan.ownership.restored:
            self.gate([*plan.effects, *plan.current.warnings, *self.warnings])
        self.summary = self.summarize(client, plan) if self.summarize and plan.changes else []
        self._check_interruptions(client, plan)
        self._discard_backup()  # of an earlier attempt
        if plan.changes and not check:
            self._write_backup(client, plan)
        self._entry = {
            "owner": owner,
            "user": self.user,
            "comment": self.comment,
            "digest": self.digest,
            "counts": counts,
            "host": socket.gethostname(),
            "backup_file": self.backup_file,
            "emptied": plan.empties_owner,
        }
        if self.run:
            self._entry["run"] = self.run
        if self.undone:
            self._entry["undone"] = self.undone
        if self.source:
            self._entry["commit"] = self.source.commit
        if owner and (self.source or self.undone):
            replaced = plan.journal.source(owner)
            self._entry["replaced_source"] = replaced._asdict() if replaced else {}
        if plan.stopped_ports and owner != CLUSTER_OWNER:  # no other owner takes the names of its ports
            self._entry["stopped_ports"] = plan.stopped_ports

    def _check_interruptions(self, client: Client, plan: TreePlan) -> None:
        self.interruptions = self.find_interruptions(client, plan) if self.find_interruptions and plan.changes else []
        allowed = self.may_interrupt
        if allowed is None or all(entry.is_among(allowed) for entry in self.interruptions):
            return
        remedy = f"Nothing was written. To accept this, set allow_interruptions to {confirmation(self.interruptions)}"
        raise WouldInterrupt("\n".join([*interruption_lines(self.interruptions), remedy]), option="protect_running")

    def _check_repository(self, plan: TreePlan) -> list[Diagnostic]:
        """Warn if a task takes an owner from another repository, since two teams may have chosen the same name.

        With `only_own`, it must change nothing.
        """
        owner = str(plan.ownership.owner)
        earlier = plan.journal.repository(owner)
        if not self.repository or earlier in (None, self.repository):
            return []
        problem = f'the owner {owner} belongs to the repository "{earlier}", not to "{self.repository}"'
        if plan.ownership.only and plan.changes:
            remedy = "choose another name, or to move it, apply it once without a change"
            raise Conflict(problem, option="repository", remedy=remedy, object=owner)
        return [
            Diagnostic(
                "owner_in_other_repository",
                "repository",
                f"{problem}, and this task takes it over",
                "if both have it, rename one of them",
            )
        ]

    def _rollback_warnings(self, plan: TreePlan) -> Iterator[Diagnostic]:
        restored = plan.ownership.restored
        if restored is None:
            return
        if self.undone:
            later = [*later_changes(restored.footprint, plan.changes)] if restored.footprint else []
            if later:
                yield Diagnostic(
                    "undo_reverts_later_changes",
                    "undo",
                    f"the rollback also reverts what was changed afterwards: {few(later)}",
                    "repeat these changes if they are still needed",
                )
        elif restored.site and _is_another_site(restored.site, plan.journal.site):
            yield Diagnostic(
                "backup_of_other_site",
                "",
                f"the backup is of {_described(restored.site)}, but this Northbound is {_described(plan.journal.site)}",
                "check the file and the inventory",
            )

    def _write_backup(self, client: Client, plan: TreePlan) -> None:
        if self.backups is None:
            return
        from .backup import backup, deserves_backup

        if not self.requires_backup and not deserves_backup(plan):
            return
        try:
            self._backup = self.backups.write(self.id, plan.journal.site, backup(client, plan))
        except BackupFailed as e:
            if self.requires_backup:
                e.notes.append("nothing was changed")
                raise
            self.warnings.append(
                Diagnostic("backup_not_written", "", f"{e.message}; the change has no backup, and cannot be undone")
            )

    def _discard_backup(self) -> None:
        if self._backup:
            discard(self._backup)
        self._backup = None

    def operations(self, plan: TreePlan) -> list[Operation]:
        """Return the operations that record a plan, for the end of its transaction."""
        operations = list(plan.notes)
        if plan.ownership.owner:
            operations += self._operations_for_owner(plan, plan.ownership.owner)
        if not operations:
            return []
        return [*plan.journal.create(plan.operations), *operations]

    def _operations_for_owner(self, plan: TreePlan, owner: str) -> Iterator[Operation]:
        journal = plan.journal
        if plan.changes or plan.ownership.exact:
            yield from journal.set_claims(owner, plan.claims)
        if plan.changes:
            yield from journal.set_latest(owner, self.id, alone=plan.ownership.prune or self._backup is not None)
            if not journal.has(self.id):
                yield from journal.add(self.id, self._entry)
        yield from journal.set_repository(owner, self._repository_after(plan, journal.repository(owner)))
        yield from journal.set_source(owner, self._source_after(plan, owner))

    def _source_after(self, plan: TreePlan, owner: str) -> Optional[Source]:
        """An owner that `apply` removes keeps a source, so that an old checkout does not bring it back unnoticed."""
        journal = plan.journal
        if self.source and (plan.changes or journal.repository(owner) not in (None, self.repository)):
            return self.source._replace(user=self.user, change=self.id)
        undone = journal.entries().get(self.undone, {}) if self.undone else {}
        if isinstance(undone.get("replaced_source"), dict):
            return Source.parse(undone["replaced_source"])
        return None if plan.changes and plan.empties_owner else journal.source(owner)

    def _repository_after(self, plan: TreePlan, earlier: Optional[str]) -> Optional[str]:
        if plan.empties_owner:
            return None
        if self.repository is not None:
            return self.repository or None
        restored = plan.ownership.restored
        return restored.repository if restored and earlier is None else earlier

    @contextmanager
    def writing(self, client: Client) -> Iterator[None]:
        """After an error, find out from the journal whether a part of the change was written."""
        try:
            yield
        except BaseException:  # also the end of the task's time limit; it is raised again
            with suppress(TaskError):  # without an answer, the change may have been made, so its backup stays
                if self._backup:
                    self.finish(Journal(client).has(self.id))
            raise

    def finish(self, is_written: bool) -> None:
        """Remove the oldest backups if the change was written, and otherwise its own."""
        self.is_written = is_written
        if not is_written:
            self._discard_backup()
        elif self.backups and self._backup:
            self.backups.remove_old(self._backup)

    @property
    def backup_file(self) -> Optional[str]:
        """The file with the rows before the change, if there is one."""
        return str(self._backup) if self._backup else None

    @property
    def text(self) -> str:
        """The comment of its transactions, without the user."""
        return f"{self.task}: {self.comment}" if self.comment else self.task


def _is_another_site(site: SiteId, other: SiteId) -> bool:
    """Whether two Northbounds differ. A name decides, since it survives the loss of a database."""
    if site.name and other.name:
        return site.name != other.name
    return bool(site.uuid) and site.uuid != other.uuid


def _described(site: SiteId) -> str:
    return f'the site "{site.name}"' if site.name else f"a site without a name (NB_Global {site.uuid})"


def check_site(journal: Journal, site: str) -> None:
    """Fail unless the Northbound is that of this site."""
    if site in (journal.site.name, journal.site.uuid):
        return
    remedy = "check the inventory and remotes"
    if journal.site.name:
        problem = f'the document is for "{site}", but this Northbound is that of "{journal.site.name}"'
    else:
        problem = f'the document is for "{site}", but this Northbound has no name'
        remedy += "; if they are right, name the site with the option name of northbound.ovn.nb_global"
    raise Conflict(problem, option="site", remedy=remedy, table="NB_Global", object=site)


def last_change(journal: Journal, owner: str, backups: Backups) -> tuple[str, Path]:
    """Return the id of the owner's last change, and its backup; fail unless this host has it."""
    change = journal.latest(owner)
    if change is None:
        remedy = f"check the spelling of owner. Owners with a change: {few(journal.owners()) or 'none'}"
        raise NotFound(f'no change of "{owner}" is recorded', option="undo", remedy=remedy, object=owner)
    file = backups.find(change)
    if file is None:
        raise _missing_backup(change, journal.entries().get(change, {}), owner, backups)
    return change, file


def _missing_backup(change: str, entry: Entry, owner: str, backups: Backups) -> NotFound:
    """Return the error for a change whose backup this host does not have.

    :param entry: empty if the journal has forgotten the change.
    """
    last = f"the last change of {owner}, at {time_of(change)}"
    if entry:
        last += f" by {entry.get('user')}"
    if entry and not entry.get("backup_file"):
        remedy = "apply the earlier document with exact instead, and set `backup: true` for future changes"
        return NotFound(f"{last}, was made without backup", option="undo", remedy=remedy, object=owner)
    problem = f"{last}, has no backup in {backups.directory} on this host"
    if entry:
        problem += f"; it was written to {entry['backup_file']} on {entry.get('host')}"
    return NotFound(problem, option="undo", remedy="run the task there, or set backup_dir", object=owner)
