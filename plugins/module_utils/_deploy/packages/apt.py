# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The package manager of Debian and Ubuntu."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Optional

from ..._base.program.run import Run, run_checked
from . import hold
from .manager import SOURCES, InstalledPackage, ModuleCall, PackageError, PackageManager, choose

_FIELDS = "${source:Package} ${Package} ${db:Status-Want} ${db:Status-Status} ${Version}\n"
_VERSION = re.compile(r"^ (?:\*\*\*|   ) (\S+) -?\d+")
_UNAVAILABLE = re.compile(
    "No package (matching|.* available)|no available installation candidate|Unable to fetch some archives"
)
_LOCKED = re.compile("Could not get lock|locked by another process")  # the messages of apt and of dpkg
# The packages action waits for locks. The apt module passes its limit to apt-get only from ansible-core 2.19, and even
# then does not wait for the lock of the downloads.
_NO_WAIT = {"lock_timeout": 0}
_UNITS = {"B": 1, "kB": 1000, "MB": 1000**2, "GB": 1000**3}


class Apt(PackageManager):
    """apt and dpkg."""

    name = "apt"
    removal_command = ("dpkg", "--purge")
    release_command = ("apt-cache", "policy")  # it shows the installed version before the available one
    refreshes_itself = False
    release_in_names = False
    version_separator = "="

    def manages_host(self) -> bool:
        has_programs = all(shutil.which(program) for program in ("dpkg-query", "apt-cache", "apt-get"))
        return has_programs and os.path.exists("/etc/debian_version")  # other families offer these programs too

    def query_command(self, patterns: Iterable[str]) -> list[str]:
        return ["dpkg-query", "--show", "--showformat=${db:Status-Status} ${Package}\\n", *patterns]

    def install_options(self, without_daemons: bool) -> dict[str, Any]:
        options = dict(_NO_WAIT)
        if without_daemons:
            options["policy_rc_d"] = 101
        return options

    def refresh_call(self, optional: bool) -> ModuleCall:
        options: dict[str, Any] = {"update_cache": True, **_NO_WAIT}
        if optional:
            options["update_cache_retries"] = 2
        return ModuleCall("ansible.legacy.apt", options)

    def is_unavailable(self, result: Mapping[str, Any]) -> bool:
        return bool(_UNAVAILABLE.search(str(result.get("msg"))))

    def is_locked(self, result: Mapping[str, Any]) -> bool:
        return bool(_LOCKED.search(str(result.get("msg"))))

    def sources_remedy(self, host: str) -> str:
        return f"Correct /etc/apt/sources.list.d, the network or the name server of {host}"

    def offer(self, run: Run, wanted: Optional[str], releases: Mapping[str, Optional[str]]) -> dict[str, Any]:
        found = packages(run, wanted)
        names = [f"{package['name']}={package['offered']}" for package in found if package["offered"]]
        if not names:
            return {"packages": found, "removed": [], "needed": 0}
        removed, needed = consequences(run, names)
        return {"packages": found, "removed": removed, "needed": needed}

    def ovn_packages(self, run: Run) -> list[InstalledPackage]:
        return [InstalledPackage(entry["name"], entry["source"], entry["installed"]) for entry in _installed(run)]

    def newest_versions(self, run: Run, names: Sequence[str]) -> dict[str, str]:
        known = offered(run_checked(run, ["apt-cache", "policy", *names], PackageError))
        return {name: candidate for name, (candidate, _versions) in known.items() if candidate}

    def held(self, run: Run) -> set[str]:
        return {entry["name"] for entry in _installed(run) if entry["held"]}

    def hold(self, run: Run, names: Sequence[str]) -> None:
        run_checked(run, ["apt-mark", "hold", *names], PackageError)

    def unhold(self, run: Run, names: Sequence[str]) -> None:
        run_checked(run, ["apt-mark", "unhold", *names], PackageError)

    def hold_refusal(self, held: Sequence[str]) -> str:
        return f"packages on hold: {', '.join(held)}. To allow the upgrade, run apt-mark unhold {' '.join(held)}."

    def removal_refusal(self, removed: Sequence[str], upgraded: Sequence[str]) -> Optional[str]:
        # Old libraries are replaced by new ones. Any other package may be needed.
        lost = [name for name in removed if not name.startswith("lib")]
        if not lost:
            return None
        return f"apt would remove {', '.join(lost)}. Find out why with 'apt-get --simulate install {upgraded[0]}'."


def _installed(run: Run) -> list[dict[str, Any]]:
    """The packages of OVN and Open vSwitch on this host, each with its version and its state."""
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
    return installed


def packages(run: Run, wanted: Optional[str]) -> list[dict[str, Any]]:
    """The packages of OVN and Open vSwitch on this host, each with its installed and its offered version."""
    installed = _installed(run)
    ours = hold.recorded() or []
    if installed:
        known = offered(
            run_checked(run, ["apt-cache", "policy", *(package["name"] for package in installed)], PackageError)
        )
        for package in installed:
            candidate, versions = known.get(package["name"], (None, []))
            package["held"] = package["held"] and package["name"] not in ours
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
