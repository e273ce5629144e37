# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command `check` of the ingress filter."""

from __future__ import annotations

import json

import pytest
from ovn_chassis import ingress_filter as program


def test_new_devices_are_no_fault(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    """Each look finds another device that the service has not filtered yet."""
    looks = iter([{(7, "tap1")}, {(8, "tap2")}])
    monkeypatch.setattr(program, "unfiltered", lambda: next(looks))
    monkeypatch.setattr(program, "GRACE", 600)
    program.check()
    assert json.loads(capsys.readouterr().out) == []
