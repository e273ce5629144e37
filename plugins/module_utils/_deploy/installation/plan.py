# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a host with the list of a role. `deploy`, check mode and the installation itself all use this plan."""

from __future__ import annotations

import copy
import os
import time
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from ..._base.program.run import Run
from ..difference import Difference, DifferenceKind
from ..ovs.daemons import option_differences
from . import files, systemd
from .model import ListedFile, ListedUnit, ListPart, Removal, RoleList
from .old_hosts import OBSOLETE
from .record import ListRecord, RecordedPart

STEPS = ("files", "daemons", "services")


class InstallationScope(NamedTuple):
    """What a task does with a list: the options of the internal_installation module."""

    steps: Collection[str] = STEPS
    parts: Collection[str] = ()
    except_parts: Collection[str] = ()
    restart: Collection[str] = ()
    absent: bool = False
    check_mode: bool = True
    root: str = ""

    @property
    def foresees_files(self) -> bool:
        """Whether the plan counts on the files of the list, instead of those that the host has."""
        return self.check_mode or "files" in self.steps

    def includes(self, part: str) -> bool:
        """Return whether the task concerns a part."""
        if self.parts:
            return part in self.parts
        return part not in self.except_parts


@dataclass
class InstallationPlan:
    """The changes of a host, in their order.

    :param record: the record after the changes.
    :param unwritten: how the files differ that another task has to write.
    :param leftovers: the paths that are removed with all that is below them.
    :param unloaded: the units whose files systemd has to read.
    :param starting: the services that get a new process. Each role verifies its daemons itself.
    :param outdated: the daemons that their role has to restart, with the reasons.
    """

    record: ListRecord
    stops: list[systemd.UnitChange] = field(default_factory=list)
    writes: dict[ListedFile, list[Difference]] = field(default_factory=dict)
    unwritten: list[Difference] = field(default_factory=list)
    removals: list[str] = field(default_factory=list)
    leftovers: set[str] = field(default_factory=set)
    unloaded: list[str] = field(default_factory=list)
    unit_changes: list[systemd.UnitChange] = field(default_factory=list)
    starting: list[ListedUnit] = field(default_factory=list)
    outdated: dict[str, list[Difference]] = field(default_factory=dict)

    @property
    def paths(self) -> list[str]:
        """The paths that change."""
        return [file.path for file in self.writes] + self.removals

    def differences(self) -> list[Difference]:
        """Return the reasons of all changes. A missing directory stands for the files in it."""
        missing = {file.path for file in self.writes if file.directory and not files.has_content(file)}
        result = list(self.unwritten)
        for file, reasons in self.writes.items():
            if os.path.dirname(file.path) not in missing:
                result += reasons
        for reasons in self.outdated.values():
            result += reasons
        result += [Difference(DifferenceKind.FILE_UNWANTED, path) for path in self.removals]
        result += [Difference(DifferenceKind.UNIT_UNLOADED, unit) for unit in self.unloaded]
        return result + [change.reason for change in self.stops + self.unit_changes]


def wanted_parts(role_list: RoleList) -> list[ListPart]:
    """Return the parts that this host should have."""
    return [part for part in role_list.parts if part.wanted or any(map(os.path.lexists, part.also_if_exists))]


def make_plan(
    run: Run, role_list: RoleList, records: Mapping[str, ListRecord], scope: InstallationScope
) -> InstallationPlan:
    """Read the host, and return the changes. It changes nothing."""
    stored = records.get(role_list.name, ListRecord())
    plan = InstallationPlan(copy.deepcopy(stored))
    wanted = [] if scope.absent else wanted_parts(role_list)
    staying = _staying(role_list, wanted, scope.absent)
    going = _take_from_record(plan.record, role_list, staying, scope)
    parts = [part for part in wanted if scope.includes(part.name)]
    entries = {part.name: _new_entry(role_list, part, stored, scope) for part in parts}
    for part in parts:
        if part.removal is not Removal.NEVER:
            plan.record.parts[part.name] = entries[part.name]

    needed = _needed(wanted + staying, {**records, role_list.name: plan.record})
    stopping = [name for name in reversed(going.units) if name not in needed.units]
    states = systemd.states(run, stopping + _needed(parts, {}).units)
    for name in stopping:
        plan.stops += systemd.changes(ListedUnit(name, running=False, enabled=False), states[name])
    if "files" in scope.steps:
        _plan_writes(plan, parts)
        _add_obsolete_files(going, needed, role_list, scope)
        _plan_removals(plan, going, needed)
    for part in parts:
        change_times = _change_times(role_list, part, entries[part.name], scope)
        for daemon in part.daemons:
            _plan_daemon(plan, daemon, states[daemon.name], change_times, scope)
        for service in part.services:
            _plan_service(plan, service, states[service.name], change_times, scope)
    plan.unloaded = [name for name, state in states.items() if state.is_unloaded and name not in stopping]
    return plan


def _new_entry(role_list: RoleList, part: ListPart, stored: ListRecord, scope: InstallationScope) -> RecordedPart:
    """Return the record of a part, with the files that its units have lost."""
    earlier = stored.parts.get(part.name, RecordedPart())
    entry = RecordedPart.of(part)
    entry.lost_inputs = dict(earlier.lost_inputs)
    if entry.units and scope.foresees_files:
        entry.inputs = [file.path for file in role_list.files_needed_by(part)]
        entry.lost_inputs.update({path: time.time() for path in earlier.inputs if path not in entry.inputs})
    return entry


