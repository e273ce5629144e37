# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The warnings that a user accepts, and the decision whether the others stop a task. Pure."""

from __future__ import annotations

import difflib
import json
import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from .codes import ERROR, INFORM, STOP
from .diagnostic import SHOWN, Diagnostic, condensed
from .errors import InvalidValue, Stopped

_ACCEPTABLE = (*INFORM, *STOP)
_TEMPLATE = re.compile(r"\{[{%#]")  # Ansible would evaluate such an object in a task
_CHECK_MODE = "A real run stops here too, unless an earlier task removes the cause; check mode cannot see that."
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
        self._option = option
        self._entries = [entry for entry in listed if entry.code in _ACCEPTABLE]
        self.warnings = [_unknown_code(entry.code, option) for entry in listed if entry.code not in _ACCEPTABLE]

    def covers(self, warning: Diagnostic) -> bool:
        """Whether the user has accepted a warning."""
        return any(entry.covers(warning) for entry in self._entries)

    def to_option(self) -> list[Any]:
        """Return the valid entries, as a module's option takes them."""
        return [entry._asdict() if entry.object else entry.code for entry in self._entries]

    def gate(self, warnings: Sequence[Diagnostic], is_check_of_task: bool = False) -> None:
        """Decide whether a change with these warnings may be written.

        :param is_check_of_task: one task of a play runs in check mode.
        :raises Stopped: the change causes an error, or a warning that stops it and is not accepted.
        """
        caused = [warning for warning in dict.fromkeys(warnings) if not warning.existing]
        errors = [warning for warning in caused if warning.code in ERROR]
        if errors:
            raise _stopped(errors, "Nothing was written.")
        stops = [warning for warning in caused if warning.code in STOP and not self.covers(warning)]
        if stops:
            state = _CHECK_MODE if is_check_of_task else "Nothing was written."
            raise _stopped(stops, f"{state} To write it anyway, add to {self._option}: {_entries(stops)}")


def _stopped(warnings: list[Diagnostic], last_line: str) -> Stopped:
    lines = [warning.line for warning in condensed(warnings)]
    error = Stopped("\n".join([*lines, last_line]), object=warnings[0].object)
    error.warnings = warnings
    return error


def _entries(warnings: list[Diagnostic]) -> str:
    """Return a list in YAML that accepts the warnings. It names their objects, unless there are many."""
    objects: dict[str, set[str]] = {}
    for warning in warnings:
        objects.setdefault(warning.code, set()).add(warning.object)
    entries = []
    for code, names in objects.items():
        if len(names) > SHOWN or "" in names or any(map(_TEMPLATE.search, names)):
            entries.append(code)
        else:
            entries += [f"{{code: {code}, object: {_quoted(name)}}}" for name in sorted(names)]
    return f"[{', '.join(entries)}]"


def _quoted(text: str) -> str:
    """Return a string in YAML. Single quotes need no backslashes, which Ansible's output would double."""
    if text.isprintable():
        return "'" + text.replace("'", "''") + "'"
    return json.dumps(text)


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
    remedy = "remove it; errors and interruptions cannot be accepted"
    if similar := difflib.get_close_matches(code.lower(), _ACCEPTABLE, 1, 0.8):
        remedy = f"did you mean {similar[0]}?"
    message = f"{code!r:.80} is not the code of a warning that you can accept"
    return Diagnostic("accepted_code_unknown", option, message, remedy)
