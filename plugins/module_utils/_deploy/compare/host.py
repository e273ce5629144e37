# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find what a host lacks of the packages, files and units that a role would leave there. It only reads."""

from __future__ import annotations

import hashlib
import os
import shutil
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from ..._base.program.run import Run
from ..._base.untrusted_files import read_file
from ..difference import Difference, DifferenceKind
from ..firewall import firewalld, ufw
from ..packages.managers import host_manager
from ..tls.files import Files, examine
from ..tls.handshake import check_own

_ENABLED = {"enabled", "enabled-runtime", "static", "alias", "indirect", "generated"}
_UNIT_DIRECTORIES = ("/etc/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system")
_PATIENCE = 10  # seconds for a server to present its certificate


def packages(run: Run, names: Iterable[str]) -> list[Difference]:
    """Return the packages that are not installed."""
    wanted = list(names)
    if not wanted:
        return []
    return [Difference(DifferenceKind.PACKAGE_MISSING, name) for name in host_manager().missing(run, wanted)]


def units(run: Run, running: Mapping[str, bool], enabled: Mapping[str, bool]) -> list[Difference]:
    """Return the units that differ in whether they run, or else in whether they would start with the host."""
    names = list({**running, **enabled})
    states = _unit_states(run, names)
    differences = []
    for name in names:
        state = states.get(name, {})
        is_running = state.get("ActiveState") == "active"
        is_enabled = state.get("UnitFileState") in _ENABLED
        if name in running and is_running != running[name]:
            kind = DifferenceKind.UNIT_RUNNING if is_running else DifferenceKind.UNIT_NOT_RUNNING
            differences.append(Difference(kind, name))
        elif name in enabled and is_enabled != enabled[name]:
            kind = DifferenceKind.UNIT_ENABLED if is_enabled else DifferenceKind.UNIT_NOT_ENABLED
            differences.append(Difference(kind, name))
    return differences


def _unit_states(run: Run, names: list[str]) -> dict[str, dict[str, str]]:
    """Return the properties `ActiveState` and `UnitFileState` of each unit."""
    if not names:
        return {}
    text = run(["systemctl", "show", "--property=ActiveState,UnitFileState", *names])[1]
    states = {}
    for name, block in zip(names, text.strip().split("\n\n")):
        states[name] = dict(line.split("=", 1) for line in block.splitlines())
    return states


def daemon_options(daemon: str, differing: Iterable[str], wanted: Collection[str]) -> list[Difference]:
    """Return a difference for each option that only the running daemon has, or only its wanted command line."""
    differences = []
    for option in differing:
        kind = DifferenceKind.OPTION_MISSING if option in wanted else DifferenceKind.OPTION_UNWANTED
        differences.append(Difference(kind, daemon, option))
    return differences


def certificate(run: Run, options: Mapping[str, Any] | None, endpoints: Iterable[str] = ()) -> list[Difference]:
    """Return the problems of the host's certificate, and of the servers that must present it.

    :param options: those of the module tls_info; `None` without TLS.
    """
    if options is None:
        return []
    if not shutil.which("openssl"):
        return [Difference(DifferenceKind.FAULT, "openssl", "the command openssl is not installed")]
    tls_files = Files(options["private_key"], options["certificate"], options["ca_cert"])
    examine(run, tls_files, options)
    problems = tls_files.problems or check_own(tls_files, endpoints, _PATIENCE)
    return [Difference(DifferenceKind.FAULT, tls_files.certificate, problem) for problem in problems]


def firewalls(run: Run) -> list[Difference]:
    """Return the active firewalls. Only the role ovn_firewall compares their rules."""
    differences = []
    if firewalld.active(run):
        differences.append(Difference(DifferenceKind.FIREWALL_ACTIVE, firewalld.NAME))
    if ufw.active():
        differences.append(Difference(DifferenceKind.FIREWALL_ACTIVE, ufw.NAME))
    return differences


def files(wanted: Mapping[str, str]) -> list[Difference]:
    """Return the files that differ.

    :param wanted: the SHA-256 checksum of each file; an empty one if the file must not exist.
    """
    return [Difference(DifferenceKind.FILE_CONTENT, path) for path in wanted if _checksum(path) != wanted[path]]


def _checksum(path: str) -> str:
    if not os.path.isfile(path):
        return ""
    return hashlib.sha256(read_file(path)).hexdigest()


def drop_ins(wanted: Mapping[str, str]) -> list[Difference]:
    """Return the drop-ins that differ, of the units that the host has.

    :param wanted: the SHA-256 checksum of each drop-in.
    """
    needed = {}
    for path, checksum in wanted.items():
        unit = os.path.basename(os.path.dirname(path)).removesuffix(".d")
        if any(os.path.exists(f"{directory}/{unit}") for directory in _UNIT_DIRECTORIES):
            needed[path] = checksum
    return files(needed)
