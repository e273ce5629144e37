# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read rows of the Southbound as native values, and the sync state of the chassis."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import Any, Optional

from ..._base.ovsdb.client import MANY_UUIDS, Client, Select
from ..._base.ovsdb.schema import Schema

Row = dict[str, Any]

GLOBAL = Select("SB_Global", (), ("_uuid", "nb_cfg", "options"))
PRIVATE = Select("Chassis_Private", (), ("_uuid", "name", "chassis", "nb_cfg", "nb_cfg_timestamp"))
HA_GROUPS = Select("HA_Chassis_Group", (), ("_uuid", "name", "ha_chassis"))
HA_CHASSIS = Select("HA_Chassis", (), ("_uuid", "chassis", "priority", "external_ids"))


def where(select: Select, column: str, value: Any) -> Select:
    """Return the select for the same columns, limited to rows whose `column` has `value` (in wire format)."""
    return select._replace(where=((column, "==", value),))


def with_external_id(select: Select, key: str, value: str) -> Select:
    """Return the select for the same columns, limited to rows that have a key with this value in `external_ids`."""
    return select._replace(where=(("external_ids", "includes", ["map", [[key, value]]]),))


def of_uuid(select: Select, uuid: str) -> Select:
    """Return the select for the same columns, limited to one row."""
    return where(select, "_uuid", ["uuid", uuid])


def native_rows(client: Client, *selects: Select) -> list[list[Row]]:
    """Run selects in one transaction, and return the rows with native values.

    Columns that the server's release lacks are omitted.
    """
    schema = client.schema
    existing = []
    for select in selects:
        columns = tuple(name for name in select.columns if name == "_uuid" or schema.has(select.table, name))
        existing.append(select._replace(columns=columns))
    return [native_of(schema, select, rows) for select, rows in zip(existing, client.select(*existing))]


def all_rows(client: Client, *selects: Select) -> list[Row]:
    """Like `native_rows`, but return the rows of all selects in one list."""
    rows = []
    for result in native_rows(client, *selects):
        rows += result
    return rows


def by_uuid(rows: Iterable[Row]) -> dict[str, Row]:
    """Return rows by their uuid."""
    return {row["_uuid"]: row for row in rows}


def rows_of(client: Client, select: Select, uuids: Collection[str]) -> list[Row]:
    """Return the existing rows with these uuids, by one select for each, or for the whole table if there are many."""
    select = select._replace(columns=("_uuid", *select.columns))
    selects = [of_uuid(select, uuid) for uuid in uuids] if len(uuids) <= MANY_UUIDS else [select]
    return [row for row in all_rows(client, *selects) if row["_uuid"] in uuids]


def native_of(schema: Schema, select: Select, rows: list[Row]) -> list[Row]:
    """Return the results of a select with native values."""
    if not rows:
        return []
    natives = [(name, schema.column(select.table, name).to_native) for name in select.columns]
    return [{name: to_native(row[name]) for name, to_native in natives} for row in rows]


def items(text: Optional[str]) -> list[str]:
    """Return the items of a comma-separated list."""
    return [part for part in (text or "").split(",") if part]


def pairs(text: Optional[str]) -> dict[str, str]:
    """Parse a list of pairs such as `net:bridge,net:bridge`.

    Like ovn-controller, this ignores items without a colon.
    """
    parsed = {}
    for item in items(text):
        key, colon, value = item.partition(":")
        if colon:
            parsed[key] = value
    return parsed


def candidates(group: Row, members: dict[str, Row], names: dict[str, str]) -> list[Row]:
    """Return the chassis of an HA chassis group, sorted by descending priority.

    `chassis` is `None` if the Southbound has no such chassis; ovn-northd stores its name in external_ids.

    :param members: the rows of HA_Chassis by uuid.
    :param names: the names of chassis by uuid.
    """
    entries = []
    for uuid in group["ha_chassis"]:
        if uuid not in members:
            continue
        member = members[uuid]
        name = names.get(member["chassis"] or "") or member["external_ids"].get("chassis-name", "")
        entries.append({"name": name, "chassis": member["chassis"], "priority": member["priority"]})
    return sorted(entries, key=lambda entry: (-entry["priority"], entry["name"]))


def chassis_report(global_rows: list[Row]) -> bool:
    """Whether SB_Global lets the chassis report the configuration that they have installed."""
    return not global_rows or global_rows[0]["options"].get("enable_chassis_nb_cfg_update") != "false"


@dataclass(frozen=True)
class Progress:
    """The sync state of ovn-northd and the chassis.

    :param nb_cfg: the number of the configuration that ovn-northd has written to the Southbound.
    :param reported: the rows of Chassis_Private by chassis; empty if chassis are configured not to report.
    """

    nb_cfg: int
    northd_version: Optional[str]
    reported: dict[str, Row]

    @classmethod
    def of(cls, global_rows: list[Row], private_rows: Iterable[Row]) -> Progress:
        """Return the sync state from the rows of SB_Global and Chassis_Private."""
        sb_global: Row = global_rows[0] if global_rows else {"nb_cfg": 0, "options": {}}
        reported = {}
        if chassis_report(global_rows):
            reported = {row["chassis"]: row for row in private_rows if row["chassis"]}
        return cls(sb_global["nb_cfg"], sb_global["options"].get("northd_internal_version"), reported)

    def lag(self, chassis: Optional[str]) -> Optional[int]:
        """Return how many configurations a chassis (its uuid) has yet to install; `None` if it does not report."""
        row = self.reported.get(chassis or "")
        return None if row is None else max(0, self.nb_cfg - row["nb_cfg"])
