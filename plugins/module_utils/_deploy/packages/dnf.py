# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The package manager of Enterprise Linux."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Optional

from ..._base.program.run import Run, run_checked
from . import dnf_excludes
from .manager import LOCK_TIMEOUT, SOURCE_NAME, SOURCES, InstalledPackage, ModuleCall, PackageError, PackageManager

# The message of rpm, and that of dnf 4, which only logs rpm's. dnf waits only for its own lock.
_LOCKED = re.compile("transaction lock .*Resource temporarily unavailable|Could not run transaction")
_QUERY_SECONDS = 10


class Dnf(PackageManager):
    """dnf and rpm. Upgrades need dnf 4."""

    name = "dnf"
    removal_command = ("rpm", "--erase")
    release_command = ("rpm", "--query", "--queryformat=%{VERSION}")
    refreshes_itself = True
    release_in_names = True
    version_separator = "-"
    libraries = ("dnf",)

    def manages_host(self) -> bool:
        return bool(shutil.which("rpm"))

    def query_command(self, patterns: Iterable[str]) -> list[str]:
        names = list(patterns)
        command = ["rpm", "--query", "--queryformat=installed %{NAME}\\n"]
        if any("*" in name for name in names):
            command.append("--all")  # slow, since it reads each package
        return [*command, *names]

    def install_options(self, without_daemons: bool) -> dict[str, Any]:
        return {"lock_timeout": LOCK_TIMEOUT}  # RPMs start no daemons

    def refresh_call(self, optional: bool) -> ModuleCall:
        # The module dnf only updates lists that have expired.
        return ModuleCall("ansible.legacy.command", {"argv": ["dnf", "--assumeyes", "--refresh", "makecache"]})

    def is_unavailable(self, result: Mapping[str, Any]) -> bool:
        return bool(re.search("No package (matching|.* available)", f"{result.get('msg')} {result.get('failures')}"))

    def is_locked(self, result: Mapping[str, Any]) -> bool:
        return bool(_LOCKED.search(str(result.get("msg"))))

    def sources_remedy(self, host: str) -> str:
        return (
            "Add the package source (see docs/reference/status.md), "
            "set ovn_release and ovn_openvswitch_release to releases that it has"
        )

    def offer(self, run: Run, wanted: Optional[str], releases: Mapping[str, Optional[str]]) -> dict[str, Any]:
        from .dnf_library import consequences, opened, packages  # the library loads slowly

        with opened() as base:
            found = packages(base, wanted, releases)
            successors = {}
            if all(_is_installable(package) for package in found):
                successors = {package["name"]: f"{package['successor']}-{package['offered']}" for package in found}
            change = consequences(base, successors)
        return {
            "packages": found,
            "removed": change.removed,
            "dependencies": change.dependencies,
            "needed": change.needed,
        }

    def ovn_packages(self, run: Run) -> list[InstalledPackage]:
        command = ["rpm", "--query", "--all", "--queryformat=%{NAME} %{SOURCERPM} %{EVR}\\n"]
        output = run_checked(run, [*command, *(f"*{source}*" for source in SOURCES)], PackageError)
        packages = []
        for name, source_file, version in re.findall(r"^(\S+) (\S+) (\S+)$", output, re.MULTILINE):
            source = SOURCE_NAME.fullmatch(source_file.rsplit("-", 2)[0])
            if source:
                packages.append(InstalledPackage(name, source[1], version))
        return sorted(packages)

    def newest_versions(self, run: Run, names: Sequence[str]) -> dict[str, str]:
        # Plugins can contact a subscription server.
        dnf = ["dnf", "--quiet", "--cacheonly", "--noplugins", "--setopt=exit_on_lock=true", "--disableexcludes=main"]
        query = ["repoquery", "--upgrades", "--latest-limit=1", "--queryformat=%{name} %{evr}", *names]
        output = run_checked(run, ["timeout", str(_QUERY_SECONDS), *dnf, *query], PackageError)
        return dict(re.findall(r"^(\S+) (\S+)$", output, re.MULTILINE))

    def can_hold(self) -> bool:
        return not os.path.realpath("/usr/bin/dnf").endswith("dnf5")

    def held(self, run: Run) -> set[str]:
        return set(dnf_excludes.read())

    def hold(self, run: Run, names: Sequence[str]) -> None:
        dnf_excludes.write([*dnf_excludes.read(), *names])

    def unhold(self, run: Run, names: Sequence[str]) -> None:
        dnf_excludes.write([pattern for pattern in dnf_excludes.read() if pattern not in names])

    def hold_refusal(self, held: Sequence[str]) -> str:
        return (
            f"dnf excludes {', '.join(held)}. To allow the upgrade, "
            "change excludepkgs in the settings of dnf, or its versionlock."
        )

    def removal_refusal(self, removed: Sequence[str], upgraded: Sequence[str]) -> Optional[str]:
        if not removed:
            return None
        return f"dnf would remove {', '.join(removed)} with the old packages. Update or remove these packages first."


def _is_installable(package: Mapping[str, Any]) -> bool:
    if not package["offered"]:
        return False
    return not package["held"] or package["offered"] == package["installed"]
