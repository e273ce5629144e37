# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The packages of OVN and Open vSwitch on a host, the versions that apt offers, and the effects of installing them."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any, Optional

from ..._base.errors import OvsdbError
from ..._base.program.run import Run, run_checked

SOURCES = ("ovn", "openvswitch")
_FIELDS = "${source:Package} ${Package} ${db:Status-Want} ${db:Status-Status} ${Version}\n"
_VERSION = re.compile(r"^ (?:\*\*\*|   ) (\S+) -?\d+")
_UNITS = {"B": 1, "kB": 1000, "MB": 1000**2, "GB": 1000**3}


class PackageError(OvsdbError):
    """A command of the package manager failed."""

    code = "package_error"


def packages(run: Run, wanted: Optional[str]) -> list[dict[str, Any]]:
    """The packages of OVN and Open vSwitch on this host, each with its installed and its offered version."""
    installed: list[dict[str, Any]] = []
    for line in run_checked(run, ["dpkg-query", "--show", f"--showformat={_FIELDS}"], PackageError).splitlines():
        source, name, wish, status, version = f"{line} ".split(" ")[:5]
        if source in SOURCES and status not in ("not-installed", "config-files"):
            installed.append(
                {
                    "name": name,
                    "source": source,
                    "installed": version,
                    "complete": status == "installed",
                    "held": wish == "hold",
                }
            )
    if installed:
        known = offered(
            run_checked(run, ["apt-cache", "policy", *(package["name"] for package in installed)], PackageError)
        )
        for package in installed:
            candidate, versions = known.get(package["name"], (None, []))
            package["successor"] = package["name"]
            package["versions"] = versions
            package["offered"] = choose(versions, wanted) if wanted and package["source"] == "ovn" else candidate
    return installed


def offered(text: str) -> dict[str, tuple[Optional[str], list[str]]]:
    """Parse C(apt-cache policy): the candidate version of each package, and all versions, newest first."""
    known: dict[str, tuple[Optional[str], list[str]]] = {}
    name = ""
    for line in text.splitlines():
        version = _VERSION.match(line)
        if line and not line.startswith(" "):
            name = line.rstrip(":")
            known[name] = (None, [])
        elif line.startswith("  Candidate: ") and not line.endswith("(none)"):
            known[name] = (line.split()[1], [])
        elif version and name:
            known[name][1].append(version[1])
    return known


def choose(versions: Iterable[str], wanted: str) -> Optional[str]:
    """The newest version that matches a release such as 25.03, 25.03.1 or 25.03.1-2."""
    for version in versions:
        if re.match(rf"(\d+:)?{re.escape(wanted)}(?![0-9a-z])", version):
            return version
    return None


def consequences(run: Run, names: list[str]) -> tuple[list[str], int]:
    """The packages that installing these versions would remove, and the bytes of disk space that it needs.

    Installs nothing.
    """
    # --simulate prints no sizes, and --assume-no alone installs if apt has no question.
    options = ["--print-uris", "--assume-no", "--no-install-recommends", "-o", "Debug::NoLocking=1"]
    return read_consequences(run_checked(run, ["apt-get", *options, "install", *names], PackageError))


def read_consequences(text: str) -> tuple[list[str], int]:
    """Parse the summary that C(apt-get) prints before it starts."""
    removed = re.search(r"^The following packages will be REMOVED:\n((?: .*\n)+)", text, re.M)
    fetched = re.search(r"^Need to get (?:\S+ \S+/)?([\d.,]+) (\S+) of archives", text, re.M)
    grown = re.search(r"^After this operation, ([\d.,]+) (\S+) of additional disk space will be used", text, re.M)
    needed = 0
    for size in filter(None, (fetched, grown)):
        number, unit = size.groups()
        needed += int(float(number.replace(",", "")) * _UNITS[unit])
    names = removed[1].replace("*", "").split() if removed else []
    return names, needed
