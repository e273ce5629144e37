# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove a load balancer's health checks and mappings together with their virtual addresses and backends. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Optional

from ..._ovn.tables.backends import canonical_vip, mapping_keys
from .current import StoredRow
from .desired import Desired, ListAction
from .list_entries import as_desired

CHECKS = "health_checks"
_MAPPINGS = "ip_port_mappings"


def without_leftovers(task: Desired, complete: Desired, row: StoredRow) -> Desired:
    """Return the desired load balancer without what only its removed virtual addresses and backends have used.

    :param task: the row as the user has written it.
    :param complete: the same with complete lists.
    """
    before = {canonical_vip(vip): backends for vip, backends in row.values["vips"].items()}
    after = _vips_after(complete, before)
    columns = complete.columns
    if columns.get(_MAPPINGS):
        columns = {**columns, _MAPPINGS: _mappings(task, _backends(before), _backends(after))}
    children = complete.children
    removed = before.keys() - after.keys()
    if any(canonical_vip(check.values["vip"]) in removed for check in row.children.get(CHECKS, [])):
        children = {CHECKS: _remaining_checks(task, complete, row, removed)}
    return replace(complete, columns=columns, children=children)


def _vips_after(desired: Desired, before: Mapping[str, str]) -> dict[str, str]:
    vips = {} if "vips" in desired.cleared else dict(before)
    for vip, backends in desired.columns.get("vips", {}).items():
        if backends is None:
            vips.pop(canonical_vip(vip), None)
        else:
            vips[canonical_vip(vip)] = backends
    return vips


def _backends(vips: Mapping[str, str]) -> set[str]:
    addresses = set()
    for backends in vips.values():
        addresses.update(mapping_keys(backends))
    return addresses


def _mappings(task: Desired, old_backends: set[str], backends: set[str]) -> dict[str, Optional[str]]:
    """Return the mappings to set and to remove, for a task that has some.

    Other tasks keep them all, so that a backend can be taken out and added again.
    """
    mappings = dict(task.columns[_MAPPINGS])
    if task.list_action is ListAction.REMOVE:
        return mappings | dict.fromkeys(mappings.keys() - backends)
    return dict.fromkeys(old_backends - backends) | mappings


def _remaining_checks(task: Desired, complete: Desired, row: StoredRow, removed: set[str]) -> list[Desired]:
    """Return the health checks after the task. Those that it asks for remain, even without their virtual address."""
    checks = complete.children.get(CHECKS)
    if checks is None:
        (child,) = task.entity.children
        checks = [as_desired(child, check) for check in row.children[CHECKS]]
    wanted = task.children.get(CHECKS, [])
    return [check for check in checks if check in wanted or check.identity["vip"] not in removed]
