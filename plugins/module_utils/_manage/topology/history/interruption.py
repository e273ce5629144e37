# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An interruption of a running workload, and its wording for modules and playbooks. Pure."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import NamedTuple

from ...._base.errors import TaskError
from ...._base.text import FEW, counted

EVERY_WORKLOAD = "all"


class Interruption(NamedTuple):
    """One way in which a change interrupts a workload.

    :param workload: its name before the change.
    :param chassis: where it runs; empty if that is unknown.
    :param port: its port after the change; empty if it is removed.
    :param guarded: `protect_running` applies, since the harm lasts and the task has not asked for it.
    """

    network: str
    workload: str
    chassis: str
    port: str
    code: str
    message: str
    guarded: bool

    def is_among(self, names: Collection[str]) -> bool:
        """Whether a list such as `allow_interruptions` includes the workload."""
        spellings = (EVERY_WORKLOAD, self.workload, f"{self.network}/{self.workload}")
        return any(spelling in names for spelling in spellings)


class WouldInterrupt(TaskError):
    """A change interrupts running workloads, and the task has not allowed that."""

    code = "would_interrupt"


def unconfirmed(interruptions: Sequence[Interruption], allowed: Collection[str]) -> list[Interruption]:
    """Return the guarded interruptions that a list such as `allow_interruptions` does not include."""
    return [entry for entry in interruptions if entry.guarded and not entry.is_among(allowed)]


def interruption_lines(interruptions: Sequence[Interruption]) -> list[str]:
    """Return a heading, and one line for the workloads that have the same message."""
    if not interruptions:
        return []
    has_several_networks = len({entry.network for entry in interruptions}) > 1
    by_message: dict[str, list[str]] = {}
    for entry in interruptions:
        name = f"{entry.network}/{entry.workload}" if has_several_networks else entry.workload
        by_message.setdefault(entry.message, []).append(f"{name} on {entry.chassis}" if entry.chassis else name)

    workloads = {(entry.network, entry.workload) for entry in interruptions}
    heading = f"Interrupts {counted(len(workloads), 'running workload')}:"
    return [heading, *(f"  {', '.join(names)}: {message}" for message, names in by_message.items())]


def is_excluded(host: Collection[str], requested: Collection[str]) -> bool:
    """Whether a port's `requested-chassis` is known to exclude the chassis with this name and hostname."""
    return bool(host) and bool(requested) and set(host).isdisjoint(requested)


def effect_of_exclusion(requested: Collection[str]) -> str:
    """Say what happens to a port that runs on a chassis that it no longer requests."""
    return f"only {', '.join(requested)} may run it, so it is offline until you move it there"


def confirmation(interruptions: Sequence[Interruption]) -> str:
    """Return the value of `allow_interruptions` that accepts them."""
    names = dict.fromkeys(f"{entry.network}/{entry.workload}" for entry in interruptions if entry.guarded)
    return ",".join(names) if len(names) <= FEW else EVERY_WORKLOAD
