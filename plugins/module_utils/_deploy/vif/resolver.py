# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The DNS settings of network namespaces: `ip netns exec` shows /etc/netns/NAME/resolv.conf as /etc/resolv.conf."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from ..._base.errors import TaskError
from ..._base.untrusted_files import read_text

_DIRECTORY = Path("/etc/netns")
Files = Mapping[str, Sequence[str]]  # the lines below the header, by path


def _header(interface: str) -> str:
    return f"# Written by northbound.ovn.vif for the interface {interface}."


def own_files(interface: str) -> Files:
    """Return the files that were written for an interface."""
    found = {}
    for path in sorted(map(str, _DIRECTORY.glob("*/resolv.conf"))):
        with suppress(OSError):  # the module writes only regular files
            header, *lines = read_text(path).splitlines() or [""]
            if header == _header(interface):
                found[path] = lines
    return found


def wanted_files(now: Files, netns: str, servers: Sequence[str], domains: Sequence[str]) -> Files:
    """Return the file of a namespace. That of the user, or of another interface, stays as it is."""
    path = str(_DIRECTORY / netns / "resolv.conf")
    if not netns or not servers or (path not in now and os.path.lexists(path)):
        return {}
    lines = [f"nameserver {server}" for server in servers]
    if domains:
        lines.append(f"search {' '.join(domains)}")
    return {path: lines}


def write(interface: str, now: Files, wanted: Files) -> None:
    """Write and remove the files of an interface.

    A file is changed in place, since running programs have it mounted.
    """
    try:
        for path in map(Path, {*now} - {*wanted}):
            path.unlink()
            with suppress(OSError):  # it has other files
                path.parent.rmdir()
        for name, lines in wanted.items():
            if lines == now.get(name):
                continue
            path = Path(name)
            for directory in (_DIRECTORY, path.parent):
                if not directory.exists():
                    directory.mkdir(exist_ok=True)
                    directory.chmod(0o755)
            path.write_text("\n".join([_header(interface), *lines, ""]), encoding="utf-8")
            path.chmod(0o644)
    except OSError as e:
        raise TaskError(
            f"cannot write the DNS settings: {e}",
            option="netns",
            remedy=f"run the task as root, or make {_DIRECTORY} writable",
            object=interface,
        ) from e