def _staying(role_list: RoleList, wanted: list[ListPart], absent: bool) -> list[ListPart]:
    """Return the parts that are not wanted, and that a host keeps if it has them."""
    kinds = [Removal.NEVER] if absent else [Removal.NEVER, Removal.WITH_ROLE]
    return [part for part in role_list.parts if part not in wanted and part.removal in kinds]


def _take_from_record(
    record: ListRecord, role_list: RoleList, staying: list[ListPart], scope: InstallationScope
) -> RecordedPart:
    """Return all that the host may have of the parts in the scope. The list adds what a host without a record has."""
    untouched = {part.name for part in staying}
    entries = [*record.parts.items(), *((part.name, RecordedPart.of(part)) for part in role_list.parts)]
    taken = RecordedPart()
    for name, entry in entries:
        if scope.includes(name) and name not in untouched:
            taken.add(entry)
            record.parts.pop(name, None)
    return taken


def _needed(parts: list[ListPart], records: Mapping[str, ListRecord]) -> RecordedPart:
    """Return all that these parts and records have. Several of them can share a file or a unit."""
    needed = RecordedPart()
    for part in parts:
        needed.add(RecordedPart.of(part))
    for record in records.values():
        for entry in record.parts.values():
            needed.add(entry)
    return needed


def _plan_writes(plan: InstallationPlan, parts: list[ListPart]) -> None:
    for part in parts:
        for file in part.files:
            reasons = files.differences(file)
            if not file.has_source and not files.has_content(file):
                plan.unwritten += reasons
            elif reasons:
                plan.writes[file] = reasons
                plan.record.parents = sorted({*plan.record.parents, *files.missing_parents(file.path)})


def _add_obsolete_files(
    going: RecordedPart, needed: RecordedPart, role_list: RoleList, scope: InstallationScope
) -> None:
    """Remove the obsolete files of the parts in the scope. Those in use stay, even if the record lists them."""
    for obsolete in OBSOLETE:
        part = obsolete.removed_with.get(role_list.name)
        if part is None or not scope.includes(part):
            continue
        paths = obsolete.existing(scope.root)
        if paths and obsolete.is_in_use(scope.root, replaced=going.paths):
            needed.paths += paths
        else:
            going.paths += paths


def _plan_removals(plan: InstallationPlan, going: RecordedPart, needed: RecordedPart) -> None:
    def is_needed(path: str) -> bool:
        return any(f"{other}/".startswith(f"{path}/") for other in needed.paths + needed.leftovers)

    paths = {path for path in going.paths + plan.record.parents if not is_needed(path)}
    plan.leftovers = {path for path in going.leftovers if not is_needed(path)}
    plan.removals = files.removable(paths, plan.leftovers)
    plan.record.parents = [path for path in plan.record.parents if path not in plan.removals]


def _change_times(
    role_list: RoleList, part: ListPart, entry: RecordedPart, scope: InstallationScope
) -> dict[str, float]:
    """Return when each file has changed that the units of a part read. One that is about to be written changes now."""
    if not part.services and not part.daemons:
        return {}
    now = time.time()
    needed = role_list.files_needed_by(part)
    times = dict(entry.lost_inputs)
    for path in (*part.watches, *(file.path for file in needed)):
        times.update(files.modification_times(path))
    if scope.foresees_files:
        times.update({file.path: now for file in needed if file.has_source and not files.has_content(file)})
    # No restart could make a process newer than a time in the future.
    return {path: changed for path, changed in times.items() if changed <= now}


def _plan_daemon(
    plan: InstallationPlan,
    daemon: ListedUnit,
    state: systemd.UnitState,
    change_times: Mapping[str, float],
    scope: InstallationScope,
) -> None:
    if "daemons" in scope.steps:
        plan.unit_changes += systemd.changes(daemon, state)
    reasons = option_differences(daemon.name, daemon.command)
    if not reasons and state.is_running and plan.record.since is not None:
        reasons = _newer_file(daemon, change_times, max(state.started, plan.record.since))
    if reasons and daemon.running is not False:
        plan.outdated[daemon.name] = reasons


def _plan_service(
    plan: InstallationPlan,
    service: ListedUnit,
    state: systemd.UnitState,
    change_times: Mapping[str, float],
    scope: InstallationScope,
) -> None:
    if "services" not in scope.steps:
        return
    plan.unit_changes += systemd.changes(service, state)
    reasons = _newer_file(service, change_times, state.started)
    if service.name in scope.restart:
        reasons.append(Difference(DifferenceKind.RESTART_REQUESTED, service.name))
    if reasons and service.running and state.is_running:
        plan.unit_changes.append(systemd.UnitChange(service.on_change, reasons[0]))
    if service.running and (reasons or not state.is_running):
        plan.starting.append(service)


def _newer_file(unit: ListedUnit, change_times: Mapping[str, float], started: float) -> list[Difference]:
    for path, changed in change_times.items():
        if changed > started:
            return [Difference(DifferenceKind.UNIT_OUTDATED, unit.name, path)]
    return []
