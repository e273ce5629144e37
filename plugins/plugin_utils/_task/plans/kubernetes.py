# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings and the program of the role ovn_kubernetes."""

from __future__ import annotations

import os
import zipfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible import constants
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import InvalidPolicy
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.chassis.settings import chassis_names
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.kubernetes.settings import Settings, Unusable
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.selectors import workload

_PLUGINS = Path(__file__).resolve().parents[3]
_PACKAGE = "ansible_collections/northbound/ovn/plugins"
_MAIN = (
    f"import sys\nfrom {_PACKAGE.replace('/', '.')}.plugin_utils._manage.kubernetes.controller import main\n"
    "sys.exit(main(sys.argv[1]))\n"
)


def kubernetes_nodes(hosts: Sequence[str], hostvars: Mapping[str, Any]) -> list[list[str]]:
    """Return the name and the chassis of each node."""
    present = [host for host in hosts if hostvars[host].get("ovn_kubernetes_state", "present") == "present"]
    return [
        [str(hostvars[host].get("ovn_kubernetes_node") or host), chassis]
        for host, chassis in zip(present, chassis_names(present, hostvars))
    ]


def kubernetes_problems(given: Mapping[str, Any]) -> list[str]:
    """Return what is wrong with the settings of the controller."""
    try:
        settings = Settings.of(given)
        for number, given_workload in enumerate(settings.workloads):
            workload(given_workload, f"ovn_kubernetes_workloads[{number}]")
    except (InvalidPolicy, Unusable) as error:
        return [str(error)]
    return []


def kubernetes_program(directory: str = "") -> dict[str, str]:
    """Package the controller with the code that it shares with the modules, and return its path.

    The same code gives the same bytes.
    """
    files = {"__main__.py": _MAIN.encode()}
    for pattern in (
        "module_utils/**/*.py",
        "plugin_utils/_manage/manifests/*.py",
        "plugin_utils/_manage/kubernetes/*.py",
    ):
        files.update({f"{_PACKAGE}/{path.relative_to(_PLUGINS)}": path.read_bytes() for path in _PLUGINS.glob(pattern)})
    for name in [*files]:
        for package in [*Path(name).parents][:-1]:
            files.setdefault(f"{package}/__init__.py", b"")
    # Ansible removes this directory when it ends
    path = os.path.join(directory or constants.DEFAULT_LOCAL_TMP, "ovn-kubernetes.pyz")
    with zipfile.ZipFile(path, "w") as archive:
        for name, content in sorted(files.items()):
            archive.writestr(zipfile.ZipInfo(name), content)
    return {"path": path}
