# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Northbound that Neutron and Incus share, as they wrote it: own networks beside theirs, packets, names in pictures
and inventories.
"""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.filter.diagram import diagram
from ansible_collections.northbound.ovn.tests.integration.task.test_inventory import inventory
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install
from ansible_collections.northbound.ovn.tests.support.stored_rows import restore

# Ports of Neutron. Another port with the name web-1 is reserved, and no server uses it.
WEB_1, WEB_2, RESERVED = (
    "fb47dcc5-cc0c-48aa-aa6c-c3baab4a5855",
    "517eb7a9-334d-4176-a770-f1b3ef098ded",
    "89ad61ed-1695-4a28-a1e5-770ed663ad08",
)
DB_1, DNS_1, VLAN_1 = (
    "c2713a34-8203-4888-8d4f-6f54b7f476e3",
    "dd66ba7b-efe8-4601-a37c-335fb84bb63e",
    "518101f2-66fb-45f2-ba23-8c3a656c5491",
)
WEB = "neutron-b71feb9f-e329-446e-910f-93042bf69bcf"
PROVIDER = "provnet-8bee3e7b-1364-4038-ae23-649e5691b2b1"  # the port to the physical network
OUTSIDE = {"source": "172.24.4.9", "source_mac": "02:00:00:00:00:09"}


@pytest.fixture(name="site", scope="module", params=suites())
def _site(request: pytest.FixtureRequest) -> Iterator[Site]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    site = Site(directory, request.param)
    restore(site.nb, ROOT / "tests/support/northbounds/neutron-and-incus.json")
    site.settle()
    yield site
    site.stop()
    shutil.rmtree(directory)


def test_own_networks_beside_theirs(site: Site) -> None:
    """A document with an owner can add a port to a switch of Neutron, but not change the switch.

    Without the owner's rows, all is as before.
    """
    own = {"remotes": site.nb.remotes, "owner": "shop", "prune": True}
    before = site.nb.canonical()
    document = {
        "logical_switches": [
            {"name": "shop", "ports": [{"name": "shop-1", "addresses": ["02:00:00:00:00:01 10.9.0.11"]}]},
            {"name": WEB, "ports": [{"name": "probe", "addresses": ["02:00:00:00:00:02 10.0.0.250"]}]},
        ],
        "port_groups": [
            {
                "name": "shop",
                "ports": ["shop-1", WEB_1],
                "acls": [
                    {"direction": "to-lport", "priority": 900, "match": "outport == @shop && tcp", "action": "drop"}
                ],
            }
        ],
    }
    assert run_module("topology", {**own, "document": document})["changed"]
    assert not run_module("topology", {**own, "document": document})["changed"]
    refused = {"logical_switches": [{"name": WEB, "other_config": {"mcast_snoop": True}}]}
    assert " of Neutron;" in run_module("topology", {**own, "document": refused}, fails="invalid_value")["msg"]
    assert run_module("topology", {**own, "document": {}})["changed"]
    assert site.nb.canonical() == before


def _expect(what: str, sender: str, to: str, *ports: int, **more: Any) -> Result:
    if ports:
        more |= {"protocol": "tcp", "destination_ports": list(ports)}
    return {"expect": what, "from": {"ports": [sender]}, "to": {"addresses" if "." in to else "ports": [to]}, **more}


@pytest.mark.slow
def test_reachability(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """Security groups, remote groups, SNAT, floating IPs and forwarded ports."""
    expectations = [
        _expect("allow", WEB_1, DB_1, 5432),
        _expect("deny", WEB_1, DB_1, 22),
        _expect("deny", VLAN_1, DB_1, 22),
        _expect("allow", DB_1, WEB_1, 80),
        _expect("allow", DB_1, WEB_2),
        _expect("deny", DB_1, WEB_1, 443),
        _expect("allow", WEB_2, "198.51.100.9", 443),
        _expect("allow", PROVIDER, "172.24.4.181", 80, **OUTSIDE),  # the floating IP of web-1
        _expect("deny", PROVIDER, "172.24.4.181", 22, **OUTSIDE),
        # forwarded to port 5432 of db-1, which only admits the group of web-1
        _expect("deny", PROVIDER, "172.24.4.147", 15432, **OUTSIDE),
        {"expect": "deny", "from": {"ports": [DNS_1]}, "to": {"ports": [DB_1]}, "packets": "any"},
    ]
    install(site.release, monkeypatch)
    given = {
        "remotes": site.sb.remotes,
        "nb_remotes": site.nb.remotes,
        "executable": ovn_trace(site.release),
        "expectations": expectations,
    }
    result = run_module("reachability", given, fails=None)
    assert [failure["summary"] for failure in result["failures"]] == []


def test_diagram(site: Site) -> None:
    """Networks, routers and ports have the names of Neutron, and gateways those of their chassis."""
    document = run_module("topology_info", {"remotes": site.nb.remotes})["document"]
    picture = diagram(document, labels="neutron")
    for label in (
        '"edge<br>',
        '"vlan100<br>balances ',
        '"web-1<br>10.0.0.11<br>',
        '"172.24.4.193/24, gateway gw1"',
        '"192.0.2.100/24, gateway hv1"',
    ):
        assert label in picture


@pytest.mark.slow
def test_inventory(site: Site, directory: Path) -> None:
    """Hosts have the names of Neutron's ports, except where two ports have the same name."""
    given = {
        "plugin": "northbound.ovn.workloads",
        "remotes": site.nb.remotes,
        "hostname": "neutron:port_name",
        "keyed_groups": [{"key": "ovn_port.switch_external_ids['neutron:network_name']", "prefix": "network"}],
    }
    found = inventory(directory, given, warns="'web-1' is also the name of another row")
    groups = {name: sorted(group["hosts"]) for name, group in found.items() if name.startswith("network_")}
    assert groups == {
        "network_db": ["db-1", "dns-1", "open-1", "sub-200"],
        "network_vlan100": ["vlan-1"],
        "network_web": [RESERVED, "default-1", WEB_1, "trunk-parent", "unbound", "web-2"],
    }
