# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show recorded connections between groups of ports as a page in Markdown. Pure."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.mermaid import arrows, code
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.observed import security_groups, validate

_OTHERS = "other addresses"
_ARROWS = 100  # that a picture can show


@dataclass
class _Connections:
    """The connections from one group to another: their port numbers by protocol, and the time of the last one."""

    numbers: dict[str, set[int]] = field(default_factory=dict)
    last: str = ""

    @property
    def services(self) -> str:
        """The protocols with their first port numbers."""
        return "; ".join(f"{protocol} {few(map(str, sorted(numbers)))}" for protocol, numbers in self.numbers.items())


def page(record: Any) -> str:
    """Return a picture, a table of the connections, and the ports of each group."""
    groups = {name: group["ports"] for name, group in security_groups(record, {}).items()}
    between = _between_groups(record, groups)

    lines = ["# Recorded connections", ""]
    if len(between) <= _ARROWS:
        labelled = [(sender, receiver, connections.services) for (sender, receiver), connections in between.items()]
        lines += ["```mermaid", *arrows([*groups, _OTHERS], labelled), "```", ""]

    lines += ["| from | to | service | last seen |", "| --- | --- | --- | --- |"]
    for (sender, receiver), connections in between.items():
        date = connections.last[:10]
        lines.append(f"| {code(sender)} | {code(receiver)} | {code(connections.services)} | {date} |")

    lines += ["", "| group | ports |", "| --- | --- |"]
    for name, ports in groups.items():
        lines.append(f"| {code(name)} | {code(', '.join(ports))} |")
    return "\n".join(lines) + "\n"


def _between_groups(record: Any, groups: dict[str, list[str]]) -> dict[tuple[str, str], _Connections]:
    """Return the connections by the groups of their sender and their receiver, sorted by these."""
    group_of_port: dict[str, str] = {}
    for name, ports in groups.items():
        for port in ports:
            group_of_port[port] = name

    def group_of(end: dict[str, str]) -> str:
        return group_of_port[end["port"]] if "port" in end else _OTHERS

    between: dict[tuple[str, str], _Connections] = {}
    for row in validate(record):
        connections = between.setdefault((group_of(row["from"]), group_of(row["to"])), _Connections())
        connections.numbers.setdefault(row["protocol"], set()).add(row["number"])
        connections.last = max(connections.last, row["last"])
    return {ends: between[ends] for ends in sorted(between)}
