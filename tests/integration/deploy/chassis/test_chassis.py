# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module chassis on a real Open_vSwitch database."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.fakes.cutting_proxy import Relay
from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovn import Chassis
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module, warning_codes
from ansible_collections.northbound.ovn.tests.support.steps import Bench, Step


class Local(Bench):
    """The Open_vSwitch database of a host."""

    def module(self, name: str, args: dict[str, Any], **how: Any) -> Result:
        """Run a module on the database."""
        return run_module(name, {"db": self.db.unix, **args}, **how)


@pytest.fixture
def local(directory: Path) -> Iterator[Local]:
    """Two databases, as after the first start of Open vSwitch."""
    pair = [Ovsdb(directory, schemas("vswitch")[0]) for dummy in range(2)]
    local = Local(*pair)
    local.both(
        "set open_vswitch . external_ids:system-id=aa external_ids:rundir=/run/openvswitch external_ids:hostname=h1"
    )
    yield local
    for server in pair:
        server.stop()


KEYS = "set open_vswitch . "


@pytest.mark.slow
def test_lifecycle(local: Local) -> None:
    """Configure a chassis, change it and remove it. Keys of Open vSwitch itself remain."""
    first = {
        "system_id": "h1",
        "remotes": ["ssl:192.0.2.1:6642", "ssl:[2001:db8::1]:6642"],
        "encap_types": ["geneve"],
        "encap_ips": ["192.0.2.21"],
    }
    local.run(
        "chassis",
        [
            Step(
                first,
                same_as=KEYS
                + "external_ids:system-id=h1 external_ids:ovn-encap-type=geneve external_ids:ovn-encap-ip=192.0.2.21"
                " 'external_ids:ovn-remote=\"ssl:192.0.2.1:6642,ssl:[2001:db8::1]:6642\"'",
            ),
            Step(
                {"encap_types": ["vxlan", "geneve"], "monitor_all": True, "remote_probe_interval": 60000},
                same_as=KEYS
                + (
                    'external_ids:ovn-encap-type=\\"vxlan,geneve\\" external_ids:ovn-monitor-all=true '
                    "external_ids:ovn-remote-probe-interval=60000"
                ),
            ),
            Step({"encap_types": ["geneve", "vxlan"], "encap_ips": ["192.0.2.21"]}, changed=False),
            Step(
                {
                    "bridge_mappings": {"physnet1": "br-ex", "physnet2": "br-in"},
                    "chassis_mac_mappings": {"physnet1": "02:00:00:00:00:0A"},
                },
                same_as=KEYS + 'external_ids:ovn-bridge-mappings=\\"physnet1:br-ex,physnet2:br-in\\"'
                ' external_ids:ovn-chassis-mac-mappings=\\"physnet1:02:00:00:00:00:0a\\"',
            ),
            Step({"bridge_mappings": {"physnet2": "br-in", "physnet1": "br-ex"}}, changed=False),
            Step(
                {"bridge_mappings": {"physnet1": "br-ex"}},
                same_as=KEYS + 'external_ids:ovn-bridge-mappings=\\"physnet1:br-ex\\"',
            ),
            Step(
                {"bridge_mappings": {}, "external_ids": {"ovn-remote-probe-interval": None, "mine": "yes"}},
                same_as=(
                    "remove open_vswitch . external_ids ovn-bridge-mappings ovn-remote-probe-interval",
                    KEYS + "external_ids:mine=yes",
                ),
            ),
            Step(
                {"cms_options": ["enable-chassis-as-gw", "availability-zones=a:b"]},
                same_as=KEYS + 'external_ids:ovn-cms-options=\\"enable-chassis-as-gw,availability-zones=a:b\\"',
            ),
            Step(
                {"external_ids": {"ovn-encap-ip-h1": "192.0.2.99"}},
                same_as=KEYS + "external_ids:ovn-encap-ip-h1=192.0.2.99",
            ),
            Step(
                {"state": "absent"},
                same_as=(
                    "remove open_vswitch . external_ids ovn-remote ovn-encap-type ovn-encap-ip ovn-monitor-all "
                    "ovn-chassis-mac-mappings ovn-cms-options"
                ),
            ),
        ],
    )
    assert dict(local.db.row("Open_vSwitch")["external_ids"][1]) == {
        "system-id": "h1",
        "rundir": "/run/openvswitch",
        "hostname": "h1",
        "mine": "yes",
        "ovn-encap-ip-h1": "192.0.2.99",
    }


