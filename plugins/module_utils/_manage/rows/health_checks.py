# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the health checks that a plan leaves without their virtual address, or without the mapping of a backend."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.changes import Changes
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.view import Row, View
from ..._base.text import few
from ..._ovn.tables.check_gaps import CheckGap, check_gaps
from .current import StoredRow

BALANCER = "Load_Balancer"
CHECK = "Load_Balancer_Health_Check"
_COLUMNS = {BALANCER: ("name", "vips", "ip_port_mappings", "protocol", "options", "health_check"), CHECK: ("vip",)}


def incomplete_health_checks(client: Client, changes: Changes) -> Iterator[Diagnostic]:
    """Return a warning for each gap in the load balancers that the plan writes."""
    view = View(client, _COLUMNS, changes)
    inserted = changes.inserted(BALANCER)
    balancers = view.get(BALANCER, changes.written(BALANCER))
    edited_checks = changes.updated_in(CHECK, "vip")
    if edited_checks:
        balancers += view.find(BALANCER, "health_check", edited_checks)
    view.follow(balancers, "health_check")
    before = view.before()
    for balancer in dict.fromkeys(balancers):
        gaps = _gaps(balancer)
        if not gaps:
            continue
        earlier: list[CheckGap] = []
        if balancer.uuid not in inserted:
            for stored in before.get(BALANCER, [balancer.uuid]):
                earlier += _gaps(stored)
        elif "uuid" in inserted[balancer.uuid]:  # an export gives a load balancer with gaps its uuid
            earlier = gaps
        new = [gap for gap in gaps if gap not in earlier]
        if new:
            yield from _warnings(_values(balancer), new)
        else:
            yield from map(_as_existing, _warnings(_values(balancer), gaps))


def existing_gaps(balancer: StoredRow) -> Iterator[Diagnostic]:
    """Return the warnings about a load balancer that a task leaves as it is."""
    checked = [check.values["vip"] for check in balancer.children.get("health_checks", [])]
    return map(_as_existing, _warnings(balancer.values, check_gaps(balancer.values, checked)))


def _values(balancer: Row) -> dict[str, Any]:
    return {name: balancer[name] for name in _COLUMNS[BALANCER]}


def _gaps(balancer: Row) -> list[CheckGap]:
    return check_gaps(_values(balancer), [check.vip for check in balancer.health_check])


def _as_existing(warning: Diagnostic) -> Diagnostic:
    return warning._replace(remedy=f"{warning.remedy}; the row already had this problem", existing=True)


def _warnings(balancer: Mapping[str, Any], gaps: list[CheckGap]) -> Iterator[Diagnostic]:
    name = f"load balancer {balancer['name'] or 'without a name'}"
    unknown = [gap.vip for gap in gaps if gap.backend is None]
    if unknown:
        known = few(sorted(balancer["vips"])) or "it has none"
        problem = f"health_checks: {few(unknown)} must be one of vips ({known})"
        yield Diagnostic("health_check_incomplete", name, problem, "correct the address, or remove its health check")
    backends = sorted({gap.backend for gap in gaps if gap.backend})
    if backends:
        vips = sorted({gap.vip for gap in gaps if gap.backend})
        problem = (
            f"{few(vips)} has a health check, but ip_port_mappings lacks {few(backends)}, "
            "and OVN sends no connections to such a backend"
        )
        entries = few([_entry(backend) for backend in backends])
        remedy = (
            f"add {entries} to ip_port_mappings, with the backend's switch port "
            "and an unused address in its subnet, or remove the health check"
        )
        yield Diagnostic("health_check_incomplete", name, problem, remedy)


def _entry(backend: str) -> str:
    source = "[SOURCE_ADDRESS]" if backend.startswith("[") else "SOURCE_ADDRESS"
    return f'"{backend}": "PORT:{source}"'
