# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the package manager from upgrading OVN and Open vSwitch.

A record lists the holds that the collection has set, so that it never lifts those of an administrator. The record stays
while an upgrade has lifted them.
"""

from __future__ import annotations

import os
from typing import NamedTuple, Optional

from ..._base.program.run import Run
from ..difference import Difference, DifferenceKind
from ..installation import files, record
from ..installation.model import ListedFile
from .manager import PackageManager

RECORD = f"{record.DIRECTORY}/held-packages"


class HoldPlan(NamedTuple):
    """The changes of the holds.

    :param record: the collection's holds afterward; `None` removes the record.
    """

    add: list[str]
    lift: list[str]
    record: Optional[list[str]]

    @property
    def changes(self) -> bool:
        """Whether the host differs from the plan."""
        return bool(self.add or self.lift) or self.record != recorded()

    def differences(self) -> list[Difference]:
        """Return the reasons of the changes."""
        result = [Difference(DifferenceKind.PACKAGE_NOT_HELD, name) for name in self.add]
        result += [Difference(DifferenceKind.PACKAGE_HELD, name) for name in self.lift]
        if self.changes and not result:
            result.append(Difference(DifferenceKind.FILE_CONTENT, RECORD))
        return result


def recorded() -> Optional[list[str]]:
    """Return the packages that the collection holds; `None` if the hold is off on this host."""
    if not os.path.exists(RECORD):
        return None
    return files.content_of(RECORD).decode(errors="replace").split()


def plan(run: Run, manager: PackageManager, wanted: Optional[bool] = None) -> HoldPlan:
    """Compare the holds with the installed packages. It changes nothing.

    :param wanted: whether the packages must be held; by default, the hold stays on or off.
    """
    ours = recorded()
    if wanted is None:
        wanted = ours is not None
    if not wanted or not manager.can_hold():
        return HoldPlan(add=[], lift=_still_held(run, manager), record=None)
    installed = {package.name for package in manager.ovn_packages(run)}
    held = manager.held(run)
    held_by_us = held.intersection(ours or ())
    held_by_others = held - held_by_us
    return HoldPlan(
        add=sorted(installed - held), lift=sorted(held_by_us - installed), record=sorted(installed - held_by_others)
    )


def apply(run: Run, manager: PackageManager, change: HoldPlan) -> None:
    """Change the holds. In this order, an interrupted run leaves none of ours that the record lacks."""
    if change.lift:
        manager.unhold(run, change.lift)
    if change.record is None:
        files.remove(RECORD)
    elif change.record != recorded():
        files.write(ListedFile(RECORD), "".join(f"{name}\n" for name in change.record).encode())
    if change.add:
        manager.hold(run, change.add)


def suspend(run: Run, manager: PackageManager) -> None:
    """Lift the collection's holds for an upgrade. The next plan restores them."""
    names = _still_held(run, manager)
    if names:
        manager.unhold(run, names)


def waiting_updates(run: Run, manager: PackageManager) -> dict[str, str]:
    """Return the version that the hold keeps back, for each source that has one."""
    ours = recorded() or []
    packages = [package for package in manager.ovn_packages(run) if package.name in ours]
    if not packages:
        return {}
    newest = manager.newest_versions(run, [package.name for package in packages])
    updates: dict[str, str] = {}
    for package in packages:
        version = newest.get(package.name, package.version)
        if version != package.version:
            updates.setdefault(package.source, version)
    return updates


def _still_held(run: Run, manager: PackageManager) -> list[str]:
    ours = recorded()
    if not ours:
        return []
    return sorted(manager.held(run).intersection(ours))