def test_items_of_other_programs(local: Local) -> None:
    """The module removes only items that a task has listed, also if they existed before."""
    mappings, record = (
        "'external_ids:ovn-bridge-mappings=\"{}\"'",
        '\'external_ids:"northbound.ovn:ovn-bridge-mappings"="{}"\'',
    )
    local.both(KEYS + mappings.format("old:br-old,UP2:br-ex"))
    done = local.run(
        "chassis",
        [
            Step({"keep_others": True, "bridge_mappings": {}, "cms_options": []}, changed=False),
            Step(
                {"keep_others": True, "bridge_mappings": {"old": "br-old"}},
                same_as=KEYS + record.format("old:br-old"),
            ),
            Step(
                {"keep_others": True, "bridge_mappings": {"new": "br-new"}},
                same_as=f"{KEYS}{mappings.format('new:br-new,UP2:br-ex')} {record.format('new:br-new')}",
            ),
            Step(
                {"keep_others": True, "bridge_mappings": {"new": "br-next"}},
                same_as=f"{KEYS}{mappings.format('new:br-next,UP2:br-ex')} {record.format('new:br-next')}",
            ),
            Step(
                {"keep_others": True, "bridge_mappings": {}},
                same_as=(
                    KEYS + mappings.format("UP2:br-ex"),
                    "remove open_vswitch . external_ids '\"northbound.ovn:ovn-bridge-mappings\"'",
                ),
            ),
        ],
    )
    assert done["others"] == {"ovn-bridge-mappings": ["UP2:br-ex"]}
    removal = Step(
        {"keep_others": True, "external_ids": {"ovn-bridge-mappings": None}},
        same_as="remove open_vswitch . external_ids ovn-bridge-mappings",
    )
    local.run("chassis", [removal])


def test_adopted_cms_options(local: Local) -> None:
    local.both(KEYS + "'external_ids:ovn-cms-options=\"enable-chassis-as-gw,availability-zones=az1,card=7\"'")

    def options_after(*listed: str) -> set[str]:
        row = local.module("chassis", {"keep_others": True, "cms_options": list(listed)})["row"]
        return set(row["external_ids"]["ovn-cms-options"].split(","))

    assert options_after("enable-chassis-as-gw") == {"enable-chassis-as-gw", "availability-zones=az1", "card=7"}
    assert options_after("availability-zones=az2") == {"availability-zones=az2", "card=7"}


def test_overridden_change_is_refused(local: Local) -> None:
    local.both(KEYS + "external_ids:ovn-encap-tos=4 external_ids:ovn-encap-tos-aa=8")
    unchanged = local.module("chassis", {"encap_tos": "4"}, warnings=True)
    assert warning_codes(unchanged) == ["chassis_key_overridden"]
    local.refused("chassis", {"encap_tos": "16"}, "add {ovn-encap-tos-aa: null} to external_ids", code="conflict")
    assert local.module("chassis", {"encap_tos": "16", "external_ids": {"ovn-encap-tos-aa": None}})["changed"]


