# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show recorded connections between groups of ports as a page in Markdown. Pure."""

from __future__ import annotations

from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.mermaid import arrows, code
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.observed import security_groups, validate

_OTHERS = "other addresses"
_ARROWS = 100  # that a picture can show


def page(record: Any) -> str:
    """Return a picture, a table of the connections, and the ports of each group."""
    groups = {name: group["ports"] for name, group in security_groups(record, {}).items()}
    of = {port: name for name, ports in groups.items() for port in ports}
    found: dict[tuple[str, str], dict[str, set[int]]] = {}
    last: dict[tuple[str, str], str] = {}
    for one in validate(record):
        sender, receiver = (of[one[end]["port"]] if "port" in one[end] else _OTHERS for end in ("from", "to"))
        ends = sender, receiver
        found.setdefault(ends, {}).setdefault(one["protocol"], set()).add(one["number"])
        last[ends] = max(last.get(ends, ""), one["last"])
    packets = {
        ends: "; ".join(f"{protocol} {few(map(str, sorted(numbers)))}" for protocol, numbers in some.items())
        for ends, some in sorted(found.items())
    }
    rows = [
        f"| {code(sender)} | {code(receiver)} | {code(text)} | {last[sender, receiver][:10]} |"
        for (sender, receiver), text in packets.items()
    ]
    members = [f"| {code(name)} | {code(', '.join(ports))} |" for name, ports in groups.items()]
    picture = (
        ["```mermaid", *arrows([*groups, _OTHERS], ((*ends, text) for ends, text in packets.items())), "```", ""]
        if len(packets) <= _ARROWS
        else []
    )
    return "\n".join(
        [
            "# Recorded connections",
            "",
            *picture,
            "| from | to | service | last seen |",
            "| --- | --- | --- | --- |",
            *rows,
            "",
            "| group | ports |",
            "| --- | --- |",
            *members,
            "",
        ]
    )
