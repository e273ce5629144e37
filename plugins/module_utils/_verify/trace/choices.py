# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make ovn-trace take a chosen path at load balancers and ECMP routes, without a process for each path.

A flow with several backends or members is split into one flow for each. The packet carries its choices in `pkt.mark`:
each such flow reads as many of the lowest bits as it needs, and shifts the others down for the next one.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from .balancers import entries, list_of, with_list

_FIRST = 20  # the lowest bit of `pkt.mark` that holds choices
BITS = 12
_SELECT = re.compile(r"(select\((?:values=\()?)([\d=, ]+)")


def mark(choices: int) -> int:
    """Return the bits of `pkt.mark` for the choices of a packet."""
    return choices << _FIRST


def options(actions: str, member: int) -> list[str]:
    """Return the backends or members among which actions choose.

    A `member` other than 1 leaves no choice among members.
    """
    selection = _SELECT.search(actions)
    if not selection:
        return entries(list_of(actions))
    numbers = [entry.partition("=")[0].strip() for entry in selection[2].split(",")]
    return sorted(numbers, key=lambda number: number != "1") if member == 1 else []


def width(count: int) -> int:
    """Return the number of bits for a choice among so many options."""
    return (count - 1).bit_length()


def split(match: str, actions: str, among: list[str]) -> Iterator[tuple[str, str]]:
    """Yield the match and the actions of a flow for each option."""
    bits = width(len(among))
    shift = f"{_bits(0, BITS - bits)} = {_bits(bits, BITS)}; " if bits < BITS else ""
    for index, option in enumerate(among):
        # for packets that OVN generates, one of the flows must match whatever the bits are
        relation = "==" if index < len(among) - 1 else ">="
        chosen = _SELECT.sub(rf"\g<1>{option}, {option}", actions)  # a selection needs two members
        yield (
            f"({match}) && {_bits(0, bits)} {relation} {index}",
            f"{shift}{_bits(BITS - bits, BITS)} = 0; {with_list(chosen, option)}",
        )


def restored(action: str, original: str) -> str:
    """Return an action of a split flow with all options of the `original` actions."""
    selection = _SELECT.search(original)
    if not selection:
        return with_list(action, list_of(original))
    return _SELECT.sub(lambda chosen: chosen[1] + selection[2], action)


def _bits(start: int, end: int) -> str:
    return f"pkt.mark[{_FIRST + start}..{_FIRST + end - 1}]"
