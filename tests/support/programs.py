# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the programs and schemas of OVN and Open vSwitch: on PATH, or in the packages that tools/bootstrap has
unpacked.
"""

from __future__ import annotations

import os
import shutil
import subprocess
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CACHE = Path(
    os.environ.get("OVN_CACHE") or Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "northbound.ovn"
)
_UNPACKED = CACHE / "ovn" / "usr"
_DIRECTORIES = [_UNPACKED / "bin", _UNPACKED / "sbin", _UNPACKED / "lib" / "openvswitch-switch"]
_SYSTEM = [Path("/usr/bin"), Path("/usr/sbin"), Path("/usr/share/openvswitch/scripts")]


@cache
def program(name: str) -> str:
    """Return the path of a program. If it is missing, the error names the command that installs it."""
    path = os.pathsep.join([os.environ.get("PATH", ""), *map(str, _DIRECTORIES + _SYSTEM)])
    found = shutil.which(name, path=path)
    if found is None:
        raise FileNotFoundError(f"{name} is not on PATH nor in {_UNPACKED}: run tools/bootstrap")
    return found


@cache
def program_of(suite: str, name: str) -> str:
    """Return the path of a program from a Debian suite, one of `suites()`."""
    found = CACHE / "schemas" / suite / "bin" / name
    if not found.is_file():
        raise FileNotFoundError(f"{found} does not exist: run tools/schemas")
    return str(found)


@cache
def suites() -> dict[str, str]:
    """Return the OVN releases that tools/schemas has fetched, oldest first, with their Debian suites."""
    releases: dict[str, str] = {}
    for tool in (CACHE / "schemas").glob("*/bin/ovn-nbctl"):
        answer = subprocess.run([tool, "--version"], capture_output=True, text=True, check=True).stdout
        releases[".".join(answer.split()[1].split(".")[:2])] = tool.parts[-3]
    if not releases:
        raise FileNotFoundError(f"{CACHE / 'schemas'} has no releases: run tools/schemas")
    return dict(sorted(releases.items()))


def oldest_and_newest(name: str) -> list[Path]:
    """Return a schema file of the oldest and of the newest release that tools/schemas has fetched."""
    directories = [CACHE / "schemas" / suite for suite in suites().values()]
    return [directory / f"{name}.ovsschema" for directory in (directories[0], directories[-1])]


@cache
def schema_dirs() -> tuple[Path, ...]:
    """Return the directories with schemas: OVN_SCHEMA_DIRS, the unpacked packages, other releases, and the system."""
    given = [Path(directory) for directory in os.environ.get("OVN_SCHEMA_DIRS", "").split(os.pathsep) if directory]
    share = _UNPACKED / "share"
    known = [share / "ovn", share / "openvswitch", *sorted((CACHE / "schemas").glob("*"))]
    system = [Path("/usr/share/ovn"), Path("/usr/share/openvswitch")]
    directories: list[Path] = []
    for directory in [*given, *known, *system]:
        if directory.is_dir() and directory.resolve() not in directories:
            directories.append(directory.resolve())
    return tuple(directories)


def schemas(name: str) -> list[Path]:
    """Return every schema file with this name (`ovn-nb`, `ovn-sb`, `vswitch`), first that of the installed release."""
    found = [directory / f"{name}.ovsschema" for directory in schema_dirs()]
    found = [path for path in found if path.is_file()]
    if not found:
        raise FileNotFoundError(f"no {name}.ovsschema in {[str(d) for d in schema_dirs()]}: run tools/bootstrap")
    return found
