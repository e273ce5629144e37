# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The roles gather the address of a server outside the play, and use it only if the server listens there."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.missing_facts import (
    missing_facts,
    servers_elsewhere,
)

GATHERED = {"ansible_facts": {"default_ipv4": {"address": "192.0.2.1"}}}


def test_only_servers_with_an_unknown_address_are_read():
    hostvars = {"c1": {"ovn_address": "192.0.2.1"}, "c2": GATHERED, "c3": {}, "c4": {}, "h1": {}}
    groups = {"ovn_central": ["c1", "c2", "c3", "c4"], "ovn_chassis": ["h1"], "ovn_unreachable": ["c4"]}
    assert missing_facts({"os_family": "Debian"}, groups, hostvars) == {"own": True, "servers": ["c3"]}


@pytest.mark.parametrize(
    ("local", "is_elsewhere"),
    [("192.0.2.1:6642", False), ("0.0.0.0:6642", False), ("198.51.100.1:6642", True), ("[2001:db8::1]:6642", True)],
)
def test_server_must_listen_at_the_gathered_address(local, is_elsewhere):
    results = [{"item": "c1", "stdout_lines": [f"LISTEN 0 64 {local} 0.0.0.0:*"]}, {"item": "c2", "unreachable": True}]
    assert len(servers_elsewhere(results, {"c1": GATHERED, "c2": {}})) == is_elsewhere
