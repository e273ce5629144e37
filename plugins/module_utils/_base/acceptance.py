# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The warnings that a user accepts with the `accept_warnings` option or the `ovn_accept_warnings` variable. Pure."""

from __future__ import annotations

import difflib
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from .acceptable_codes import ACCEPTABLE_CODES
from .diagnostic import Diagnostic
from .errors import InvalidValue

_FORMS = "write CODE or {code: CODE, object: OBJECT}"


class Accepted(NamedTuple):
    """One entry of the list. Without an object, it covers all warnings with the code."""

    code: str
    object: str = ""

    def covers(self, warning: Diagnostic) -> bool:
        """Whether the entry names the warning's object, or whole parts of it, such as its owner."""
        if warning.code != self.code:
            return False
        return not self.object or f": {self.object}: " in f": {warning.object}: "


class Acceptance:
    """The list of accepted warnings.

    :param entries: the user's list. A string lists codes, separated by commas.
    :param option: the name of the list, for messages.
    :ivar warnings: one for each entry whose code is unknown. Such an entry accepts nothing.
    :raises InvalidValue: an entry is malformed.
    """

    def __init__(self, entries: Any, option: str) -> None:
        if isinstance(entries, str):
            entries = entries.replace(",", " ").split()
        if not isinstance(entries or [], Sequence):
            raise InvalidValue(f"{entries!r:.80} is not a list", option=option, remedy=f"for each entry, {_FORMS}")
        listed = [_read_entry(entry, option) for entry in entries or []]
        self._entries = [entry for entry in listed if entry.code in ACCEPTABLE_CODES]
        self.warnings = [_unknown_code(entry.code, option) for entry in listed if entry.code not in ACCEPTABLE_CODES]

    def covers(self, warning: Diagnostic) -> bool:
        """Whether the user has accepted a warning."""
        return any(entry.covers(warning) for entry in self._entries)


def _read_entry(entry: Any, option: str) -> Accepted:
    fields = entry if isinstance(entry, Mapping) else {"code": entry}
    if not isinstance(fields.get("code"), str) or not fields.keys() <= set(Accepted._fields):
        raise InvalidValue(f"{entry!r:.80} is not a valid entry", option=option, remedy=_FORMS)
    if "object" not in fields:
        return Accepted(fields["code"])
    if not isinstance(fields["object"], (str, int)) or fields["object"] == "":
        raise InvalidValue(
            f"the object of {fields['code']} must be a name, not {fields['object']!r:.80}",
            option=option,
            remedy="write it in quotes, or omit it to accept the warning for all objects",
        )
    return Accepted(fields["code"], str(fields["object"]))


def _unknown_code(code: str, option: str) -> Diagnostic:
    remedy = "remove it; errors, problems and interruptions cannot be accepted"
    if similar := difflib.get_close_matches(code.lower(), ACCEPTABLE_CODES, 1, 0.8):
        remedy = f"did you mean {similar[0]}?"
    message = f"{code!r:.80} is not the code of a warning that you can accept"
    return Diagnostic("accepted_code_unknown", option, message, remedy)
