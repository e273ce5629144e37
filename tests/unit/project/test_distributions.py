# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A distribution is a file, and a package manager is a class. No other code asks which one a host has."""

from __future__ import annotations

import re
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.manager import PackageManager
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.managers import MANAGERS
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

NAMES = ROOT / "roles/ovn_names/vars/main"
CLASSES = ROOT / "plugins/module_utils/_deploy/packages"
FAMILIES = sorted({path.stem for path in NAMES.glob("*.yml")} - {"main", "databases"})


def _names(family: str) -> Any:
    return yaml.safe_load((NAMES / f"{family}.yml").read_text())[f"__ovn_names_{family}"]


def _files_with(pattern: str) -> set[str]:
    """Return the files that match, besides those of the distributions and package managers."""
    files = set()
    for glob in ("plugins/**/*.py", "roles/**/*.py", "roles/**/*.yml", "roles/**/*.j2", "playbooks/**/*.yml"):
        for path in ROOT.glob(glob):
            if path.parent not in (NAMES, CLASSES) and re.search(pattern, path.read_text()):
                files.add(str(path.relative_to(ROOT)))
    return files


@pytest.mark.parametrize("family", FAMILIES)
def test_distribution_is_complete(family: str) -> None:
    names = _names(family)
    debian = _names("debian")
    assert {key: type(value) for key, value in names.items()} == {key: type(value) for key, value in debian.items()}
    assert set(names["features"]) <= set(debian["features"])
    assert names["package_manager"] in MANAGERS
    assert bool(names["releases"]) == MANAGERS[names["package_manager"]].release_in_names


@pytest.mark.parametrize("name", MANAGERS)
def test_package_manager_is_complete(name: str) -> None:
    assert [member for member in PackageManager.__annotations__ if not hasattr(MANAGERS[name], member)] == []
    assert (ROOT / f"playbooks/tasks/upgrade_{name}.yml").exists()


def test_only_the_classes_know_the_package_managers() -> None:
    programs = "|".join([*MANAGERS, "apt-get", "apt-cache", "dpkg", "dpkg-query", "rpm", "yum"])
    pattern = rf"""['"]({programs})['"]|\b({programs}) -|\.({programs}|package):"""
    # Tasks install packages only through the packages action, which waits for locks.
    assert _files_with(pattern) == {"plugins/modules/internal_package_swap.py"}


def test_no_code_asks_for_a_family() -> None:
    """Give the files of the distributions a key or a feature instead."""
    assert _files_with(r"""['"](Debian|RedHat)['"]|(os_family|distribution)['"]\] (==|!=|in|not in) """) == set()
    assert _files_with("|".join(rf"__ovn_names_{family}|/{family}\.yml" for family in FAMILIES)) == set()
