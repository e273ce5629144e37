# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What answers must know about the part of a site that a slice leaves out.

It is stored in the Northbound of the slice, so each copy of that database has it too.
"""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass, field
from typing import Any, Optional

from ..._base.errors import reading_from
from ..._base.ovsdb.client import Client, Select
from ..southbound.read import native_rows

_KEY = "northbound.ovn:omitted"
_GLOBAL = Select("NB_Global", (), ("external_ids",))


@dataclass
class Omitted:
    """The rest of a site. It is empty for a whole site.

    :param neighbors: the outside addresses of each router, by its label.
    :param names: the names of workloads, groups, subnets and load balancers that occur there too, by their mark.
    :param uplinks: the switches that networks use as their uplink.
    :param gateways: the chassis that are a gateway, or can become one.
    """

    neighbors: dict[str, list[str]] = field(default_factory=dict)
    names: dict[str, list[str]] = field(default_factory=dict)
    uplinks: list[str] = field(default_factory=list)
    gateways: list[str] = field(default_factory=list)

    def added_to(self, external_ids: dict[str, str]) -> list[Any]:
        """Return the `external_ids` of NB_Global with this record, in wire format."""
        return ["map", list({**external_ids, _KEY: json.dumps(asdict(self))}.items())]


def read_omitted(northbound: Optional[Client]) -> Omitted:
    """Return what a Northbound lacks of its site."""
    if northbound is None:
        return Omitted()
    (rows,) = native_rows(northbound, _GLOBAL)
    if not rows or _KEY not in rows[0]["external_ids"]:
        return Omitted()
    with reading_from(str(northbound.remote)):
        return Omitted(**json.loads(rows[0]["external_ids"][_KEY]))
