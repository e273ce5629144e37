# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which settings the module vif takes from a port, and which from its options."""

from __future__ import annotations

from dataclasses import replace
from ipaddress import ip_interface
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.vif.link import Device
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.vif.port_settings import Port
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.vif.vif_port import complete

MAC = "02:00:00:00:00:01"
TWO_ROUTERS = {"routers": [ip_interface("10.1.0.1/24"), ip_interface("10.1.0.2/24")]}
GIVEN = Device(netns="web-1", up=True)
FOUND = Device("web-1", MAC, 1442, True, ("10.1.0.11/24", "10.1.0.12/24"), ("10.1.0.1",))


def port_with(**fields: object) -> Port:
    port = Port([f"{MAC} 10.1.0.11 10.1.0.12"], [ip_interface("10.1.0.1/24")])
    vars(port).update({"mtu": "1442", **fields})
    return port


@pytest.mark.parametrize(
    ("given", "port", "others"),
    [
        ({}, {}, {}),
        ({"netns": ""}, {}, {"gateways": None}),  # the host keeps its default route
        ({"up": False}, {}, {"addresses": None, "gateways": None}),
        ({"addresses": ("10.9.0.1/24",)}, {}, {"gateways": ()}),
        ({"gateways": ("10.1.0.2",)}, TWO_ROUTERS, {}),
        ({}, {"entries": ["unknown"]}, {"mac": None, "addresses": None, "gateways": None}),
        ({"mac": MAC, "addresses": ("10.1.0.7/24",)}, {"entries": ["dynamic"]}, {}),
    ],
)
def test_settings(given: dict[str, Any], port: dict[str, Any], others: dict[str, Any]) -> None:
    assert complete(replace(GIVEN, **given), port_with(**port), "web-1") == replace(FOUND, **given, **others)


@pytest.mark.parametrize(
    ("port", "remedy"),
    [({"routers": []}, "addresses"), (TWO_ROUTERS, "gateways"), ({"entries": ["dynamic"]}, "mac and addresses")],
)
def test_unknown_settings(port: dict[str, Any], remedy: str) -> None:
    with pytest.raises(InvalidValue, match=f"^port: web-1: .* set {remedy}$"):
        complete(GIVEN, port_with(**port), "web-1")
