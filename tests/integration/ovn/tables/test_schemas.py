# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With the schemas of each release, modules work or name the release that they need."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.content import read_content
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, suites
from ansible_collections.northbound.ovn.tests.support.project.derived_schemas import NAMES, RELEASES, schema_of
from ansible_collections.northbound.ovn.tests.support.runner import Result, load, run_module, warning_texts
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import site_with
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

OLDEST, *_others, NEWEST = RELEASES
# --part would take a bare number for the programs of a release
EACH = pytest.mark.parametrize("schemas", [f"v{release}" for release in RELEASES])
GROUPS = yaml.safe_load((ROOT / "meta/runtime.yml").read_text())["action_groups"]
ONE_DATABASE = ("port_binding_info", "chassis_info", "topology_info", "address_conflict_info")
NEED_A_SITE = {
    "chassis_drain",
    "internal_encap_info",
    "network",
    "network_info",
    "port_pool",
    "stale_chassis",
    "sync",
    "topology_preview",
}
NETWORK = yaml.safe_load((ROOT / "tests/integration/ovn/tables/website.yml").read_text())
NETWORK["logical_routers"][0]["ports"][2]["gateway_chassis"].append({"chassis_name": "h2", "priority": 5})
SHOP = {"name": "shop", "subnets": {"app": {"cidr": ["10.7.0.0/24"]}}, "workloads": {"app-1": {"subnet": "app"}}}
UPLINKS = [
    {
        "name": f"up-{n}",
        "mac": f"02:00:00:00:00:0{n}",
        "networks": [f"10.{n}.0.1/24"],
        "gateway_chassis": [{"chassis_name": "h1", "priority": 1}],
    }
    for n in (1, 2)
]
TO_DATABASE = {"from": "web-1", "to": "db-1", "protocol": "tcp", "destination_port": 5432}
ENDS = {"from": {"ports": ["db-1"]}, "to": {"ports": ["web-1"]}}
ALLOWED = {"expectations": [{**ENDS, "expect": "allow"}]}
SIMULATED = {"answer_by": "simulation"}
# A module, its options, and the key of its result that the schema must not change.
QUICK = (
    ("port_binding_info", {"ports": ["web-1", "db-1", "cr-edge-public"]}, "ports"),
    ("port_binding_info", {"chassis": "h1"}, "ports"),
    ("chassis_info", {"count_ports": True}, "chassis"),
    ("trace_info", {"from": "web-1", "to": "198.51.100.9", **SIMULATED}, "verdict"),
    ("trace_info", {"from": "web-1", "to": "10.2.0.99", **SIMULATED}, "verdict"),
    ("path_info", {"from": "web-1", "to": "198.51.100.9"}, "cause"),
    ("stale_chassis", {"name": "h1", "release_ports": True}, "changed"),
)
MORE = (
    ("trace_info", {**TO_DATABASE, **SIMULATED}, "verdict"),
    ("path_info", TO_DATABASE, "cause"),
    ("reachability", {**ALLOWED, "answer_by": "packets"}, "failures"),
    ("port_binding_info", {"down": True}, "ports"),
    ("capture_point_info", {"port": "web-1"}, "changed"),
    (
        "reachability",
        {
            "expectations": [
                {"from": {"ports": ["public-net"]}, "to": {"ports": ["db-1"]}, "expect": "deny", "packets": "any"}
            ]
        },
        "checks",
    ),
    ("failure_test", ALLOWED, "msg"),
    ("topology_preview", {"document": {"port_groups": [{"name": "database", "acls": []}]}}, "summary"),
    ("topology", {"document": NETWORK, "owner": "test", "exact": True, "prune": True}, "changed"),
    ("topology", {"document": {}, "owner": "test", "prune": True}, "changed"),
    ("topology_info", {}, "document"),
    ("network", SHOP, "changed"),
    ("logical_router", {"name": "edge", "enabled": False}, "changed"),
    ("network_info", {}, "subnets"),
    ("address_conflict_info", {}, "conflicts"),
    (
        "port_pool",
        {"name": "spare", "switch": "web", "addresses": "10.1.0.100-10.1.0.109", "size": 2, "chassis": ["h1"]},
        "changed",
    ),
    ("internal_encap_info", {"types": ["vxlan"]}, "changed"),
    ("chassis_drain", {"names": ["h1"]}, "changed"),
)


def ask(site: Site, module: str, options: dict[str, Any]) -> Result:
    """Run a module in check mode, with the connections that it has."""
    own, other = (
        (site.sb, {"nb_remotes": site.nb.remotes})
        if module in GROUPS["sb"]
        else (site.nb, {"sb_remotes": site.sb.remotes})
    )
    return run_module(
        module,
        {"remotes": own.remotes, **({} if module in ONE_DATABASE else other), **options},
        check=True,
        fails=None,
        warnings=True,
    )