@pytest.mark.parametrize(
    ("args", "words"),
    [
        ({"encap_ips": ["192.0.2.300"]}, ("encap_ips", "192.0.2.300")),
        ({"encap_ips": ["192.0.2.1/24"]}, ("encap_ips", "192.0.2.1/24")),
        ({"encap_ips": ["224.0.0.1"]}, ("encap_ips", "224.0.0.1", "one host")),
        ({"encap_ips": ["192.0.2.1", "192.0.2.1"]}, ("encap_ips", "given twice")),
        ({"remotes": ["ssl:2001:db8::1:6642"]}, ("remotes", "brackets")),
        ({"remotes": ["ssl:192.0.2.1:66420"]}, ("remotes", "65535")),
        ({"remotes": ["192.0.2.1"]}, ("remotes", "ssl:HOST:PORT")),
        ({"system_id": "a b"}, ("system_id", "a b", "letters")),
        ({"system_id": ""}, ("system_id", "another value")),
        ({"bridge_mappings": {"phys:net": "br-ex"}}, ("bridge_mappings", "phys:net")),
        ({"bridge_mappings": {"physnet1": "br-external-far-too-long"}}, ("bridge_mappings", "15 characters")),
        ({"chassis_mac_mappings": {"physnet1": "02:00"}}, ("chassis_mac_mappings", "02:00")),
        ({"chassis_mac_mappings": {"physnet1": "ff:ff:ff:ff:ff:ff"}}, ("chassis_mac_mappings", "one interface")),
        ({"remote_probe_interval": 5}, ("remote_probe_interval", "1000")),
        ({"ct_zone_range": "9-1"}, ("ct_zone_range", "MIN-MAX")),
        ({"encap_tos": "high"}, ("encap_tos", "inherit")),
        ({"cms_options": ["a,b"]}, ("cms_options", "a,b")),
        ({"external_ids": {"ovn-startup-ts": "1"}}, ("external_ids", "ovn-startup-ts", "ovn-controller")),
        ({"external_ids": {"ovn-remote": "tcp:nowhere"}}, ("external_ids.ovn-remote", "tcp:nowhere")),
        ({"external_ids": {"ovn-bridge-mappings": "physnet1"}}, ("external_ids.ovn-bridge-mappings", "physnet1")),
        ({"external_ids": {"ovn-bridge": "br-a"}, "bridge": "br-b"}, ("external_ids", "ovn-bridge", "once")),
        (
            {"bridges": [{"name": "br-a", "interfaces": ["eth1"]}, {"name": "br-b", "interfaces": ["eth1"]}]},
            ("bridges", "eth1", "twice"),
        ),
        ({"bridges": [{"name": "br-a", "mac": "01:00:00:00:00:01"}]}, ("bridges", "01:00")),
    ],
)
@pytest.mark.slow
def test_wrong_values(local: Local, args: dict[str, Any], words: tuple[str, ...]) -> None:
    """Values that ovn-controller would ignore are refused before anything is written."""
    local.refused("chassis", args, *words, code="invalid_value")


def test_warnings(local: Local) -> None:
    """Valid settings that are probably a mistake."""

    def warned(**args: Any) -> str:
        return str(local.module("chassis", args, check=True, warnings=True)["warnings"])

    assert "did you mean ovn-bridge-mappings?" in warned(external_ids={"ovn-bridge-mapping": "physnet1:br-ex"})
    assert "encap_ips: not set" in warned(encap_types=["geneve"])
    assert "encap_ip_default" in warned(encap_types=["geneve"], encap_ips=["192.0.2.1"], encap_ip_default="192.0.2.2")


def test_no_database(directory: Path) -> None:
    """A host without Open vSwitch."""
    result = run_module("chassis", {"db": f"unix:{directory}/none.sock", "system_id": "h1"}, fails="connect_failed")
    assert result["failure"]["code"] == "connect_failed"
    assert "none.sock" in result["msg"]


@pytest.fixture
def chassis(directory: Path, sb: Ovsdb) -> Iterator[Chassis]:
    """Open vSwitch with a dummy datapath and ovn-controller."""
    chassis = Chassis(directory, sb, "h1")
    yield chassis
    chassis.stop()


