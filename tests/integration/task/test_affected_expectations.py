# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`apply` leaves out expectations, but never one that the change breaks."""

from __future__ import annotations

import random
from copy import deepcopy

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository import unaffected
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.unaffected import unaffected_expectations
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

pytestmark = pytest.mark.slow
TEAMS = [f"t{number}" for number in range(7)]
FREE_ADDRESS = "192.0.2.121"
SOURCES = {
    "t3": ["192.0.2.102", "10.3.0.0/24"],
    "t4": [{"address_set": "partners"}, "10.4.0.0/24"],
}


def network(number):
    """Return a team with a public web server. Teams 0 and 1 are peers, 3 only admits 2, and 4 an address set."""
    name = TEAMS[number]
    ingress = {"direction": "ingress", "protocol": "tcp", "ports": [80]}
    if name in SOURCES:
        ingress["from"] = SOURCES[name]
    return team(
        name,
        uplink={**UPLINK, "address": f"192.0.2.10{number}", "chassis": ["gw1"]},
        subnets={"main": {"cidr": f"10.{number}.0.0/24", "groups": ["web"]}},
        workloads={f"{name}-web": {"floating_ip": f"192.0.2.11{number}"}, f"{name}-app": {}},
        security_groups={"web": [ingress, {"direction": "egress"}]},
        peers={TEAMS[1 - number]: {"cidr": f"10.{1 - number}.0.0/24"}} if number < 2 else {},
    )


def lab_switch(number):
    port = {"name": f"lab-{number}", "addresses": [f"02:00:00:00:0{number}:05 10.9.{number}.5"]}
    link = {
        "name": f"lab{number}-router",
        "type": "router",
        "addresses": ["router"],
        "options": {"router-port": f"router-lab{number}"},
    }
    return {"name": f"lab{number}", "ports": [{**port, "dhcpv4_options": f"lab{number}"}, link]}


def documents():
    """Return the teams, and three documents: an address set, a rule for a team's port, and two routed switches."""
    partners = {"address_sets": [{"name": "partners", "addresses": ["192.0.2.105"]}]}
    drop = {"direction": "to-lport", "priority": 30000, "match": "outport == @guard && tcp.dst == 23", "action": "drop"}
    guard = {"port_groups": [{"name": "guard", "ports": ["t6-web"], "acls": [drop]}]}
    lab = {"logical_switches": [], "logical_routers": [{"name": "lab", "ports": []}], "dhcp_options": []}
    for number in (1, 2):
        router, mac = f"10.9.{number}.1", f"02:00:00:00:0{number}:01"
        lab["logical_switches"].append(lab_switch(number))
        lab["logical_routers"][0]["ports"].append(
            {"name": f"router-lab{number}", "mac": mac, "networks": [f"{router}/24"]}
        )
        options = {"router": router, "server_id": router, "server_mac": mac, "lease_time": "3600"}
        lab["dhcp_options"].append({"name": f"lab{number}", "cidr": f"10.9.{number}.0/24", "options": options})
    teams = {name: network(number) for number, name in enumerate(TEAMS)}
    return deepcopy({**teams, "partners": partners, "with_guard": guard, "lab": lab})


def expectation(sender, to, expect="allow"):
    sender = sender if sender == "internet" else {"ports": [sender]}
    return {"from": sender, "to": to, "protocol": "tcp", "destination_ports": [80], "expect": expect}


EXPECTATIONS = {
    **{name: expectation(f"{name}-app", {"workloads": [f"{name}-web"]}) for name in TEAMS},
    "public": expectation("internet", {"floating_ips": ["t6-web"]}),
    "peers": expectation("t0-app", {"workloads": ["t1-web"]}),
    "admitted": expectation("t2-app", {"floating_ips": ["t3-web"]}),
    "in the set": expectation("t5-app", {"floating_ips": ["t4/t4-web"]}),
    "not in the set": expectation("t2-app", {"floating_ips": ["t4-web"]}, "deny"),
    "by address": expectation("t5-app", {"addresses": ["192.0.2.113"]}, "deny"),
    "outward": expectation("t5-app", "internet"),
    "routed": expectation("lab-1", {"ports": ["lab-2"]}),
}
UPLINK_DROP = {"direction": "from-lport", "priority": 100, "match": "tcp.dst == 80", "action": "drop"}
UPLINK_GUARD = {"name": "guard", "ports": ["t5-uplink-router"], "acls": [UPLINK_DROP]}
REMOVED = object()
# The place in the documents, its new value, and an expectation that this breaks.
EDITS = {
    "port of a rule": (("t2", "security_groups", "web", 0, "ports"), [443], "t2"),
    "egress of a peer": (("t0", "security_groups", "web", 1), REMOVED, "peers"),
    "one side of a link": (("t1", "peers"), {}, "peers"),
    "source that a neighbor admits": (("t2", "uplink", "address"), FREE_ADDRESS, "admitted"),
    "source in an address set": (("t5", "uplink", "address"), FREE_ADDRESS, "in the set"),
    "receiver without its floating IP": (("t3", "workloads", "t3-web"), {}, "admitted"),
    "removed receiver": (("t3", "workloads", "t3-web"), REMOVED, "admitted"),
    "address that leaves OVN": (("t3", "workloads", "t3-web", "floating_ip"), FREE_ADDRESS, "by address"),
    "name that becomes ambiguous": (("t3", "workloads", "t6-web"), {"port": "second-t6-web"}, "t6"),
    "set loses a member": (("partners", "address_sets", 0, "addresses"), ["192.0.2.7"], "in the set"),
    "set gains a member": (("partners", "address_sets", 0, "addresses"), ["192.0.2.96/27"], "not in the set"),
    "rule of a document": (("with_guard", "port_groups", 0, "acls", 0, "match"), "outport == @guard && tcp", "public"),
    "router in DHCP options": (("lab", "dhcp_options", 0, "options", "router"), "10.9.1.9", "routed"),
    "rule on the shared uplink": (("with_guard", "port_groups", 0), UPLINK_GUARD, "outward"),
}


