# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse to write databases, columns and keys that belong to daemons, unless the task overrules this. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.daemon_columns import OWNERS, columns_of_daemons
from ..._ovn.tables.daemon_keys import SHARED
from ..._ovn.tables.declare import Column

HINT = "remove it from the task, or set overrule_daemons: true"


def refuse_database(database: str) -> None:
    """Refuse to write a database that belongs to daemons."""
    if database in OWNERS:
        raise InvalidValue(
            f"{OWNERS[database]} write the rows of {database}, and overwrite or misinterpret other changes",
            option="database",
            remedy="to write them anyway, set overrule_daemons: true",
        )


def refuse_system(table: str, columns: Mapping[str, Any], option: str) -> None:
    """Refuse the columns that only the server writes."""
    for name in ("_uuid", "_version"):
        if name in columns:
            raise InvalidValue(
                f"{name} is written by the server and cannot be set",
                option=option,
                remedy="remove it from the task",
                table=table,
                column=name,
            )


def refuse_owned(schema: Schema, table: str, columns: Mapping[str, Any], option: str) -> None:
    """Refuse columns and map keys that belong to daemons.

    :param option: the option that contains the columns, for errors.
    """
    for name, value in columns.items():
        if is_owned(schema, table, name):
            raise InvalidValue(
                f"{name} of {table} is written by daemons and cannot be set",
                option=option,
                remedy=HINT,
                table=table,
                column=name,
            )
        declared = shared_column(schema, table, name)
        owned = sorted(set(value) & declared.daemon_keys) if declared and isinstance(value, dict) else []
        if owned:
            raise InvalidValue(
                f"{', '.join(owned)} is written by daemons and cannot be set",
                option=f"{option}: {name}",
                remedy=HINT,
                table=table,
                column=name,
            )


def is_owned(schema: Schema, table: str, name: str) -> bool:
    """Whether a column belongs to daemons."""
    return schema.column(table, name).ephemeral or name in columns_of_daemons(schema.name, table)


def shared_column(schema: Schema, table: str, name: str) -> Optional[Column]:
    """Return the declaration of a map of which some keys belong to daemons."""
    entity = SHARED.get((schema.name, table))
    if entity is None:
        return None
    for column in entity.columns:
        if column.name == name and not column.key:
            return column
    return None