@pytest.mark.slow
def test_bridges(chassis: Chassis, sb: Ovsdb) -> None:
    """Bridges and keys are written in one transaction, and ovn-controller applies both."""
    ovs = chassis.ovs
    args = {
        "db": ovs.unix,
        "bridge_mappings": {"physnet1": "br-ex"},
        "bridges": [{"name": "br-ex", "interfaces": ["p1"], "mac": "02:00:00:00:00:11", "fail_mode": "standalone"}],
    }
    assert run_module("chassis", args, check=True)["changed"]
    assert "br-ex" not in ovs.ctl("list-br")
    done = run_module("chassis", args)
    assert done["changed"]
    assert done["diff"]["after"]["bridges"] == {
        "br-ex": {"fail_mode": "standalone", "mac": "02:00:00:00:00:11", "interfaces": ["p1"]}
    }
    assert ovs.ctl("list-ports", "br-ex").split() == ["p1"]
    assert ovs.ctl("get", "bridge", "br-ex", "other_config:hwaddr").strip() == '"02:00:00:00:00:11"'
    for check in (True, False):
        assert not run_module("chassis", args, check=check)["changed"]

    args["bridges"] = [{"name": "br-ex", "interfaces": ["p1", "p2"], "bond": "none", "mac": "02:00:00:00:00:12"}]
    assert run_module("chassis", args)["changed"]
    assert ovs.ctl("list-ports", "br-ex").split() == ["p1", "p2"]
    assert ovs.ctl("get", "bridge", "br-ex", "fail_mode").strip() == "standalone"
    assert not run_module("chassis", args)["changed"]

    args["bridges"] = [{"name": "br-other", "interfaces": ["p2"]}]
    refused = run_module("chassis", args, fails="conflict")
    assert refused["failure"]["code"] == "conflict"
    assert "p2 belongs to bridge br-ex" in refused["msg"]
    assert "br-other" not in ovs.ctl("list-br")
    assert sb.row("Chassis")["name"] == "h1"

    args["bridges"] = [{"name": "br-ex", "state": "absent"}]
    assert run_module("chassis", args, check=True)["diff"]["after"]["bridges"] == {}
    assert "br-ex" in ovs.ctl("list-br")
    assert run_module("chassis", args)["changed"]
    assert "br-ex" not in ovs.ctl("list-br")
    assert not run_module("chassis", args)["changed"]


def test_two_interfaces_form_no_loop(chassis: Chassis) -> None:
    def configure(bond: str | None, **how: Any) -> Result:
        bridge = {"name": "br-ex", "interfaces": ["p1", "p2"], "prune": True}
        if bond:
            bridge["bond"] = bond
        return run_module("chassis", {"db": chassis.ovs.unix, "bridges": [bridge]}, **how)

    for check in (True, False):
        assert "add bond: none" in configure(None, check=check, fails="conflict")["msg"]
    assert "br-ex" not in chassis.ovs.ctl("list-br")
    configure("active-backup")
    configure(None, fails="conflict")
    assert chassis.ovs.ctl("list-ports", "br-ex").split() == ["bond-br-ex"]
    configure("none")
    assert chassis.ovs.ctl("list-ports", "br-ex").split() == ["p1", "p2"]
    assert not configure(None)["changed"]


def test_network_gets_another_bridge(chassis: Chassis) -> None:
    """The patch ports of OVN leave the old bridge. Those of other networks and of the user stay."""
    ovs, bridges = chassis.ovs, [{"name": name} for name in ("br-old", "br-new", "br-other")]
    run_module("chassis", {"db": ovs.unix, "bridge_mappings": {"one": "br-old", "two": "br-other"}, "bridges": bridges})
    ovs.ctl("add-port", "br-old", "own")
    for bridge in ("br-old", "br-other"):
        ovs.ctl(
            "add-port",
            bridge,
            f"to-{bridge}",
            "--",
            "set",
            "Port",
            f"to-{bridge}",
            "external_ids:ovn-localnet-port=net",
        )
    run_module("chassis", {"db": ovs.unix, "bridge_mappings": {"one": "br-new", "two": "br-other"}})
    assert [ovs.ctl("list-ports", bridge).split() for bridge in ("br-old", "br-other")] == [["own"], ["to-br-other"]]


