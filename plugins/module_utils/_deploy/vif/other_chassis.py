# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the chassis that would compete with this one for a logical switch port."""

from __future__ import annotations

from typing import Optional

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client, Select
from ..._ovn.southbound.read import GLOBAL, PRIVATE, chassis_report, native_rows, of_uuid, where


def conflict(southbound: Client, port: str, own_name: str) -> Optional[Diagnostic]:
    """Return a warning if the port is up on another chassis that still follows the Southbound.

    With `requested-chassis`, as in a live migration, the chassis do not compete.
    """
    select = Select("Port_Binding", (("logical_port", "==", port), ("up", "==", True)), ("chassis", "options"))
    for binding in native_rows(southbound, select)[0]:
        if not binding["chassis"] or binding["options"].get("requested-chassis"):
            continue
        for holder in native_rows(southbound, of_uuid(Select("Chassis", (), ("name",)), binding["chassis"]))[0]:
            name = holder["name"]
            if name != own_name and not _is_behind(southbound, name):
                return Diagnostic(
                    "port_on_other_chassis",
                    port,
                    f"is running on {name}, so both hosts would take it from each other, and its connections fail.",
                    f"Remove its interface on {name} first, with state=absent. For a live migration, list both hosts "
                    f"in the port's requested-chassis option. If {name} is down, accept this warning.",
                )
    return None


def _is_behind(southbound: Client, chassis: str) -> bool:
    """Whether a chassis has not reported the latest configuration. A host that fails afterwards is not noticed."""
    settings, reports = native_rows(southbound, GLOBAL, where(PRIVATE, "name", chassis))
    if not chassis_report(settings):
        return False
    return all(report["nb_cfg"] < settings[0]["nb_cfg"] for report in reports)
