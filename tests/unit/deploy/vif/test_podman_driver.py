# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The network driver of Podman: its protocol and settings. The lab's scenario workloads runs it with Podman."""

from __future__ import annotations

import json
import subprocess
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.container_host import chassis_program
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT
from ovn_chassis.drivers.podman import WORDS, port_of, wanted_by
from ovn_chassis.port_settings import Wanted

NETWORK = {
    "name": "ovn",
    "id": "2f25",
    "driver": "ovn",
    "internal": False,
    "ipv6_enabled": False,
    "dns_enabled": True,
    "ipam_options": {"driver": ""},
}
MAC = "02:00:00:00:01:21"
NET = ("10.1.0.0/24", None)


def drive(action: str, given: Any) -> tuple[int, Any]:
    """Run the driver as netavark does, and return its exit status and answer."""
    command = [*chassis_program("podman_driver.py"), action]
    done = subprocess.run(
        command, input=json.dumps(given), capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    assert done.stderr == ""
    return done.returncode, json.loads(done.stdout)


def test_info() -> None:
    assert drive("info", None) == (0, {"version": "0.1.0", "api_version": "1.0.0"})


def test_create() -> None:
    network = {**NETWORK, "options": {"mtu": "1400"}, "subnets": [{"subnet": "10.1.0.0/24"}]}
    assert drive("create", network) == (0, {**network, "dns_enabled": False, "ipam_options": {"driver": "none"}})


@pytest.mark.parametrize(
    ("options", "says"),
    [
        ({"vlan": "3"}, "--opt vlan: unknown option"),
        ({"mtu": "large"}, "--opt mtu=large: must be"),
        ({"mtu": "0"}, "--opt mtu=0: must be"),
    ],
)
def test_refused_option(options: dict[str, str], says: str) -> None:
    status, answer = drive("create", {**NETWORK, "options": options})
    assert status == 1
    assert answer["error"].startswith(says)


def test_route_without_gateway() -> None:
    """Podman 6 has routes of the type blackhole, for instance."""
    network = {**NETWORK, "options": None, "routes": [{"destination": "10.9.0.0/16", "gateway": None, "metric": None}]}
    assert drive("create", network) == (1, {"error": "--route 10.9.0.0/16: must have a gateway"})


def test_unknown_action() -> None:
    assert drive("remove", NETWORK) == (1, {"error": "usage: ovn create|setup|teardown|info, as netavark runs it"})


def test_port() -> None:
    assert (
        port_of({"container_name": "web-1", "network_options": {"interface_name": "eth0", "options": None}}) == "web-1"
    )
    assert (
        port_of({"container_name": "web-1", "network_options": {"interface_name": "eth0", "options": {"port": "db-1"}}})
        == "db-1"
    )


@pytest.mark.parametrize(
    ("network", "options", "wanted"),
    [
        ({}, {}, Wanted()),
        ({"options": None}, {"static_mac": None, "static_ips": None}, Wanted()),
        (
            {"options": {"mtu": "1400"}, "internal": True},
            {"static_mac": MAC, "static_ips": ["10.1.0.9"]},
            Wanted(MAC, ["10.1.0.9"], internal=True, mtu="1400"),
        ),
        (
            {"subnets": [{"subnet": "10.1.0.0/24"}, {"subnet": "fd00::/64", "gateway": "fd00::1"}]},
            {},
            Wanted(subnets=[NET, ("fd00::/64", "fd00::1")]),
        ),
    ],
)
def test_settings(network: dict[str, Any], options: dict[str, Any], wanted: Wanted) -> None:
    found = wanted_by({"network": {**NETWORK, **network}, "network_options": options})
    assert {key: value for key, value in vars(found).items() if value} == {
        key: value for key, value in vars(wanted).items() if value
    }


def test_words() -> None:
    """The reasons of the other file name no platform, so the driver adds its options."""
    assert set(WORDS) == {"port", "mac", "ip", "gateway"}
    assert (
        WORDS["ip"].format("the port has 10.1.0.21, not 10.1.0.99")
        == "--ip: the port has 10.1.0.21, not 10.1.0.99; omit the option"
    )