def test_bond(chassis: Chassis) -> None:
    """A bond replaces the ports of its interfaces, and `prune` removes only what it has added."""
    ovs = chassis.ovs

    def change(**bridge: Any) -> list[str]:
        args = {"db": ovs.unix, "bridges": [{"name": "br-ex", "prune": True, **bridge}]}
        planned, done = (run_module("chassis", args, check=check) for check in (True, False))
        assert (planned["changed"], planned["diff"]) == (True, done["diff"])
        assert done["diff"]["before"] != done["diff"]["after"]
        assert not run_module("chassis", args)["changed"]
        return ovs.ctl("list-ports", "br-ex").split()

    assert change(interfaces=["p1"]) == ["p1"]
    ovs.ctl("add-port", "br-ex", "other", "--", "set", "Port", "p1", "trunks=7")
    assert change(interfaces=["p2", "p1"], bond="active-backup") == ["bond-br-ex", "other"]
    assert change(interfaces=["p2", "p1"], bond="lacp") == ["bond-br-ex", "other"]
    assert ovs.ctl("get", "Port", "bond-br-ex", "bond_mode", "lacp", "trunks").split() == [
        "balance-tcp",
        "active",
        "[7]",
    ]
    assert change(interfaces=["p2"]) == ["other", "p2"]

    ovs.ctl("add-bond", "br-ex", "by-hand", "p3", "p4")
    for bridge, message in (
        ({"name": "br-ex"}, "the port by-hand has p3, p4"),
        ({"name": "br-other"}, "p3 belongs to a bond of another bridge"),
    ):
        assert (
            message
            in run_module("chassis", {"db": ovs.unix, "bridges": [{**bridge, "interfaces": ["p3"]}]}, fails="conflict")[
                "msg"
            ]
        )
    assert change(interfaces=["p3", "p4"], bond="lacp") == ["bond-br-ex", "other"]


def test_dpdk_devices(chassis: Chassis) -> None:
    """This ovs-vswitchd has no DPDK, and the module reports what it says."""
    bridge = {"name": "br-ex", "interfaces": ["dpdk0"], "devices": {"dpdk0": "0000:01:00.0"}, "datapath_type": "netdev"}
    args = {"db": chassis.ovs.unix, "bridges": [bridge]}
    for device in ("0000:01:00.0", "0000:02:00.0"):
        bridge["devices"] = {"dpdk0": device}
        run_module("chassis", args, check=True, fails=None)
        assert "Open vSwitch cannot use dpdk0" in run_module("chassis", args, fails="ovsdb_error")["msg"]
        row = chassis.ovs.row("Interface", ["name", "==", "dpdk0"])
        assert (row["type"], row["options"]) == ("dpdk", ["map", [["dpdk-devargs", device]]])
    bridge["devices"] = {"dpdk1": "0000:01:00.0"}
    assert (
        '"dpdk1" has a device, but is not in the interfaces'
        in run_module("chassis", args, fails="invalid_value")["msg"]
    )


@pytest.mark.slow
def test_interfaces_of_a_bridge(directory: Path, sb: Ovsdb) -> None:
    """The module sets interfaces up, and fails with the reason if Open vSwitch cannot use one."""
    host = IsolatedChassis(directory, sb, "h1")
    try:
        host.run("ip", "link", "add", "eth2", "type", "veth", "peer", "name", "wire2")
        args = {"bridges": [{"name": "br-ex", "interfaces": ["eth2"], "datapath_type": "netdev"}]}
        assert host.module("chassis", args)["changed"]
        for check in (True, False):
            assert not host.module("chassis", args, check=check)["changed"]
        assert ",UP" in host.run("ip", "link", "show", "dev", "eth2")

        host.run("ip", "link", "set", "dev", "eth2", "down")
        wait_for(
            lambda: host.ovs.row("Interface", ["name", "==", "eth2"])["admin_state"] == "down",
            "Open vSwitch has seen that eth2 is down",
        )
        for check in (True, False):
            assert host.module("chassis", args, check=check)["diff"]["before"]["down"] == ["eth2"]
        assert ",UP" in host.run("ip", "link", "show", "dev", "eth2")

        args["bridges"][0].update(interfaces=["eth2", "eth9"], bond="none")
        for dummy in range(2):  # also when the interface is already in the database
            refused = host.module("chassis", args, fails="ovsdb_error")
            assert (
                refused["msg"]
                == "bridges: Open vSwitch cannot use eth9: could not open network device eth9 (No such device)"
            )
    finally:
        host.stop()


