# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check the whole deployment, from the results of modules on all hosts. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.daemon_findings import lacks_southbound
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.finding import from_finding

from . import bgp, evpn, kubernetes, mac_aging, pair, southbound, tunnels
from . import chassis as _chassis
from . import databases as _databases
from . import hosts as _hosts
from . import members as _members
from .report import PROBLEM, WARNING, HealthReport

# The limits of a warning and of a problem.
LIMITS = {
    "certificate_days": (30, 7),
    "authority_days": (180, 30),
    "disk_percent": (20, 10),
    "clock_seconds": (10, 60),
    "entries": (10, 1000),
    "loss_percent": (1, 10),
    "round_trip_ms": (100, float("inf")),
}
DATABASES = ("OVN_Northbound", "OVN_Southbound")
INTERCONNECTION = ("OVN_IC_Northbound", "OVN_IC_Southbound")
# The queries of every central host to its own databases, each with a key of its result.
QUERIES = {"chassis": "chassis", "ports": "ports", "disabled": "tables", "networks": "tables", "unchecked": "tables"}


def check(
    hostvars: Mapping[str, Any],
    groups: Mapping[str, Sequence[str]],
    limits: Mapping[str, Sequence[float]],
    election_timer: int,
) -> dict[str, Any]:
    """Report problems, warnings and the state of the deployment.

    :param hostvars: the variables that the playbook health registered on each host.
    :param groups: the hosts of each group.
    :param limits: limits that replace those in LIMITS, by name.
    :param election_timer: the wanted election timer of the clusters, in milliseconds.
    """
    report = HealthReport({**LIMITS, **{name: (float(both[0]), float(both[1])) for name, both in limits.items()}})
    site = _Site(report, hostvars, groups)
    site.check_hosts()
    site.check_databases(election_timer)
    site.check_daemons()
    site.check_chassis()
    site.check_bgp()
    kubernetes.check(report, hostvars, groups)
    return report.result()


