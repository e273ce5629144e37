# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find out which ports refuse chassis."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.firewall import GROUPS

_STATED = ("ansible_host", "ovn_address", "ovn_databases_address", "ovn_databases_virtual_address")
# roles give them to the host later, so facts can lack them
_ADDED = ("ovn_controller_underlay_addresses", "ovn_bgp_addresses")
_REMOTES = ("ovn_sb_remotes", "ovn_controller_sb_remotes", "ovn_vtep_sb_remotes")
_PODS = "10.244.0.0/16"  # the default of ovn_kubernetes_pods
_FACTS = ("all_ipv4_addresses", "all_ipv6_addresses")


def _inside(facts: Mapping[str, Any]) -> Iterator[str]:
    """Yield the addresses of uplinks through the host, and that of a node of Kubernetes in OVN.

    They come and go during a run.
    """
    names = facts.get("interfaces") or []
    for name in (
        name
        for name in names
        if name == "k8s0" or (name.startswith("veth-") and name.replace("veth-", "up-", 1) in names)
    ):
        own = facts.get(name.replace("-", "_")) or {}
        yield from (
            entry.get("address", "")
            for entry in (own.get("ipv4") or {}, *own.get("ipv4_secondaries", ()), *own.get("ipv6", ()))
        )


def _addresses(variables: Mapping[str, Any]) -> set[str]:
    """All addresses of a host, except link-local ones: every interface of a workload adds one.

    Facts come from the host itself. A compromised chassis must not name a network, which would refuse others.
    """
    facts = variables.get("ansible_facts") or {}
    found = set()
    added = [str(address).partition("/")[0] for name in _ADDED for address in variables.get(name) or []]
    reported = {address for fact in _FACTS for address in facts.get(fact) or []} - set(_inside(facts))
    for text in [*added, *(variables.get(name) for name in _STATED), *reported]:
        with suppress(ValueError):
            found.add(ipaddress.ip_address(str(text)))
    return {str(address) for address in found if not address.is_link_local}


def _pods(variables: Mapping[str, Any]) -> Iterator[str]:
    """Yield the network of a node's pods.

    Its addresses reach the central hosts that are nodes too. The role names a wrong value.
    """
    with suppress(ValueError):
        if variables.get("ovn_kubernetes_state") != "absent":
            yield str(ipaddress.ip_network(str(variables.get("ovn_kubernetes_pods", _PODS))))


def _own_port(variables: Mapping[str, Any], port: int) -> bool:
    """Whether the inventory connects this chassis to the Southbound at a port that others do not need."""
    return any(str(remote).endswith(f":{port}") for name in _REMOTES for remote in variables.get(name) or ())


def guarded_ports(
    ports: Iterable[Mapping[str, Any]],
    groups: Mapping[str, Sequence[str]],
    hostvars: Mapping[str, Any],
    networks: Mapping[str, Sequence[str]] | None = None,
    unlisted: bool = False,
) -> dict[str, Any]:
    """The ports that chassis must not reach, and who may."""
    hosts = {name: groups.get(group) or [] for name, group in GROUPS.items()}
    variables = {host: hostvars[host] for members in hosts.values() for host in members}
    addresses = {host: _addresses(found) for host, found in variables.items()}
    unknown = {host for host, found in variables.items() if _FACTS[0] not in (found.get("ansible_facts") or {})}
    result: dict[str, Any] = {"central": [], "interconnect": [], "unknown": sorted(unknown)}
    pods = {network for host in groups.get("ovn_kubernetes") or [] for network in _pods(hostvars[host])}
    result["refused"] = sorted(
        pods | {address for name in ("chassis", "vtep") for host in hosts[name] for address in addresses[host]}
    )
    for port in ports:
        if port["to"] not in result or "chassis" in port["from"]:
            continue
        members = {host for name in {port["to"], *port["from"]} for host in hosts.get(name, [])}
        members |= {
            host for name in ("chassis", "vtep") for host in hosts[name] if _own_port(variables[host], port["port"])
        }
        admitted = {address for host in members for address in addresses[host]} | {
            given for name in port["from"] for given in (networks or {}).get(name, [])
        }
        # A port closes to others only if all addresses of the admitted hosts are known.
        others = not (unlisted or port["from"] == [port["to"]]) or bool(members & unknown)
        result[port["to"]].append({"port": port["port"], "admitted": sorted(admitted), "others": others})
    return result
