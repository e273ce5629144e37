# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A network with all defaults of the module network keeps working for longer than each of its timers.

The timers are MAC binding aging, the IPv4 lease, router advertisements and health checks. OVN's DHCPv6 leases do not
expire.
"""

from __future__ import annotations

import time
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.traffic.two_gateways import (
    SHOP,
    STANDBY,
    Traffic,
    apply,
    backend_statuses,
    started_guests,
    two_gateways,
)

# In 25.03.0, a standby gateway refreshes MAC bindings.
RELEASES = pytest.mark.parametrize("release", [release for release in suites() if release >= "25.03"])
AGING = "mac_binding_age_threshold"
ROUND = 0.2  # seconds between two requests to an address
SPEED = 60  # of the shortened timers: an hour passes in a minute


class Period(NamedTuple):
    """A time in which the client sends requests, or is quiet."""

    seconds: int
    has_requests: bool


# An unused MAC binding can live for three times the threshold. So it expires in the first pause, and is only stale
# after the second.
PERIODS = (Period(1800, True), Period(1000, False), Period(120, True), Period(330, False), Period(630, True))


class Timer(NamedTuple):
    """A key of a map in the Northbound, with the value in seconds that OVN uses."""

    table: str
    uuid: str
    column: str
    key: str
    seconds: int


def timers_of(nb: Ovsdb) -> list[Timer]:
    """Return the timers that run in a network."""
    timers = []
    for row in nb.rows("Logical_Router"):
        if threshold := int(dict(row["options"][1]).get(AGING, 0)):
            timers.append(Timer("Logical_Router", row["_uuid"][1], "options", AGING, threshold))
    for row in nb.rows("DHCP_Options"):
        if lease := dict(row["options"][1]).get("lease_time"):
            timers.append(Timer("DHCP_Options", row["_uuid"][1], "options", "lease_time", int(lease)))
    for row in nb.rows("Logical_Router_Port"):
        settings = dict(row["ipv6_ra_configs"][1])
        if settings.get("send_periodic") == "true":
            timers.append(
                Timer(
                    "Logical_Router_Port",
                    row["_uuid"][1],
                    "ipv6_ra_configs",
                    "max_interval",
                    int(settings.get("max_interval", 600)),
                )
            )
    for row in nb.rows("Load_Balancer_Health_Check"):
        timers.append(
            Timer(
                "Load_Balancer_Health_Check",
                row["_uuid"][1],
                "options",
                "interval",
                int(dict(row["options"][1]).get("interval", 5)),
            )
        )
    return timers


def shorten_timers(nb: Ovsdb) -> None:
    """Divide the timers of a network by `SPEED`, and add none."""
    for timer in timers_of(nb):
        nb.ctl("set", timer.table, timer.uuid, f"{timer.column}:{timer.key}={max(timer.seconds // SPEED, 1)}")
        # the guests of a busy machine answer late, and must not go offline
        if timer.table == "Load_Balancer_Health_Check":
            nb.ctl("set", timer.table, timer.uuid, "options:failure_count=1000")


class Signs(NamedTuple):
    """What a guest has received so far."""

    advertisements: int
    health_checks: int


def run_period(site: Site, traffic: Traffic, addresses: list[str], seconds: float) -> None:
    """Send requests to the addresses for some time.

    Then check that each timer which is shorter than this time has done its work.
    """
    before = {guest: Signs(guest.advertisements, guest.health_checks) for guest in traffic.guests.values()}
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        traffic.request(addresses)
        traffic.run_for(ROUND)
        traffic.run_until(
            lambda: traffic.impostors or not traffic.outside.unanswered,
            f"request {traffic.outside.requests} and all before it are answered",
        )
        assert not traffic.impostors, "these chassis have sent a frame with the MAC address of the router"
    timers = {timer.key: timer.seconds for timer in timers_of(site.nb)}
    traffic.run_until(
        lambda: all(guest.health_checks > old.health_checks for guest, old in before.items()),
        "health checks keep coming",
    )
    if seconds > timers["max_interval"]:
        traffic.run_until(
            lambda: all(guest.advertisements > old.advertisements for guest, old in before.items()),
            "router advertisements keep coming",
        )
    if not addresses and AGING in timers and seconds > 3 * timers[AGING]:
        traffic.run_until(
            lambda: not site.sb.rows("MAC_Binding", ["logical_port", "==", "shop-to-uplink"]),
            "the MAC bindings of the next hops expire",
        )
    assert backend_statuses(site) == {"online"}


def public_addresses(network: dict[str, Any]) -> list[str]:
    """Return the floating IPs and the addresses of the load balancer."""
    addresses = [*network["workloads"]["web-1"]["floating_ips"], *network["load_balancers"]["website"]["addresses"]]
    assert [":" in address for address in addresses] == [False, True, False, True]
    return addresses


def outlast_timers(directory: Path, release: str, is_shortened: bool) -> None:
    """Run all periods."""
    speed = SPEED if is_shortened else 1
    with two_gateways(directory, release) as (site, lines):
        network = apply(site, SHOP)
        assert sum(period.seconds for period in PERIODS) > max(timer.seconds for timer in timers_of(site.nb))
        if is_shortened:
            shorten_timers(site.nb)
        with started_guests(site, lines, network["workloads"]) as traffic:
            traffic.run_until(lambda: backend_statuses(site) == {"online"}, "the backends are online")
            for period in PERIODS:
                before = traffic.outside.requests
                run_period(
                    site, traffic, public_addresses(network) if period.has_requests else [], period.seconds / speed
                )
                print(
                    f"{release}: {period.seconds / speed:.0f} s with {traffic.outside.requests - before} requests, "
                    "none lost"
                )
                if not period.has_requests:  # the ARP cache of the physical router has a timer too
                    traffic.outside.forget()
            guests = traffic.guests.values()
            traffic.run_until(
                lambda: all(guest.leases >= 3 for guest in guests), "each guest has renewed its lease twice"
            )
            assert all(guest.connections for guest in guests), "the load balancer uses each backend"
            traffic.drain()
            assert not traffic.impostors


@pytest.mark.real_timers
@RELEASES
def test_real_timers(directory: Path, release: str) -> None:
    outlast_timers(directory, release, is_shortened=False)


@pytest.mark.slow
@RELEASES
def test_shortened_timers(directory: Path, release: str) -> None:
    outlast_timers(directory, release, is_shortened=True)


@pytest.mark.slow
def test_aging_lets_the_standby_gateway_of_25_03_send_as_the_router(directory: Path) -> None:
    """The reason why the module sets no aging there, and the proof that the other tests can see this frame."""
    with two_gateways(directory, "25.03") as (site, lines):
        network = apply(site, {**SHOP, "document": {"logical_routers": [{"name": "shop", "options": {AGING: "300"}}]}})
        shorten_timers(site.nb)
        with started_guests(site, lines, network["workloads"]) as traffic:
            for dummy in range(1000):  # each refresh is a race between the chassis
                traffic.request(network["workloads"]["web-1"]["floating_ips"])
                traffic.run_for(ROUND)
                if STANDBY in traffic.impostors:
                    break
            assert STANDBY in traffic.impostors