def edit(of_owners, name):
    (*path, key), value, _broken = EDITS[name]
    place = of_owners
    for step in path:
        place = place[step]
    if value is REMOVED:
        del place[key]
    else:
        place[key] = value


@pytest.fixture(name="site", scope="module")
def _site(tmp_path_factory):
    site = Site(tmp_path_factory.mktemp("teams"), list(suites())[-1])
    add_site(site.sb)
    yield site
    site.stop()


@pytest.fixture(name="runs")
def _runs(site, monkeypatch):
    install(site.release, monkeypatch)
    runs = RepositoryRuns(site.nb, site.sb, site.directory)
    runs.test_options = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes}
    runs.documents = documents()
    runs.apply(wait="sb", only_own=False)
    return runs


def review(runs, monkeypatch, tested):
    """Test exactly the given expectations. Return the plan, and those that `apply` would leave out."""
    names = list(EXPECTATIONS)
    left_out = set()

    def choose(staged, expectations):
        left_out.update(names[number] for number in unaffected_expectations(staged, expectations))
        return [number for number, name in enumerate(names) if name not in tested]

    monkeypatch.setattr(unaffected, "unaffected_expectations", choose)
    test = {**runs.test_options, "expectations": list(EXPECTATIONS.values())}
    plan = runs.site(sorted(runs.documents)).plan("review", diff=False, prune_limit="100%", only_own=False, test=test)
    assert not plan.errors
    return plan, left_out


@pytest.mark.parametrize("name", EDITS)
def test_broken_expectation_is_tested(runs, monkeypatch, name):
    edit(runs.documents, name)
    broken = EDITS[name][2]
    plan, left_out = review(runs, monkeypatch, [broken])
    assert plan.test_error or plan.test.failures
    assert broken not in left_out
    assert bool(left_out) is (name != "rule on the shared uplink")


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.nightly) for seed in range(1, 30))])
def test_all_that_random_edits_leave_out_are_met(runs, monkeypatch, seed):
    names = random.Random(seed).sample(sorted(EDITS.keys() - {"rule on the shared uplink"}), 2)
    for name in {EDITS[name][0][0]: name for name in names}.values():  # one for each owner
        edit(runs.documents, name)
    _plan, left_out = review(runs, monkeypatch, [])
    plan, _left_out = review(runs, monkeypatch, left_out)
    assert left_out
    assert plan.test.failures == []


def test_broken_expectation_of_another_team(runs):
    """It stops only a run without changes, and a change of that team."""
    expectations = [EXPECTATIONS["t0"], EXPECTATIONS["t3"], expectation("t3-app", "internet", "deny")]
    settings = {"expectations": expectations, "wait": "sb", "only_own": False}
    runs.documents["t0"]["workloads"]["t0-db"] = {}
    answer = runs.apply(**settings).lines
    assert "Expectations met: 1, with real packets in the sandbox." in answer
    assert "Expectations left out: 2, since the change cannot affect their networks." in answer

    runs.apply(**settings, fails="1 of 3 expectations were not met")
    runs.documents["t3"]["workloads"]["t3-db"] = {}
    runs.apply(**settings, fails="1 of 2 expectations were not met")


@pytest.mark.nightly
def test_new_sender_in_a_peer_breaks_an_exclusive_expectation(runs):
    senders = {"workloads": ["t0-web", "t0-app", "t1-web", "t1-app"], "internet": True}
    only = {"from": senders, "to": {"workloads": ["t1-web"]}, "expect": "only", "ip_version": 4}
    settings = {"expectations": [only], "wait": "sb", "only_own": False}
    runs.documents["t0"]["workloads"]["t0-app"]["names"] = ["app"]
    runs.apply(**settings)
    runs.documents["t0"]["workloads"]["t0-new"] = {}
    runs.apply(**settings, fails="peer t0: t0-new -> tcp 80")
