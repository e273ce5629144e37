# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List what a deployment can leave on a host, one item a line, to compare the host before a deployment and after its
removal.

usage: belongings.py FILE      writes the list to this file

It leaves out packages that OVN only depends on, with their files and users.
"""

import hashlib
import os
import re
import subprocess
import sys
from pathlib import Path

# Caches, logs, and what the scripts of packages create.
IGNORED = re.compile(
    "/var/(cache|log|lib/(apt|dpkg|systemd|libuuid|ieee-data))|/root/[.]|/usr/lib/ocf|/etc/(ld.so.cache|(group|gshadow|passwd|shadow)-?$)"
    "|/etc/(depmod|modprobe|modules)|uuidd|sockets.target.wants"
)
COMMANDS = {
    "package": [
        "dpkg-query",
        "--show",
        "--showformat=${db:Status-Abbrev}${Package}\\n",
        "ovn-*",
        "openvswitch-*",
        "python3-openvswitch",
    ],
    "unit": ["systemctl", "list-unit-files", "--no-legend", "--no-pager", "--state=enabled,masked"],
    "running": [
        "systemctl",
        "list-units",
        "--no-legend",
        "--no-pager",
        "--plain",
        "--type=service,timer,path",
        "--state=active,activating",
    ],
    "user": ["getent", "passwd"],
    "address": ["ip", "-brief", "address", "show"],
    "route": ["ip", "route", "show", "table", "all"],
    "rule": ["nft", "--stateless", "list", "ruleset"],
    "bridge": ["ovs-vsctl", "--timeout=5", "show"],
}


def files():
    """Yield the files that belong to no package, and those in /etc with a checksum."""
    owned = {
        line
        for path in Path("/var/lib/dpkg/info").glob("*.list")
        for line in path.read_text(encoding="utf-8").splitlines()
    }
    for top in ("/etc", "/opt", "/root", "/srv", "/usr/lib/ocf", "/usr/local", "/var"):
        for directory, _names, others in os.walk(top):
            yield from (
                path for path in (directory, *(os.path.join(directory, name) for name in others)) if path not in owned
            )


def described(path):
    """Return a path, in /etc with the checksum of a file or the target of a link."""
    if os.path.islink(path):
        return f"{path} {os.readlink(path)}"
    return (
        f"{path} {hashlib.sha256(Path(path).read_bytes()).hexdigest()[:12]}"
        if path.startswith("/etc") and os.path.isfile(path)
        else path
    )


def printed(command):
    """Return the lines that a program prints; none if the host does not have it."""
    try:
        return subprocess.run(command, capture_output=True, text=True, check=False).stdout.splitlines()
    except FileNotFoundError:
        return []


lines = [f"file {described(path)}" for path in files() if not IGNORED.search(path)]
lines += [
    f"{kind} {' '.join(line.split())}"
    for kind, command in COMMANDS.items()
    for line in printed(command)
    if not IGNORED.search(line)
]
Path(sys.argv[1]).write_text("\n".join(sorted(set(lines))) + "\n", encoding="utf-8")
