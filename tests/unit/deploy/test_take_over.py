# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan for a site whose daemons another system has started."""

from __future__ import annotations

import re
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import parse_status
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy import take_over
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.databases import cluster_plan

KEYS = {"system-id": "hv1", "ovn-encap-ip": "10.1.0.11", "ovn-encap-type": "geneve", "ovn-remote": "tcp:10.0.0.1:6642"}


def take_over_plan(found: dict[str, Any], recorded: dict[str, str] | None = None, **options: Any) -> dict[str, Any]:
    return take_over.take_over_plan(found, {host: (recorded or {}).get(host, "") for host in found}, **options)


def daemon(program: str, unit: str | None, **more: Any) -> dict[str, Any]:
    empty = {
        "pid": 7,
        "release": "25.03.0",
        "database": None,
        "file": None,
        "address": None,
        "remotes": [],
        "control": f"/run/{program}.ctl",
    }
    return {**empty, "program": program, "unit": unit, **more}


def kolla() -> dict[str, Any]:
    databases = [
        daemon(
            "ovsdb-server",
            f"kolla-{name}-container.service",
            database=database,
            file=f"/volumes/{name}/db",
            address=f"tcp:10.0.0.1:{port}",
        )
        for name, database, port in (("ovn_nb_db", "OVN_Northbound", 6643), ("ovn_sb_db", "OVN_Southbound", 6644))
    ]
    switch = daemon(
        "ovsdb-server",
        "kolla-openvswitch_db-container.service",
        database="Open_vSwitch",
        file="/volumes/openvswitch_db/conf.db",
    )
    switch["remotes"] = [
        "punix:/run/openvswitch/db.sock",
        "ptcp:6640:127.0.0.1",
        "db:Open_vSwitch,Open_vSwitch,manager_options",
    ]
    chassis = [
        switch,
        daemon("ovs-vswitchd", "vswitchd.service", control="/run/openvswitch/x.ctl"),
        daemon("ovn-controller", "controller.service"),
    ]
    return {
        "c1": {"processes": [*databases, daemon("ovn-northd", "northd.service")], "external_ids": {}},
        "hv1": {"processes": chassis, "external_ids": KEYS},
    }


def test_kolla() -> None:
    plan = take_over_plan(kolla())
    assert plan["refusals"] == []
    assert plan["notes"][0] == (
        "c1: OVN_Northbound 25.03.0 runs in kolla-ovn_nb_db-container.service, "
        "and continues in ovn-ovsdb-server-nb.service"
    )
    chassis = {
        "ovn_system_id": "hv1",
        "ovn_controller_encap_ips": ["10.1.0.11"],
        "ovn_controller_encap_types": ["geneve"],
        "ovn_controller_datapath": "system",
    }
    assert plan["inventory"]["all"] == {
        "vars": {"ovn_tls": False, "ovn_firewall_refuse": "nobody"},
        "children": {
            "ovn_central": {"hosts": {"c1": {"ovn_address": "10.0.0.1"}}},
            "ovn_chassis": {"hosts": {"hv1": chassis}},
        },
    }
    assert [(row["file"], row["to"]["file"], row["to"]["unit"]) for row in plan["moves"]["c1"]["databases"]] == [
        ("/volumes/ovn_nb_db/db", "/var/lib/ovn/ovnnb_db.db", "ovn-ovsdb-server-nb.service"),
        ("/volumes/ovn_sb_db/db", "/var/lib/ovn/ovnsb_db.db", "ovn-ovsdb-server-sb.service"),
    ]
    switch = plan["moves"]["hv1"]["switch"]
    assert (switch["OLD_SWITCH"], switch["NEW_SWITCH"], switch["OLD_RUN"]) == (
        "vswitchd.service",
        "ovs-vswitchd.service",
        "/run/openvswitch",
    )
    assert (switch["OLD_FILE"], switch["REMOTES"]) == ("/volumes/openvswitch_db/conf.db", "ptcp:6640:127.0.0.1")


