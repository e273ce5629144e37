# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a health check finds in a site that has lost its ports, or that could not recover from a loss."""

from __future__ import annotations

import os
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.queries import QUERIES, SiteQuery
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health import access, certificates, ports
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.report import HealthReport
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.rounds import HostRounds
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.site import CheckedSite
from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, schemas
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT, EXPIRING_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

Row = dict[str, Any]
NORTHBOUND = "OVN_Northbound"
GROUPS = {"ovn_central": ["c1"], "ovn_chassis": ["h1"]}
# Only vm and box are running. The port of each has the name of its interface.
INTERFACES = """
    for name in vm halted gone elsewhere; do
        ip link add $name up type veth peer name peer-$name
        ip link set peer-$name up
    done
    ip link set peer-halted down
    $vsctl add-br other -- set Bridge other datapath_type=netdev
    $vsctl add-port other elsewhere -- set Interface elsewhere external_ids:iface-id=elsewhere
    for name in vm halted gone; do
        $vsctl add-port br-int $name -- set Interface $name external_ids:iface-id=$name
    done
    ip link delete gone
    for name in box rebooted destroyed; do
        $vsctl add-port br-int $name -- set Interface $name type=internal external_ids:iface-id=$name
    done
    for name in box destroyed; do
        ip netns add $name
        ip link set $name netns $name
        ip -n $name link set $name up
    done
    ip netns delete destroyed
"""


@pytest.fixture(name="host")
def _host(directory: Path, sb: Ovsdb) -> Iterator[IsolatedChassis]:
    host = IsolatedChassis(directory, sb, "h1")
    yield host
    host.stop()


@pytest.fixture(name="server")
def _server(directory: Path) -> Iterator[Ovsdb]:
    """A Northbound whose sockets have the usual names."""
    server = Ovsdb(directory, schemas("ovn-nb")[0], own_rows=True)
    (directory / "ovnnb_db.sock").symlink_to(server.socket)
    (directory / "ovnnb_db.ctl").symlink_to(server.control)
    yield server
    server.stop()


def request(**observations: Row) -> Row:
    return {"observe": [{"name": name, "arguments": arguments} for name, arguments in observations.items()]}


def findings(step: Callable[[HealthReport, CheckedSite], None], hostvars: Row) -> list[str]:
    report = HealthReport()
    step(report, CheckedSite({"c1": {}, "h1": {}, **hostvars}, GROUPS))
    assert report.unknown == []
    return [f"{finding.severity.value} {finding.diagnostic.code} {finding.where}" for finding in report.findings]


@pytest.mark.slow
def test_workloads_without_ports(host: IsolatedChassis, nb: Ovsdb, sb: Ovsdb) -> None:
    vsctl = f"ovs-vsctl --db={host.ovs.unix} --timeout={EVENT_TIMEOUT}"
    host.run("sh", "-ec", f"vsctl='{vsctl}'\n{INTERFACES}")
    hostvars: Row = {"c1": {}, "h1": {}}

    def wanted(name: str, round_name: str, observation: str) -> Row:
        variables = {"inventory_hostname": name, "groups": GROUPS, "hostvars": SimpleNamespace(raw_get=hostvars.get)}
        observations = HostRounds(variables, {}, {}, 1).observations(round_name)
        return request(**{key: value for key, value in observations.items() if key == observation})

    def first_round() -> list[str]:
        result = host.module("internal_host_info", request(daemons={}, controller={}))
        hostvars["h1"] = {"__ovn_health_first": result}
        return list(result["observed"]["controller"]["running"])

    def later_rounds() -> list[str]:
        cluster = {"running": True, "connected": True, "role": None, "status": None}
        databases = {"results": [{"item": name, "cluster": cluster} for name in (NORTHBOUND, "OVN_Southbound")]}
        daemons = hostvars["h1"]["__ovn_health_first"]["observed"]["daemons"]
        hostvars["c1"] = {"__ovn_health_first": {"observed": {"daemons": daemons, "databases": databases}}}
        sockets = {"nb_socket": nb.unix, "sb_socket": sb.unix}
        second = run_module("internal_host_info", {**sockets, **wanted("c1", "second", "missing")})
        hostvars["c1"] = {"__ovn_health_second": second}
        hostvars["h1"]["__ovn_health_third"] = host.module("internal_host_info", wanted("h1", "third", "workloads"))
        return findings(ports.check_workloads_have_ports, hostvars)

    wait_for(lambda: first_round() == ["box", "vm"], "Open vSwitch has the state of each interface")
    assert later_rounds() == ["problem port_missing box", "problem port_missing vm"]
    nb.ctl("ls-add", "web", "--", "lsp-add", "web", "vm")
    assert later_rounds() == ["problem port_missing box"]
    host.run("sh", "-ec", f"{vsctl} del-port box")
    assert later_rounds() == [], "the workload has ended during the check"


