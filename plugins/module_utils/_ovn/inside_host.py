# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a chassis tells the Southbound about its uplinks through the host, as items of ovn-cms-options. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

_INSIDE = "northbound.ovn:inside_host="
_FORWARD = "northbound.ovn:forward="
_FIELDS = re.compile(rf"{re.escape(_FORWARD)}(tcp|udp)/([0-9]{{1,5}})/([0-9a-f:.]+)/([0-9]{{1,5}})")


class Forward(NamedTuple):
    """A port of the host's own addresses, and where it leads."""

    protocol: str
    port: int
    to: str
    to_port: int


def options(uplinks: Iterable[Mapping[str, Any]]) -> Iterator[str]:
    """Yield the items for the planned uplinks."""
    for uplink in (uplink for uplink in uplinks if "host" in uplink):
        yield f"{_INSIDE}{uplink['network']}"
        yield from (_FORWARD + "/".join(map(str, Forward(**entry))) for entry in uplink["host"]["forward"])


def inside(cms_options: Iterable[str]) -> list[str]:
    """Return the physical networks that exist only inside a chassis."""
    return [option.removeprefix(_INSIDE) for option in cms_options if option.startswith(_INSIDE)]


def forwards(cms_options: Iterable[str]) -> list[Forward]:
    """Return the ports that a chassis forwards."""
    return [
        Forward(found[1], int(found[2]), found[3], int(found[4]))
        for found in map(_FIELDS.fullmatch, cms_options)
        if found
    ]
