# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `-e` options of the commands that messages suggest.

Ansible splits `name=value` at spaces and quotes, by other rules than the shell, and evaluates templates in all values.
Tenants can choose names, and an operator pastes the command, so every value must arrive as the same text.
"""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Sequence
from typing import Any

_PLAIN = re.compile(r"[\w@%+:,./!*=-]+")


def extra_vars(**values: str | Sequence[str]) -> list[str]:
    """Return the arguments of ansible-playbook that set some variables.

    A list of names is for a variable that accepts both a list and a comma-separated string.
    """
    arguments = []
    for name, value in values.items():
        arguments += ["-e", _assignment(name, value)]
    return arguments


def extra_vars_text(**values: str | Sequence[str]) -> str:
    """Return `extra_vars` for a shell."""
    return shlex.join(extra_vars(**values))


def _assignment(name: str, value: str | Sequence[str]) -> str:
    if not isinstance(value, str):
        if all(_PLAIN.fullmatch(entry) and "," not in entry for entry in value):
            return f"{name}={','.join(value)}"
        return json.dumps({name: [_literal(entry) for entry in value]})
    if _PLAIN.fullmatch(value):
        return f"{name}={value}"
    return json.dumps({name: _literal(value)})


def _literal(text: str) -> Any:
    """Mark a string that could be a template."""
    if "{" in text or text.startswith("#jinja2:"):
        return {"__ansible_unsafe": text}
    return text
