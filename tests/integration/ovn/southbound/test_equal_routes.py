# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Routes that ovn-northd would write twice: the real one judges each prediction."""

from __future__ import annotations

import shlex
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.equal_routes import stored_equal_routes
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.steps import Bench

ROUTER = (
    "lr-add edge -- lrp-add edge up 02:00:00:00:00:01 192.0.2.1/24 -- lrp-set-gateway-chassis up gw1 -- lrp-add edge "
    "in 02:00:00:00:00:03 10.0.0.1/24 -- ls-add ext -- lsp-add ext e1 -- lsp-set-type e1 router -- lsp-set-options "
    "e1 router-port=up -- lsp-set-addresses e1 router -- ls-add lan -- lsp-add lan l1 -- lsp-set-type l1 router -- "
    "lsp-set-options l1 router-port=in -- lsp-set-addresses l1 router"
)
TENANT = (  # another router in the external network
    "lr-add tenant -- lrp-add tenant t 02:00:00:00:00:05 192.0.2.5/24 -- lrp-set-gateway-chassis t gw1 -- lr-nat-add "
    "tenant snat 192.0.2.5 10.5.0.0/24 -- lsp-add ext e2 -- lsp-set-type e2 router -- lsp-set-options e2 "
    "router-port=t -- lsp-set-addresses e2 router"
)
SNAT, FLOATING = "lr-nat-add edge snat {} 10.0.0.0/24", "lr-nat-add edge dnat_and_snat 192.0.2.9 10.0.0.5"
BALANCER = "lb-add lb1 {}:80 10.0.0.5:80 -- lr-lb-add edge lb1"
ROUTE, SYMMETRIC = (
    "lr-route-add edge 10.9.0.0/16 192.0.2.2",
    "--ecmp-symmetric-reply lr-route-add edge 10.{}.0.0/16 192.0.2.2",
)
# what a router announces, and its other rows
CASES = [
    ("connected-as-host,nat", SNAT.format("192.0.2.1")),
    ("connected-as-host,nat", SNAT.format("192.0.2.9")),
    ("connected-as-host,nat", FLOATING),
    ("connected-as-host,nat", TENANT),
    ("connected-as-host,nat", ""),
    ("connected-as-host", SNAT.format("192.0.2.1")),
    ("connected-as-host", FLOATING),
    ("connected-as-host", BALANCER.format("192.0.2.1")),
    ("connected-as-host", BALANCER.format("192.0.2.8")),
    ("connected-as-host,lb", BALANCER.format("192.0.2.8")),
    (
        "connected-as-host",
        "lsp-add lan vm -- lsp-set-addresses vm '02:00:00:00:01:01 10.0.0.5' '02:00:00:00:01:02 10.0.0.5'",
    ),
    ("connected-as-host", "lsp-add lan vm -- lsp-set-addresses vm '02:00:00:00:01:01 10.0.0.5'"),
    ("connected-as-host", "set Logical_Router_Port in networks='10.0.0.1/24 10.0.0.1/25'"),
    ("connected", "lsp-add lan vm -- lsp-set-addresses vm '02:00:00:00:01:01 10.0.0.5 10.0.0.5'"),
    ("connected", "set Logical_Router_Port in networks='10.0.0.1/24 10.0.0.2/24'"),
    ("connected,static", "lr-route-add edge 192.0.2.0/24 192.0.2.2"),
    ("connected,static", ROUTE),
    ("static", f"{ROUTE} -- --ecmp lr-route-add edge 10.9.0.0/16 192.0.2.3"),
    ("static", f"{ROUTE} -- --policy=src-ip lr-route-add edge 10.9.0.0/16 192.0.2.2"),
    ("nat", f"{SNAT.format('192.0.2.8')} -- lr-nat-add edge dnat 192.0.2.8 10.0.0.5"),
    ("nat,lb", f"{SNAT.format('192.0.2.8')} -- {BALANCER.format('192.0.2.8')}"),
    ("", f"{SYMMETRIC.format(1)} -- {SYMMETRIC.format(2)}"),
    ("", SYMMETRIC.format(1)),
]


