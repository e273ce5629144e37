# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All that the steps know about a site: its inventory, and the results of playbooks/plays/health.yml."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import cached_property
from operator import itemgetter
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.removed import Removed
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Stops
from ansible_collections.northbound.ovn.plugins.plugin_utils._ovn.booleans import is_true

from .host_results import CertificateState, ChassisState, DaemonInfo, KubernetesService, SpeakerState, parse_hop_replies
from .query_results import (
    ChassisRegistry,
    LoadBalancing,
    NorthboundChoices,
    ProviderNetworks,
    SubnetSettings,
    parse_address_conflicts,
    parse_advertised_prefixes,
    parse_down_ports,
    parse_next_hops,
    parse_relay_nb_cfg,
    parse_unparsable_rules,
)
from .server_results import DatabaseServers, PacemakerState, ServerFault, parse_backup_files
from .task_results import Parsed, QueryResult, Result, TaskResults, observations_in, parse_query, parse_results
from .thresholds import Thresholds
from .tunnel_results import ArrivedPackets, SentPackets, TunnelMeasurements

NORTHBOUND = "OVN_Northbound"
SOUTHBOUND = "OVN_Southbound"


class SiteInventory:
    """The hosts of each group, and the settings that matter for the checks.

    A setting is read only when a check needs it, since Ansible evaluates its template then.
    """

    def __init__(self, hostvars: Mapping[str, Any], groups: Mapping[str, Sequence[str]]) -> None:
        self.central = groups.get("ovn_central", [])
        self.chassis = groups.get("ovn_chassis", [])
        self.relays = groups.get("ovn_sb_relay", [])
        self.interconnect = groups.get("ovn_interconnect", [])
        self.vtep = groups.get("ovn_vtep", [])
        self.clients = groups.get("ovn_clients", [])
        self.kubernetes_nodes = groups.get("ovn_kubernetes", [])
        self.hosts = list(dict.fromkeys([*self.central, *self.chassis, *self.relays, *self.interconnect, *self.vtep]))
        # Ansible collects all variables of a host again for each access to hostvars.
        self.variables = {host: hostvars[host] for host in {*self.hosts, *self.kubernetes_nodes}}

    @cached_property
    def host_of_chassis(self) -> dict[str, str]:
        """The hosts that run ovn-controller, by the name of their chassis."""
        return {str(self.variables[host].get("ovn_system_id", host)): host for host in self.chassis}

    @cached_property
    def host_of_switch(self) -> dict[str, str]:
        """The hosts that run ovn-controller-vtep, by the name of their switch."""
        return {str(self.variables[host].get("ovn_vtep_switch", host)): host for host in self.vtep}

    @cached_property
    def zone_hosts(self) -> list[str]:
        """The central hosts that run ovn-ic."""
        hosts = []
        for host in self.central:
            variables = self.variables[host]
            if variables.get("ovn_interconnect_zone") and variables.get("ovn_interconnect_state") != "absent":
                hosts.append(host)
        return hosts

    @cached_property
    def databases_mode(self) -> str:
        """How the servers of the Northbound and the Southbound replicate."""
        return str(self.variables[self.central[0]].get("ovn_databases_mode", "raft"))

    def uses_rbac(self) -> bool:
        """Return whether the Southbound has role-based access control."""
        variables = self.variables[self.central[0]]
        return is_true(variables.get("ovn_databases_rbac", variables.get("ovn_tls", True)))

    def has_own_ca(self, host: str) -> bool:
        """Return whether the collection issues the certificates of a host, or of a hardware VTEP switch."""
        variables = self.variables[self.host_of_switch.get(host, host)]
        return bool(variables.get("ovn_pki_mode", "authority") == "authority")

    def physical_networks(self, host: str) -> set[str]:
        """Return the physical networks to which a deployment connects a host."""
        mappings = self.variables[host].get("ovn_controller_bridge_mappings") or ()
        return {str(mapping.get("network")) for mapping in mappings if isinstance(mapping, Mapping)}

    def routers_that_only_announce(self, speakers: Iterable[str]) -> set[str]:
        """Return the routers for which one of these BGP speakers learns no routes."""
        routers = set()
        for host in speakers:
            for name, settings in (self.variables[host].get("ovn_bgp_routers") or {}).items():
                if not settings or not is_true(settings.get("learn")):
                    routers.add(name)
        return routers


class SharedValue(NamedTuple):
    """A value that must be unique, and its several owners."""

    value: str
    owners: list[str]


