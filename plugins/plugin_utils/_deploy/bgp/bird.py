# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan the BGP sessions of a gateway chassis, and what it announces in them."""

from __future__ import annotations

import ipaddress
import zlib
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Optional, Union

from ansible_collections.northbound.ovn.plugins.plugin_utils._ovn.booleans import is_boolean, is_true

Address = Union[ipaddress.IPv4Address, ipaddress.IPv6Address]
Interface = Union[ipaddress.IPv4Interface, ipaddress.IPv6Interface]
Rows = Sequence[Mapping[str, Any]]

_ANNOUNCED = {"floating_ips": "nat", "load_balancers": "lb", "networks": "connected", "static_routes": "static"}
_KERNEL_TABLES = {252: "compat", 253: "default", 254: "main", 255: "local"}
_VRF = "dynamic-routing-vrf-id"


class InvalidBgpSetting(Exception):
    """A setting that cannot work, with the remedy."""


def bgp_hosts(hosts: Sequence[str], hostvars: Mapping[str, Any]) -> list[str]:
    """The chassis whose inventory has an AS number, if they are gateways or use EVPN.

    A check of the syntax knows no variables.
    """
    return [host for host in dict.fromkeys(hosts) if host in hostvars and _speaks_bgp(hostvars[host])]


def _speaks_bgp(variables: Mapping[str, Any]) -> bool:
    if not variables.get("ovn_bgp_as"):
        return False
    return "ovn_bgp_evpn" in variables or is_true(variables.get("ovn_controller_gateway", False))


def as_number(option: str, value: Any) -> int:
    if not str(value).isdecimal() or not 1 <= int(value) < 2**32:
        raise InvalidBgpSetting(
            f"{option}: {value!r} is not an AS number. Write a number from 1 to 4294967295, for instance 65101."
        )
    return int(value)


def _interfaces(option: str, texts: Sequence[Any]) -> list[Interface]:
    interfaces = []
    for text in texts:
        try:
            interface = ipaddress.ip_interface(str(text))
        except ValueError:
            interface = None
        if interface is None or interface.network.num_addresses == 1:
            raise InvalidBgpSetting(
                f"{option}: {text!r} is not an address with a prefix length. Write it like 172.16.0.11/24."
            )
        interfaces.append(interface)
    return interfaces


def own_interfaces(facts: Mapping[str, Any]) -> Iterator[Interface]:
    """The addresses of the host's interfaces, with their networks."""
    for name in facts.get("interfaces") or []:
        interface = facts.get(name.replace("-", "_")) or {}
        for entry in [interface.get("ipv4") or {}, *(interface.get("ipv4_secondaries") or [])]:
            if entry.get("address") and entry.get("netmask"):
                yield ipaddress.ip_interface(f"{entry['address']}/{entry['netmask']}")
        for entry in interface.get("ipv6") or []:
            if entry.get("scope") == "global":
                yield ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}")


def _check_neighbor_keys(given: Mapping[str, Any]) -> None:
    """An unknown key is not quoted: without a space after `password:`, YAML makes the password part of the key."""
    for key in ("address", "as"):
        if key not in given:
            raise InvalidBgpSetting(f"ovn_bgp_neighbors: {key} is missing. Each neighbor needs address and as.")
    if set(given) - {"address", "as", "password"}:
        raise InvalidBgpSetting(
            f"ovn_bgp_neighbors: the entry for {given['address']} has an unknown key. "
            "The keys are address, as and password. Put a space after each colon, and quote the password."
        )


def nearby(given: Mapping[str, Any], own: Sequence[Interface]) -> tuple[Address, Optional[Interface]]:
    """The address of a neighbor, and that of the host in the same network."""
    _check_neighbor_keys(given)
    try:
        neighbor = ipaddress.ip_address(str(given.get("address")))
    except ValueError:
        raise InvalidBgpSetting(f"ovn_bgp_neighbors: address: {given.get('address')!r} is not an IP address.") from None
    for interface in own:
        if neighbor in interface.network and interface.ip != neighbor:
            return neighbor, interface
    return neighbor, None


