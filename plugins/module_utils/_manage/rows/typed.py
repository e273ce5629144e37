# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert values to the types of options, in the same way as Ansible does for modules."""

from __future__ import annotations

from datetime import date
from typing import Any

from ..._base.errors import InvalidValue
from ..._ovn.tables.declare import Column
from ..._ovn.tables.forms import BOOLEANS, whole_number

MOST_ELEMENTS = 250_000  # of one value


class FromNumber(str):
    """A text that a document contains as a number."""


class WrittenInt(int):
    """A number from YAML that is not written in the usual form, such as 0x1F or 12:30:45.

    As a text, it is what was written.
    """

    text: str

    def __str__(self) -> str:
        return self.text


class WrittenFloat(float):
    """The same for a number such as 1.10."""

    text: str

    def __str__(self) -> str:
        return self.text


def typed(column: Column, value: Any) -> Any:
    """Return a value with the type of its option.

    :raises InvalidValue: the value cannot be converted.
    """
    problem = too_long(value)
    if problem:
        raise InvalidValue(problem)
    if column.type == "list":
        if isinstance(value, str):
            value = value.split(",")
        elif isinstance(value, (int, float)) and not isinstance(value, bool):
            value = [value]
        elif not isinstance(value, list):
            raise InvalidValue(f"must be a list, not {kind_of(value)}")
        return [_scalar("int" if column.elements == "int" else "str", item) for item in value]
    if column.type == "dict":
        if not isinstance(value, dict):
            raise InvalidValue(f"must be a dictionary, not {kind_of(value)}")
        return value
    return _scalar(column.type, value)


def too_long(value: Any) -> str:
    """Return the message about a value with more elements than a daemon can handle; empty for other values."""
    if not isinstance(value, (list, dict)) or len(value) <= MOST_ELEMENTS:
        return ""
    return f"has {len(value):,} elements, but must have at most {MOST_ELEMENTS:,}; divide it among several rows"


def _scalar(type_: str, value: Any) -> Any:
    if type_ == "str":
        if isinstance(value, str):
            return value
        if isinstance(value, (int, float)) and not isinstance(value, bool):
            return FromNumber(value) if isinstance(value, int) else str(value)
        remedy = "write it in quotes" if isinstance(value, (bool, date)) else None
        raise InvalidValue(f"must be a string, not {value!r}", remedy=remedy)
    if type_ == "bool":
        if str(value).lower() in BOOLEANS:
            return BOOLEANS[str(value).lower()]
        raise InvalidValue(f"must be true or false, not {value!r}")
    try:
        return whole_number(number(value))
    except ValueError:
        raise InvalidValue(f"must be an integer, not {value!r}") from None


def number(value: Any) -> Any:
    """Return a number of YAML without the text that was written."""
    if isinstance(value, WrittenInt):
        return int(value)
    if isinstance(value, WrittenFloat):
        return float(value)
    return value


def kind_of(value: Any) -> str:
    """Return what a value of YAML is, for messages."""
    if isinstance(value, str):
        return f'the text "{value}"'
    if isinstance(value, dict):
        return "a dictionary"
    if isinstance(value, list):
        return "a list"
    return repr(value)
