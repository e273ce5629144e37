# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only a port that two chassis still take from each other is a fault."""

from __future__ import annotations

from datetime import datetime, timedelta, timezone
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults import port_moves
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Fault


def claim(age: float) -> str:
    """Return the line that ovn-controller logged some seconds ago."""
    stamp = (datetime.now(timezone.utc) - timedelta(seconds=age)).strftime("%Y-%m-%dT%H:%M:%S.000Z")
    return f"{stamp}|00042|binding|INFO|Changing chassis for lport web-1 from h2 to h1.\n"


@pytest.mark.parametrize(
    ("ages", "local", "continues", "moves"),
    [
        ([2, 1], "web-1", True, True),
        ([2, 1], "web-1", False, False),  # the other interface was just removed
        ([2, 1], "web-2", True, False),  # the interface on this host was
        ([1], "web-1", True, False),  # a live migration
        ([900, 800], "web-1", True, False),
    ],
)
def test_moves(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, ages: list[int], local: str, continues: bool, moves: bool
) -> None:
    log = tmp_path / "ovn-controller.log"
    log.write_text("".join(map(claim, ages)))

    def meanwhile(_seconds: float) -> None:
        with log.open("a") as file:
            file.write(claim(0) if continues else "")

    monkeypatch.setenv("OVN_LOGDIR", str(tmp_path))
    monkeypatch.setattr(port_moves, "_NEXT", 60 if continues else 0.05)
    monkeypatch.setattr("time.sleep", meanwhile)
    faults = [result for result in port_moves.check({local: True}) if isinstance(result, Fault)]
    assert [(fault.port, fault.peer) for fault in faults] == ([("web-1", "h2")] if moves else [])


@pytest.mark.parametrize(
    ("ages", "connected", "found"),
    [([60] * 5, False, 1), ([60] * 5, True, 0), ([60], False, 0), ([4000] * 5, False, 0)],
)
def test_moves_that_have_ended(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, ages: list[int], connected: bool, found: int
) -> None:
    """A busy ovn-controller can stop claiming a port, although it still has the interface."""
    (tmp_path / "ovn-controller.log").write_text("".join(map(claim, ages)))
    monkeypatch.setenv("OVN_LOGDIR", str(tmp_path))
    assert len(list(port_moves.check({"web-1": connected}))) == found
