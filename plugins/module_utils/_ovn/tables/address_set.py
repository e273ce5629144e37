# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Address_Set."""

from __future__ import annotations

from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Children, Column, Entity, Foreign, InvalidRow
from .service_keys import SET


def _check_address_set(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    kinds = {syntax.kind(address) for address in desired.get("addresses", [])}
    if len(kinds) > 1:
        # ip4.src cannot be compared with an IPv6 address
        raise InvalidRow(
            f"cannot contain both {' and '.join(sorted(kinds))}, or ovn-controller skips the ACLs that use the set",
            option="addresses",
            remedy="create one set for each",
        )


ADDRESS_SET = Entity(
    table="Address_Set",
    identity=("name",),
    unique=True,
    columns=(
        Column("name", check=syntax.set_name),
        Column("addresses", "list", check=syntax.set_address),
        Column("options", "dict", keys=SET, since="26.09"),
        EXTERNAL_IDS,
    ),
    prepare=_check_address_set,
    foreign=(Foreign("external_ids", "ic-learnt"),),
)
