# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An active database server and its backup: their state, their plan and their health."""

from __future__ import annotations

import re
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import parse_sync
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import host_addresses
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.deploy import plan
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.pair import (
    check_pacemaker,
    check_replication,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.report import HealthReport, Severity
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.site import CheckedSite

Row = dict[str, Any]
DB = "OVN_Northbound"
ADDRESSES = {"c1": "ssl:192.0.2.1:6643", "c2": "ssl:192.0.2.2:6643"}


REPLICATING = "state: backup\nreplicating: tcp:192.0.2.9:6641\n"


@pytest.mark.parametrize(
    ("state", "text"),
    [
        ("active", "state: active\n"),  # Open vSwitch 3.1
        ("replicating", f"{REPLICATING}database: OVN_Northbound, Local_Config\n"),
        ("disconnected", "state: backup\nnot connected to tcp:192.0.2.9:6641\n"),
        # Open vSwitch 3.5
        ("active", "database: Local_Config\nstate: active\n\ndatabase: OVN_Northbound\nstate: active\n"),
        ("replicating", f"database: Local_Config\n{REPLICATING}\n\ndatabase: OVN_Northbound\n{REPLICATING}"),
        (
            "disconnected",
            (
                f"database: Local_Config\n{REPLICATING}\n\ndatabase: OVN_Northbound\nstate: backup\nconnecting: "
                "tcp:192.0.2.9:6641"
            ),
        ),
    ],
)
def test_state_of_a_server(state: str, text: str) -> None:
    assert parse_sync(text) == state


def member(**said: Any) -> Row:
    """Return the result of internal_ovsdb_member_info for a host without a database."""
    file = "/var/lib/ovn/ovnnb_db.db"
    return {
        "file": file,
        "storage": "none",
        "content": False,
        "running": False,
        "address": None,
        "status": None,
        "replication": None,
        **said,
    }


def test_both_hosts_get_a_database() -> None:
    result = plan(DB, "active-backup", ADDRESSES, {"c1": member(), "c2": member()})
    assert (result["actions"], result["refusals"]) == ({"c1": {"action": "create"}, "c2": {"action": "create"}}, [])


def test_active_server_restarts_last() -> None:
    seen = {
        host: member(storage="standalone", content=True, running=True, replication=state)
        for host, state in (("c1", "active"), ("c2", "replicating"))
    }
    result = plan(DB, "active-backup", ADDRESSES, seen, again=True, outdated=["c1", "c2"])
    assert (result["restart_first"], result["restart_last"], result["refusals"]) == (["c2"], ["c1"], [])


def test_data_of_two_databases_is_not_replaced() -> None:
    seen = {host: member(storage="standalone", content=True) for host in ADDRESSES}
    assert (
        "c2: /var/lib/ovn/ovnnb_db.db is a standalone OVN_Northbound with data"
        in plan(DB, "active-backup", ADDRESSES, seen)["refusals"][0]
    )


def test_two_hosts_are_needed() -> None:
    (refusal,) = plan(DB, "active-backup", {"c1": ADDRESSES["c1"]}, {"c1": member()})["refusals"]
    assert (
        "ovn_databases_mode is active-backup, but the group ovn_central has 1 hosts (c1). Keep two hosts in the group"
        in refusal
    )


def test_clients_use_the_virtual_address() -> None:
    pair = {"ovn_databases_mode": "active-backup", "ovn_databases_virtual_address": "192.0.2.9"}
    hostvars = {host: {**pair, "ovn_address": f"192.0.2.{host[1:]}"} for host in ADDRESSES}
    assert host_addresses(ADDRESSES, hostvars, serving=True) == ["192.0.2.9"]
    assert host_addresses(ADDRESSES, hostvars) == ["192.0.2.1", "192.0.2.2"]


@pytest.mark.parametrize(
    ("states", "active", "problem"),
    [
        (("active", "replicating"), "c1", None),
        (("active", "disconnected"), "c1", "the backup server does not replicate the active one"),
        (("replicating", "disconnected"), "none", "no server is active"),
        (("active", "active"), "c1 and c2", "the servers on c1 and c2 are both active"),
    ],
)
def test_health_of_the_servers(states: tuple[str, str], active: str, problem: str | None) -> None:
    report = HealthReport()
    assert check_replication(report, DB, dict(zip(ADDRESSES, states))) == active
    assert [problem in group.text for group in report.groups(Severity.PROBLEM)] == ([True] if problem else [])


def pacemaker_lines(crm_mon: dict[str, object]) -> list[str]:
    """Return the report for the result of crm_mon on c1. c2 has none."""
    first = {"observed": {"pacemaker": crm_mon}}
    site = CheckedSite({"c1": {"__ovn_health_first": first}, "c2": {}}, {"ovn_central": ["c1", "c2"]})
    report = HealthReport()
    check_pacemaker(report, site)
    return report.result()["lines"][:-1]


CRM_MON = """<pacemaker-result><summary><cluster_options stonith-enabled="true"/></summary>
<nodes><node name="c1" standby="false" maintenance="false"/></nodes></pacemaker-result>"""
FAILURE = '</nodes><failures><failure op_key="ovn-databases-server_monitor_10000" node="c1" task="monitor"/></failures>'


@pytest.mark.parametrize(
    ("old", "new", "finding"),
    [
        ("c1", "c1", None),
        ('standby="false"', 'standby="true"', "warning  c1: the host is in standby mode"),
        ('stonith-enabled="true"', 'stonith-enabled="false"', r"PROBLEM  ovn_central: .*\[pacemaker_without_fencing"),
        ("</nodes>", FAILURE, "warning  c1: Pacemaker reports a failed monitor"),
    ],
)
def test_health_of_pacemaker(old: str, new: str, finding: str | None) -> None:
    lines = pacemaker_lines({"rc": 0, "stdout": CRM_MON.replace(old, new), "quorum": "Expected votes:   2"})
    assert [bool(re.match(str(finding), line)) for line in lines] == ([True] if finding else [])


def test_third_vote_replaces_fencing() -> None:
    status = CRM_MON.replace('stonith-enabled="true"', 'stonith-enabled="false"')
    assert pacemaker_lines({"rc": 0, "stdout": status, "quorum": "Expected votes:   3"}) == []


def test_finding_of_both_hosts_is_accepted_once() -> None:
    status = CRM_MON.replace('stonith-enabled="true"', 'stonith-enabled="false"')
    first = {"observed": {"pacemaker": {"rc": 0, "stdout": status, "quorum": "Expected votes:   2"}}}
    site = CheckedSite({host: {"__ovn_health_first": first} for host in ADDRESSES}, {"ovn_central": list(ADDRESSES)})
    report = HealthReport()
    check_pacemaker(report, site)
    report.accept(lambda _finding: True)
    assert "1 accepted warning: pacemaker_without_fencing" in report.result()["lines"]


def test_stopped_pacemaker() -> None:
    assert pacemaker_lines({"rc": 102, "stdout": ""})[0].startswith("PROBLEM  c1: Pacemaker is not running")
