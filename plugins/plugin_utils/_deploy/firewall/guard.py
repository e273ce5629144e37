# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find out which ports refuse chassis."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.physical_interfaces import address_entries
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import stated_address
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.firewall.host_rules import GROUPS

_STATED = ("ansible_host", "ovn_address", "ovn_databases_address", "ovn_databases_virtual_address")
# roles give them to the host later, so facts can lack them
_ADDED = ("ovn_controller_underlay_addresses", "ovn_bgp_addresses")
_REMOTES = ("ovn_sb_remotes", "ovn_controller_sb_remotes", "ovn_vtep_sb_remotes", "__ovn_firewall_remotes")
_PODS = "10.244.0.0/16"  # the default of ovn_kubernetes_pods
_FACTS = ("all_ipv4_addresses", "all_ipv6_addresses")


def _inside(facts: Mapping[str, Any]) -> Iterator[str]:
    """Yield the addresses of uplinks through the host, and that of a node of Kubernetes in OVN.

    They come and go during a run.
    """
    names = facts.get("interfaces") or []
    for name in names:
        is_uplink = name.startswith("veth-") and name.replace("veth-", "up-", 1) in names
        if is_uplink or name == "k8s0":
            for entry in address_entries(facts.get(name.replace("-", "_")) or {}):
                yield entry.get("address", "")


def _addresses(variables: Mapping[str, Any]) -> set[str]:
    """All addresses of a host, except link-local ones: every interface of a workload adds one.

    Facts come from the host itself. A compromised chassis must not name a network, which would refuse others.
    """
    facts = variables.get("ansible_facts") or {}
    texts = [stated_address(variables, name) for name in _STATED]
    for name in _ADDED:
        texts += [str(address).partition("/")[0] for address in variables.get(name) or []]
    inside = set(_inside(facts))
    for name in _FACTS:
        texts += [address for address in facts.get(name) or [] if address not in inside]
    addresses = set()
    for text in texts:
        with suppress(ValueError):
            address = ipaddress.ip_address(str(text))
            if not address.is_link_local:
                addresses.add(str(address))
    return addresses


def _pods(variables: Mapping[str, Any]) -> Iterator[str]:
    """Yield the network of a node's pods.

    Its addresses reach the central hosts that are nodes too. The role names a wrong value.
    """
    with suppress(ValueError):
        if variables.get("ovn_kubernetes_state") != "absent":
            yield str(ipaddress.ip_network(str(variables.get("ovn_kubernetes_pods", _PODS))))


def _connects_to(variables: Mapping[str, Any], port: int) -> bool:
    """Whether the inventory connects this chassis to the Southbound at a port that others do not need."""
    remotes: list[Any] = []
    for name in _REMOTES:
        remotes += variables.get(name) or ()
    return any(str(remote).endswith(f":{port}") for remote in remotes)


class _Hosts:
    """The hosts of the inventory with their addresses, by the keys of `GROUPS`."""

    def __init__(self, groups: Mapping[str, Sequence[str]], hostvars: Mapping[str, Any]) -> None:
        self._members = {name: groups.get(group) or [] for name, group in GROUPS.items()}
        self._variables = {host: hostvars[host] for host in self.in_groups(GROUPS)}
        self._addresses = {host: _addresses(variables) for host, variables in self._variables.items()}
        self.chassis = self.in_groups(["chassis", "vtep"])
        self.without_facts = set()
        for host, variables in self._variables.items():
            if "all_ipv4_addresses" not in (variables.get("ansible_facts") or {}):
                self.without_facts.add(host)

    def in_groups(self, names: Iterable[str]) -> set[str]:
        """Return the hosts that are in one of the groups."""
        hosts: set[str] = set()
        for name in names:
            hosts.update(self._members.get(name, []))
        return hosts

    def chassis_using(self, port: int) -> set[str]:
        """Return the chassis that connect to the Southbound at this port."""
        return {host for host in self.chassis if _connects_to(self._variables[host], port)}

    def addresses(self, hosts: Iterable[str]) -> set[str]:
        """Return all addresses of some hosts."""
        addresses = set()
        for host in hosts:
            addresses |= self._addresses[host]
        return addresses


def guarded_ports(
    ports: Iterable[Mapping[str, Any]],
    groups: Mapping[str, Sequence[str]],
    hostvars: Mapping[str, Any],
    networks: Mapping[str, Sequence[str]] | None = None,
    unlisted: bool = False,
) -> dict[str, Any]:
    """The ports that chassis must not reach, and who may."""
    hosts = _Hosts(groups, hostvars)
    refused = hosts.addresses(hosts.chassis)
    for host in groups.get("ovn_kubernetes") or []:
        refused.update(_pods(hostvars[host]))
    guarded: dict[str, list[dict[str, Any]]] = {"central": [], "interconnect": []}
    for port in ports:
        if port["to"] in guarded and "chassis" not in port["from"]:
            guarded[port["to"]].append(_guard(port, hosts, networks or {}, unlisted))
    return {**guarded, "unknown": sorted(hosts.without_facts), "refused": sorted(refused)}


def _guard(
    port: Mapping[str, Any], hosts: _Hosts, networks: Mapping[str, Sequence[str]], unlisted: bool
) -> dict[str, Any]:
    """Return an item of the option `ports` of the module internal_port_guard."""
    clients = hosts.in_groups([port["to"], *port["from"]]) | hosts.chassis_using(port["port"])
    admitted = hosts.addresses(clients)
    for name in port["from"]:
        admitted.update(networks.get(name, []))
    is_internal = port["from"] == [port["to"]]
    # A port closes to others only if all addresses of the admitted hosts are known.
    closes = (unlisted or is_internal) and clients.isdisjoint(hosts.without_facts)
    return {"port": port["port"], "admitted": sorted(admitted), "others": not closes}
