# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a new host can use the kernel datapath is known before the packages are installed, of which one brings
modinfo.
"""

from __future__ import annotations

import os
import shutil

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.compare import host_facts


@pytest.mark.parametrize(
    ("modinfo", "found", "expected"),
    [
        ("/sbin/modinfo", [], False),
        (None, ["/lib/modules/6.12"], True),
        (None, [], False),
        (None, ["/sys/module/openvswitch"], True),
    ],
)
def test_kernel_datapath(
    monkeypatch: pytest.MonkeyPatch, modinfo: str | None, found: list[str], expected: bool
) -> None:
    monkeypatch.setattr(shutil, "which", lambda _name: modinfo)
    monkeypatch.setattr(os.path, "exists", lambda path: path in found)
    monkeypatch.setattr(os, "uname", lambda: type("Uname", (), {"release": "6.12"}))
    monkeypatch.setattr(host_facts, "ssh_connection", str)
    assert (
        host_facts.readings(lambda _command: (1, "", ""), {"encap_types": ["geneve"]}, [])["kernel_datapath"]
        is expected
    )