def compare(
    release: str, questions: Sequence[tuple[str, dict[str, Any], str]], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Convert the databases of a site to the schemas of a release, and expect the same answers as before."""
    # ovn-northd works with newer schemas
    programs = max((one for one in suites() if one <= release), default=min(suites()))
    install(programs, monkeypatch)
    with site_with(programs, {}) as site:
        run_module("topology", {"remotes": site.nb.remotes, "document": NETWORK, "owner": "test"}, warnings=True)
        for number, name in enumerate(("h1", "h2"), 1):
            site.sb.ctl(
                "chassis-add",
                name,
                "geneve",
                f"127.0.0.{number}",
                "--",
                "set",
                "Chassis",
                name,
                "other_config:ovn-bridge-mappings=public:br-ex",
            )
        site.settle()
        for port in ("web-1", "db-1", "cr-edge-public"):
            site.sb.ctl("lsp-bind", port, "h1", "--", "set", "Port_Binding", port, "up=true")
        site.settle()
        site.northd.stop()
        for row in site.sb.rows("Chassis"):  # as if they ran, and were up to date
            site.sb.insert(
                "Chassis_Private",
                {"name": row["name"], "chassis": row["_uuid"], "nb_cfg": site.sb.row("SB_Global")["nb_cfg"]},
            )
        before = [ask(site, module, options) for module, options, _key in questions]
        for server, name in zip((site.nb, site.sb), NAMES):
            server.stop()
            run(program("ovsdb-tool"), "convert", server.file, schema_of(release, name, site.directory))
            server.daemon.start()
        for (module, options, key), expected in zip(questions, before):
            assert key in expected, (module, expected)
            assert "failure" not in expected, (module, expected)
            found = ask(site, module, options)
            assert found.get(key) == expected[key], (module, found.get("msg"))
            assert not [text for text in warning_texts(found) if "needs OVN" in text]


@pytest.mark.slow
def test_questions_to_the_oldest_release(monkeypatch: pytest.MonkeyPatch) -> None:
    compare(OLDEST, QUICK, monkeypatch)


@pytest.mark.nightly
@EACH
@pytest.mark.needs_sid
def test_questions(schemas: str, monkeypatch: pytest.MonkeyPatch) -> None:
    compare(schemas[1:], QUICK + MORE, monkeypatch)


@pytest.fixture
def oldest(directory: Path) -> Iterator[Networks]:
    with ExitStack() as stack:
        servers = [Ovsdb(directory, schema_of(OLDEST, name, directory)) for name in NAMES[:2]]
        for server in servers:
            stack.callback(server.stop)
        yield Networks(*servers)


def test_oldest_release_checks_only_ipv4_backends(oldest: Networks) -> None:
    """With a health check, its ovn-northd would drop all packets for an IPv6 address."""
    subnets = {"app": {"cidr": ["10.7.0.0/24", "2001:db8:7::/64"]}}
    oldest.apply(
        {
            **SHOP,
            "subnets": subnets,
            "load_balancers": {"site": {"port": 80, "subnet": "app", "to": {"workloads": ["app-1"]}}},
        }
    )
    balancer = oldest.nb.row("Load_Balancer")
    ipv4, _ipv6 = sorted(dict(balancer["vips"][1]))
    assert [check["vip"] for check in oldest.nb.rows("Load_Balancer_Health_Check")] == [ipv4]
    assert [":" in address for address, _port in balancer["ip_port_mappings"][1]] == [False]

    task = {
        "remotes": oldest.nb.remotes,
        "name": "raw",
        "ip_port_mappings": {"[2001:db8:7::9]": "app-1:[2001:db8:7::2]"},
    }
    assert (
        "IPv6 backend [2001:db8:7::9] needs OVN 23.03"
        in run_module("load_balancer", task, fails="schema_mismatch")["msg"]
    )
    oldest.nb.insert(
        "Load_Balancer", {"name": "raw", "ip_port_mappings": ["map", [*map(list, task["ip_port_mappings"].items())]]}
    )
    assert not run_module("load_balancer", task)["changed"]


def test_oldest_release_names_the_first_one_with_a_feature(oldest: Networks) -> None:
    remotes = {"remotes": oldest.nb.remotes}
    assert "Mirror needs OVN 22.12" in run_module("mirror", {**remotes, "name": "tap"}, fails="schema_mismatch")["msg"]
    assert (
        "type: lport needs OVN 25.09"
        in run_module("mirror", {**remotes, "name": "tap", "type": "lport"}, fails="schema_mismatch")["msg"]
    )
    run_module("logical_router", {**remotes, "name": "edge"})
    port = {**remotes, "router": "edge", "name": "edge-web", "mac": "02:00:00:00:00:01"}
    assert (
        "networks is optional since OVN 25.03" in run_module("logical_router_port", port, fails="invalid_value")["msg"]
    )
    assert (
        "networks: an empty value needs OVN 25.03"
        in run_module("logical_router_port", {**port, "networks": []}, fails="schema_mismatch")["msg"]
    )


def test_oldest_release_refuses_a_choice_once(oldest: Networks) -> None:
    acl = {"direction": "to-lport", "priority": 1, "match": "ip4", "action": "pass"}
    message = run_module(
        "topology",
        {"remotes": oldest.nb.remotes, "document": {"logical_switches": [{"name": "web", "acls": [acl]}]}},
        fails="invalid_value",
    )["msg"]
    assert (message.count("acls[0]"), "needs OVN 23.06" in message) == (1, True), message


def test_oldest_release_has_nat_with_one_gateway_port(oldest: Networks) -> None:
    """Whichever comes last is refused. A router that has both can still be changed."""
    edge = {"remotes": oldest.nb.remotes, "router": "edge"}
    first, second = ({**edge, **port} for port in UPLINKS)
    rule = {**edge, "type": "snat", "external_ip": "10.1.0.1", "logical_ip": "10.9.0.0/24"}
    run_module("logical_router", {"remotes": oldest.nb.remotes, "name": "edge"})
    run_module("logical_router_port", first)
    run_module("nat", rule)
    assert (
        "several gateway ports, which needs OVN 22.06"
        in run_module("logical_router_port", second, fails="conflict")["msg"]
    )
    run_module("nat", {**rule, "state": "absent"})
    run_module("logical_router_port", second)
    assert "several gateway ports, which needs OVN 22.06" in run_module("nat", rule, fails="conflict")["msg"]
    oldest.nb.transact(
        {
            "op": "insert",
            "table": "NAT",
            "uuid-name": "rule",
            "row": {name: rule[name] for name in ("type", "external_ip", "logical_ip")},
        },
        {"op": "update", "table": "Logical_Router", "where": [], "row": {"nat": ["named-uuid", "rule"]}},
    )
    assert run_module("logical_router_port", {**second, "mac": "02:00:00:00:00:03"})["changed"]


def test_oldest_release_has_load_balancers_with_one_gateway_port(oldest: Networks) -> None:
    """Whichever comes last gets a warning."""

    def warns(module: str, **options: Any) -> bool:
        result = run_module(module, {"remotes": oldest.nb.remotes, **options}, warnings=True)
        return "several gateway ports, which needs OVN 25.03" in str(warning_texts(result))

    assert not warns("topology", document={"logical_routers": [{"name": "edge", "ports": UPLINKS[:1]}]})
    assert not warns("load_balancer", name="web", routers=["edge"])
    assert warns("logical_router_port", router="edge", **UPLINKS[1])
    assert not warns("load_balancer", name="web", routers=[])
    assert warns("load_balancer", name="web", routers=["edge"])


@pytest.mark.needs_sid
def test_conversion_changes_no_table_of_a_backup(oldest: Networks, directory: Path) -> None:
    """The playbook restore names the tables that differ as a loss."""

    def tables() -> dict[str, Any]:
        (directory / "backup.db").write_text(
            run(program("ovsdb-client"), "backup", oldest.nb.remotes[0], "OVN_Northbound").strip() + "\n"
        )
        return read_content(str(directory / "backup.db")).described()

    oldest.apply(SHOP)
    before, port = tables(), oldest.nb.rows("Logical_Switch_Port")[0]["name"]
    run(program("ovsdb-client"), "convert", oldest.nb.remotes[0], schema_of(NEWEST, NAMES[0], directory))
    assert tables() == before
    run_module("logical_switch_port", {"remotes": oldest.nb.remotes, "name": port, "enabled": False})
    assert [name for name, table in tables().items() if table != before[name]] == ["Logical_Switch_Port"]


def examples(module: str) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield the tasks of a module's examples that need no Ansible."""
    for task in yaml.safe_load(load(module).EXAMPLES):
        for key, options in task.items():
            if key.startswith("northbound.ovn.") and "{{" not in str(options):
                yield key.rpartition(".")[2], options or {}


@pytest.mark.nightly
@EACH
@pytest.mark.needs_sid
def test_examples(schemas: str, directory: Path) -> None:
    """Each task that works with the newest schema works with this one too, or names a newer release.

    Later tasks may then miss its row.
    """
    release = schemas[1:]
    with ExitStack() as stack:
        for group, name in (("nb", "ovn-nb"), ("ic", "ovn-ic-nb")):
            servers = [Ovsdb(directory, schema_of(one, name, directory)) for one in (NEWEST, release)]
            for server in servers:
                stack.callback(server.stop)
            for module in sorted(set(GROUPS[group]) - NEED_A_SITE):
                refused = False
                for server in servers:
                    server.wipe()
                for task, options in examples(module):
                    given = {**options, **({"wait": "none"} if "wait" in options else {})}
                    newest, own = (
                        run_module(task, {**given, "remotes": server.remotes}, fails=None, warnings=True)
                        for server in servers
                    )
                    needed = re.search(r"needs OVN (\d\d\.\d\d)", own.get("msg", ""))
                    if needed:
                        assert needed[1] > release, own["msg"]
                        refused = True
                    elif own.get("failed") and not newest.get("failed"):
                        assert refused, (module, own["msg"])
                        assert own["failure"]["code"] != "schema_mismatch", (module, own["msg"])
