# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ovn-northd and chassis without packets (`--enable-dummy`), as in OVN's own tests: no privileges needed."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import LEASH, Daemon, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import CACHE, program, program_of, schemas, suites
from ansible_collections.northbound.ovn.tests.support.raft import Cluster


def northd(directory: Path, nb: Ovsdb | Cluster, sb: Ovsdb | Cluster, suite: str | None = None) -> Daemon:
    """Start an ovn-northd between two databases, and wait until it has filled the Southbound.

    `suite` selects the release of a Debian suite.
    """
    argv = [
        program_of(suite, "ovn-northd") if suite else program("ovn-northd"),
        f"--ovnnb-db={nb.unix}",
        f"--ovnsb-db={sb.unix}",
        f"--unixctl={directory / 'northd.ctl'}",
    ]
    return Daemon(argv, directory, "northd", lambda: "northd_internal_version" in str(nb.rows("NB_Global")))


def late_chassis(sb: Ovsdb, name: str, ip: str = "192.0.2.200") -> None:
    """Register a chassis without an ovn-controller, which therefore never becomes up to date."""
    encap = {
        "op": "insert",
        "table": "Encap",
        "uuid-name": "encap",
        "row": {"type": "geneve", "ip": ip, "chassis_name": name},
    }
    chassis = {"name": name, "hostname": f"{name}.example.net", "encaps": ["named-uuid", "encap"]}
    private = {"name": name, "chassis": ["named-uuid", "chassis"], "nb_cfg": 0}
    sb.transact(
        encap,
        {"op": "insert", "table": "Chassis", "uuid-name": "chassis", "row": chassis},
        {"op": "insert", "table": "Chassis_Private", "row": private},
    )
    # The server replies before it tells ovn-northd. After two more requests, it has served each of its clients once.
    for _request in range(2):
        sb.rpc.call("echo")


def vswitchd(directory: Path, ovs: Ovsdb, suite: str | None = None) -> Daemon:
    """Start an ovs-vswitchd: the installed one, or that of a Debian suite.

    It does not use the interfaces of the machine, and its own network namespace hides their changes, after which it
    would forget the addresses of tunnels.
    """
    alone = ["unshare", "--user", "--map-root-user", "--net", *LEASH]
    command = [
        program_of(suite, "ovs-vswitchd") if suite else program("ovs-vswitchd"),
        "--enable-dummy=system",
        "--disable-system",
        "--pidfile",
        ovs.unix,
    ]
    return Daemon([*alone, *command], directory, "ovs-vswitchd", lambda: bool(ovs.row("Open_vSwitch")["cur_cfg"] >= 0))


class Chassis:
    """Open vSwitch without a datapath, and its ovn-controller: the installed one, or that of a Debian suite."""

    def __init__(
        self, directory: Path, sb: Ovsdb | Cluster, name: str, ip: str = "127.0.0.1", suite: str | None = None
    ) -> None:
        self.name = name
        self.directory = directory / name
        self.directory.mkdir()
        self.ovs = Ovsdb(self.directory, schemas("vswitch")[0])
        keys = {"system-id": name, "ovn-remote": sb.unix, "ovn-encap-type": "geneve", "ovn-encap-ip": ip}
        self.ovs.transact(
            {
                "op": "mutate",
                "table": "Open_vSwitch",
                "where": [],
                "mutations": [["external_ids", "insert", ["map", [[k, v] for k, v in keys.items()]]]],
            }
        )
        self.vswitchd = vswitchd(self.directory, self.ovs, suite)
        argv = [program_of(suite, "ovn-controller") if suite else program("ovn-controller"), "--pidfile", self.ovs.unix]
        self.controller = Daemon(
            argv, self.directory, "ovn-controller", lambda: any(row["name"] == name for row in sb.rows("Chassis"))
        )

    def stop(self) -> None:
        """Stop the daemons."""
        self.controller.stop()
        self.vswitchd.stop()
        self.ovs.stop()


class Site:
    """The databases and ovn-northd of one OVN release, and chassis of the installed release, as during an upgrade.

    :param own_rows: as for `Ovsdb`.
    """

    def __init__(self, directory: Path, release: str, own_rows: bool = False) -> None:
        self.directory = directory
        self.release = release
        suite = suites()[release]
        self.nb, self.sb = (
            Ovsdb(directory, CACHE / "schemas" / suite / f"ovn-{name}.ovsschema", suite=suite, own_rows=own_rows)
            for name in ("nb", "sb")
        )
        self.northd = northd(directory, self.nb, self.sb, suite)
        self.chassis: dict[str, Chassis] = {}

    def add(self, name: str, suite: str | None = None) -> Chassis:
        """Start a chassis."""
        self.chassis[name] = Chassis(self.directory, self.sb, name, f"127.0.0.{len(self.chassis) + 1}", suite)
        return self.chassis[name]

    def plug(self, chassis: str, port: str, **external_ids: str) -> None:
        """Add an interface for a logical port to a chassis, and wait until it has an ofport."""
        keys = {"iface-id": port, **{key.replace("_", "-"): value for key, value in external_ids.items()}}
        ovs = self.chassis[chassis].ovs
        ovs.ctl(
            "add-port",
            "br-int",
            port,
            "--",
            "set",
            "Interface",
            port,
            *(f"external_ids:{key}={value}" for key, value in keys.items()),
        )
        wait_for(lambda: ovs.row("Interface", ["name", "==", port])["ofport"] != ["set", []], f"{port} has an ofport")

    def settle(self, wait: str = "sb") -> None:
        """Wait until ovn-northd, or with `hv` also the chassis, have processed the Northbound."""
        self.nb.ctl(f"--wait={wait}", "sync")

    def settle_ports(self, *ports: str) -> None:
        """Wait until new ports have their flows. A chassis can be up to date before it has claimed them."""
        for port in ports:
            self.until(port, "up", True)
        self.settle("hv")

    @contextmanager
    def unchanged(self) -> Iterator[None]:
        """Wait until the daemons have finished their own writes, then expect a block to write to neither database."""
        # ovn-northd reports one round in the Northbound while it may still write to the Southbound.
        for _round in range(2):
            self.settle("hv")
        before = self.nb.stamp(), self.sb.stamp()
        yield
        assert (self.nb.stamp(), self.sb.stamp()) == before, "a database has changed"

    def until(self, port: str, column: str, value: object) -> None:
        """Wait until a column of a port binding has a value, in the form of the protocol."""
        wait_for(
            lambda: self.sb.row("Port_Binding", ["logical_port", "==", port])[column] == value,
            f"{column} of {port} is {value}",
        )

    def uuid(self, chassis: str) -> list[str]:
        """Return the reference to a chassis."""
        return list(self.sb.row("Chassis", ["name", "==", chassis])["_uuid"])

    def stop(self) -> None:
        """Stop all daemons."""
        for chassis in self.chassis.values():
            chassis.stop()
        self.northd.stop()
        self.nb.stop()
        self.sb.stop()
