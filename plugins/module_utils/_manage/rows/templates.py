# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about template variables of load balancers that no chassis has."""

from __future__ import annotations

import re
from collections.abc import Collection, Container, Iterable

from ..._base.ovsdb.client import Client, Select
from ..._ovn.tables.nearest import hint
from .desired import Desired

_VARIABLE = re.compile(r"\^([\w.-]+)")


def missing_variables(
    client: Client, rows: Iterable[tuple[str, Desired]], own: Collection[str] = (), removed: Container[str] = ()
) -> list[str]:
    """Return a warning for each variable in `vips` without a value on any chassis.

    :param rows: rows with their paths, which precede the option.
    :param own: the variables that the task itself writes.
    :param removed: the uuids of rows that the same transaction removes.
    """
    used: dict[str, str] = {}
    for path, desired in rows:
        for vip, backends in desired.columns.get("vips", {}).items() if desired.entity.table == "Load_Balancer" else ():
            for name in _VARIABLE.findall(f"{vip} {backends or ''}"):
                used.setdefault(name, path)
    if not used or not client.schema.has("Chassis_Template_Var"):
        return []
    chassis = client.select(Select("Chassis_Template_Var", (), ("_uuid", "variables")))[0]
    known = {name for row in chassis if row["_uuid"][1] not in removed for name, _value in row["variables"][1]} | {*own}
    return [
        f'{path}vips: no chassis has the template variable "{name}", so OVN ignores the address{hint(name, known)}'
        for name, path in used.items()
        if name not in known
    ]
