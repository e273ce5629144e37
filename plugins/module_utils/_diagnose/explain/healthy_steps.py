# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List what the databases show as working on the path of a packet."""

from __future__ import annotations

from typing import Optional

from ..._ovn.fault import Fault, Trait
from .cluster_names import MARK
from .hops import Way
from .steps import POLICY, steering

_WORDS = {
    "ACL": "the ACL {name} of {of} allows it",
    "Logical_Router_Static_Route": "{of} routes it by {name}",
    "Load_Balancer": "the load balancer {name} has a backend",
}
_FOR_OBJECTS = {"ACL": "the {mark} allows it", "Load_Balancer": "the {mark} has an endpoint"}  # of Kubernetes


def healthy_steps(way: Way, cause: Optional[Fault]) -> list[str]:
    """Return what works on the path."""
    last = way.answered["decided_by"] if not way.connects else None
    blamed = {last["row"]["uuid"]} if last and last["row"] else set()
    is_astray = bool(cause and cause.code.has(Trait.WRONG_DIRECTION))
    blamed |= {row["uuid"] for row in steering(way.traced) if is_astray}
    rerouted = [row["of"] for row in steering(way.traced) if row["table"] == POLICY]
    blamed |= {row["uuid"] for row in steering(way.traced) if row["of"] in rerouted}  # a policy has replaced the route
    ports = [port for port in (way.ports[way.sender], *way.needed) if port["logical_port"] not in way.disabled]
    found = [
        f"{port['logical_port']} is up on {port['chassis']}"
        for port in ports
        if port["chassis"] and port["up"] is not False
    ]
    has_backend = (
        bool(way.traced["load_balancing"]) and not is_astray and not (cause and cause.code.has(Trait.OF_A_PORT))
    )
    used = [entry["load_balancer"] for entry in way.traced["load_balancing"]]  # others can have the same address
    for row in way.traced["rows"]:
        works = {
            "ACL": row["row"].get("action", "").startswith("allow"),
            "Load_Balancer": has_backend and row["name"] in used,
        }.get(row["table"], True)
        if row["uuid"] not in blamed and row["table"] in _WORDS and works:
            mark = row["row"].get("external_ids", {}).get(MARK)
            words = _FOR_OBJECTS.get(row["table"]) if mark else None
            found.append(
                (words or _WORDS[row["table"]]).format(
                    name=row["name"], of=row["of"]["name"] if row["of"] else "", mark=mark
                )
            )
    found += [f"{change['type'].upper()} to {change['address']}" for change in way.traced["nat"] if not is_astray]
    found += [f"{port['chassis']} has the gateway {port['logical_port']}" for port in way.gateways if port["chassis"]]
    found += [
        f'{chassis} has a bridge mapping for "{port["network_name"]}"'
        for port, chassis in (*way.entrances, *way.exits)
        if chassis in way.chassis and port["network_name"] in way.chassis[chassis]["bridge_mappings"]
    ]
    return [*dict.fromkeys(found)]
