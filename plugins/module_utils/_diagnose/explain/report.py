# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the report of `explain` for people."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Optional

from ..._base.errors import printable
from ..._ovn.fault import Fault, Trait


def capitalized(text: str) -> str:
    """Return a text as the beginning of a sentence."""
    return text[:1].upper() + text[1:]


def service_name(protocol: str, port: int | str | None) -> str:
    """Return a protocol with its port, such as `tcp 443`."""
    return f"{protocol} {port}" if port else protocol


def lines(
    question: str, connects: Optional[bool], cause: Optional[Fault], fine: Iterable[str], notes: Iterable[str]
) -> list[str]:
    """Return the report of what the databases show.

    :param connects: `None` if nothing is wrong, but no packets have shown that the connection works.
    :param notes: what can stop other packets.
    """
    if cause:
        verdict = "does not connect"
    elif connects:
        verdict = "connects"
    else:
        verdict = "no cause found"
    return labeled(f"{question}: {verdict}.", [*parts_of(cause), ("Fine", "; ".join(fine)), ("Note", "; ".join(notes))])


def parts_of(cause: Optional[Fault]) -> list[tuple[str, str]]:
    """Return the texts of a cause, each with its label."""
    if cause is None:
        return []
    if cause.code.has(Trait.ONLY_A_PLACE):
        return [("Where", cause.text), ("Seen", cause.seen), ("Try", cause.remedy)]
    return [("Cause", cause.text), ("Seen", cause.seen), ("Do", cause.remedy)]


def labeled(headline: str, parts: Iterable[tuple[str, str]]) -> list[str]:
    """Return the lines of a report, without the empty parts."""
    report = [headline]
    for label, text in parts:
        if text:
            report.append(f"{label:<8} {text}")
    return [printable(" ".join(line.splitlines())) for line in report]