@pytest.mark.slow
@pytest.mark.also_on_sid
@pytest.mark.parametrize("release", [release for release in suites() if release >= "25.03"])
def test_predictions(directory: Path, release: str) -> None:
    site = Site(directory, release)
    client = site.nb.client()
    stopped = 0

    def settled(attempts: int = 5) -> bool:
        """Whether ovn-northd can write its changes. If it cannot, it tries again and again."""
        failures = site.northd.output.read_text().count("OVNSB commit failed")
        site.nb.ctl("set", "NB_Global", ".", f"nb_cfg={site.nb.row('NB_Global')['nb_cfg'] + 1}")
        number = site.nb.row("NB_Global")["nb_cfg"]

        def written() -> bool:
            return bool(site.sb.row("SB_Global")["nb_cfg"] == number)

        wait_for(
            lambda: written() or site.northd.output.read_text().count("OVNSB commit failed") > failures + attempts,
            "ovn-northd has written the Southbound",
        )
        return written()

    try:
        site.nb.ctl("set", "NB_Global", ".", "options:ecmp_nexthop_monitor_enable=true")
        for modes, rows in CASES:
            site.nb.ctl(*shlex.split(f"{ROUTER}{' -- ' if rows else ''}{rows}"))
            site.nb.ctl(
                "set",
                "Logical_Router",
                "edge",
                "options:dynamic-routing=true",
                f'options:dynamic-routing-redistribute="{modes}"',
            )
            predicted = stored_equal_routes(client)
            assert settled() != bool(predicted), (modes, rows, predicted)
            stopped += bool(predicted)
            site.nb.transact(
                *(
                    {"op": "delete", "table": table, "where": []}
                    for table in ("Logical_Router", "Logical_Switch", "Load_Balancer")
                )
            )
            assert settled(attempts=10**6), "it can fail more often before it reads that the rows are gone"
        assert (2 if release < "26.09" else 0) < stopped < len(CASES) - 5
    finally:
        client.close()
        site.stop()


@pytest.mark.also_on_sid
def test_refused_and_stored(bench: Bench) -> None:
    """Whichever row comes second is refused. One that is stored is a warning, and can be corrected."""
    if "Network_Function" in bench.db.schema["tables"]:
        host = "02:00:00:00:01:01 10.0.0.5", "02:00:00:00:01:02 10.0.0.5"
        options = {"dynamic-routing": "true", "dynamic-routing-redistribute": "connected-as-host"}
        bench.db.ctl(*shlex.split(f"{ROUTER} -- lsp-add lan vm"))
        bench.module("logical_router", {"name": "edge", "options": options})
        if bench.has("26.09"):  # its ovn-northd writes the address once
            assert bench.module("logical_switch_port", {"name": "vm", "addresses": list(host)})["changed"]
            return
        bench.refused(
            "logical_switch_port",
            {"name": "vm", "addresses": list(host)},
            "dynamic-routing-redistribute",
            "10.0.0.5 twice",
            code="conflict",
        )
        document = {"logical_switches": [{"name": "lan", "ports": [{"name": "vm", "addresses": list(host)}]}]}
        bench.refused("topology", {"document": document}, "10.0.0.5 twice")
        bench.db.ctl("lsp-set-addresses", "vm", *host)  # by somebody else
        unchanged = bench.module("logical_router", {"name": "edge", "options": options}, warnings=True)
        assert not unchanged["changed"]
        assert "10.0.0.5 twice" in str(unchanged["warnings"])
        assert bench.module("logical_router_port", {"name": "up", "options": {"gateway_mtu": "1400"}}, warnings=True)[
            "changed"
        ]
        bench.module("logical_router", {"name": "edge", "options": {"dynamic-routing": "false"}}, warnings=True)
        bench.refused("logical_router", {"name": "edge", "options": options}, "10.0.0.5 twice")
