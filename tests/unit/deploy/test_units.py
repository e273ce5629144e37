# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The systemd units of the roles."""

from __future__ import annotations

import re

from ansible_collections.northbound.ovn.tests.support.programs import ROOT


def test_systemd_never_gives_up_on_a_daemon() -> None:
    """A daemon that fails for a minute, for instance because a disk is full, must run again afterwards."""
    paths = ROOT.glob("roles/*/templates/*.j2")
    texts = {path: re.sub("^ +", "", path.read_text(), flags=re.MULTILINE) for path in paths}
    units = {path: text for path, text in texts.items() if "Restart=on-failure\n" in text}
    assert len([text for text in texts.values() if "{% extends 'daemon.j2' %}" in text]) >= 5, (
        "the others extend the unit of ovn_daemon"
    )
    assert len(units) >= 2
    assert [
        path.name
        for path, text in units.items()
        if "\nStartLimitIntervalSec=0\n" not in text or "\nRestartSec=1\n" not in text
    ] == []
