# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module path_info on rows in the shape that Neutron and Incus write.

The scenario neutron tests the same with both programs.
"""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl, ovn_trace

pytestmark = pytest.mark.slow
PORTS = {"web": ("10.1.0.11", "fd00::11"), "db": ("10.1.0.12", "fd00::12"), "bare": ("10.1.0.13", "fd00::13")}
RULES = """
lr-add edge
lrp-add edge edge-net 02:00:00:00:00:01 10.1.0.1/24
lsp-add net net-edge
lsp-set-type net-edge router
lsp-set-addresses net-edge router
lsp-set-options net-edge router-port=edge-net
pg-add neutron_pg_drop web db bare
acl-add neutron_pg_drop from-lport 1001 "inport == @neutron_pg_drop && ip" drop
acl-add neutron_pg_drop to-lport 1001 "outport == @neutron_pg_drop && ip" drop
pg-add pg_web web db
acl-add pg_web from-lport 1002 "inport == @pg_web && (icmp || tcp)" allow-related
pg-add incus_net1 c1 c2
acl-add incus_net1 to-lport 111 "inport == \\"c1\\"" reject
acl-add incus_net1 to-lport 100 "outport == \\"c2\\"" reject
"""


@pytest.fixture(name="site", scope="module")
def _site() -> Iterator[Site]:
    site = Site(Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp")), list(suites())[-1])
    site.add("hv1")
    nbctl(site, "ls-add net")
    for number, (name, addresses) in enumerate(
        {**PORTS, "c1": ("10.1.0.21",), "c2": ("10.1.0.22",), "c3": ("10.1.0.23",)}.items()
    ):
        nbctl(
            site,
            f"lsp-add net {name}",
            f'lsp-set-addresses {name} "02:00:00:00:00:{number + 10} {" ".join(addresses)}"',
        )
        if name in PORTS:
            groups = "" if name == "bare" else "group-1 group-2" if name == "db" else "group-1"
            own = f'"neutron:port_name"="my-{name}","neutron:security_group_ids"="{groups}"'
            nbctl(site, f"set Logical_Switch_Port {name} 'external_ids={{{own}}}'")
        site.plug("hv1", name)
        site.until(name, "up", True)
    nbctl(site, *RULES.strip().splitlines())
    site.settle("hv")
    yield site
    site.stop()
    shutil.rmtree(site.directory)


@pytest.mark.parametrize(
    ("start", "end", "port", "text", "remedy"),
    [
        (
            *(
                "web",
                "db",
                80,
                "The security groups group-1 and group-2 do not let my-db receive tcp 80 from 10.1.0.11.",
            ),
            "openstack security group rule create --ingress --protocol tcp --dst-port 80 --remote-ip 10.1.0.11 group-1",
        ),
        (
            *(
                "web",
                "fd00::12",
                None,
                "The security groups group-1 and group-2 do not let my-db receive icmp from fd00::11.",
            ),
            (
                "openstack security group rule create --ingress --ethertype IPv6 --protocol ipv6-icmp --remote-ip "
                "fd00::11 group-1"
            ),
        ),
        (
            *("web", "db", 53, "The security group group-1 does not let my-web send udp 53 to 10.1.0.12."),
            "openstack security group rule create --egress --protocol udp --dst-port 53 --remote-ip 10.1.0.12 group-1",
        ),
        (
            *("web", "internet", 53, "The security group group-1 does not let my-web send udp 53 to the internet."),
            "openstack security group rule create --egress --protocol udp --dst-port 53 group-1",
        ),
        (
            "bare",
            "db",
            80,
            "my-bare has no security group, so it cannot send tcp 80 to 10.1.0.12.",
            "openstack port set --security-group GROUP bare",
        ),
        (
            *("c1", "c3", None, "The network ACLs of Incus do not let the sender send icmp to 10.1.0.23."),
            "incus network acl rule add ACL egress action=allow protocol=icmp4 destination=10.1.0.23",
        ),
        (
            *("c3", "c2", 80, "The network ACLs of Incus do not let the receiver receive tcp 80 from 10.1.0.23."),
            "incus network acl rule add ACL ingress action=allow protocol=tcp destination_port=80 source=10.1.0.23",
        ),
    ],
)
def test_rules_of_platforms(site: Site, start: str, end: str, port: int | None, text: str, remedy: str) -> None:
    cause = explain(site, start, end, port)
    assert (cause["code"], cause["text"]) == ("acl", text)
    assert cause["remedy"].partition(" - ")[0] == remedy


def test_disabled_port_of_neutron(site: Site) -> None:
    nbctl(site, "lsp-set-enabled web disabled")
    site.settle()
    cause = explain(site, "my-web", "db", None)
    assert (cause["text"], cause["remedy"]) == ("The port my-web is disabled.", "openstack port set --enable web")


def explain(site: Site, start: str, end: str, port: int | None) -> dict[str, str]:
    """Return the cause."""
    protocol = {"protocol": "udp"} if port == 53 else {}
    databases = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "executable": ovn_trace(site.release)}
    result = run_module(
        "path_info",
        {**databases, "from": start, "to": end, "destination_port": port, "answer_by": "simulation", **protocol},
    )
    print("\n".join(result["summary"]))
    cause: dict[str, str] = result["cause"]
    return cause
