# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out from the comparisons of all hosts which of them `deploy` has to visit."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import chain
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.databases import (
    cluster_plan,
    cluster_problems,
)

Found = Mapping[str, Mapping[str, Any]]  # the result of internal_central_info or internal_deployment_info, by host

_SHOWN = 20  # hosts


def chassis_differences(found: Found) -> dict[str, Any]:
    """Return the chassis that need a certificate, the role ovn_firewall and the role ovn_controller."""
    return {
        "certificate": _needing(found, "certificate"),
        "firewall": _needing(found, "firewall"),
        # The role verifies that the Southbound accepts a new certificate.
        "chassis": list(dict.fromkeys(_needing(found, "chassis") + _needing(found, "certificate"))),
        "notes": list(_notes(found, "chassis", "chassis")),
    }


def central_differences(
    found: Found, members: Mapping[str, Mapping[str, str]], mode: str, election_timer: int, backup: bool = True
) -> dict[str, Any]:
    """Return whether the central hosts need their roles, and which of them need the role ovn_firewall.

    The other roles plan for all central hosts together.

    :param members: the Raft address of every host that should have a member, by database.
    :param backup: whether the site wants backups.
    """
    hosts = list(next(iter(members.values())))
    reaches_all = set(hosts) <= set(found)
    notes = list(_notes(found, "central host", "central hosts"))
    deploy = _may_differ(found)
    if not deploy:
        seen = {host: result["members"] for host, result in found.items()}
        plan = cluster_plan(members, mode, seen)
        problems = cluster_problems(members, seen, election_timer) if mode == "raft" else _stopped(seen)
        deploy = _northd_needs_attention(found, reaches_all) or bool(problems) or _has_work(plan)
        if deploy:
            notes.append("The databases or ovn-northd need attention.")
        else:
            notes += plan["notes"]
    lacks_backup = backup and reaches_all and not any(result["backed_up"] for result in found.values())
    if lacks_backup and not deploy:
        deploy = True
        notes.append("The databases have no backup.")
    return {
        "deploy": deploy,
        "firewall": _needing(found, "firewall"),
        "first": all(result["new"] for result in found.values()),
        "notes": notes,
    }


def _may_differ(found: Found) -> bool:
    """Return whether a central host differs in more than its firewall, or could not be compared."""
    if any(result["differences"] is None for result in found.values()):
        return True
    return bool(_needing(found, "certificate") or _needing(found, "central"))


def _has_work(plan: Mapping[str, Any]) -> bool:
    """Return whether the plan of the role ovn_databases changes something, or has something to say."""
    if plan["refusals"] or plan["warnings"]:
        return True
    for actions in plan["actions"].values():
        if any(action["action"] != "keep" for action in actions.values()):
            return True
    return bool(plan["restarting"])


def _stopped(seen: Found) -> list[str]:
    return [host for host, members in seen.items() if not all(member["running"] for member in members.values())]


def _northd_needs_attention(found: Found, reaches_all: bool) -> bool:
    """Return False if one ovn-northd is active and the others are standby. A partial run may lack the active one."""
    states = [result["northd"] for result in found.values()]
    if not set(states) <= {"active", "standby"}:
        return True
    if reaches_all and states and "active" not in states:
        return True
    return states.count("active") > 1


def _needing(found: Found, part: str) -> list[str]:
    return [host for host, result in found.items() if part in (result["differences"] or ())]


def _notes(found: Found, singular: str, plural: str) -> Iterator[str]:
    """Yield a line for the new hosts, and one for each difference of the others."""
    new = [host for host, result in found.items() if result["new"]]
    differing = [host for host, result in found.items() if result["differences"] and not result["new"]]
    if new:
        yield f"{few(new, _SHOWN)}: new {plural if len(new) > 1 else singular}"
    for host in differing[:_SHOWN]:
        for reason in dict.fromkeys(chain(*found[host]["differences"].values())):
            yield f"{host}: {reason}"
    if len(differing) > _SHOWN:
        yield f"{len(differing) - _SHOWN} more {plural} differ"
