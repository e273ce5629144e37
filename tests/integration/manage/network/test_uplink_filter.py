# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The uplink of a network passes only sources that its routes explain: for all packets by a proof, and for some with
real ones.
"""

from __future__ import annotations

import os
import random
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import (
    DUAL_UPLINK,
    UPLINK,
    Networks,
    add_gateways,
    team,
)
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

Row = dict[str, Any]


@pytest.fixture(name="site", params=suites())
def _site(request: pytest.FixtureRequest, directory: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    install(request.param, monkeypatch)
    site = Site(directory, request.param)
    add_gateways(site.sb, "gw1")
    yield site
    site.stop()


def create(site: Site, options: Row) -> None:
    databases = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes}
    run_module(
        "network",
        {**options, **databases, "wait": "sb", "accept_warnings": ["raw_route_open"]},
        warnings=True,
    )


def verdicts(site: Site, expectations: list[Row], **options: Any) -> list[str]:
    task = {
        "remotes": site.sb.remotes,
        "nb_remotes": site.nb.remotes,
        "expectations": expectations,
        **options,
    }
    result = run_module("reachability", task, fails=None, warnings=True)
    assert "checks" in result, result["msg"]
    return [check["verdict"] for check in result["checks"]]


def among(cidrs: list[str]) -> str:
    """Return the match for sources in some subnets."""
    return " || ".join(f"ip{6 if ':' in cidr else 4}.src == {cidr}" for cidr in cidrs)


def random_network(chance: random.Random) -> tuple[Row, dict[str, list[str]], list[str]]:
    """Return a network whose workloads may use any address, the subnets behind each workload's router port, and those
    behind a peer.
    """
    subnets, workloads, routes, behind = {}, {}, [], {}
    for number in range(1, chance.randint(2, 3) + 1):
        cidrs = [f"10.{number}.0.0/24", *chance.choice([[], [f"fd00:{number}::/64"]])]
        subnets[f"s{number}"] = {"cidr": cidrs, "outside": chance.choice(["nat", "routed", "none"])}
        workloads[f"vm{number}"] = {
            "subnet": f"s{number}",
            "address": f"10.{number}.0.9",
            "port_security": False,
            "floating_ip": number == 1,
            "groups": [],
        }
        further = chance.sample(
            [f"172.{16 + number}.0.0/16", f"100.64.{number}.128/25", f"203.0.113.{number}/32"], chance.randint(0, 2)
        )
        routes += [{"ip_prefix": prefix, "nexthop": f"10.{number}.0.9"} for prefix in further]
        behind[f"vm{number}"] = [*cidrs, *further]
    link = {"name": "lab-to-peer", "mac": "02:00:00:00:aa:01", "networks": ["100.127.0.1/30"]}
    routes.append({"ip_prefix": "10.7.0.0/16", "nexthop": "100.127.0.2"})
    document = {"logical_routers": [{"name": "lab", "ports": [link], "static_routes": routes}]}
    return (
        {"name": "lab", "uplink": DUAL_UPLINK, "subnets": subnets, "workloads": workloads, "document": document},
        behind,
        ["100.127.0.0/30", "10.7.0.0/16"],
    )


@pytest.mark.generated
@pytest.mark.parametrize("seed", range(int(os.environ.get("NETWORK_SEEDS", "1"))))
@pytest.mark.slow
def test_proof_for_random_networks(site: Site, seed: int) -> None:
    """ACLs of the test drop all packets with a true source. Then nothing may pass the uplink, in either direction."""
    network, behind, of_peer = random_network(random.Random(seed))
    create(site, network)
    for name, cidrs in behind.items():
        site.nb.ctl(
            "acl-add",
            f"lab-{network['workloads'][name]['subnet']}",
            "from-lport",
            "5000",
            f'inport == "{name}" && ({among(cidrs)})',
            "drop",
        )
    inside = [*of_peer, *(cidr for cidrs in behind.values() for cidr in cidrs)]
    site.nb.ctl("acl-add", "public", "from-lport", "5001", f'inport == "public-localnet" && ({among(inside)})', "allow")
    site.nb.ctl("acl-add", "public", "from-lport", "5000", 'inport == "public-localnet" && ip', "drop")
    site.nb.ctl(
        "--wait=sb",
        "lsp-add",
        "public",
        "router",
        "--",
        "lsp-set-addresses",
        "router",
        "02:00:00:00:99:01 192.0.2.254 2001:db8::1",
    )
    outward = {"from": {"ports": [*behind]}, "to": {"ports": ["public-localnet", "router"]}}
    inward = {"from": {"ports": ["public-localnet"]}, "to": {"ports": [*behind]}}
    expectations = [{**ends, "packets": "any", "expect": "deny"} for ends in (outward, inward)]
    assert verdicts(site, expectations) == ["proven", "proven"]
    site.nb.ctl("--wait=sb", "lr-policy-del", "lab", "1000")
    assert "proven" not in verdicts(site, expectations)


@pytest.mark.slow
def test_real_packets(site: Site) -> None:
    route = {"ip_prefix": "172.16.0.0/16", "nexthop": "10.1.0.9"}
    workloads = {
        "vpn": {"address": "10.1.0.9", "port_security": False},
        "www": {"floating_ip": "192.0.2.50", "groups": []},
    }
    create(
        site,
        team("lab", workloads=workloads, document={"logical_routers": [{"name": "lab", "static_routes": [route]}]}),
    )
    outward = {"from": {"ports": ["vpn"]}, "to": {"addresses": ["198.51.100.7"]}, "expect": "deny"}
    inward = {
        "from": {"ports": ["public-localnet"]},
        "source_mac": "02:00:00:00:99:01",
        "to": {"addresses": ["192.0.2.50"]},
        "expect": "deny",
    }
    packets = [{**outward, "source": source} for source in ("10.1.0.9", "172.16.0.5", "172.20.0.5")]
    packets += [{**inward, "source": source} for source in ("172.20.0.5", "172.16.0.5", "10.1.0.77")]
    assert [verdict == "dropped" for verdict in verdicts(site, packets, answer_by="packets")] == [
        False,
        False,
        True,
        False,
        True,
        True,
    ]


def test_routes_that_decide(nb: Ovsdb, sb: Ovsdb) -> None:
    add_gateways(sb, "gw1")
    site = Networks(nb, sb)

    def filters(*routes: Row) -> tuple[str, list[str]]:
        options = team(
            "lab", uplink=UPLINK, document={"logical_routers": [{"name": "lab", "static_routes": [*routes]}]}
        )
        (router,) = run_module("network", {**site.remotes, **options}, check=True, warnings=True)["document"][
            "logical_routers"
        ]
        matches = [policy["match"] for policy in router["policies"] if "lab-to-uplink" in policy["match"]]
        return matches[0].removeprefix('inport == "lab-to-uplink" && ip4.src == '), [
            match.rpartition(" && ")[2] for match in matches[1:]
        ]

    def via(prefix: str, next_hop: str = "10.1.0.9", **more: str) -> Row:
        return {"ip_prefix": prefix, "nexthop": next_hop, **more}

    plain = ("10.1.0.0/24", ["ip4.src != 10.1.0.0/24"])
    assert filters() == plain
    assert (
        filters(via("172.16.0.0/16", "192.0.2.1"), via("10.0.0.0/8", "discard"), via("172.17.0.0/16", policy="src-ip"))
        == plain
    )
    assert filters(via("0.0.0.0/1"), via("128.0.0.0/1")) == ("10.1.0.0/24", []), "a VPN for the whole internet"
    assert filters(via("192.0.0.0/22"))[0] == "{10.1.0.0/24, 192.0.0.0/23, 192.0.3.0/24}", (
        "the uplink has a longer prefix"
    )
    site.apply(team("lab"))
    nb.ctl("lr-route-add", "lab", "172.16.0.0/16", "10.1.0.9")
    assert filters()[0] == "{10.1.0.0/24, 172.16.0.0/16}", "a route of somebody else"
