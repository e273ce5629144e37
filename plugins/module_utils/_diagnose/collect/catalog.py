# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files that an archive has for a host, and where they come from.

Data, no I/O. The controller accepts no other names.
"""

from __future__ import annotations

from typing import NamedTuple

CENTRAL, CHASSIS, ANY = "central", "chassis", "any"
BRIDGE = "BRIDGE"  # in a command: it runs for each bridge
OPEN_VSWITCH = "openvswitch/database.json"
LARGEST_FILE = 16 << 20  # bytes


class DaemonQueries(NamedTuple):
    """Programs that ask the same daemon. If one does not respond, the others are not started.

    :param role: of the hosts that have it.
    :param commands: by the name of the file. `{run}` is the directory of OVN's sockets.
    :param optional: the files that healthy hosts can lack.
    """

    role: str
    commands: dict[str, str]
    optional: tuple[str, ...] = ()


def _asked(directory: str, program: str, *commands: str) -> dict[str, str]:
    return {f"{directory}/{command.split()[0].replace('/', '-')}.txt": f"{program} {command}" for command in commands}


def _server(stem: str, name: str) -> DaemonQueries:
    program = f"ovs-appctl -t {{run}}/{stem}_db.ctl"
    commands = ("version", f"cluster/status {name}", "memory/show", "ovsdb-server/sync-status")
    return DaemonQueries(
        CENTRAL,
        _asked(stem, program, *commands),
        (f"{stem}/cluster-status.txt", f"{stem}/ovsdb-server-sync-status.txt"),
    )


_UNITS = ("ovn*", "ovs*", "openvswitch*")
_SYSTEM = {
    "kernel": "uname -a",
    "release": "cat /etc/os-release",
    "time": "date -u",
    "load": "cat /proc/loadavg /proc/meminfo",
    "disks": "df -hl",
}
_NETWORK = {
    "links": "-d -s link",
    "addresses": "address",
    "routes": "route show table all",
    "rules": "rule",
    "neighbors": "neighbor",
}
_FIREWALL = {
    "network/nftables.txt": "nft list ruleset",
    "network/iptables.txt": "iptables-save -c",
    "network/ip6tables.txt": "ip6tables-save -c",
}
_SYSTEMD = {
    "system/units.txt": f"systemctl list-units --all --no-pager {' '.join(_UNITS)}",
    "logs/journal.log": f"journalctl --no-pager --utc -o short-iso-precise -n 5000 -u {' -u '.join(_UNITS)}",
    "logs/kernel.log": "journalctl --no-pager --utc -o short-iso-precise -n 2000 -k",
}
_OF_VSWITCHD = (
    "version",
    "dpif/show",
    "dpctl/show -s",
    "bfd/show",
    "bond/show",
    "upcall/show",
    "coverage/show",
    "ovs/route/show",
    "tnl/neigh/show",
)
_OF_DATAPATH = ("dpctl/ct-stats-show", "dpctl/dump-flows")
# Not dump-groups: ovs-vswitchd aborts at a group of more than 64 KB, such as that of a load balancer with 1,000
# backends.
_OF_BRIDGES = (
    f"dump-ports-desc {BRIDGE}",
    f"dump-ports {BRIDGE}",
    f"dump-group-stats {BRIDGE}",
    f"dump-meters {BRIDGE}",
    f"dump-flows {BRIDGE}",
)
_OF_CONTROLLER = (
    "version",
    "connection-status",
    "debug/status",
    "ct-zone-list",
    "inc-engine/show-stats",
    "coverage/show",
    "memory/show",
)
SOURCES = (
    DaemonQueries(ANY, {f"system/{name}.txt": command for name, command in _SYSTEM.items()}),
    DaemonQueries(
        ANY,
        {**{f"network/{name}.txt": f"ip {command}" for name, command in _NETWORK.items()}, **_FIREWALL},
        tuple(_FIREWALL),
    ),
    DaemonQueries(ANY, _SYSTEMD),
    _server("ovnnb", "OVN_Northbound"),
    _server("ovnsb", "OVN_Southbound"),
    DaemonQueries(
        CENTRAL,
        _asked(
            "ovn-northd",
            "ovn-appctl -t ovn-northd",
            "version",
            "status",
            "nb-connection-status",
            "sb-connection-status",
            "memory/show",
        ),
    ),
    DaemonQueries(CHASSIS, _asked("ovn-controller", "ovn-appctl -t ovn-controller", *_OF_CONTROLLER)),
    DaemonQueries(
        CHASSIS,
        {
            **_asked("openvswitch", "ovs-appctl", *_OF_VSWITCHD, *_OF_DATAPATH),
            **_asked("openvswitch", "ovs-ofctl -O OpenFlow15", *_OF_BRIDGES),
        },
    ),
)
# The logs by the directory of their package, each with the role of the hosts that must have it.
LOGS = {
    "ovn": {
        "ovn-northd": CENTRAL,
        "ovsdb-server-nb": CENTRAL,
        "ovsdb-server-sb": CENTRAL,
        "ovsdb-server-sb-relay": "",
        "ovsdb-server-ic-nb": "",
        "ovsdb-server-ic-sb": "",
        "ovn-ic": "",
        "ovn-controller-vtep": "",
        "ovn-controller": CHASSIS,
    },
    "openvswitch": {"ovs-vswitchd": CHASSIS, "ovsdb-server": CHASSIS, "ovs-monitor-ipsec": ""},
}


def _file_names() -> tuple[str, ...]:
    names = [OPEN_VSWITCH]
    for source in SOURCES:
        names += source.commands
    for logs in LOGS.values():
        names += [f"logs/{daemon}.log" for daemon in logs]
    return tuple(names)


NAMES = _file_names()
