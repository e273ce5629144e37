# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose what a host observes in each round of a health check.

There are three rounds, since all chassis must listen before one sends, and all must have sent before one counts. The
other observations share these calls: the first round shows which host can read the databases, the second reads them,
and the third tests the next hops that they name.

A drain has two rounds of its own: `gateways` reads the databases, and `takeover` tests the uplinks.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import datetime, timezone
from functools import cached_property
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import HopQuery
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.bgp.bird import bgp_hosts
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.hop_queries import (
    address_queries,
    queries_of_chassis,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.task_results import (
    ROUNDS,
    Result,
    observations_in,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._ovn.booleans import is_true

Observations = dict[str, dict[str, Any]]  # the arguments of each, by its name
_DATABASES = {
    "ovn_central": ["OVN_Northbound", "OVN_Southbound"],
    "ovn_interconnect": ["OVN_IC_Northbound", "OVN_IC_Southbound"],
}
_QUERIES = ("ports", "backends", "disabled", "networks", "advertised", "addresses", "hops", "rules", "subnets")
_SECONDS_OF_UNIT = {"": 1, "s": 1, "m": 60, "h": 3600, "d": 86400, "w": 604800}
_READER_FACTOR = 3  # the host that reads the databases also waits for ovn-northd, and for late chassis


class HostRounds:
    """The rounds of one host.

    :param variables: those of the task.
    :param settings: the same with their templates evaluated.
    :param durations: the option of internal_host_info.
    :param number: identifies the test packets of this run.
    """

    def __init__(
        self, variables: Mapping[str, Any], settings: Mapping[str, Any], durations: Mapping[str, Any], number: int
    ) -> None:
        self._host: str = variables["inventory_hostname"]
        self._groups: Mapping[str, Sequence[str]] = variables["groups"]
        self._hostvars = variables["hostvars"]
        self._settings = settings
        self._durations = durations
        self._number = number
        self._flow_seconds = 300 + 3 * len(self._groups.get("ovn_chassis", ()))
        self._earlier_rounds: Sequence[str] = ()
        self._observations: dict[str, dict[str, Result]] = {}

    def observations(self, name: str) -> Observations:
        """Return what the host observes in a round; nothing if it has failed in an earlier one."""
        if name == "gateways":
            return {"chassis": {}, "hops": {}}
        if name == "takeover":
            self._earlier_rounds = ["gateways"]
            return {"controller": {}, **self._of_uplinks()}
        self._earlier_rounds = ROUNDS[: ROUNDS.index(name)]
        if name == "first":
            return {**self._of_any_host(), **self._of_servers(), **self._of_chassis()}
        if not self._responds(self._host):
            return {}
        if name == "second":
            return self._second()
        return self._third()

    def time_limit(self, observations: Observations) -> int:
        """Return the seconds after which the host counts as frozen."""
        seconds = self._seconds("ovn_health_timeout")
        if "chassis" in observations:
            return _READER_FACTOR * seconds
        return seconds

    @cached_property
    def tls_files(self) -> dict[str, str]:
        """The files of the host's certificate; none without TLS."""
        if not self._is_on("ovn_tls"):
            return {}
        return {
            "private_key": self._settings.get("ovn_tls_private_key", "/etc/ovn/tls/key.pem"),
            "certificate": self._settings.get("ovn_tls_certificate", "/etc/ovn/tls/cert.pem"),
            "ca_cert": self._settings.get("ovn_tls_ca_cert", "/etc/ovn/tls/ca.pem"),
        }

    def _of_any_host(self) -> Observations:
        settings = self._settings
        wanted: Observations = {"daemons": {"now": datetime.now(timezone.utc).isoformat()}, "updates": {}}
        if self.tls_files:
            name = settings.get("ovn_system_id", self._host) if self._is_on("ovn_databases_rbac") else ""
            wanted["tls"] = {**self.tls_files, "common_name": str(name)}
        if self.tls_files and self._may_have_ca():
            wanted["ca"] = {"directory": settings.get("ovn_pki_ca_directory", "/etc/ovn/pki")}
        if self.tls_files and self._is_in("ovn_vtep"):
            wanted["vtep"] = {
                "private_key": settings.get("ovn_vtep_private_key", "/etc/ovn/vtep/key.pem"),
                "certificate": settings.get("ovn_vtep_certificate", "/etc/ovn/vtep/cert.pem"),
                "ca_cert": settings.get("ovn_vtep_ca_cert", self.tls_files["ca_cert"]),
                "common_name": str(settings.get("ovn_vtep_switch", self._host)),
            }
        has_cluster = self._groups.get("ovn_kubernetes") and settings.get("ovn_kubernetes_state") != "absent"
        if has_cluster and (self._is_in("ovn_central") or self._is_in("ovn_kubernetes")):
            wanted["kubernetes"] = {}
        return wanted

    def _may_have_ca(self) -> bool:
        """A CA host outside the checked hosts is the operator's own arrangement."""
        central = self._groups["ovn_central"]
        is_own_ca = self._settings.get("ovn_pki_mode", "authority") == "authority"
        return is_own_ca and self._host in central and self._settings.get("ovn_pki_ca_host", self._host) in central

    def _of_servers(self) -> Observations:
        names = []
        for group, databases in _DATABASES.items():
            if self._is_in(group):
                names += databases
        if not names:
            return {}
        wanted: Observations = {"databases": {"names": names}}
        if self._is_on("ovn_databases_backup"):
            directory = self._settings.get("ovn_databases_backup_directory", "/var/backups/ovn")
            wanted["backups"] = {"directory": directory, "seconds": self._seconds("ovn_health_backup_age")}
        if self._is_in("ovn_central") and self._settings.get("ovn_databases_mode") == "active-backup":
            wanted["pacemaker"] = {}
        if self._is_in("ovn_central"):
            wanted["watcher"] = {}
        return wanted

    def _of_chassis(self) -> Observations:
        if not self._is_in("ovn_chassis"):
            return {}
        wanted: Observations = {"controller": {}, "ipsec": {}}
        wanted["ipsec_policy"] = {"is_wanted": is_true(self._settings.get("ovn_ipsec", False))}
        wanted["listening"] = {"number": self._number, "seconds": self._flow_seconds}
        if bgp_hosts([self._host], {self._host: self._settings}):
            wanted["bgp"] = {}
        return wanted

    def _second(self) -> Observations:
        wanted: Observations = {}
        observed = self._observed(self._host)
        if "listening" in observed and not observed["listening"].get("without_tunnels"):
            mtus = _test_sizes(observed["controller"]["chassis"]["mtu"])
            wanted["sent"] = {"number": self._number, "seconds": self._flow_seconds, "mtus": mtus}
        suspects = self._suspect_files(self._host)
        if suspects:
            wanted["files"] = {"names": suspects}
        working = [name for name, server in self._servers(self._host).items() if server["running"]]
        if working:
            wanted["listeners"] = {"names": working}
        if self._is_in("ovn_central") and self._host == self._reader():
            wanted["chassis"] = {}  # before the change, which makes each chassis late for a moment
            if any(self._may_have_active_northd(host) for host in self._groups["ovn_central"]):
                wanted["changes"] = {}
            wanted.update({name: {} for name in _QUERIES})
            if ports := self._running_ports(*self._groups.get("ovn_chassis", ())):
                wanted["missing"] = {"ports": ports}
        return wanted

    def _third(self) -> Observations:
        wanted: Observations = {}
        observed = self._observed(self._host)
        if "sent" in observed:
            wanted["arrived"] = {"number": self._number}
        if self._is_in("ovn_sb_relay"):  # the Southbound was read by now, so the relay must be as new
            wanted["relay"] = {}
        if self._has_missing_port():  # a workload may have ended, and lost its port, since the first round
            wanted["workloads"] = {}
        chassis = observed.get("controller", {}).get("chassis")
        if chassis and chassis["forwards"] and chassis["external_ids"].get("ovn-bridge-mappings"):
            wanted.update(self._of_uplinks())
            wanted.update(self._queries("holders", address_queries))
        return wanted

    def _running_ports(self, *hosts: str) -> list[str]:
        ports = []
        for host in hosts:
            ports += self._observed(host).get("controller", {}).get("running", ())
        return ports

    def _has_missing_port(self) -> bool:
        missing = set()
        for central in self._groups["ovn_central"]:
            missing.update(self._observed(central).get("missing", {}).get("ports", ()))
        return not missing.isdisjoint(self._running_ports(self._host))

    def _of_uplinks(self) -> Observations:
        return self._queries("uplinks", queries_of_chassis)

    def _queries(self, observation: str, choose: Callable[[Mapping[str, Result], str], list[HopQuery]]) -> Observations:
        name = str(self._settings.get("ovn_system_id", self._host))
        for central in self._groups["ovn_central"]:
            queries = choose(self._observed(central), name)
            if queries:
                return {observation: {"queries": [query._asdict() for query in queries]}}
        return {}

    def _reader(self) -> Optional[str]:
        """Return the host that reads the databases. A server that is frozen or has no quorum would let it wait."""
        ranks = {}
        for host in self._groups["ovn_central"]:
            servers = self._servers(host)
            if all(servers.get(name, {}).get("connected") for name in _DATABASES["ovn_central"]):
                northbound = servers["OVN_Northbound"]
                takes_writes = northbound["role"] == "leader" or northbound.get("replication") == "active"
                ranks[host] = (not self._suspect_files(host), takes_writes)
        return max(ranks, key=lambda host: ranks[host], default=None)

    def _suspect_files(self, host: str) -> list[str]:
        """Return the databases to check on disk. A follower whose file a full disk has damaged reports no fault."""
        names = []
        for name, server in self._servers(host).items():
            if not server["status"]:
                continue
            is_full = self._observed(host)["daemons"].get("disk_free") == 0
            if is_full or server["status"].get("address") in self._missed_members(name):
                names.append(name)
        return names

    def _missed_members(self, database: str) -> Iterator[str]:
        for host in {*self._groups["ovn_central"], *self._groups.get("ovn_interconnect", ())}:
            status = self._servers(host).get(database, {}).get("status") or {}
            yield from (member["address"] for member in status.get("servers", ()) if member["alive"] is False)

    def _may_have_active_northd(self, host: str) -> bool:
        if not self._responds(host):
            return True
        return bool(self._observed(host)["daemons"]["daemons"]["ovn-northd"]["status"] == "active")

    def _servers(self, host: str) -> dict[str, Result]:
        results = self._observed(host).get("databases", {}).get("results", ())
        return {result["item"]: result["cluster"] for result in results if "cluster" in result}

    def _responds(self, host: str) -> bool:
        return "daemons" in self._observed(host).get("daemons", {})

    def _observed(self, host: str) -> dict[str, Result]:
        """Return the results of earlier rounds. Some hosts have finished this one, and all must decide alike."""
        if host not in self._observations:
            self._observations[host] = observations_in(self._hostvars.raw_get(host), self._earlier_rounds)
        return self._observations[host]

    def _is_in(self, group: str) -> bool:
        return self._host in self._groups.get(group, ())

    def _is_on(self, variable: str) -> bool:
        return is_true(self._settings.get(variable, True))

    def _seconds(self, variable: str) -> int:
        value = str(self._durations[variable])
        duration = re.fullmatch(r"([1-9]\d{0,7})([smhdw]?)", value.lower())
        if not duration:
            raise InvalidValue(f"{value!r} is not a duration", option=variable, remedy="write it as 90s, 5m or 2d")
        return int(duration[1]) * _SECONDS_OF_UNIT[duration[2]]


def _test_sizes(mtu: Optional[Result]) -> list[int]:
    """Return the MTUs of the large test packets. The smaller one is for chassis without jumbo frames."""
    if not mtu:
        return []
    return sorted({min(1500 - mtu["encapsulation"], mtu["workloads"]), min(mtu["workloads"], 9000)})
