# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Query a daemon that faces the network. Once compromised, it could answer never, or without end."""

from __future__ import annotations

from ..._base.program.run import Run
from ..._base.text import printable

_SECONDS = "10"  # for each answer
_ASK = 'name=$1; shift; { timeout "$0" "$@" || echo "$name has not answered completely" >&2; } | head -c 10000000'


def ask(run: Run, name: str, *command: str) -> tuple[str, str]:
    """Return the output of a daemon's client, and its error messages.

    :param name: the daemon in the error message.
    """
    _code, text, error = run(["sh", "-c", _ASK, _SECONDS, name, *command])
    return printable(text), printable(error)