def _session(given: Mapping[str, Any], own: Sequence[Interface], host: str) -> dict[str, Any]:
    """The session with a neighbor, from the host's address in the same network."""
    neighbor, local = nearby(given, own)
    if neighbor.is_link_local:
        raise InvalidBgpSetting(
            f"ovn_bgp_neighbors: address: {neighbor} is a link-local address. Unnumbered sessions cannot announce the "
            "addresses of OVN, since BIRD would name itself as the next hop. "
            "Give the neighbor an address in the network of the router's external port."
        )
    if local is None:
        raise InvalidBgpSetting(
            f"ovn_bgp_neighbors: address: {host} has no address in a network of {neighbor}. "
            "Set ovn_bgp_addresses to the one that it gets there, with its prefix length, "
            "or configure the address yourself."
        )
    return {
        "neighbor": str(neighbor),
        "as": as_number("ovn_bgp_neighbors: as", given.get("as")),
        "local": str(local.ip),
        "family": f"ipv{neighbor.version}",
        "routers": [],
    }


def _prefixes(router: str, texts: Sequence[Any]) -> dict[str, list[str]]:
    """The networks that limit what a router announces, by family."""
    prefixes: dict[str, list[str]] = {}
    for text in texts:
        try:
            network = ipaddress.ip_network(str(text))
        except ValueError as e:
            raise InvalidBgpSetting(
                f"ovn_bgp_routers: {router}: prefixes: {text!r} is not a network ({e}). Write it like 198.51.100.0/24."
            ) from None
        prefixes.setdefault(f"ipv{network.version}", []).append(str(network))
    return prefixes


def _learns(router: str, given: Mapping[str, Any]) -> bool:
    value = given.get("learn", False)
    if not is_boolean(value):
        raise InvalidBgpSetting(f"ovn_bgp_routers: {router}: learn: {value!r} must be true or false.")
    return is_true(value)


def _router(name: str, given: Mapping[str, Any], row: Mapping[str, Any], datapath: Mapping[str, Any]) -> dict[str, Any]:
    """What the daemon and the Northbound need to know of a router."""
    unknown = sorted(set(given) - {"announce", "prefixes", "learn"})
    if unknown:
        raise InvalidBgpSetting(
            f"ovn_bgp_routers: {name}: {unknown[0]} is unknown. The settings are announce, prefixes and learn."
        )
    wrong = [kind for kind in given.get("announce", ()) if kind not in _ANNOUNCED]
    if wrong:
        raise InvalidBgpSetting(
            f"ovn_bgp_routers: {name}: announce: {wrong[0]!r} must be one of {', '.join(_ANNOUNCED)}."
        )
    # Once the number of the router is requested, it also stays if the Southbound is created again. The kernel's table
    # has the same number, unless the router requests another one, which releases without this option do not copy into
    # the Southbound.
    number = int(row["options"].get("requested-tnl-key") or datapath["tunnel_key"])
    table = int(datapath["external_ids"].get(_VRF) or number)
    if table in _KERNEL_TABLES:
        raise InvalidBgpSetting(
            f"ovn_bgp_routers: {name} has the number {table}, which is the table {_KERNEL_TABLES[table]} of the "
            f"kernel. Give the router a free number: ovn-nbctl --no-leader-only set Logical_Router {name} "
            f"options:requested-tnl-key=4000 options:{_VRF}=4000"
        )
    announced = ",".join(_ANNOUNCED[kind] for kind in given.get("announce", ()))
    learn = _learns(name, given)
    options = {"dynamic-routing": bool(announced or learn), "dynamic-routing-redistribute": announced or None}
    return {
        "name": name,
        "table": table,
        "learn": learn,
        "options": {**options, "requested-tnl-key": number, _VRF: table},
    }


def _identifier(sessions: Sequence[Mapping[str, Any]], host: str) -> str:
    """The BGP router ID, which must differ between the speakers of a network.

    Only the address of a session will do: other addresses of a host may exist on each host.
    """
    for session in sessions:
        if session["family"] == "ipv4":
            return str(session["local"])
    return str(ipaddress.IPv4Address(zlib.crc32(host.encode()) | 1))


def _join(
    router: dict[str, Any],
    networks: Sequence[Interface],
    prefixes: Mapping[str, list[str]],
    sessions: Sequence[dict[str, Any]],
) -> bool:
    """Add a router to the sessions with neighbors in a network of one of its ports. Return whether there is one."""
    joined = False
    for session in sessions:
        neighbor = ipaddress.ip_address(session["neighbor"])
        hops = [interface for interface in networks if neighbor in interface.network]
        if hops:
            entry = {
                "table": router["table"],
                "next_hop": str(hops[0].ip),
                "network": str(hops[0].network),
                "prefixes": prefixes.get(session["family"], []),
            }
            session["routers"].append(entry)
            joined = True
    return joined