class _Site:
    """The checks, from causes to effects.

    Each one leaves out what only follows from a fault that an earlier one has reported.
    """

    def __init__(self, report: HealthReport, hostvars: Mapping[str, Any], groups: Mapping[str, Sequence[str]]) -> None:
        self.report = report
        members = [
            groups.get(name, [])
            for name in ("ovn_central", "ovn_chassis", "ovn_sb_relay", "ovn_interconnect", "ovn_vtep")
        ]
        self.central, self.chassis, self.relays, self.interconnect, self.vtep = members
        self.hosts = {host: hostvars[host] for group in members for host in group}
        self.names = {str(self.hosts[host].get("ovn_system_id", host)): host for host in self.chassis}
        self.switches = {str(self.hosts[host].get("ovn_vtep_switch", host)): host for host in self.vtep}
        self.left_out = [host for host, known in self.hosts.items() if "__ovn_health_daemons" not in known]
        self.daemons = _results(report, self.registered("daemons", self.hosts), "daemons")
        self.unreachable = self.hosts.keys() - self.daemons.keys() - set(self.left_out)
        self.controllers = _results(report, self.registered("controller", self.chassis), "chassis")
        self.speakers = _results(report, self.registered("bgp", self.chassis), "sessions")
        self.found = {name: _first(self.registered(name, self.central).values(), key) for name, key in QUERIES.items()}
        self.untrusted: set[str] = set()  # the hosts with a wrong certificate
        self.down: set[str] = set()  # the databases that clients cannot use

    def registered(self, name: str, hosts: Iterable[str]) -> dict[str, Any]:
        """Return the result of a task for each host."""
        return {host: self.hosts[host].get(f"__ovn_health_{name}") for host in hosts}

    def read(self, name: str) -> Mapping[str, Any]:
        """Return the result of a query of the databases; empty if there is none."""
        found = self.found[name]
        return found if isinstance(found, Mapping) and not self.down.intersection(DATABASES) else {}

    def check_hosts(self) -> None:
        """Check clocks and certificates."""
        if self.left_out:
            self.report.unknown.append(f"not checked, because this run excludes them: {few(self.left_out)}")
        _hosts.clocks(self.report, self.daemons)
        tls = self.registered("tls", self.hosts) | {
            switch: self.hosts[host].get("__ovn_health_vtep") for switch, host in self.switches.items()
        }
        certificates = _results(self.report, tls, "days_left")
        _hosts.certificates(self.report, certificates)
        self.untrusted = {host for host, answer in certificates.items() if answer["problems"]}

    def check_databases(self, election_timer: int) -> None:
        """Check the servers, their disks and their backups."""
        report, databases = self.report, {}
        for name, members in [(name, self.central) for name in DATABASES] + [
            (name, self.interconnect) for name in INTERCONNECTION
        ]:
            if not set(members) <= set(self.left_out):
                databases[name] = _members.DatabaseServers(
                    members, _results(report, {host: _item(self.hosts[host], name) for host in members}, "cluster")
                )
        free = {
            host: answer["disk_free"]
            for host, answer in self.daemons.items()
            if host in (*self.central, *self.interconnect)
        }
        free = {host: percent for host, percent in free.items() if percent is not None}
        full = {host: free[host] for one in databases.values() for host in one.faults if free.get(host) == 0}
        _hosts.disks(report, {host: percent for host, percent in free.items() if host not in full})
        mode = self.hosts[self.central[0]].get("ovn_databases_mode", "raft")
        self.down = _members.check(report, databases, mode, full, self.untrusted)
        for name, one in databases.items():
            if name not in self.down:
                _databases.check(report, name, one, election_timer, self.unreachable | self.untrusted)
            backups = {
                host: answer
                for host, answer in self.registered("backups", one.hosts).items()
                if "files" in (answer or {})
            }
            if len(backups) == len(one.hosts):
                _databases.backups(report, name, backups)
        pair.pacemaker(report, self.registered("pacemaker", self.central))

    def check_daemons(self) -> None:
        """Check that the daemons run, and that changes reach the Southbound."""
        report, daemons, served = self.report, self.daemons, not self.down.intersection(DATABASES)
        zones = [
            host
            for host in self.central
            if self.hosts[host].get("ovn_interconnect_zone")
            and self.hosts[host].get("ovn_interconnect_state") != "absent"
        ]
        _hosts.instances(
            report, daemons, "ovn-northd", self.central, served and not self.untrusted.issuperset(self.central)
        )
        if zones:
            _hosts.instances(report, daemons, "ovn-ic", zones, not self.down)
        syncs = {host: answer or {} for host, answer in self.registered("changes", self.central).items() if served}
        southbound.changes(
            report, syncs, any(answer["daemons"]["ovn-northd"]["status"] == "active" for answer in daemons.values())
        )
        runs = {
            "ovn-northd": self.central,
            "ovn-ic": zones,
            "ovn-controller": self.chassis,
            "ovs-vswitchd": self.chassis,
            "ovn-controller-vtep": self.vtep,
        }
        _hosts.daemons(report, daemons, runs, self.controllers, "OVN_Southbound" not in self.down)

    def check_chassis(self) -> None:
        """Check the chassis, their tunnels and their ports."""
        report, controllers, names = self.report, self.controllers, self.names
        twins = _hosts.identities(
            report, {host: answer for host, answer in self.daemons.items() if host in self.chassis}
        )

        def follows(host: str, finding: Mapping[str, Any]) -> bool:
            connection = controllers[host]["chassis"]["connection"]
            if lacks_southbound(from_finding(finding), connection):
                return (
                    host in self.untrusted or self.untrusted.issuperset(self.central) or "OVN_Southbound" in self.down
                )
            return finding["code"] == "controller_off" and connection == "connected" and host in twins

        registered = self.read("chassis").get("chassis", [])
        carried = {
            names.get(one["name"], ""): [port["port"] for port in one["gateway_ports"] if port["active"]]
            for one in registered
        }
        standby = {port["port"] for one in registered for port in one["gateway_ports"] if not port["active"]}
        moving = _chassis.findings(report, controllers, carried, standby, follows)
        stopped = {host for host, answer in self.daemons.items() if not answer["daemons"]["ovn-controller"]["running"]}
        faulty = (self.unreachable | stopped | twins | _chassis.broken(controllers)).intersection(self.chassis)
        sent, read = (
            {host: answer for host, answer in self.registered(name, set(controllers) - twins).items() if answer}
            for name in ("sent", "arrived")
        )
        _chassis.mtu(report, controllers, tunnels.check(report, controllers, sent, read, names, faulty))
        self._check_rows(faulty, moving)

    def _check_rows(self, faulty: Collection[str], moving: Collection[str]) -> None:
        report, chassis, northbound = self.report, self.read("chassis"), self.read("disabled").get("tables")
        if self.down.intersection(DATABASES):
            report.unknown.append(
                "ports, addresses and the sync state of the chassis were not checked, because the databases do not work"
            )
            return
        for text in dict.fromkeys(answer for answer in self.found.values() if isinstance(answer, str)):
            report.add(PROBLEM, "databases", f"Chassis and ports were not all checked: {text}")
        if chassis:
            southbound.chassis(report, chassis, self.names, faulty)
            southbound.switches(report, chassis["chassis"], self.switches)
            southbound.gateways(report, chassis["chassis"], chassis["gateway_networks"])
            _databases.relays(report, self.registered("relay", self.relays), chassis["nb_cfg"])
        if chassis and self.read("networks"):
            localnet = self.read("networks")["tables"]["Logical_Switch_Port"]
            southbound.networks(report, chassis["chassis"], localnet)
            _chassis.vlans(report, self.controllers, localnet)
            mac_aging.check(
                report, self.read("networks")["tables"]["Logical_Router"], chassis, self._controller_versions()
            )
        if northbound:
            _chassis.drained(report, [row for table in ("Gateway_Chassis", "HA_Chassis") for row in northbound[table]])
        if northbound and self.read("ports"):
            unclaimed = {host: answer["chassis"]["unclaimed"] for host, answer in self.controllers.items()}
            known = {*moving, *(row["name"] for row in northbound["Logical_Switch_Port"])}
            known.update(port for host in faulty for port in unclaimed.get(host, {}).values())
            southbound.ports(
                report,
                self.read("ports")["ports"],
                known,
                {name for name, host in self.names.items() if host in faulty},
                unclaimed,
            )
        if self.read("ports") and self.read("unchecked"):
            southbound.backends(
                report, self.read("ports")["ports"], self.read("unchecked")["tables"]["Service_Monitor"]
            )
        if chassis and northbound and chassis["learned_routes"] is False:
            first = self.hosts[self.central[0]]
            routers = [
                (name, given or {})
                for host in self.speakers
                for name, given in (self.hosts[host].get("ovn_bgp_routers") or {}).items()
            ]
            silent = {name for name, given in routers if not given.get("learn")}
            learning = [row["name"] for row in northbound["Logical_Router"] if row["name"] not in silent]
            southbound.routers(report, learning if first.get("ovn_databases_rbac", first.get("ovn_tls", True)) else [])
        _addresses(report, _first(self.registered("addresses", self.central).values(), "conflicts"))

    def _controller_versions(self) -> dict[str, str]:
        """Return the version of each ovn-controller that has answered, by chassis."""
        return {
            name: self.daemons[host]["daemons"]["ovn-controller"]["release"]
            for name, host in self.names.items()
            if host in self.daemons
        }

    def check_bgp(self) -> None:
        """Check the BGP sessions."""
        if not self.speakers:
            return
        by_evpn = {host: answer for host, answer in self.speakers.items() if "vnis" in answer}
        announcing = {host: answer for host, answer in self.speakers.items() if host not in by_evpn}
        advertised = list(self.registered("advertised", self.central).values())
        bgp.speakers(self.report, announcing, advertised, len(self.read("chassis").get("chassis") or self.chassis))
        evpn.connections(self.report, by_evpn)
        sessions = [session["established"] for answer in self.speakers.values() for session in answer["sessions"]]
        self.report.state.append(f"{sum(sessions)} of {len(sessions)} BGP sessions are established")


