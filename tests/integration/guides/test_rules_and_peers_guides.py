# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The networks in the firewall and peering guides carry the packets that the pages promise, and no others."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support import sandboxes
from ansible_collections.northbound.ovn.tests.support.guides.network_guides import INTERNET, check, networks_of, rule
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_gateways
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites

pytestmark = pytest.mark.slow


@pytest.fixture(params=list(suites()))
def site(request: pytest.FixtureRequest, directory: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Networks]:
    started = Site(directory, request.param)
    sandboxes.install(request.param, monkeypatch)
    add_gateways(started.sb, "gw1")
    yield Networks(started.nb, started.sb)
    started.stop()


def test_security_groups(site: Networks) -> None:
    site.apply({**networks_of("docs/guides/firewall-rules.md")["wiki"], "wait": "sb"})
    check(
        site,
        rule("allow", "wiki-web", "wiki-db", 5432),
        rule("deny", "wiki-web", "wiki-db", 22),
        rule("deny", "wiki-db", "wiki-web", 443),  # the client has no egress rule
    )


def test_refusals(site: Networks) -> None:
    site.apply({**networks_of("docs/guides/firewall-rules.md")["ci"], "wait": "sb"})
    result = check(
        site,
        rule("deny", "job-1", "db", 5432),
        rule("deny", "job-1", {"floating_ips": ["db"]}, 5432),
        rule("deny", "job-1", {"addresses": ["192.168.1.10"]}, 22),
        rule("deny", "db", "job-1", 22),
        rule("allow", "job-1", "mirror", 443),
        rule("allow", "job-1", INTERNET, 443),
    )
    assert [answer["verdict"] for answer in result["checks"][:4]] == ["rejected"] * 4


def test_peers(site: Networks) -> None:
    networks = networks_of("docs/guides/add-a-second-team.md")
    site.apply(networks["crm"], warns="waits for store")
    site.apply({**networks["store"], "wait": "sb"})
    check(
        site,
        rule("allow", "front-1", "pg-1", 5432),
        rule("allow", "front-1", {"load_balancers": ["sql"]}),
        rule("deny", "front-1", "backup", 5432),
        rule("deny", "backup", INTERNET, 443),
    )
