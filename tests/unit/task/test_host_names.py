# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names of hosts that chassis and tenants choose."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.host_names import host_names, words


@pytest.mark.parametrize(
    ("rows", "hosts"),
    [
        ({"hv1": "one.example.net", "hv2": "hv2"}, {"hv1": "one.example.net", "hv2": "hv2"}),
        ({"p1": "web", "p2": "web", "p3": "db"}, {"p1": "p1", "p2": "p2", "p3": "db"}),
        ({"hv1": "one", "hv2": "hv1"}, {"hv1": "one", "hv2": "hv2"}),
        ({"hv1": "hv1", "hv2": "hv1"}, {"hv1": "hv1", "hv2": "hv2"}),
        ({"a:b": "a:b", "a_b": "a_b"}, {"a:b": "", "a_b": "a_b"}),
        (
            {"p1": "My port", "02:00:00:00:00:01": "02:00:00:00:00:01"},
            {"p1": "My_port", "02:00:00:00:00:01": "02_00_00_00_00_01"},
        ),
        *(
            ({"hv1": name, "hv2": "two"}, {"hv1": "hv1", "hv2": "two"})
            for name in (
                "localhost",
                "LOCALHOST.localdomain",
                "ip6-loopback",
                "127.0.0.2",
                "127.1",
                "2130706433",
                "0",
                "all",
                "ungrouped",
                "ovn_central",
            )
        ),
        *(
            ({"hv1": name}, {"hv1": host})
            for name, host in {
                "-oX=y": "_oX_y",
                "web*": "web_",
                "a,!b": "a__b",
                "../x": "_._x",
                "{{ a }}": "___a___",
            }.items()
        ),
        ({"localhost": "localhost", "all": "two"}, {"localhost": "", "all": "two"}),
    ],
)
def test_names(rows: dict[str, str], hosts: dict[str, str]) -> None:
    found = list(host_names(rows, taken={"ovn_central"}))
    assert {own: host for own, host, _problem in found} == hosts
    assert all(problem for own, host, problem in found if host in ("", own) and rows[own] != own), found


def test_words() -> None:
    row = {
        "ip": "2001:db8::1",
        "user": "-oProxyCommand=touch /tmp/x",
        "ports": [22, "{{ x }}"],
        "python": "/usr/bin/python3.11",
    }
    assert words(row) == {
        "ip": "2001:db8::1",
        "user": "_oProxyCommand_touch_/tmp/x",
        "ports": [22, "___x___"],
        "python": "/usr/bin/python3.11",
    }