def _addresses(report: HealthReport, result: Mapping[str, Any] | str | None) -> None:
    """Report address conflicts as warnings, since some are meant."""
    if isinstance(result, str):
        report.add(WARNING, "addresses", f"Addresses were not checked for conflicts: {result}")
    elif result:
        for text in result["summary"]:
            report.add(WARNING, "addresses", text)
        report.state += [] if result["summary"] else ["no address conflicts were found"]


def _first(results: Iterable[Optional[Mapping[str, Any]]], key: str) -> Mapping[str, Any] | str | None:
    """The first result that a central host got from its databases, or the error message if none did."""
    found = [result for result in results if result and not result.get("skipped")]
    return next((result for result in found if key in result), str(found[0].get("msg")) if found else None)


def _item(known: Mapping[str, Any], name: str) -> Optional[Mapping[str, Any]]:
    """The result of one item of a loop."""
    results = [
        result
        for part in ("files", "databases", "interconnect")
        for result in (known.get(f"__ovn_health_{part}") or {}).get("results", [])
    ]
    return next((result for result in results if result["item"] == name), None)


def _results(report: HealthReport, results: Mapping[str, Optional[Mapping[str, Any]]], key: str) -> dict[str, Any]:
    """The results of a module by host. A result without `key` is a failure, and reported."""
    found = {}
    for host, result in results.items():
        if result is None or result.get("skipped"):
            continue
        if key in result:
            found[host] = result
        # later tasks fail too
        elif not any(about == "hosts" and host in places for (_severity, about, _text), places in report.found.items()):
            text = f"{'unreachable' if result.get('unreachable') else 'the check failed'}: {result.get('msg', '')}"
            if "No space left on device" in f"{text} {result.get('module_stderr')} {result.get('module_stdout')}":
                text = "a disk is full, so Ansible cannot run the checks. Free disk space, and check again."
            report.add(PROBLEM, "hosts", text, host, cause=True)
    return found
