# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and change the state of systemd units."""

from __future__ import annotations

import glob
import os
import re
import time
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from ..._base.diagnostic import Diagnostic
from ..._base.program.run import Run, run_checked
from ..difference import Difference, DifferenceKind
from .model import InstallationFailed, ListedUnit

UNIT_DIRECTORY = "/etc/systemd/"
# systemd does not tell when it has reloaded a service. A file in this directory has that time.
RELOADS = "/run/northbound-ovn-reloads"

_PROPERTIES = "ActiveState,UnitFileState,LoadState,NeedDaemonReload,ActiveEnterTimestampMonotonic"
_FIRST_MOMENT = 0.5  # seconds in which a program that cannot run has exited
_STARTS_WITH_HOST = {"enabled", "enabled-runtime", "static", "alias", "indirect", "generated"}


class UnitState(NamedTuple):
    """What systemd knows about a unit.

    :param is_stopped: neither running, nor about to start.
    :param is_unloaded: systemd has not read the current files of the unit.
    :param started: when it has started or was reloaded last, in seconds since 1970.
    """

    is_running: bool
    is_stopped: bool
    has_failed: bool
    file_state: str
    is_unloaded: bool
    started: float


class UnitChange(NamedTuple):
    """A command of systemctl, with its reason."""

    verb: str
    reason: Difference

    @property
    def unit(self) -> str:
        """The name of the unit."""
        return self.reason.subject


def states(run: Run, names: Iterable[str]) -> dict[str, UnitState]:
    """Return the state of each unit. One that does not exist is stopped, as are all on a host without systemd."""
    units = sorted(set(names))
    if not units:
        return {}
    text = run(["systemctl", "show", f"--property={_PROPERTIES}", *units])[1]
    blocks = dict(zip(units, text.strip().split("\n\n")))
    result = {}
    for name in units:
        lines = blocks.get(name, "").splitlines()
        result[name] = _state(name, dict(line.split("=", 1) for line in lines))

    flagged = [name for name in units if result[name].is_unloaded]
    if flagged and _flags_all_units(run):
        loaded = _last_load(run)
        for name in flagged:
            result[name] = result[name]._replace(is_unloaded=_last_change(name) > loaded)
    return result


def _flags_all_units(run: Run) -> bool:
    """Since systemd 255, enabling any unit without a reload sets the flag even for a unit that has no files."""
    return "NeedDaemonReload=yes" in run(["systemctl", "show", "--property=NeedDaemonReload", "init.scope"])[1]


def _last_load(run: Run) -> float:
    """Return when systemd has read its units, or else when the host has booted."""
    text = run(["systemctl", "show", "--property=UnitsLoadTimestampMonotonic", "--value"])[1].strip()
    return time.time() - time.monotonic() + int(text or 0) / 1e6


def _last_change(name: str) -> float:
    """Return when a file or drop-in of a unit, or of its template, has changed last."""
    paths = []
    for unit in (name, re.sub(r"@[^.]*", "@", name)):
        pattern = f"{UNIT_DIRECTORY}system/{glob.escape(unit)}*"
        paths += glob.glob(pattern) + glob.glob(f"{pattern}.d/*")
    return max((os.lstat(path).st_ctime for path in paths), default=0)


def _state(name: str, properties: Mapping[str, str]) -> UnitState:
    # The monotonic time is right also for a unit that has started before the clock was set.
    boot = time.time() - time.monotonic()
    started = boot + int(properties.get("ActiveEnterTimestampMonotonic", 0)) / 1e6
    if os.path.exists(f"{RELOADS}/{name}"):
        started = max(started, os.stat(f"{RELOADS}/{name}").st_mtime)
    active = properties.get("ActiveState", "inactive")
    return UnitState(
        is_running=active in ("active", "reloading"),
        is_stopped=active in ("inactive", "failed"),
        has_failed=active == "failed",
        file_state=properties.get("UnitFileState", ""),
        is_unloaded=properties.get("LoadState") == "loaded" and properties.get("NeedDaemonReload") == "yes",
        started=started,
    )


def changes(unit: ListedUnit, state: UnitState) -> list[UnitChange]:
    """Return the commands that give a unit its state, in their order."""
    is_masked = state.file_state == "masked"
    commands = (
        ("unmask", DifferenceKind.UNIT_MASKED, unit.masked is False and is_masked),
        ("start", DifferenceKind.UNIT_NOT_RUNNING, unit.running and not state.is_running),
        ("stop", DifferenceKind.UNIT_RUNNING, unit.running is False and not state.is_stopped),
        ("enable", DifferenceKind.UNIT_NOT_ENABLED, unit.enabled and state.file_state not in _STARTS_WITH_HOST),
        ("disable", DifferenceKind.UNIT_ENABLED, unit.enabled is False and state.file_state == "enabled"),
        ("mask", DifferenceKind.UNIT_NOT_MASKED, unit.masked and not is_masked),
    )
    return [UnitChange(verb, Difference(kind, unit.name)) for verb, kind, is_needed in commands if is_needed]


def execute(run: Run, change: UnitChange) -> None:
    """Run a command, and wait until systemd has completed it."""
    command = ["systemctl", change.verb, change.unit]
    # A start joins an attempt that systemd has begun by itself, perhaps before the unit had its files. So it gets two.
    if change.verb == "start" and run(command)[0] == 0:
        return
    run_checked(run, command, InstallationFailed)
    if change.verb == "reload":
        os.makedirs(RELOADS, 0o700, exist_ok=True)
        with open(f"{RELOADS}/{change.unit}", "wb"):
            pass


def check_started(run: Run, services: list[ListedUnit]) -> list[Diagnostic]:
    """Check that the services still run: systemctl reports success when a program has begun. Return warnings.

    :raises InstallationFailed: one has ended, and does not wait for another program.
    """
    if services:
        time.sleep(_FIRST_MOMENT)  # no event tells that a program keeps running
    current = states(run, [service.name for service in services])
    warnings = []
    for service in services:
        state = current[service.name]
        if state.is_running:
            continue
        remedy = f"journalctl -u {service.name} shows the reason"
        is_retrying = not state.is_stopped
        if state.has_failed or (is_retrying and not service.may_retry):
            raise InstallationFailed(f"{service.name} has failed after its start", remedy=remedy, object=service.name)
        warnings.append(Diagnostic("service_not_running", service.name, "is not running after its start", remedy))
    return warnings


def load_units(run: Run) -> None:
    """Let systemd read the files of all units."""
    run_checked(run, ["systemctl", "daemon-reload"], InstallationFailed)
