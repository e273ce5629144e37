# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting for a daemon names what was waited for, whenever the deadline passes."""

from __future__ import annotations

import time
from types import SimpleNamespace

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import Timeout
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.poll import poll


def wait(*answers: bool) -> None:
    """Wait for a server that gives these answers, and then none until the deadline."""
    left = iter(answers)

    def reached() -> bool:
        for answer in left:
            return answer
        raise Timeout("no response")

    poll(SimpleNamespace(deadline=time.monotonic() + 60), reached, lambda: Timeout("the port is not installed"))


def test_reached() -> None:
    wait(False, False, True)


@pytest.mark.parametrize("answers", [(), (False,)])
def test_deadline_passes_during_a_read(answers: tuple[bool, ...]) -> None:
    with pytest.raises(Timeout, match="the port is not installed"):
        wait(*answers)


def test_deadline_passes_between_two_reads() -> None:
    with pytest.raises(Timeout, match="the port is not installed"):
        poll(SimpleNamespace(deadline=time.monotonic()), lambda: False, lambda: Timeout("the port is not installed"))
