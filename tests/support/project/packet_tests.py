# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the tests that send packets, from their code. They need no marker, so a new one cannot be forgotten."""

from __future__ import annotations

import inspect
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

# The helpers, commands and modules that put packets into a switch that a test has started.
_SENDERS = (
    r"^class (Wire|Guest)\b|^def drain\(\)",
    r"netdev-dummy/receive|packet-out|AF_PACKET",
    r'"ping",\s*"-|\bping -',
    r'"internal_packet_test"|probe=\w|HopQuery\(',
)
_SENDS = re.compile("|".join(_SENDERS))
_STARTS_A_SWITCH = re.compile(r"^def vswitchd\(|^class IsolatedChassis\b")


def sends_packets(item: pytest.Function) -> bool:
    """Return whether a test, its fixtures or their helpers start a switch and send packets."""
    pending = [item.function]
    for definitions in item._fixtureinfo.name2fixturedefs.values():
        pending.append(definitions[-1].func)

    used = set()
    while pending:
        code = pending.pop()
        if code not in used and _is_test_code(code):
            used.add(code)
            pending += filter(_is_code, _named_by(code))

    sources = [_source(code) for code in used]
    for code in used:
        sources += [value for value in _named_by(code) if isinstance(value, str)]  # such as scripts
    return any(map(_STARTS_A_SWITCH.search, sources)) and any(map(_SENDS.search, sources))


def _is_code(value: Any) -> bool:
    return inspect.isfunction(value) or inspect.isclass(value)


@cache
def _source(code: Any) -> str:
    try:
        return inspect.getsource(code)
    except OSError:  # a class that a function such as make_dataclass has generated
        return ""


@cache
def _is_test_code(code: Any) -> bool:
    file = getattr(inspect.getmodule(code), "__file__", None)
    return file is not None and Path(file).resolve().is_relative_to(ROOT / "tests")


def _named_by(code: Any) -> Iterator[Any]:
    """Return the global values that a function or class names, also as `module.name`."""
    module = inspect.getmodule(code)
    for name, attribute in set(re.findall(r"(?<![\w.])(\w+)(?:\.(\w+))?", _source(code))):
        value = getattr(module, name, None)
        if isinstance(value, ModuleType):
            value = getattr(value, attribute, None)
        yield value
