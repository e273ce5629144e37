"""Make a real connection for each check of the module `reachability` whose sender is on this host, and fail if one has
another result.

usage: compare.py CLIENT... < JSON          `expectations`, each with `ip_version`; `checks`; and `workloads` of the
module `network`
"""

from __future__ import annotations

import json
import sys
from typing import Any

from connect import Connection, check_all

Row = dict[str, Any]


def destination(check: Row, version: int, workloads: Row) -> str:
    if check["sent_to"] not in workloads:
        return check["sent_to"]
    ipv4, *others = workloads[check["sent_to"]]["addresses"]
    return ipv4 if version == 4 else others[0]


def connection_of(check: Row, version: int, workloads: Row) -> Connection:
    servers = []
    if check["to"] in workloads and check["protocol"] != "icmp" and not check["backend"]:
        servers = [check["to"]]
    return Connection(
        client=check["from"],
        to=destination(check, version, workloads),
        protocol=check["protocol"],
        port=check["sent_to_port"],
        dropped=check["expect"] == "deny",
        servers=servers,
    )


def main(clients: list[str]) -> None:
    given = json.load(sys.stdin)
    connections = []
    for check in given["checks"]:
        if check["from"] in clients:
            version = given["expectations"][check["expectation"]]["ip_version"]
            connections.append(connection_of(check, version, given["workloads"]))
    if not check_all(connections):
        sys.exit(1)


if __name__ == "__main__":
    main(sys.argv[1:])
