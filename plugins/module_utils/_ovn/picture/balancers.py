# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The load balancers of each switch and router in a topology document. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ..relations import BALANCER_COLUMNS, load_balancers_of
from ..southbound.read import items
from ..values import listed

Row = Mapping[str, Any]


class DocumentBalancers:
    """Resolves the database's own relation, and the `switches` and `routers` options that only documents have."""

    def __init__(self, document: Row) -> None:
        self._rows: list[Row] = list(document.get("load_balancers") or [])
        self._index_of: dict[str, int] = {}  # by name and uuid
        self._listing: dict[tuple[str, str], list[str]] = {}  # load balancers, by option and by the holder in it
        for index, row in enumerate(self._rows):
            self._index_of.update(dict.fromkeys(_references_to(row), index))
            for option in ("switches", "routers"):
                for holder in _names(row, option):
                    self._listing.setdefault((option, holder), []).extend(_references_to(row)[:1])
        self._groups: dict[str, Row] = {}
        for group in document.get("load_balancer_groups") or []:
            for reference in _references_to(group):
                self._groups[reference] = {"load_balancer": _names(group, "load_balancer")}
        self._attached: set[int] = set()

    def vips_of(self, holder: Row, option: str) -> list[str]:
        """Return the virtual addresses at a switch or router. A row that the document lacks has its name instead.

        :param option: `switches` or `routers`.
        """
        columns = {column: _names(holder, column) for column in BALANCER_COLUMNS}
        for reference in _references_to(holder):
            columns["load_balancer"] += self._listing.get((option, reference), ())
        vips: list[str] = []
        for name in load_balancers_of(columns, self._groups):
            if name in self._index_of:
                self._attached.add(self._index_of[name])
                vips += _vips(self._rows[self._index_of[name]])
            else:
                vips.append(name)
        vips += [f"group {name}" for name in columns["load_balancer_group"] if name not in self._groups]
        return list(dict.fromkeys(vips))

    def other_vips(self) -> list[str]:
        """Return the virtual addresses of the load balancers that no call of `vips_of` has found."""
        vips: list[str] = []
        for index, row in enumerate(self._rows):
            if index not in self._attached:
                vips += _vips(row)
        return list(dict.fromkeys(vips))


def _references_to(row: Row) -> list[str]:
    """Return the values with which other rows can refer to a row, the unambiguous one first."""
    return [str(row[key]) for key in ("uuid", "name") if row.get(key) not in (None, "")]


def _names(row: Row, option: str) -> list[str]:
    """Return a list of names. As in a module's option, a string contains a comma-separated list."""
    value = row.get(option)
    if isinstance(value, str):
        return items(value)
    return [str(name) for name in listed(value)]


def _vips(balancer: Row) -> Iterable[str]:
    return map(str, balancer.get("vips") or _references_to(balancer)[-1:])
