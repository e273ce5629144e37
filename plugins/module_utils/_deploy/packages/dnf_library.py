# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The packages of OVN and Open vSwitch on a host with dnf, and their replacement.

On Enterprise Linux, the names contain the release, as in `ovn25.03-host`. No package obsoletes that of an earlier
release, and they have the same files. So one transaction must remove the old packages and install the new ones, which
only the library of dnf can do for several packages.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import cmp_to_key
from typing import Any, Optional

from . import hold
from .manager import SOURCE_NAME, PackageError, choose

with suppress(ImportError):  # the modules check it
    import dnf
    import hawkey


@dataclass(frozen=True)
class PackageChange:
    """The effects of a replacement. Packages are named with their versions, except in `removed`."""

    old: list[str]
    new: list[str]
    dependencies: list[str]  # other packages that must be installed or updated
    removed: list[str]  # other packages that need the old ones
    needed: int  # bytes


@contextmanager
def opened() -> Iterator[Any]:
    """Load dnf with the settings, plugins and package sources of the host, but without the collection's hold.

    Its transactions run no scriptlets.
    """
    ours = hold.recorded() or []
    try:
        with dnf.Base() as base:
            base.conf.read()
            base.conf.excludepkgs = [pattern for pattern in base.conf.excludepkgs if pattern not in ours]
            base.conf.substitutions.update_from_etc(base.conf.installroot)
            # dnf fails with None, which it finds if no package names the release
            base.conf.substitutions["releasever"] = base.conf.releasever or ""
            base.conf.tsflags = [*base.conf.tsflags, "noscripts"]
            base.conf.clean_requirements_on_remove = False
            base.conf.install_weak_deps = False
            base.init_plugins()
            base.pre_configure_plugins()
            base.read_all_repos()
            base.configure_plugins()
            base.fill_sack()
            yield base
    except dnf.exceptions.Error as e:
        raise PackageError(f"dnf failed: {e}") from e


def packages(base: Any, wanted: Optional[str], releases: Mapping[str, Optional[str]]) -> list[dict[str, Any]]:
    """The packages of OVN and Open vSwitch on this host, each with its successor and the offered version of that.

    :param releases: for each source, the release in the names of the successors; `None` keeps the names.
    """
    known = base.sack.query(flags=hawkey.IGNORE_EXCLUDES).filter(arch=[base.conf.arch, "noarch"])
    found = []
    for package in sorted(known.installed()):
        source = SOURCE_NAME.fullmatch(package.source_name or "")
        if not source:
            continue
        start, _name, end = package.name.partition(source[0])
        release = releases.get(source[1])
        successor = package.name if release is None else f"{start}{source[1]}{release}{end}"
        same = known.filter(name=successor)
        allowed = list(base.sack.query().available().filter(pkg=same))
        versions = _versions([*(allowed or same), *same.installed()])
        relatives = known.filter(name__glob=[f"{start}{source[1]}{end}", f"{start}{source[1]}[0-9]*[0-9]{end}"])
        found.append(
            {
                "name": package.name,
                "source": source[1],
                "installed": package.evr,
                "complete": True,  # an interrupted transaction leaves the old package installed
                "held": bool(same.available()) and not allowed,
                "successor": successor,
                "offered": choose(versions, wanted) if wanted and source[1] == "ovn" else next(iter(versions), None),
                "versions": _versions(relatives),
            }
        )
    return found


def _versions(candidates: Iterable[Any]) -> list[str]:
    """The versions of packages, newest first."""
    newest_first = sorted(candidates, key=cmp_to_key(hawkey.Package.evr_cmp), reverse=True)
    return list(dict.fromkeys(package.evr for package in newest_first))


def resolve(base: Any, successors: Mapping[str, str]) -> PackageChange:
    """Prepare the transaction that replaces packages. It skips what an interrupted run has done.

    :param successors: for the name of each old package, the new one as NAME-VERSION.
    """
    installed = {_label(package): package for package in base.sack.query(flags=hawkey.IGNORE_EXCLUDES).installed()}
    new = sorted(set(successors.values()) - set(installed))
    old = sorted(
        label for label, package in installed.items() if package.name in successors and label not in successors.values()
    )
    available = base.sack.query().available().filter(arch=[base.conf.arch, "noarch"])
    for label in new:
        if label not in map(_label, available.filter(name=label.rsplit("-", 2)[0])):
            raise PackageError(
                f"{label}: the package sources do not have this package, or dnf excludes it",
                remedy="check 'dnf list --showduplicates'",
            )
        base.install(label)
    updated = {label.rsplit("-", 2)[0] for label in new}
    for label in old:
        if installed[label].name not in updated:
            base.remove(label)
    base.resolve(allow_erasing=True)
    coming = base.transaction.install_set
    going = base.transaction.remove_set
    return PackageChange(
        old=old,
        new=new,
        dependencies=sorted(set(map(_label, coming)) - set(new)),
        removed=sorted({package.name for package in going} - {package.name for package in coming} - set(successors)),
        needed=sum(package.downloadsize + package.installsize for package in coming),
    )


def consequences(base: Any, successors: Mapping[str, str]) -> PackageChange:
    """The effects of a replacement. Installs nothing.

    Checks that its dependencies can be installed before it, with their scriptlets.
    """
    change = resolve(base, successors)
    if change.dependencies and not change.removed:
        base.reset(goal=True)
        for label in change.dependencies:
            base.install(label)
        base.resolve(allow_erasing=True)
        touched = {*map(_label, base.transaction.install_set), *map(_label, base.transaction.remove_set)}
        if touched.intersection(change.old + change.new):
            raise PackageError(
                (
                    f"{', '.join(change.dependencies)}: dnf can only install this together with "
                    f"{', '.join(change.new)}, whose scriptlets would stop the daemons"
                ),
                remedy="remove the packages that require a certain release of OVN or Open vSwitch",
            )
    return change


def commit(base: Any) -> None:
    """Download the packages, check their signatures as `dnf --assumeyes` does, and run the prepared transaction."""
    coming = list(base.transaction.install_set)
    base.download_packages(coming)
    for package in coming:
        result, message = base.package_signature_check(package)
        if result == 1:  # the key that the package source names is not imported yet
            base.package_import_key(package, askcb=lambda *_key: True)
        elif result:
            raise PackageError(message, remedy=f"check gpgkey in the settings of the package source {package.reponame}")
    base.do_transaction()


def _label(package: Any) -> str:
    return f"{package.name}-{package.evr}"
