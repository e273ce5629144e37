# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which addresses and gateways workloads get from their switch ports."""

from __future__ import annotations

import ipaddress
import re
import sys
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn import marks
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ovn_chassis.chassis import Process, southbound_of
from ovn_chassis.drivers.attachments import DEVICE, device_of, networks_of, peer_of
from ovn_chassis.port_settings import Port, Problem, Wanted, choose_addresses, recorded, with_gateway

MAC = "02:00:00:00:01:21"


def test_device() -> None:
    assert len({device_of("web-1"), device_of("web-2"), device_of("a name of a port that is much longer")}) == 3
    assert len(peer_of("web-1")) <= 15  # the limit of the kernel
    assert DEVICE.fullmatch(device_of("web-1"))


def test_server_that_is_an_option() -> None:
    """On some sites every local user can write the database of Open vSwitch."""
    with pytest.raises(Problem, match="ovn-remote of Open vSwitch is not a server"):
        southbound_of("--log-file=/etc/passwd", Process(0, 0))


def test_start_needs_no_slow_import() -> None:
    code = (
        "import sys; sys.path.insert(0, sys.argv[1]); from ovn_chassis.drivers import cni, podman; print(*sys.modules)"
    )
    loaded = run(sys.executable, "-BES", "-c", code, ROOT / "roles/ovn_controller/files")
    assert not {"dataclasses", "pathlib", "ssl", "subprocess", "threading", "typing"}.intersection(loaded.split())


def test_no_platform() -> None:
    """The drivers add the words of their platforms."""
    text = "".join(
        (ROOT / "roles/ovn_controller/files/ovn_chassis" / name).read_text()
        for name in (
            "drivers/attachments.py",
            "chassis.py",
            "databases.py",
            "devices.py",
            "links.py",
            "port_settings.py",
        )
    )
    assert not re.findall("(?i)podman|docker|containerd|nomad|kubernetes|--(?:ip|opt|network)", text)


@pytest.mark.parametrize(
    ("entries", "wanted", "chosen"),
    [
        ([f"{MAC} 10.1.0.21 fd00::21"], Wanted(), (MAC, ["10.1.0.21", "fd00::21"])),
        ([f"{MAC} 10.1.0.21"], Wanted(mac=MAC, ips=["10.1.0.21"]), (MAC, ["10.1.0.21"])),
        (["unknown", f"{MAC} 10.1.0.21"], Wanted(), (MAC, ["10.1.0.21"])),
        ([MAC], Wanted(ips=["10.1.0.9"]), (MAC, ["10.1.0.9"])),
        (["unknown"], Wanted(mac=MAC, ips=["10.1.0.9"]), (MAC, ["10.1.0.9"])),
        ([], Wanted(), ("", [])),
    ],
)
def test_addresses(entries: list[str], wanted: Wanted, chosen: tuple[str, list[str]]) -> None:
    mac, ips = choose_addresses(entries, wanted)
    assert (mac, [*ips]) == chosen


@pytest.mark.parametrize(
    ("entries", "wanted", "says", "about"),
    [
        (["dynamic"], Wanted(), "the port has dynamic addresses", ""),
        ([f"{MAC} dynamic"], Wanted(), "the port has dynamic addresses", ""),
        ([f"{MAC} 10.1.0.21"], Wanted(mac="02:00:00:00:01:99"), f"the port has {MAC}, not 02:00:00:00:01:99", "mac"),
        ([f"{MAC} 10.1.0.21"], Wanted(ips=["10.1.0.99"]), "the port has 10.1.0.21, not 10.1.0.99", "ip"),
    ],
)
def test_refused_addresses(entries: list[str], wanted: Wanted, says: str, about: str) -> None:
    with pytest.raises(Problem, match=says) as refused:
        choose_addresses(entries, wanted)
    assert refused.value.about == about


@pytest.mark.parametrize(
    ("ip", "wanted", "routers", "found"),
    [
        ("10.1.0.21", Wanted(), ["10.1.0.1/24", "fd00::1/64"], ("10.1.0.21/24", "10.1.0.1")),
        ("fd00::21", Wanted(), ["10.1.0.1/24", "fd00::1/64"], ("fd00::21/64", "fd00::1")),
        ("10.1.0.21", Wanted(internal=True), ["10.1.0.1/24", "10.1.0.2/24"], ("10.1.0.21/24", None)),
        ("10.1.0.21", Wanted(subnets=[("10.1.0.0/16", "10.1.0.9")]), ["10.1.0.1/24"], ("10.1.0.21/16", "10.1.0.9")),
        ("10.1.0.21", Wanted(subnets=[("10.1.0.0/16", None)], internal=True), [], ("10.1.0.21/16", None)),
        ("10.1.0.21", Wanted(subnets=networks_of(["fd00::9/64", "10.1.0.9/16"])), [], ("10.1.0.21/16", "10.1.0.9")),
    ],
)
def test_gateway(ip: str, wanted: Wanted, routers: list[str], found: tuple[str, str | None]) -> None:
    answer = with_gateway(ip, wanted, Port(routers=[ipaddress.ip_interface(router) for router in routers]))
    assert (answer["ipnet"], answer["gateway"]) == found


@pytest.mark.parametrize(
    ("routers", "says"),
    [(["10.2.0.1/24"], "no router is"), (["10.1.0.1/24", "10.1.0.2/24"], "the routers 10.1.0.1, 10.1.0.2 are")],
)
def test_refused_gateway(routers: list[str], says: str) -> None:
    with pytest.raises(Problem, match=f"{says} in the network of 10.1.0.21") as refused:
        with_gateway("10.1.0.21", Wanted(), Port(routers=[ipaddress.ip_interface(router) for router in routers]))
    assert refused.value.about == "gateway"


@pytest.mark.parametrize("gateways", [["10.1.0.1"], ["10.1.0.300/24"], ["10.1.0.1/24", "router"], [""], [7]])
def test_refused_setting(gateways: list[Any]) -> None:
    with pytest.raises(Problem, match="must be an address with its prefix length"):
        networks_of(gateways)


def test_recorded_settings() -> None:
    """They take precedence over the routers, and those of the platform over both."""
    ids = {marks.ADDRESSES: f"{MAC} 10.1.0.21/16 fd00::21/64", marks.GATEWAYS: "10.1.0.9", marks.MTU: "1342"}
    port = recorded(
        {**ids, marks.DNS: "10.1.0.9 fd00::9", marks.DOMAIN: "shop.internal"},
        Port(routers=[ipaddress.ip_interface("fd00::1/64")]),
    )
    assert (port.mtu, port.dns, port.domains) == ("1342", ["10.1.0.9", "fd00::9"], ["shop.internal"])
    assert with_gateway("10.1.0.21", Wanted(), port) == {"ipnet": "10.1.0.21/16", "gateway": "10.1.0.9"}
    assert with_gateway("fd00::21", Wanted(), port) == {"ipnet": "fd00::21/64", "gateway": None}
    assert with_gateway("10.1.0.21", Wanted(subnets=[("10.1.0.0/24", "10.1.0.2")]), port) == {
        "ipnet": "10.1.0.21/24",
        "gateway": "10.1.0.2",
    }


@pytest.mark.parametrize("key", [marks.ADDRESSES, marks.GATEWAYS, marks.MTU, marks.DNS, marks.DOMAIN])
def test_refused_record(key: str) -> None:
    with pytest.raises(ValueError, match="a;b"):
        recorded({key: "a;b a;b"}, Port())