@pytest.mark.slow
def test_ipsec_certificate(host: IsolatedChassis, sb: Ovsdb, directory: Path) -> None:
    identity = CertificateAuthority(directory).identity("h1")
    host.ovs.ctl(
        "set", "Open_vSwitch", ".", *(f"other_config:{key}={path}" for key, path in identity.options().items())
    )

    def check() -> list[str]:
        observed = host.module("internal_host_info", request(controller={}, ipsec={}))
        return findings(certificates.check_certificates, {"h1": {"__ovn_health_first": observed}})

    assert check() == [], "no tunnel uses the files"
    sb.ctl("set", "SB_Global", ".", "ipsec=true", "--", "chassis-add", "h2", "geneve", "127.0.0.2")
    wait_for(check, "a tunnel is encrypted")
    assert check() == ["problem certificate_expires h1", "problem ca_expires "]
    identity.certificate.unlink()
    assert check() == ["problem certificate_invalid h1"]


def test_plain_tcp(server: Ovsdb, directory: Path) -> None:
    def check() -> list[str]:
        observed = run_module(
            "internal_host_info", request(listeners={"names": [NORTHBOUND], "run_directory": str(directory)})
        )
        return findings(access.check_databases_use_tls, {"c1": {"__ovn_health_second": observed}})

    assert check() == []
    server.ctl("set-connection", f"ptcp:{free_port()}:127.0.0.1")
    assert check() == []
    server.ctl("set-connection", "ptcp:6641:192.0.2.1")  # this host lacks the address, so nothing listens
    assert check() == ["problem databases_without_tls c1"]


def test_only_recent_and_intact_backups_count(server: Ovsdb, directory: Path) -> None:
    backups = directory / "backups"

    def back_up() -> Path:
        """Do what the suggested command does."""
        script = [str(ROOT / "roles/ovn_databases/files/ovn-backup.sh"), NORTHBOUND, str(backups), "0"]
        subprocess.run(["sh", *script], env={**os.environ, "OVN_RUNDIR": str(directory)}, check=True)
        return max(backups.glob("*.db.gz"))

    def has_backup() -> bool:
        observed = run_module("internal_host_info", request(backups={"directory": str(backups), "seconds": 3600}))
        site = CheckedSite({"c1": {"__ovn_health_first": observed}, "h1": {}}, GROUPS)
        return bool(site.backup_holders(NORTHBOUND))

    assert not has_backup()
    first = back_up()
    assert has_backup()
    yesterday = time.time() - 86400
    os.utime(first, (yesterday, yesterday))
    assert not has_backup()
    newest = back_up()
    assert has_backup(), "although the database has not changed"
    newest.write_bytes(b"damaged")
    assert not has_backup()


@pytest.mark.slow
def test_queries_end_when_the_server_has_lost_its_quorum(directory, nb, monkeypatch):
    """The quorum can go after the first query. Each further one would wait for its own time limit."""
    cluster = Cluster(directory, schemas("ovn-sb")[-1])
    last = cluster.leader()
    for member in cluster.members:
        if member is not last:
            member.daemon.kill()

    def is_cut_off():
        with Rpc(last.socket) as rpc:
            return not rpc.select("_Server", "Database", ["name", "==", cluster.database])[0]["connected"]

    wait_for(is_cut_off, "the leader has lost its quorum")
    monkeypatch.setitem(QUERIES, "ports", QUERIES["ports"]._replace(seconds=EXPIRING_TIMEOUT))
    monkeypatch.setitem(QUERIES, "rules", SiteQuery(lambda *_clients: {"has_run": True}))
    sockets = {"nb_socket": nb.unix, "sb_socket": f"unix:{last.socket}"}
    observed = run_module("internal_host_info", {**sockets, "observe": [{"name": "ports"}, {"name": "rules"}]})
    assert observed["observed"]["rules"] == observed["observed"]["ports"]
    cluster.stop()