def shared_values(values: Mapping[str, Iterable[str]]) -> list[SharedValue]:
    """Return the values with more than one owner.

    :param values: by owner.
    """
    owners: dict[str, list[str]] = {}
    for owner, own_values in values.items():
        for value in own_values:
            owners.setdefault(value, []).append(owner)
    return [SharedValue(value, names) for value, names in owners.items() if len(names) > 1]


class CheckedSite:
    """The parsed results of all tasks. No other code reads the registered variables.

    The properties tell which faults explain others, so that a step can leave out what only follows from them.

    :param election_timer: the wanted election timer of the clusters, in milliseconds.
    """

    def __init__(
        self,
        hostvars: Mapping[str, Any],
        groups: Mapping[str, Sequence[str]],
        thresholds: Optional[Thresholds] = None,
        election_timer: int = 10000,
    ) -> None:
        self.inventory = inventory = SiteInventory(hostvars, groups)
        self.thresholds = thresholds or Thresholds()
        self.election_timer = election_timer
        self._observations = {host: observations_in(variables) for host, variables in inventory.variables.items()}
        self.excluded_hosts = [host for host in inventory.hosts if self._observed(host, "daemons") is None]

        self.hosts = self._results("daemons", inventory.hosts, "daemons", DaemonInfo.parse)
        self.updates = self._results("updates", inventory.hosts, "versions", itemgetter("versions"))
        self.certificates = self._certificates()
        self.ipsec_certificates = self._results("ipsec", inventory.chassis, "days_left", CertificateState.parse)
        # whether a chassis with IPsec blocks unencrypted tunnel packets
        self.ipsec_policies: TaskResults[bool] = self._results(
            "ipsec_policy", inventory.chassis, "blocks", itemgetter("blocks")
        )
        self.chassis = self._results("controller", inventory.chassis, "chassis", ChassisState.parse)
        self.speakers = self._results("bgp", inventory.chassis, "sessions", SpeakerState.parse)
        self.kubernetes_controllers = self._kubernetes_services("ovn-kubernetes", inventory.central)
        self.kubernetes_nodes = self._kubernetes_services("ovn-kubernetes-node", inventory.kubernetes_nodes)

        servers = [*inventory.central, *inventory.interconnect]
        self.databases = self._databases()
        self.listeners: TaskResults[list[str]] = self._results("listeners", servers, "targets", itemgetter("targets"))
        self.backups = self._results("backups", servers, "files", parse_backup_files)
        self.stored_cas: TaskResults[str] = self._results("ca", inventory.hosts, "current", itemgetter("current"))
        self.lock_outs: TaskResults[Removed] = self._results("ca", inventory.hosts, "removed", itemgetter("removed"))
        self.pacemaker = self._results("pacemaker", inventory.central, "rc", PacemakerState.parse)
        self.relays = self._results("relay", inventory.relays, "tables", parse_relay_nb_cfg)
        # the number of the configuration that has reached the Southbound; None in check mode
        self.changes: TaskResults[Optional[int]] = self._results(
            "changes", inventory.central, "nb_cfg", itemgetter("nb_cfg")
        )

        self.registry = self._query("chassis", "chassis", ChassisRegistry.parse)
        self.down_ports = self._query("ports", "ports", parse_down_ports)
        self.missing_ports: QueryResult[list[str]] = self._query("missing", "ports", itemgetter("ports"))
        # of the chassis with a missing port, after the Northbound was read
        self.running_ports: TaskResults[list[str]] = self._results(
            "workloads", inventory.chassis, "running", itemgetter("running")
        )
        self.choices = self._query("disabled", "tables", NorthboundChoices.parse)
        self.provider_networks = self._query("networks", "tables", ProviderNetworks.parse)
        self.load_balancing = self._query("backends", "addresses", LoadBalancing.parse)
        self.watchers: TaskResults[bool] = self._results("watcher", inventory.central, "running", itemgetter("running"))
        self.address_conflicts = self._query("addresses", "conflicts", parse_address_conflicts)
        self.next_hops = self._query("hops", "hops", parse_next_hops)
        self.uplinks = self._results("uplinks", inventory.chassis, "replies", parse_hop_replies)
        self.address_holders = self._results("holders", inventory.chassis, "replies", parse_hop_replies)
        self.unparsable_rules = self._query("rules", "rules", parse_unparsable_rules)
        self.lost_groups: QueryResult[list[str]] = self._query("rules", "lost_groups", itemgetter("lost_groups"))
        self.subnets = self._query("subnets", "mtus", SubnetSettings.parse)
        # Routes change seldom, so they count even if a database does not work.
        advertised = self._registered("advertised", inventory.central)
        self.advertised_prefixes = parse_query(advertised.values(), "tables", parse_advertised_prefixes)

    def _observed(self, host: str, name: str) -> Optional[Result]:
        """Return an observation of internal_host_info."""
        return self._observations[host].get(name)

    def _registered(self, variable: str, hosts: Iterable[str]) -> dict[str, Optional[Result]]:
        return {host: self._observed(host, variable) for host in hosts}

    def _results(
        self, variable: str, hosts: Iterable[str], key: str, parse: Callable[[Result], Parsed]
    ) -> TaskResults[Parsed]:
        return parse_results(self._registered(variable, hosts), key, parse)

    def _query(self, variable: str, key: str, parse: Callable[[Result], Parsed]) -> QueryResult[Parsed]:
        """Return the result of a query. It is empty if a database does not work, since the rows may be old then."""
        if not self.databases_work:
            return QueryResult(None, None)
        return parse_query(self._registered(variable, self.inventory.central).values(), key, parse)

    def _loop_results(self, host: str, *variables: str) -> dict[str, Result]:
        """Return the results of tasks with loops, by item. The first variable that has an item takes precedence."""
        results: dict[str, Result] = {}
        for variable in variables:
            loop = self._observed(host, variable) or {}
            for result in loop.get("results", ()):
                results.setdefault(result["item"], result)
        return results

    def _certificates(self) -> TaskResults[CertificateState]:
        """Return the certificates by host, and those of hardware VTEPs by the name of their switch."""
        results = self._registered("tls", self.inventory.hosts)
        for switch, host in self.inventory.host_of_switch.items():
            results[switch] = self._observed(host, "vtep")
        certificates = parse_results(results, "days_left", CertificateState.parse)

        central = [certificates.ok[host] for host in self.inventory.central if host in certificates.ok]
        for certificate in certificates.ok.values():
            strangers = [other for other in central if other.trusted and other.trusted.isdisjoint(certificate.trusted)]
            if not certificate.problems and len(strangers) > len(self.inventory.central) / 2:
                certificate.problems.append("it has a different CA than most central hosts")
        return certificates

    def _kubernetes_services(self, unit: str, hosts: Iterable[str]) -> dict[str, KubernetesService]:
        results = {host: self._loop_results(host, "kubernetes").get(unit) for host in hosts}
        return parse_results(results, "status", KubernetesService.parse).ok

    def _databases(self) -> list[DatabaseServers]:
        """Return the databases that have a server in this run."""
        inventory = self.inventory
        uses_raft = inventory.databases_mode == "raft"
        databases = [
            DatabaseServers(NORTHBOUND, inventory.central, uses_raft),
            DatabaseServers(SOUTHBOUND, inventory.central, uses_raft),
            DatabaseServers("OVN_IC_Northbound", inventory.interconnect, uses_raft=True),
            DatabaseServers("OVN_IC_Southbound", inventory.interconnect, uses_raft=True),
        ]
        # The task that also checks the file runs later, and knows more.
        variables = ("files", "databases", "interconnect")
        results = {host: self._loop_results(host, *variables) for host in {*inventory.central, *inventory.interconnect}}
        for database in databases:
            for host in database.hosts:
                result = results[host].get(database.name)
                if result and not result.get("skipped"):
                    database.add(host, result)
        excluded = set(self.excluded_hosts)
        return [database for database in databases if not excluded.issuperset(database.hosts)]

    @cached_property
    def tunnels(self) -> TunnelMeasurements:
        """The outcome of the tunnel test. Packets of hosts with the same identity cannot be told apart."""
        hosts = [host for host in self.chassis.ok if host not in self.hosts_with_same_identity]
        sent = self._results("sent", hosts, "sent", SentPackets.parse)
        arrived = self._results("arrived", hosts, "counted", ArrivedPackets.parse)
        return TunnelMeasurements(sent, arrived, self.chassis.ok, self.inventory.host_of_chassis, self.cut_off_hosts)

    @property
    def responding_central_host(self) -> Optional[str]:
        """A host on which ovn-nbctl and ovn-sbctl work."""
        return next((host for host in self.inventory.central if self._observed(host, "chassis")), None)

    @cached_property
    def gateway_titles(self) -> dict[str, str]:
        """What the reader calls each gateway port. That names the port only if its router has several."""
        registry = self.registry.value
        networks = self.provider_networks.value
        if registry is None or networks is None:
            return {}
        gateways = {port.name for port in self.down_ports.value or ()}.union(registry.gateway_networks)
        titles = {}
        for router in networks.routers:
            ports = [port for port in router.ports if f"cr-{port}" in gateways]
            for port in ports:
                gateway = f"the gateway {port}" if len(ports) > 1 else "the gateway"
                titles[f"cr-{port}"] = f"{gateway} of {router.name}"
        return titles

    @cached_property
    def ca_holders(self) -> list[str]:
        """The hosts that have the key of a CA whose certificates are in use."""
        in_use = {certificate.authority for certificate in self.certificates.ok.values()}
        return [host for host, fingerprint in self.stored_cas.ok.items() if fingerprint in in_use]

    def backup_holders(self, database: str) -> list[str]:
        """Return the hosts that have a recent backup of a database."""
        return [host for host, paths in self.backups.ok.items() if any(f"/{database}-" in path for path in paths)]

    # The faults that explain others

    @cached_property
    def unreachable_hosts(self) -> set[str]:
        """The hosts of this run whose daemons could not be checked."""
        return set(self.inventory.hosts).difference(self.hosts.ok, self.excluded_hosts)

    @cached_property
    def untrusted_hosts(self) -> set[str]:
        """The hosts with a wrong certificate."""
        return {host for host, certificate in self.certificates.ok.items() if certificate.problems}

    @cached_property
    def reinstalled_hosts(self) -> set[str]:
        """The central hosts without database files and ovn-northd. Replacing their members repairs everything."""
        central = self._states_of(self.inventory.central)
        hosts = {host for host, state in central.items() if not state.daemons["ovn-northd"].running}
        for database in self.databases:
            if database.name in (NORTHBOUND, SOUTHBOUND):
                hosts &= {host for host, fault in database.faults.items() if fault is ServerFault.MISSING}
        return hosts if self.databases and self.databases_work else set()

    @cached_property
    def all_central_hosts_untrusted(self) -> bool:
        """Whether no client can trust any database server."""
        return self.untrusted_hosts.issuperset(self.inventory.central)

    @cached_property
    def hosts_stopped_by_full_disk(self) -> set[str]:
        """The hosts with a full disk and a database server that does not work."""
        hosts = set()
        for database in self.databases:
            for host in database.faults:
                if host in self.hosts.ok and self.hosts.ok[host].disk_free == 0:
                    hosts.add(host)
        return hosts

    @cached_property
    def down_databases(self) -> set[str]:
        """The databases that clients cannot use."""
        return {database.name for database in self.databases if not database.serves}

    @property
    def databases_work(self) -> bool:
        """Whether clients can use the Northbound and the Southbound."""
        return self.down_databases.isdisjoint((NORTHBOUND, SOUTHBOUND))

    @property
    def southbound_works(self) -> bool:
        """Whether clients can use the Southbound."""
        return SOUTHBOUND not in self.down_databases

    @cached_property
    def shared_system_ids(self) -> list[SharedValue]:
        """The chassis names that several hosts use."""
        states = self._states_of(self.inventory.chassis)
        return shared_values({host: [state.system_id] for host, state in states.items() if state.system_id})

    @cached_property
    def shared_encap_ips(self) -> list[SharedValue]:
        """The tunnel addresses that several hosts use."""
        states = self._states_of(self.inventory.chassis)
        return shared_values({host: state.encap_ips for host, state in states.items()})

    @cached_property
    def hosts_with_same_identity(self) -> set[str]:
        """The hosts that share a chassis name or tunnel address. The Southbound has only one of them."""
        hosts = set()
        for shared in [*self.shared_system_ids, *self.shared_encap_ips]:
            hosts.update(shared.owners)
        return hosts

    @cached_property
    def faulty_chassis_hosts(self) -> set[str]:
        """The chassis hosts whose reported fault also explains their tunnels, their ports and their sync state."""
        hosts = self.unreachable_hosts | self.hosts_with_same_identity
        for host, state in self.hosts.ok.items():
            if not state.daemons["ovn-controller"].running:
                hosts.add(host)
        for host, chassis in self.chassis.ok.items():
            if any(fault.stops is not Stops.SOME for fault in chassis.faults):
                hosts.add(host)
        return hosts.intersection(self.inventory.chassis)

    @cached_property
    def cut_off_hosts(self) -> set[str]:
        """The chassis hosts whose underlay has no link or not the tunnel address, or that block their own tunnels."""
        hosts = set()
        for host, chassis in self.chassis.ok.items():
            if self.ipsec_policies.ok.get(host) and not chassis.encrypted:
                hosts.add(host)
            for fault in chassis.faults:
                if fault.code in (Code.NO_LINK, Code.TUNNEL_ADDRESS) and not fault.network:
                    hosts.add(host)
        return hosts

    def _states_of(self, hosts: Collection[str]) -> dict[str, DaemonInfo]:
        wanted = set(hosts)
        return {host: state for host, state in self.hosts.ok.items() if host in wanted}
