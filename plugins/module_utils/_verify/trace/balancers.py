# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the backends of load balancers in the actions of logical flows."""

from __future__ import annotations

import json
import re
from typing import Optional

from .parse import Step

_NAME = r'"(?:[^"\\]|\\.)*"'
_BACKENDS = re.compile(rf'ct_lb(?:_mark)?(?:_local)?\(backends=((?:{_NAME}|[^;)"]+)*)')
_BACKEND = re.compile(rf'(?:({_NAME}):)?([^",]+)')
_STATELESS = re.compile(r"ip[46]\.dst = ([0-9a-f.:]+); (?:tcp|udp|sctp)\.dst = (\d+);")  # the option use_stateless_nat


def balanced(step: Step) -> dict[str, Optional[str]]:
    """Return the backends among which a step chooses; empty if it does no load balancing.

    A backend has the name of its port if each chassis only uses its own ports (the option `distributed`).
    """
    actions = " ".join(step.actions)
    backends = _BACKENDS.search(actions)
    if backends:
        return {entry[2]: json.loads(entry[1]) if entry[1] else None for entry in _BACKEND.finditer(backends[1])}
    stateless = _STATELESS.search(actions)
    if stateless:
        address, port = stateless.groups()
        backend = f"[{address}]:{port}" if ":" in address else f"{address}:{port}"
        return {backend: None}
    return {}


def list_of(action: str) -> str:
    """Return the list of backends in an action; empty if it has none."""
    backends = _BACKENDS.search(action)
    return backends[1] if backends else ""


def entries(backends: str) -> list[str]:
    """Return the entries of a list of backends, each once."""
    return list({entry[2]: entry[0] for entry in _BACKEND.finditer(backends)}.values())


def with_list(action: str, backends: str) -> str:
    """Return an action with another list of backends."""
    old = _BACKENDS.search(action)
    if not old:
        return action
    return action[: old.start(1)] + backends + action[old.end(1) :]