def test_renamed_interface(directory: Path, sb: Ovsdb) -> None:
    """The module fails for the old name, and the bridge works again with the new one."""
    host = IsolatedChassis(directory, sb, "h1")
    try:
        host.run("ip", "link", "add", "eth2", "type", "veth", "peer", "name", "wire2")
        bridge = {"name": "br-ex", "interfaces": ["eth2"], "datapath_type": "netdev", "prune": True}
        host.module("chassis", {"bridges": [bridge]})
        host.run("ip", "link", "set", "dev", "eth2", "down")
        wait_for(
            lambda: host.ovs.row("Interface", ["name", "==", "eth2"])["admin_state"] == "down",
            "Open vSwitch has seen that eth2 is down",
        )
        host.run("ip", "link", "set", "dev", "eth2", "name", "uplink0")

        for check in (True, False):
            refused = host.module("chassis", {"bridges": [bridge]}, check=check, fails="not_found")
            assert refused["msg"].startswith("bridges: Open vSwitch cannot use eth2: ")

        assert host.module("chassis", {"bridges": [{**bridge, "interfaces": ["uplink0"]}]})["changed"]
        assert host.ovs.ctl("list-ports", "br-ex").split() == ["uplink0"]
        assert ",UP" in host.run("ip", "link", "show", "dev", "uplink0")
    finally:
        host.stop()


@pytest.mark.parametrize(
    ("cut_at", "forward"),
    [(b'"op":"select","table":"Open_vSwitch"', True), (b'"op":"mutate"', True), (b'"op":"mutate"', False)],
)
def test_broken_connection(local: Local, cut_at: bytes, forward: bool) -> None:
    """The connection breaks while reading, after writing or before writing: the change is made and reported once."""
    with Relay(local.db.socket, cut_at=cut_at, forward=forward) as relay:
        result = run_module("chassis", {"db": relay.remote, "system_id": "h1", "monitor_all": True})
        assert relay.cuts == 1
    assert result["changed"] is True
    assert dict(local.db.row("Open_vSwitch")["external_ids"][1])["ovn-monitor-all"] == "true"
    assert local.module("chassis", {"system_id": "h1", "monitor_all": True})["changed"] is False


def test_external_ids_of_other_types(local: Local) -> None:
    local.refused(
        "chassis",
        {"external_ids": {"ovn-monitor-all": ["true"]}},
        "external_ids",
        "['true'] must be a string",
        code="invalid_value",
    )


def test_removal_clears_only_the_flow_restore_wait_of_ovn(directory: Path) -> None:
    """With this key, the remaining bridges would forward nothing after the next start of Open vSwitch."""
    ovs = Ovsdb(directory, schemas("vswitch")[0])
    removal = {"db": ovs.unix, "state": "absent"}
    try:
        ovs.ctl("set", "Open_vSwitch", ".", "other_config:flow-restore-wait=true", "other_config:vlan-limit=0")
        assert not run_module("chassis", removal)["changed"]

        ovs.ctl("set", "Open_vSwitch", ".", "external_ids:ovn-managed-flow-restore-wait=true")
        assert not run_module("chassis", {"db": ovs.unix})["changed"]
        for check in (True, False):
            diff = run_module("chassis", removal, check=check, diff=True)["diff"]
            assert diff["before"]["other_config"] == {"flow-restore-wait": "true"}
            assert diff["after"]["other_config"] == {}
        root = ovs.row("Open_vSwitch")
        assert root["other_config"] == ["map", [["vlan-limit", "0"]]]
        assert root["external_ids"] == ["map", []]
        assert not run_module("chassis", removal)["changed"]
    finally:
        ovs.stop()
