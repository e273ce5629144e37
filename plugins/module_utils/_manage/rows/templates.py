# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about template variables of load balancers that no chassis has."""

from __future__ import annotations

import re
from collections.abc import Collection, Container, Iterable

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client
from ..._ovn.tables.nearest import suggestion
from .desired import Desired

_VARIABLE = re.compile(r"\^([\w.-]+)")


def missing_variables(
    client: Client, rows: Iterable[tuple[str, Desired]], own: Collection[str] = (), removed: Container[str] = ()
) -> list[Diagnostic]:
    """Return a warning for each variable in `vips` without a value on any chassis.

    :param rows: rows with their paths, which precede the option.
    :param own: the variables that the task itself writes.
    :param removed: the uuids of rows that the same transaction removes.
    """
    used: dict[str, str] = {}
    for path, desired in rows:
        if desired.entity.table != "Load_Balancer":
            continue
        for vip, backends in desired.columns.get("vips", {}).items():
            for name in _VARIABLE.findall(f"{vip} {backends or ''}"):
                used.setdefault(name, path)
    if not used or not client.schema.has("Chassis_Template_Var"):
        return []
    from ..._base.ovsdb.view import View

    known = set(own)
    for chassis in View(client, {"Chassis_Template_Var": ("variables",)}).all("Chassis_Template_Var"):
        if chassis.uuid not in removed:
            known.update(chassis.variables)
    warnings = []
    for name, path in used.items():
        if name not in known:
            problem = f'no chassis has the template variable "{name}", so OVN ignores the address'
            warnings.append(Diagnostic("named_row_missing", f"{path}vips", problem, suggestion(name, known)))
    return warnings
