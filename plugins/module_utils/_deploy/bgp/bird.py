# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the sessions of BIRD, and the routes that ovn-controller and BIRD exchange in the kernel."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

from ..._base.program.run import Run
from .ask import ask

_PROTOCOL = re.compile(
    r"^(?P<name>session_\w+) +BGP +\S+ +\S+ +(?P<since>\S+( \d\d:\S+)?) *(?P<info>.*)$", re.MULTILINE
)
_PREFIX = re.compile(r"^([0-9a-f.:]+/\d+) ", re.MULTILINE)


def sessions(text: str) -> list[dict[str, Any]]:
    """Return the sessions in the output of `show protocols all`."""
    found = []
    parts = [*_PROTOCOL.finditer(text)]
    for part, end in zip(parts, [*(later.start() for later in parts[1:]), len(text)]):
        details = dict(re.findall(r"^ +(\w[\w ]*): +(.*)$", text[part.end() : end], re.MULTILINE))
        counts = re.match(r"(\d+) imported", details.get("Routes", ""))
        found.append(
            {
                "name": part["name"],
                "neighbor": details.get("Neighbor address", "").partition("%")[0],
                "as": int(details.get("Neighbor AS", 0)),
                "established": details.get("BGP state") == "Established",
                "since": part["since"],
                "reason": ""
                if details.get("BGP state") == "Established"
                else details.get("Last error", part["info"].strip()),
                "learned": int(counts[1]) if counts else 0,
            }
        )
    return found


def read(run: Run, socket: str) -> dict[str, Any]:
    """Return the sessions with the prefixes that they announce, and the addresses that OVN advertises, by kernel
    table.
    """
    birdc = ("BIRD", "birdc", "-r", "-s", socket, "show")
    text, error = ask(run, *birdc, "protocols", "all")
    found = sessions(text)
    for session in found:
        session["announced"] = (
            _PREFIX.findall(ask(run, *birdc, "route", "export", session["name"])[0]) if session["established"] else []
        )
    tables: dict[str, list[str]] = {}
    for table, prefix in _advertised(run):
        tables.setdefault(table, []).append(prefix)
    read_tables = set(re.findall(r"^kernel_ipv\d_(\d+) ", text, re.MULTILINE))
    return {
        "running": not error,
        "message": error.strip(),
        "sessions": found,
        "tables": {
            table: {"prefixes": sorted(set(prefixes)), "read": table in read_tables}
            for table, prefixes in tables.items()
        },
    }


def _advertised(run: Run) -> Iterator[tuple[str, str]]:
    """Return the table and prefix of each route that ovn-controller has written."""
    for family, length in (("-4", 32), ("-6", 128)):
        for route in json.loads(
            run(["ip", "-json", family, "route", "show", "table", "all", "proto", "84"])[1] or "[]"
        ):
            prefix = {"default": "0.0.0.0/0" if family == "-4" else "::/0"}.get(route["dst"], route["dst"])
            yield str(route.get("table", "main")), prefix if "/" in prefix else f"{prefix}/{length}"
