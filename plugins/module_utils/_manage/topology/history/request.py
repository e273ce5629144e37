# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who asks for a change of an owner's rows, and on which conditions. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass
from typing import Callable, Optional

from ...._base.diagnostic import Gate
from ...._base.errors import InvalidValue
from ...._base.ovsdb.client import Client
from ...._base.ovsdb.schema import check_text
from ..ownership.source import Source
from ..planner.plan import TreePlan
from .backup_files import Backups
from .interruption import Interruption
from .summary import Summary

LONGEST = {"user": 200, "comment": 1000, "repository": 200}


@dataclass(frozen=True)
class ChangeRequest:
    """The options of one task for one owner.

    :param task: names the module and the owner in the log of the database.
    :param is_trial: the change is only planned, to compare or test it, so it may concern any repository's owner.
    :param user: empty for the user who runs the task.
    :param reviewed: the digest that the change must have.
    :param backups: where the backup goes; `None` for none.
    :param backs_up_parts: a partial document gets a backup too.
    :param repository: where the owner's document is kept; empty to forget it, and `None` to leave it as it is.
    :param source: the commit of that document.
    :param undone: the id of the change that this one rolls back. It must still be the owner's last one.
    :param run: identifies the changes of several owners that are written together.
    :param gate: gets the warnings about the change before it is written. Nothing stops the restore of a backup.
    :param describe: returns the summary of a plan, and the running workloads that it interrupts.
    :param may_interrupt: the only workloads that the change may interrupt; `None` for no limit.
    :param checks_unchanged: whether to look for address conflicts if the plan has no change.
    """

    task: str = ""
    is_trial: bool = False
    user: str = ""
    comment: str = ""
    reviewed: Optional[str] = None
    backups: Optional[Backups] = None
    backs_up_parts: bool = False
    repository: Optional[str] = None
    source: Optional[Source] = None
    undone: Optional[str] = None
    run: Optional[str] = None
    gate: Optional[Gate] = None
    describe: Optional[Callable[[Client, TreePlan], tuple[Summary, list[Interruption]]]] = None
    may_interrupt: Optional[Collection[str]] = None
    checks_unchanged: bool = True

    def __post_init__(self) -> None:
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

    @property
    def text(self) -> str:
        """The comment of the change's transactions, without the user."""
        return f"{self.task}: {self.comment}" if self.comment else self.task
