# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the collection needs to know about a package manager. `managers.py` lists the subclasses."""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..._base.errors import TaskError
from ..._base.program.run import Run

TITLES = {"ovn": "OVN", "openvswitch": "Open vSwitch"}
SOURCES = tuple(TITLES)
SOURCE_NAME = re.compile(rf"({'|'.join(SOURCES)})(\d+\.\d+)?")  # such as ovn or ovn25.03
LOCK_TIMEOUT = 600  # seconds; new hosts install updates at their first boot


class PackageError(TaskError):
    """A command of the package manager failed."""

    code = "package_error"


class ModuleCall(NamedTuple):
    """A module of Ansible with its options."""

    name: str
    options: dict[str, Any]


class InstalledPackage(NamedTuple):
    """A package of OVN or Open vSwitch.

    :param source: one of `SOURCES`.
    """

    name: str
    source: str
    version: str


class PackageManager(ABC):
    """The commands, options and messages of a package manager."""

    name: str  # as in Ansible's fact pkg_mgr
    removal_command: tuple[str, ...]  # must fail if another package needs one of those that follow
    release_command: tuple[str, ...]  # prints the version of the package that follows
    refreshes_itself: bool  # whether an installation updates outdated package lists
    release_in_names: bool  # as in ovn25.03-host
    version_separator: str  # between the name and the version of a package to install
    libraries: tuple[str, ...] = ()  # the Python packages that `offer` needs

    @abstractmethod
    def manages_host(self) -> bool:
        """Return whether this host uses the package manager."""

    @abstractmethod
    def query_command(self, patterns: Iterable[str]) -> list[str]:
        """Return a command that prints "installed NAME" for each installed package with such a name or wildcard."""

    @abstractmethod
    def install_options(self, without_daemons: bool) -> dict[str, Any]:
        """Return the options for `ansible.builtin.package`, besides `name` and `state`."""

    @abstractmethod
    def refresh_call(self, optional: bool) -> ModuleCall:
        """Return the module that updates the package lists. An optional update gives up early."""

    @abstractmethod
    def is_unavailable(self, result: Mapping[str, Any]) -> bool:
        """Return whether `ansible.builtin.package` has failed because the package sources lack a package."""

    @abstractmethod
    def is_locked(self, result: Mapping[str, Any]) -> bool:
        """Return whether a module has failed because another program holds a lock of the package manager."""

    @abstractmethod
    def sources_remedy(self, host: str) -> str:
        """Return the remedy for an unavailable package, as the beginning of a sentence."""

    @abstractmethod
    def offer(self, run: Run, wanted: Optional[str], releases: Mapping[str, Optional[str]]) -> dict[str, Any]:
        """Return `packages`, `removed` and `needed` of an upgrade.

        Each package has its `name`, its `source`, the `installed` version, and all `versions`, newest first. `complete`
        and `held` describe its state; the collection's own hold does not count. `successor` and `offered` are the name
        and version that would be installed; `offered` is None if no version of the wanted release is available.

        :param wanted: the release of OVN; by default the newest.
        :param releases: for each source, the release in the names of the new packages.
        """

    @abstractmethod
    def ovn_packages(self, run: Run) -> list[InstalledPackage]:
        """Return the installed packages of OVN and Open vSwitch, sorted by name."""

    @abstractmethod
    def newest_versions(self, run: Run, names: Sequence[str]) -> dict[str, str]:
        """Return the version that each package would have without its hold. Uses only the stored package lists."""

    @abstractmethod
    def held(self, run: Run) -> set[str]:
        """Return the packages that are held, by anyone, in the way that `hold` uses."""

    @abstractmethod
    def hold(self, run: Run, names: Sequence[str]) -> None:
        """Keep the package manager from upgrading or removing packages."""

    @abstractmethod
    def unhold(self, run: Run, names: Sequence[str]) -> None:
        """Undo `hold`."""

    @abstractmethod
    def hold_refusal(self, held: Sequence[str]) -> str:
        """Return the message for packages that an administrator has excluded from upgrades."""

    @abstractmethod
    def removal_refusal(self, removed: Sequence[str], upgraded: Sequence[str]) -> Optional[str]:
        """Return the message for other packages that an upgrade would remove; `None` if that is harmless."""

    def can_hold(self) -> bool:
        """Return false if the upgrade playbook does not support this host, so that a hold would stop all updates."""
        return True

    def installed(self, run: Run, patterns: Sequence[str]) -> list[str]:
        """Return the installed packages with these names or wildcards."""
        if not patterns:
            return []
        _status, output, _errors = run(self.query_command(patterns))  # it fails if a package is missing
        return re.findall(r"^installed (\S+)$", output, re.MULTILINE)

    def missing(self, run: Run, names: Sequence[str]) -> list[str]:
        """Return the packages that are not installed."""
        installed = self.installed(run, names)
        return [name for name in dict.fromkeys(names) if name not in installed]

    def with_installed_versions(self, run: Run, names: Sequence[str]) -> list[str]:
        """Return new packages with the versions that fit the host's OVN. Newer ones would upgrade and restart it."""
        if not any(SOURCE_NAME.search(name) for name in names):
            return list(names)
        versions: dict[str, str] = {}
        for package in self.ovn_packages(run):
            versions.setdefault(package.source, package.version)
        if "ovn" not in versions:
            return list(names)
        result = []
        for name in names:
            source = SOURCE_NAME.search(name)
            if source and source[1] in versions:
                result.append(self.versioned(name, versions[source[1]]))
            else:
                result.append(name)
        return result

    def versioned(self, name: str, version: str) -> str:
        """Return how to ask for one version of a package."""
        return f"{name}{self.version_separator}{version}"

    def rival_releases(self, run: Run, names: Sequence[str]) -> list[str]:
        """Return the installed releases, such as ovn25.03, that these new packages could conflict with."""
        if not self.release_in_names or not any(SOURCE_NAME.search(name) for name in names):
            return []
        installed = self.installed(run, [f"{source}*" for source in SOURCES])
        return sorted(name for name in installed if SOURCE_NAME.fullmatch(name))


def choose(versions: Iterable[str], wanted: str) -> Optional[str]:
    """The newest version that matches a release such as 25.03, 25.03.1 or 25.03.1-2."""
    for version in versions:
        if re.match(rf"(\d+:)?{re.escape(wanted)}(?![0-9a-z])", version):
            return version
    return None
