# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The shell script that lists what a host has of OVN. `removal_plan` reads its output."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterable

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.managers import MANAGERS

# Other users can write some of the directories, so this omits names that would be read as two lines, or that Ansible
# would expand. No role creates such files.
LIST = 'list() { for path; do case $path in *[[:cntrl:]*?[$]*) ;; *) ls -d "$path" 2>/dev/null || true ;; esac; done; }'
_QUERY = [
    "Open_vSwitch",
    {"op": "select", "table": "Bridge", "where": [], "columns": ["name", "ports"]},
    {"op": "select", "table": "Port", "where": [], "columns": ["_uuid", "name", "external_ids"]},
    {"op": "select", "table": "Interface", "where": [], "columns": ["name", "external_ids"]},
    {"op": "select", "table": "Open_vSwitch", "where": [], "columns": ["external_ids", "other_config"]},
]
_SWITCH = [
    "! command -v ovs-vswitchd >/dev/null ||",
    f"  ovsdb-client --timeout=10 transact unix:/run/openvswitch/db.sock {shlex.quote(json.dumps(_QUERY))} ||",
    (
        "  { [ ! -e /etc/openvswitch/conf.db ] && [ ! -e /var/lib/openvswitch/conf.db ]; } || # it has never run, "
        "as with ovn_northd_test_programs"
    ),
    (
        "  { echo 'Open vSwitch does not respond, so its bridges are unknown. Start it, "
        "or remove its packages.' >&2; exit 1; }"
    ),
]


def removal_script(
    units: Iterable[str], files: Iterable[str], data: Iterable[str], packages: Iterable[str], manager: str
) -> str:
    """Return a script that prints a heading and a list for each section.

    Programs and files that the host lacks are not a failure.

    :param files: paths, in which only `*` is a wildcard. The same holds for `data`.
    :param packages: their names or wildcards.
    :param manager: the package manager of the host; empty if the packages stay.
    """
    sections = {
        "units": [
            f"systemctl list-units --plain --no-legend --state=active,activating {' '.join(units)} | cut -d ' ' -f 1",
            "list /etc/systemd/system/*.wants/*",
        ],
        "masked": ["find /etc/systemd/system -maxdepth 1 -lname /dev/null"],
        "files": [_list(files)],
        "data": [_list(data)],
        "packages": [_installed(packages, manager)] if manager else [],
        "underlay": ["ls /var/lib/ovn-underlay 2>/dev/null"],
        "links": ["ip -json address show"],
        "switch": _SWITCH,
    }
    lines = []
    for heading, commands in sections.items():
        lines += [f"echo '== {heading}'", *commands]
    return "\n".join([LIST, *lines, ""])


def _list(paths: Iterable[str]) -> str:
    return "list " + " ".join(shlex.quote(path).replace("*", "'*'") for path in paths)


def _installed(packages: Iterable[str], manager: str) -> str:
    query = shlex.join(MANAGERS[manager].query_command(packages))
    return f"{query} 2>/dev/null | sed -n 's/^installed //p'"
