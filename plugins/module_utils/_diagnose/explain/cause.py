# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cause why a connection fails, and the report of it for people."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Optional

from ..._base.errors import printable

# These codes only tell where packets end, since nothing has shown why.
LOCATED = (
    "lost",
    "lost_between",
    "answer_lost",
    "no_answer",
    "outside_silent",
    "sender_blocked",
    "not_forwarded",
    "stalls",
)


class Cause(NamedTuple):
    """Why a connection fails.

    :param code: the kind of the cause, which never changes.
    :param text: the cause in one sentence.
    :param seen: the evidence.
    :param remedy: what to do.
    :param chassis: where to do it; `None` if it concerns the databases.
    """

    code: str
    text: str
    seen: str
    remedy: str
    chassis: Optional[str] = None


def parts_of(cause: Optional[Mapping[str, Any]]) -> list[tuple[str, str]]:
    """Return the texts of a cause, each with its label."""
    labels = ("Where", "Seen", "Try") if cause and cause["code"] in LOCATED else ("Cause", "Seen", "Do")
    return list(zip(labels, (cause["text"], cause["seen"], cause["remedy"]))) if cause else []


def labeled(headline: str, parts: Iterable[tuple[str, str]]) -> list[str]:
    """Return the lines of a report, without the empty parts."""
    return [
        printable(" ".join(line.splitlines()))
        for line in [headline, *(f"{label:<8} {text}" for label, text in parts if text)]
    ]