def _routers(
    given: Mapping[str, Any],
    sessions: Sequence[dict[str, Any]],
    northbound: Mapping[str, Rows],
    southbound: Mapping[str, Rows],
) -> list[dict[str, Any]]:
    """The routers that the sessions announce."""
    networks = {
        row["_uuid"]: [ipaddress.ip_interface(network) for network in row["networks"]]
        for row in northbound["Logical_Router_Port"]
    }
    datapaths = {row["external_ids"].get("logical-router"): row for row in southbound["Datapath_Binding"]}
    routers = []
    for row in northbound["Logical_Router"]:
        if row["name"] not in given or row["_uuid"] not in datapaths:
            continue
        settings = given[row["name"]] or {}
        router = _router(row["name"], settings, row, datapaths[row["_uuid"]])
        router_networks = []
        for port in row["ports"]:
            router_networks += networks[port]
        prefixes = _prefixes(row["name"], settings.get("prefixes", ()))
        if _join(router, router_networks, prefixes, sessions):
            routers.append(router)
    return routers


def _check_prefixes(routers: Mapping[str, Any]) -> None:
    for name, given in routers.items():
        if isinstance(given, Mapping) and given.get("announce") and not given.get("prefixes"):
            raise InvalidBgpSetting(
                f"ovn_bgp_routers: {name}: prefixes is not set, so internal addresses would be announced too. List "
                'your public networks, as in prefixes: [198.51.100.0/24], or [0.0.0.0/0, "::/0"] for all addresses.'
            )


def _check_learning(routers: Mapping[str, Any], controlled: bool, permissions: Rows) -> None:
    learning = [name for name, given in routers.items() if isinstance(given, Mapping) and _learns(name, given)]
    if learning and controlled and not permissions:
        raise InvalidBgpSetting(
            f"ovn_bgp_routers: {learning[0]}: learn: this release of OVN does not let chassis write the routes that "
            "they learn, if access to the Southbound is controlled. Upgrade to OVN 25.03.2, 25.09.1 or later, "
            "or set ovn_databases_rbac to false."
        )


def bgp_plan(
    host: str,
    facts: Mapping[str, Any],
    settings: Mapping[str, Any],
    northbound: Mapping[str, Rows],
    southbound: Mapping[str, Rows],
) -> dict[str, Any]:
    """The configuration of a gateway chassis, and the options of its routers."""
    try:
        if "Advertised_Route" not in southbound:
            raise InvalidBgpSetting(
                "This release of OVN does not tell chassis which addresses to announce. "
                "Upgrade to OVN 25.03 or later, or remove ovn_bgp_as."
            )
        number = as_number("ovn_bgp_as", settings["as"])
        own = [*_interfaces("ovn_bgp_addresses", settings["addresses"]), *own_interfaces(facts)]
        if not settings["neighbors"]:
            raise InvalidBgpSetting(
                "ovn_bgp_neighbors is empty. Name at least one fabric switch: [{address: 172.16.0.1, as: 65000}]."
            )
        sessions = [_session(given, own, host) for given in settings["neighbors"]]
        routers = _routers(settings["routers"], sessions, northbound, southbound)
        _check_prefixes(settings["routers"])
        _check_learning(settings["routers"], settings["controlled"], southbound["RBAC_Permission"])
    except InvalidBgpSetting as e:
        return {"refusals": [str(e)], "notes": []}
    compiled = {row["external_ids"].get("name") for row in southbound["Datapath_Binding"]}
    missing = set(settings["routers"]) - compiled
    notes = [
        f"{name} is not announced yet, since OVN has no such router. Create it, and run deploy again."
        for name in sorted(missing)
    ]
    if not routers and not notes:
        notes = [f"{host} announces nothing: no router of ovn_bgp_routers has a port in the network of a neighbor."]
    return {
        "refusals": [],
        "notes": notes,
        "as": number,
        "identifier": _identifier(sessions, host),
        "sessions": sessions,
        "routers": routers,
    }
