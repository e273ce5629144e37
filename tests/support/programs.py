# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the programs and schemas of OVN and Open vSwitch that tools/schemas has unpacked."""

from __future__ import annotations

import os
import shutil
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CACHE = Path(
    os.environ.get("OVN_CACHE") or Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "northbound.ovn"
)
# Tests that choose no release get this one, whichever OVN the machine has. tools/env puts it on PATH.
INSTALLED = CACHE / "schemas" / os.environ.get("OVN_INSTALLED_SUITE", "trixie")


@cache
def program(name: str) -> str:
    """Return the path of a program. If it is missing, the error names the command that installs it."""
    path = os.pathsep.join([os.environ.get("PATH", ""), str(INSTALLED / "bin"), "/usr/bin", "/usr/sbin"])
    found = shutil.which(name, path=path)
    if found is None:
        raise FileNotFoundError(f"{name} is not on PATH nor in {INSTALLED}: run tools/bootstrap")
    return found


@cache
def program_of(suite: str, name: str) -> str:
    """Return the path of a program from a Debian suite, one of `suites()`."""
    found = CACHE / "schemas" / suite / "bin" / name
    if not found.is_file():
        raise FileNotFoundError(f"{found} does not exist: run tools/schemas {suite}")
    return str(found)


@cache
def suites() -> dict[str, str]:
    """Return the OVN releases of this run, oldest first, with their Debian suites.

    The variable OVN_SUITES lists the suites. Without it, all unpacked suites count.
    """
    unpacked = [path.parent.name for path in (CACHE / "schemas").glob("*/release")]
    releases: dict[str, str] = {}
    for suite in os.environ.get("OVN_SUITES", "").split() or {INSTALLED.name, *unpacked}:
        if suite not in unpacked:
            raise FileNotFoundError(f"OVN from Debian {suite} is missing: run tools/schemas {suite}")
        releases[(CACHE / "schemas" / suite / "release").read_text().strip()] = suite
    return dict(sorted(releases.items()))


def oldest_and_newest(name: str) -> list[Path]:
    """Return a schema file of the oldest and of the newest release of this run."""
    directories = [CACHE / "schemas" / suite for suite in suites().values()]
    return [directory / f"{name}.ovsschema" for directory in (directories[0], directories[-1])]


@cache
def schema_dirs() -> tuple[Path, ...]:
    """Return the directories with schemas, first those of the installed release."""
    others = [CACHE / "schemas" / suite for suite in suites().values() if suite != INSTALLED.name]
    return (INSTALLED, INSTALLED / "share/openvswitch", *others)


def schemas(name: str) -> list[Path]:
    """Return every schema file with this name (`ovn-nb`, `ovn-sb`, `vswitch`), first that of the installed release."""
    found = [directory / f"{name}.ovsschema" for directory in schema_dirs()]
    found = [path for path in found if path.is_file()]
    if not found:
        raise FileNotFoundError(f"no {name}.ovsschema in {[str(d) for d in schema_dirs()]}: run tools/bootstrap")
    return found
