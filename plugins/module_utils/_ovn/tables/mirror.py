# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mirror: copies of the packets of ports."""

from __future__ import annotations

from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Child, Children, Column, Entity, InvalidRow

# The largest index by type. Open vSwitch reads an ERSPAN index as a hexadecimal number of at most five digits.
_LARGEST = {"gre": 2**32 - 1, "erspan": 99999}
_NO_INDEX = -1  # ovn-nbctl writes this for types without a tunnel

MIRROR_RULE = Entity(
    table="Mirror_Rule",
    identity=("priority", "match"),
    since="25.09",
    columns=(
        Column("priority", "int", required=True),
        Column("match", check=syntax.expression, match=True, required=True),
        Column("action", choices=("mirror", "skip"), required=True),
    ),
)


def _check_mirror(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    old = current or {}
    row = {**old, **desired}
    type_ = row.get("type")
    if type_ is None:
        return
    rules = children.get("mirror_rules")
    if rules is None and type_ != old.get("type"):
        rules = old.get("mirror_rules")
    if rules and type_ != "lport":
        raise InvalidRow(
            f"only for the type lport, not {type_}",
            option="mirror_rules",
            remedy="remove them, or clear existing ones with []",
        )
    if current and all(row[column] == old[column] for column in ("type", "sink", "index")):
        return  # keep values that others wrote, even if they are wrong
    tunnel = type_ in _LARGEST
    unused_index = None if old.get("type") in _LARGEST else old.get("index")  # others can have written one
    if not tunnel and desired.get("index", _NO_INDEX) not in (_NO_INDEX, unused_index):
        raise InvalidRow(f"only for the types gre and erspan, not {type_}", option="index", remedy="remove it")
    if current is None or tunnel != (old["type"] in _LARGEST):
        desired.setdefault("index", 0 if tunnel else _NO_INDEX)
    if tunnel:
        _check_tunnel(type_, {**old, **desired})


def _check_tunnel(type_: str, row: dict[str, Any]) -> None:
    try:
        syntax.ip(row.get("sink", ""))
    except ValueError as e:
        raise InvalidRow(f"{e}, which is required for the type {type_}", option="sink") from None
    index = row["index"]
    if not 0 <= index <= _LARGEST[type_]:
        raise InvalidRow(f"{index} must be between 0 and {_LARGEST[type_]} for the type {type_}", option="index")


MIRROR = Entity(
    table="Mirror",
    identity=("name",),
    unique=True,
    since="22.12",
    columns=(
        Column("name", check=syntax.non_empty),
        Column(
            "type",
            choices=("gre", "erspan", "local", "lport"),
            later={"local": "23.06", "lport": "25.09"},
            required=True,
        ),
        Column("filter", choices=("from-lport", "to-lport", "both"), later={"both": "23.06"}, required=True),
        Column("sink", check=syntax.mirror_sink, required=True),
        Column("index", "int"),
        EXTERNAL_IDS,
    ),
    children=(Child("mirror_rules", MIRROR_RULE, since="25.09"),),
    prepare=_check_mirror,
)