def test_back() -> None:
    """Each daemon returns to the unit and file where it was, also if a first run moved only some of them."""
    site = kolla()
    records = {host: moves["record"] for host, moves in take_over_plan(site)["moves"].items()}
    for result in site.values():
        for row in result["processes"]:
            own = take_over._OWN[row["database"] or row["program"]]
            row.update(unit=own["unit"], file=own.get("file"), control="/run/openvswitch/new.ctl")
    assert take_over_plan(site, records)["moves"]["hv1"] == {
        "databases": [],
        "northd": {},
        "central": {},
        "switch": {},
        "adopted": ["Open_vSwitch", "ovs-vswitchd", "ovn-controller"],
        "moved": {},
        "manager": "",
        "record": records["hv1"],
    }
    back = take_over_plan(site, records, back=True)["moves"]
    assert next((row["file"], row["to"]["file"]) for row in back["c1"]["databases"]) == (
        "/var/lib/ovn/ovnnb_db.db",
        "/volumes/ovn_nb_db/db",
    )
    assert back["c1"]["northd"] == {"from": "ovn-northd.service", "to": "northd.service"}
    switch = back["hv1"]["switch"]
    assert (switch["NEW_SWITCH"], switch["NEW_FILE"], switch["NEW_RUN"]) == (
        "vswitchd.service",
        "/volumes/openvswitch_db/conf.db",
        "/run/openvswitch",
    )


@pytest.mark.parametrize("back", [False, True])
@pytest.mark.parametrize(
    ("host", "number", "remedy"),
    [
        ("c1", 0, "Start ovn-ovsdb-server-nb.service if /var/lib/ovn/ovnnb_db.db exists, and otherwise kolla-ovn_nb"),
        ("c1", 2, "Start ovn-northd.service or northd.service."),
        ("hv1", 1, "Start ovs-vswitchd.service or vswitchd.service."),
    ],
)
def test_recorded_daemon_must_run(host, number, remedy, back):
    site = kolla()
    record = take_over_plan(site)["moves"][host]["record"]
    del site[host]["processes"][number]
    assert remedy in " ".join(take_over_plan(site, {host: record}, back=back)["refusals"])


def test_packages() -> None:
    """Daemons that already run in the units of the packages stay."""
    units = {"OVN_Northbound": "ovn-ovsdb-server-nb", "OVN_Southbound": "ovn-ovsdb-server-sb"}
    processes = [
        daemon("ovsdb-server", f"{unit}.service", database=name, file="/var/lib/ovn/x.db")
        for name, unit in units.items()
    ]
    plan = take_over_plan(
        {"c1": {"processes": [*processes, daemon("ovn-northd", "ovn-northd.service")], "external_ids": {}}, "hv2": {}}
    )
    assert (plan["refusals"], plan["moves"]["c1"]["moved"], plan["moves"]["c1"]["databases"]) == ([], {}, [])
    assert plan["inventory"]["all"]["vars"]["ovn_databases_mode"] == "standalone"


@pytest.mark.parametrize(
    ("host", "number", "change", "refusal"),
    [
        ("c1", 0, {"unit": None}, "c1: OVN_Northbound .process 7. was not started by a systemd unit"),
        ("c1", 1, {"file": None}, "c1: the database OVN_Southbound is in a container without a volume"),
        ("c1", 0, {"address": "tcp:10.0.0.1:7000"}, "its port must be 6643"),
        ("c1", 1, {"database": "Open_vSwitch"}, "only one of the databases"),
        (
            "c1",
            2,
            {"program": "ovsdb-server", "remotes": ["ptcp:16642:10.0.0.1"]},
            "northd.service uses port 16642, which the databases need",
        ),
        (
            "c1",
            2,
            {"program": "ovsdb-server", "database": "OVN_Northbound", "file": "/mine.db", "pid": 8},
            "OVN_Northbound runs in process 7 and in process 8",
        ),
    ],
)
def test_refusals(host: str, number: int, change: dict[str, Any], refusal: str) -> None:
    site = kolla()
    site[host]["processes"][number].update(change)
    [text] = take_over_plan(site)["refusals"]
    assert re.search(refusal, text)


def test_missing_name_of_a_chassis() -> None:
    site = kolla()
    site["hv1"]["external_ids"] = {}
    assert (
        "hv1: the Open vSwitch database does not respond, or its external_ids have no system-id"
        in take_over_plan(site)["refusals"][0]
    )


