# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inventories whose hosts are directories and namespaces of this machine, so that a playbook runs as it is."""

from __future__ import annotations

import os
import shlex
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import yaml

_PRIVATE_RUN = (
    "unshare",
    "--user",
    "--map-root-user",
    "--mount",
    "sh",
    "-ec",
    'mount -t tmpfs tmpfs /run; ln -s "$0" /run/ovn; exec "$@"',
)


def local_host(directory: Path, enter: Sequence[str] = ()) -> dict[str, Any]:
    """Return the variables of a host whose daemons have their sockets, files and logs in a directory.

    :param enter: the command that enters its namespaces. Without it, the host gets a private /run.
    """
    directory.mkdir(exist_ok=True)
    variables = [
        f"{package}_{kind}={directory}" for package in ("OVN", "OVS") for kind in ("RUNDIR", "LOGDIR", "DBDIR")
    ]
    command = [
        *(enter or [*_PRIVATE_RUN, str(directory)]),
        "env",
        f"PATH={os.environ['PATH']}",
        *variables,
        sys.executable,
    ]
    python = directory / "python"
    python.write_text(f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n')
    python.chmod(0o755)
    return {"ansible_connection": "local", "ansible_python_interpreter": str(python)}


def unreachable_host(directory: Path) -> dict[str, Any]:
    """Return the variables of a host whose ssh fails as it does without a route."""
    ssh = directory / "ssh"
    ssh.write_text("#!/bin/sh\necho 'No route to host' >&2\nexit 255\n")
    ssh.chmod(0o755)
    return {
        "ansible_connection": "ssh",
        "ansible_host": "127.0.0.1",
        "ansible_ssh_executable": str(ssh),
        "ansible_python_interpreter": sys.executable,
    }


def write_inventory(directory: Path, central: Mapping[str, Any], chassis: Mapping[str, Any], **variables: Any) -> None:
    """Write hosts.yml."""
    shared = {
        "ansible_become": False,
        "ovn_tls": False,
        "ovn_address": "127.0.0.1",
        "ansible_remote_tmp": str(directory / "tmp"),
        **variables,
    }
    groups = {"ovn_central": {"hosts": dict(central)}, "ovn_chassis": {"hosts": dict(chassis)}, "all": {"vars": shared}}
    (directory / "hosts.yml").write_text(yaml.safe_dump(groups, sort_keys=False))
