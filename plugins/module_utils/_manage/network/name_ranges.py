# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The workloads for which a name with a range stands. Pure."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from ..._ovn.name_ranges import MOST_NAMES, has_range, names_in_range
from ..._ovn.values import listed
from . import values

__all__ = ["MOST_NAMES", "expand", "has_range", "workloads_named"]


def expand(name: Any, place: str) -> list[str]:
    """Return the valid names for which a name stands; without a range, only itself."""
    if not has_range(name):
        return [values.name(name, place)]
    return [values.name(each, place) for each in names_in_range(name, place)]


def workloads_named(given: Any, known: Collection[str], place: str) -> list[str]:
    """Return the workloads that some names and ranges refer to, sorted."""
    names: list[Any] = []
    for name in listed(given):
        names += expand(name, place) if has_range(name) else [name]
    return values.references(names, known, place, "workloads")