def test_microovn() -> None:
    """The daemon of MicroOVN would start the other ones again.

    It returns with them, also if nothing else is left to return.
    """
    site = kolla()
    for row in site["hv1"]["processes"]:
        row["unit"] = (
            "snap.microovn.chassis.service" if row["program"] == "ovn-controller" else "snap.microovn.switch.service"
        )
    moves = take_over_plan(site)["moves"]
    assert (moves["c1"]["manager"], moves["hv1"]["manager"]) == ("", "snap.microovn.daemon.service")
    returned = take_over_plan(site, {"hv1": moves["hv1"]["record"]}, back=True)["moves"]["hv1"]
    assert (returned["moved"], returned["manager"]) == ({}, "snap.microovn.daemon.service")


def test_texts_of_hosts() -> None:
    """An inventory is read as templates, so no value of a host may be one."""
    site = kolla()
    evil = "{{ lookup('pipe', 'id') }}"
    site["hv1"]["external_ids"] = {**KEYS, "system-id": evil, "ovn-bridge-datapath-type": evil}
    site["c1"]["processes"][0]["address"] = f"tcp:{evil}:6643"
    refusals = take_over_plan(site)["refusals"]
    assert [text.partition(" would be ")[0] for text in refusals] == [
        "c1: ovn_address",
        "hv1: ovn_system_id",
        "hv1: ovn_controller_datapath",
    ]
    assert take_over_plan({"hv1": {}})["refusals"] == [
        "No host runs the databases of OVN. Add the central hosts to the inventory."
    ]


def incus_deploy():
    site = kolla()
    files = {"private_key": "/etc/ovn/a.key", "certificate": "/etc/ovn/a.crt", "ca_cert": "/etc/ovn/a.ca.crt"}
    for server, port in zip(site["c1"]["processes"], (6641, 6642)):
        server["address"] = f"tcp:[10.0.0.1]:{port + 2}"
        server.update(listeners=[{"targets": [f"pssl:{port}:[::]"], "role": ""}], tls_files=files)
    site["hv1"]["has_incus"] = True
    return site


def test_clients_keep_tls_and_their_ca():
    plan = take_over_plan(incus_deploy())
    adopted = plan["inventory"]["all"]
    assert adopted["vars"] == {
        "ovn_tls": True,
        "ovn_firewall_refuse": "nobody",
        "ovn_pki_import_ca_cert": "/etc/ovn/a.ca.crt",
    }
    assert adopted["children"]["ovn_central"]["hosts"] == {"c1": {"ovn_address": "10.0.0.1"}}
    assert list(adopted["children"]["ovn_clients"]["hosts"]) == ["hv1"]
    trial = plan["trial"]["all"]
    assert trial["vars"]["ovn_sb_admin_remotes"] == ["ssl:10.0.0.1:6642"]
    assert trial["children"]["ovn_central"]["hosts"]["c1"]["ovn_tls_private_key"] == "/etc/ovn/a.key"


def test_path_of_a_certificate_is_no_template():
    site = incus_deploy()
    site["c1"]["processes"][0]["tls_files"]["ca_cert"] = "/{{ 1 }}"
    assert "which an inventory cannot have" in take_over_plan(site)["refusals"][0]


@pytest.mark.parametrize(("target", "is_refused"), [("pssl:6641:[::]", True), ("ptcp:6641", False)])
def test_deploy_keeps_tls_listeners(target, is_refused):
    member = {
        "storage": "standalone",
        "file": "nb.db",
        "running": True,
        "content": True,
        "listeners": [{"targets": [target]}],
    }
    members = {"OVN_Northbound": {"c1": "tcp:10.0.0.1:6643"}}
    plan = cluster_plan(members, "standalone", {"c1": {"OVN_Northbound": member}}, drops_tls_unasked=True)
    assert bool(plan["refusals"]) == is_refused


@pytest.mark.parametrize(("stored", "read"), [("[10.0.0.1]", "10.0.0.1"), ("[FD00:0::1]", "[fd00::1]"), ("db", "db")])
def test_raft_addresses_have_one_spelling(stored, read):
    status = parse_status(f"Address: tcp:{stored}:6643\n    a1b2 (a1b2 at tcp:{stored}:6643) (self)")
    assert status["address"] == status["servers"][0]["address"] == f"tcp:{read}:6643"
