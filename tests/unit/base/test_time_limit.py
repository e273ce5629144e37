# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Polling until a deadline."""

from __future__ import annotations

import math
import time

from ansible_collections.northbound.ovn.plugins.module_utils._base.time_limit import wait_until


def test_first_true_result() -> None:
    results = iter(["", "", "ready", "later"])
    assert wait_until(lambda: next(results), math.inf, 0) == "ready"


def test_own_condition() -> None:
    late = iter([["h1", "h2"], ["h2"], []])
    assert wait_until(lambda: next(late), math.inf, 0, lambda hosts: not hosts) == []


def test_one_read_after_the_deadline() -> None:
    late = iter([["h1", "h2"], []])
    assert wait_until(lambda: next(late), time.monotonic(), 0, lambda hosts: not hosts) == ["h1", "h2"]
