# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out from the comparisons of all hosts which of them `deploy` has to visit."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.databases import cluster_plan, cluster_problems

Found = Mapping[str, Mapping[str, Any]]  # the result of central_info or deployment_info, by host

_SHOWN = 20  # hosts
# By mode, the databases that only the playbook restore can recreate. Clients refill a standalone Southbound, but reject
# a new cluster.
_RESTORED = {"raft": ("OVN_Northbound", "OVN_Southbound"), "standalone": ("OVN_Northbound",)}


def chassis_differences(found: Found) -> dict[str, Any]:
    """Return the chassis that need a certificate, the role ovn_firewall and the role ovn_controller."""
    return {
        **{part: _needing(found, part) for part in ("certificate", "firewall", "chassis")},
        "notes": list(_notes(found, "chassis", "chassis")),
    }


def central_differences(
    found: Found, members: Mapping[str, Mapping[str, str]], mode: str, election_timer: int, backup: bool = True
) -> dict[str, Any]:
    """Return whether the central hosts need their roles, which plan for all of them together, and which of them need
    the role ovn_firewall.

    :param members: the Raft address of every host that should have a member, by database.
    :param backup: whether the site wants backups.
    """
    hosts = list(next(iter(members.values())))
    whole = set(hosts) <= set(found)
    notes = list(_notes(found, "central host", "central hosts"))
    deploy = any(there["differences"] is None for there in found.values()) or bool(
        _needing(found, "certificate") + _needing(found, "central")
    )
    if not deploy:
        seen = {host: there["members"] for host, there in found.items()}
        plan = cluster_plan(members, mode, seen)
        problems = [
            *_northd(found, whole),
            *(cluster_problems(members, seen, election_timer) if mode == "raft" else _stopped(seen)),
        ]
        deploy = bool(problems) or _has_work(plan)
        notes += ["The databases or ovn-northd need attention."] if deploy else plan["notes"]
    return {
        "deploy": deploy,
        "firewall": _needing(found, "firewall"),
        "first": all(there["new"] for there in found.values()),
        # The first host has created the cluster, and leads it. A leader does not respond while it writes a backup.
        "backup": hosts[-1:] if backup and whole and not any(there["backed_up"] for there in found.values()) else [],
        "notes": notes,
        "refusals": list(_lost(found, mode)) if whole else [],
    }


def _lost(found: Found, mode: str) -> Iterator[str]:
    """Refuse to replace the lost databases of deployed hosts with empty ones while there are backups."""
    kept = ", ".join(host for host, there in found.items() if there["backed_up"] and not there["new"])
    for database in _RESTORED.get(mode, ()) if kept else ():
        members = [there["members"][database] for there in found.values() if database in there["members"]]
        if members and not any(member["running"] or member["storage"] != "none" for member in members):
            yield (
                f"{database}: all central hosts have lost its file, but there are backups on {kept}. "
                "Run northbound.ovn.restore. To start with an empty network instead, run northbound.ovn.remove first."
            )


def _has_work(plan: Mapping[str, Any]) -> bool:
    """Return whether the plan of the role ovn_databases changes something, or has something to say."""
    actions = {one["action"] for hosts in plan["actions"].values() for one in hosts.values()}
    return bool(
        plan["refusals"]
        or plan["warnings"]
        or actions - {"keep"}
        or any(plan["restart_first"].values())
        or any(plan["restart_last"].values())
    )


def _stopped(seen: Found) -> list[str]:
    return [host for host, members in seen.items() if not all(member["running"] for member in members.values())]


def _northd(found: Found, whole: bool) -> list[str]:
    """Return the states of ovn-northd, unless one is active and the others are standby.

    A run that lacks hosts may lack the active one.
    """
    states = [there["northd"] for there in found.values()]
    return (
        [] if set(states) <= {"active", "standby"} and states.count("active") in ((1,) if whole else (0, 1)) else states
    )


def _needing(found: Found, part: str) -> list[str]:
    return [host for host, there in found.items() if part in (there["differences"] or ())]


def _notes(found: Found, one: str, several: str) -> Iterator[str]:
    """Yield a line for the new hosts, and one for each difference of the others."""
    new = [host for host, there in found.items() if there["new"]]
    others = [host for host, there in found.items() if there["differences"] and not there["new"]]
    if new:
        yield (
            f"{', '.join(new[:_SHOWN])}{f' and {len(new) - _SHOWN} more' if new[_SHOWN:] else ''}: "
            f"new {several if new[1:] else one}"
        )
    for host in others[:_SHOWN]:
        yield from (f"{host}: {reason}" for reasons in found[host]["differences"].values() for reason in reasons)
    if others[_SHOWN:]:
        yield f"{len(others) - _SHOWN} more {several} differ"
