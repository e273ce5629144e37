# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read, plan and send a transaction, and repeat this until it succeeds."""

from __future__ import annotations

import random
import time
from dataclasses import dataclass
from typing import Any, Callable, Generic, Optional, TypeVar

from ..errors import ConnectFailed, ConnectionLost, GuardFailed, TaskError, Timeout
from .client import Client

PAUSE = 0.02  # maximum seconds before the second attempt after a conflict; grows with each attempt

T = TypeVar("T")


@dataclass
class Done(Generic[T]):
    """The result of `commit`.

    :param last: the last attempt.
    :param results: the results of its operations; `None` if there was nothing (more) to change.
    :param lost: an earlier attempt that was committed although its reply was lost.
    """

    last: T
    results: Optional[list[dict[str, Any]]] = None
    lost: Optional[T] = None

    @property
    def changed(self) -> bool:
        """Whether the database was changed."""
        return self.results is not None or self.lost is not None


def commit(
    client: Client,
    attempt: Callable[[], T],
    request: Callable[[T], list[dict[str, Any]]],
    what: str,
    table: Optional[str] = None,
) -> Done[T]:
    """Run `attempt`, which reads and plans, and send its operations.

    If a guard fails or a reply is lost, this makes a new attempt. It then finds the changes of the other client, or of
    the lost request.

    :param request: returns the operations of an attempt; none if there is nothing to change.
    :param what: the name of the object in messages; `table` is its table.
    """
    lost: Optional[T] = None
    tries = 0
    while True:
        try:
            now = attempt()
            operations = request(now)
            if not operations:
                return Done(now, lost=lost)
            try:
                return Done(now, client.transact(operations))
            except (ConnectionLost, Timeout):
                lost = now
                raise
            except GuardFailed:
                raise
            except TaskError as e:
                e.add_context(what)
                e.object = what
                raise
        except (GuardFailed, ConnectFailed, Timeout) as e:
            tries += 1
            again = isinstance(e, (GuardFailed, ConnectionLost))
            if not again and lost is None:
                raise
            if again and time.monotonic() < client.deadline:
                time.sleep(random.uniform(0, PAUSE * tries))  # so that competing tasks do not collide again
                continue
            doubt = "; a reply was lost, so the change may have been made: run the task again to check" if lost else ""
            raise Timeout(
                f"{what}: gave up after {tries} attempts: {e.message}{doubt}", table=table, object=what, remote=e.remote
            ) from e
