# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks for texts that users write in more forms than OVN reads, and for numbers, words and lists in maps of strings.

A check is called with a user's text and returns the form that is stored, or raises ValueError. `read` does the same for
a text from the database, but accepts only what OVN reads there. So a task replaces a stored text that has no effect.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any, Callable, Optional

Check = Callable[[str], str]

_WHOLE = re.compile(r"([+-]?[0-9]+)(?:\.0*)?")  # templates and YAML also write 1000.0
_STORED = re.compile(r"\s*[+-]?[0-9]+")  # what strtol(3) reads
# The words that Ansible accepts for a truth value, in lower case.
BOOLEANS = {
    **dict.fromkeys(("true", "yes", "on", "y", "t", "1", "1.0"), True),
    **dict.fromkeys(("false", "no", "off", "n", "f", "0", "0.0"), False),
}


def _unchanged(text: str) -> str:
    return text


def whole_number(value: object) -> int:
    """Return a number from YAML or a template, which may also be `"1000"`, `1000.0` or `"1000.0"`.

    :raises ValueError: it is not a whole number.
    """
    number = None if isinstance(value, bool) else _WHOLE.fullmatch(str(value).strip())
    if number is None:
        raise ValueError(f"{value!r} is not an integer")
    return int(number[1])


def formed(check: Optional[Check], text: Any, stored: bool = False) -> Any:
    """Return the canonical form of a user's text, or of one that is `stored` in the database.

    Without a check, it has any form.
    """
    if check is None:
        return text
    return getattr(check, "read", check)(text) if stored else check(text)


@dataclass(frozen=True)
class Form:
    """A check that accepts more forms than OVN reads.

    :param write: returns the stored form of a user's text.
    :param read: the check for texts from the database. By default, OVN reads nothing but the stored form.
    """

    write: Check
    read: Check = _unchanged

    def __call__(self, text: str) -> str:
        """Return the stored form of a user's text."""
        return self.write(text)


def unless(unread: str, write: Check) -> Form:
    """Return a check whose texts OVN does not read in the database if they contain the pattern `unread`."""
    pattern = re.compile(unread)

    def read(text: str) -> str:
        if pattern.search(text):
            raise ValueError(f'"{text}" is not in the form that OVN reads')
        return write(text)

    return Form(write, read)


@dataclass(frozen=True)
class Number:
    """A whole number.

    :param kind: what the number means, with its unit.
    """

    least: int
    most: int
    kind: str = "a whole number"

    def __call__(self, text: str) -> str:
        """Return the number without leading zeros and without a fraction of zero."""
        try:
            number = whole_number(text)
        except ValueError:
            raise ValueError(f'"{text}" must be {self.kind}') from None
        if not self.least <= number <= self.most:
            raise ValueError(f"{number} must be between {self.least} and {self.most}")
        return str(number)

    def read(self, text: str) -> str:
        """Return a stored number, if OVN reads it."""
        if not _STORED.fullmatch(text):
            raise ValueError(f'"{text}" must be {self.kind}')
        return self(text)


class Words:
    """One of some words.

    :param any_case: OVN reads them in upper and lower case.
    """

    def __init__(self, *words: str, any_case: bool = False) -> None:
        self.words = words
        self.read = self if any_case else _unchanged

    def __call__(self, text: str) -> str:
        """Return the word in OVN's spelling."""
        for word in self.words:
            if word.lower() == text.strip().lower():
                return word
        if len(self.words) < 3:
            raise ValueError(f'"{text}" must be {" or ".join(self.words)}')
        raise ValueError(f'"{text}" must be one of {", ".join(self.words)}')


@dataclass(frozen=True)
class ListOf:
    """Several elements in one text. Users can also write a YAML list.

    :param check: the check of one element.
    :param separator: separates the elements. OVN does not skip blanks beside a comma.
    """

    check: Check
    separator: str = ","

    def __call__(self, text: str) -> str:
        """Return the elements with the separator between them."""
        if self.separator == " ":
            return " ".join(map(self.check, text.replace(",", " ").split()))
        if not text.strip():
            return ""
        return self.separator.join(self.check(part.strip()) for part in text.split(self.separator))

    def read(self, text: str) -> str:
        """Return a stored list, if OVN reads it."""
        parts = text.split() if self.separator == " " else text.split(self.separator)
        return self.separator.join(formed(self.check, part, stored=True) for part in parts) if text else ""
