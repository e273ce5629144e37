# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The default range of connection tracking zones: ovn-controller obeys it, and no port loses its zone to it."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.ct_zone_range import DEFAULT_RANGE
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program_of, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module


@pytest.fixture
def site(directory: Path, release: str, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    """A site with the chassis h1 and the port web-1. The module finds ovn-controller of the same release."""
    suite = suites()[release]
    monkeypatch.setenv("PATH", str(Path(program_of(suite, "ovn-controller")).parent), prepend=":")
    site = Site(directory, release)
    site.add("h1", suite)
    site.nb.ctl("ls-add", "web", "--", "lsp-add", "web", "web-1")
    yield site
    site.stop()


def zones(site: Site) -> dict[str, int]:
    keys = site.chassis["h1"].ovs.row("Bridge", ["name", "==", "br-int"])["external_ids"][1]
    return {key.removeprefix("ct-zone-"): int(value) for key, value in keys if key.startswith("ct-zone-")}


def configure(site: Site, check: bool = False, **options: Any) -> Any:
    """Run the module as the role does, and return the range that the chassis has afterwards."""
    args = {"db": site.chassis["h1"].ovs.unix, "default_ct_zone_range": DEFAULT_RANGE, **options}
    return run_module("chassis", args, check=check)["row"]["external_ids"].get("ct-zone-range")


def plug(site: Site) -> None:
    site.plug("h1", "web-1")
    wait_for(lambda: {"web-1", "web_dnat", "web_snat"} <= zones(site).keys(), "the port and its switch have zones")


@pytest.mark.also_on_sid
@pytest.mark.parametrize("release", [release for release in suites() if release >= "25.03"])
def test_new_chassis(site: Site) -> None:
    assert configure(site, external_ids={"ct-zone-range": None}) is None
    assert configure(site, check=True) == DEFAULT_RANGE
    assert configure(site) == DEFAULT_RANGE
    plug(site)
    assert sorted(zones(site).values()) == [10000, 10001, 10002]

    assert configure(site, external_ids={"ct-zone-range": "500-600"}) == "500-600"
    wait_for(lambda: sorted(zones(site).values()) == [500, 501, 502], "ovn-controller has replaced the zones")
    assert configure(site) == "500-600"


@pytest.mark.also_on_sid
@pytest.mark.parametrize("release", [release for release in suites() if release >= "25.03"])
def test_chassis_with_ports_keeps_its_zones(site: Site) -> None:
    plug(site)
    assert sorted(zones(site).values()) == [1, 2, 3]
    assert configure(site) is None


@pytest.mark.parametrize("release", ["23.03"])
def test_release_without_the_key(site: Site) -> None:
    """The key would take effect with the next upgrade, and replace the zones of all ports."""
    assert configure(site) is None
    refused = run_module(
        "chassis", {"db": site.chassis["h1"].ovs.unix, "default_ct_zone_range": "9-1"}, fails="invalid_value"
    )
    assert refused["msg"].startswith("default_ct_zone_range:")
