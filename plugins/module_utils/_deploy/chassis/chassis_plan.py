# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan a chassis from the variables of the role ovn_controller and the facts of its host. Pure."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from importlib.util import find_spec
from typing import Any

from ..._base.errors import InvalidValue
from ..._base.text import printable
from ..._ovn import inside_host, mtu
from ..._ovn.tables.releases import parse_version
from . import dpdk, offload, uplinks
from .physical_interfaces import Facts, InvalidMapping, fact, interface_names, needed, refuse_unusable

Settings = Mapping[str, Any]  # the variables of the role, without the prefix `ovn_controller_`

_ONE_OF = ("encap_interface", "encap_network", "encap_ips")
# The options of the module chassis whose variables have other names.
_VARIABLES = {"remotes": "sb_remotes", "bridge_datapath_type": "datapath", "bridges": "bridge_mappings"}


class _Problem(Exception):
    """One problem; the message of a part of the plan."""


def _addresses(facts: Facts, interface: str) -> list[str]:
    """Return the global addresses of an interface, IPv4 before IPv6."""
    interface_facts = fact(facts, interface)
    ipv4 = [interface_facts.get("ipv4") or {}, *(interface_facts.get("ipv4_secondaries") or [])]
    addresses = [entry["address"] for entry in ipv4 if "address" in entry]
    addresses += [entry["address"] for entry in interface_facts.get("ipv6") or [] if entry.get("scope") == "global"]
    return addresses


def _interfaces_by_address(facts: Facts) -> dict[str, str]:
    """Return every global address of the host, with its interface."""
    interfaces: dict[str, str] = {}
    for interface in interface_names(facts):
        for address in _addresses(facts, interface):
            interfaces.setdefault(str(ipaddress.ip_address(address)), interface)
    return interfaces


def _underlay(settings: Settings) -> str:
    """Return the bridge that carries the tunnel addresses; empty if there is none."""
    if settings.get("datapath") != "netdev":
        return ""
    return str(settings.get("underlay_bridge") or "")


def _encap_ips(facts: Facts, settings: Settings) -> list[str]:
    """Return the tunnel addresses, from the one variable that selects them."""
    given = [f"ovn_controller_{name}" for name in _ONE_OF if settings.get(name)]
    if len(given) > 1:
        raise _Problem(f"{' and '.join(given)} are mutually exclusive; set one of them.")
    available = {}
    for address in settings.get("underlay_addresses") or []:
        available[str(address).partition("/")[0]] = _underlay(settings)
    available |= _interfaces_by_address(facts)

    if settings.get("encap_interface"):
        return [_address_of_interface(facts, settings, available)]
    if settings.get("encap_network"):
        return _addresses_in_network(settings["encap_network"], available)
    if settings.get("encap_ips"):
        return _checked_addresses("ovn_controller_encap_ips", settings["encap_ips"], available)
    return _checked_addresses("ovn_address", [_default_address(facts, settings)], available)


def _listing(available: Mapping[str, str]) -> str:
    """Return the addresses of the host with their interfaces, for a message."""
    return ", ".join(f"{address} ({interface})" for address, interface in sorted(available.items())) or "none"


def _address_of_interface(facts: Facts, settings: Settings, available: Mapping[str, str]) -> str:
    interface = settings["encap_interface"]
    addresses = _addresses(facts, interface)
    if _underlay(settings) and interface == settings.get("underlay_interface"):
        addresses += _addresses(facts, _underlay(settings))  # the first run moves the address there
    if not addresses:
        raise _Problem(
            f"ovn_controller_encap_interface: this host has no interface {interface} with an address "
            f"(it has {_listing(available)}). Name another interface, or give this one an address."
        )
    return addresses[0]


def _addresses_in_network(text: str, available: Mapping[str, str]) -> list[str]:
    try:
        network = ipaddress.ip_network(text)
    except ValueError as e:
        raise _Problem(
            f"ovn_controller_encap_network: {text} is not a valid network: {e}. Write it like 192.0.2.0/24."
        ) from e
    addresses = [address for address in available if ipaddress.ip_address(address) in network]
    if not addresses:
        raise _Problem(
            f"ovn_controller_encap_network: this host has no address in {text} (it has {_listing(available)})."
            " Name another network, or give the host an address in this one."
        )
    return addresses


def _checked_addresses(variable: str, given: list[str], available: Mapping[str, str]) -> list[str]:
    """Return the addresses of a variable in canonical form. The host must have each of them."""
    try:
        addresses = [str(ipaddress.ip_address(address)) for address in given]
    except ValueError as e:
        raise _Problem(
            f"{variable}: {e}. A tunnel endpoint cannot be a host name. "
            "Write an IP address without prefix length and brackets."
        ) from e
    for address in addresses:
        if address not in available:
            raise _Problem(
                f"{variable}: no interface of this host has the address {address} (it has {_listing(available)}). "
                "Set one of these addresses, an interface (ovn_controller_encap_interface) "
                "or a network (ovn_controller_encap_network)."
            )
    return addresses


def _default_address(facts: Facts, settings: Settings) -> str:
    address = (
        settings.get("address")
        or (facts.get("default_ipv4") or {}).get("address")
        or (facts.get("default_ipv6") or {}).get("address")
    )
    if not address:
        raise _Problem(
            "ovn_controller_encap_ips: this host has no default route that would give the tunnel address."
            " Set ovn_controller_encap_interface, ovn_controller_encap_network or ovn_controller_encap_ips."
        )
    return str(address)


def _lost_underlay_address(facts: Facts, settings: Settings) -> Iterator[str]:
    """Yield the likely reason for a missing tunnel address: the underlay bridge has lost it."""
    bridge = _underlay(settings)
    if bridge not in interface_names(facts):
        return
    with_address = set(_interfaces_by_address(facts).values())
    if bridge not in with_address and settings.get("underlay_interface") not in with_address:
        yield (
            f"The underlay bridge {bridge} has no address. Try systemctl restart ovn-underlay first, "
            "which restores its last addresses and routes."
        )


def _underlay_differences(facts: Facts, settings: Settings, ips: list[str]) -> Iterator[str]:
    """Yield what a reload of the service ovn-underlay repairs."""
    bridge = _underlay(settings)
    if not bridge:
        return
    interfaces = _interfaces_by_address(facts)
    for ip in ips:
        if ip not in interfaces or interfaces[ip] == settings.get("underlay_interface"):
            yield f"the tunnel address {ip} is not on the underlay bridge"
    if not fact(facts, bridge).get("active", True):
        yield f"{bridge} is down"


def _underlay_mtu(facts: Facts, settings: Settings, ips: list[str]) -> list[str]:
    """Return the item of ovn-cms-options that tells the module network the MTU of the tunnels, unless it is given."""
    if any(str(option).startswith(mtu.UNDERLAY) for option in settings.get("cms_options") or []):
        return []
    # The loopback interface does not tell the MTU of the links.
    names = {name for ip, name in _interfaces_by_address(facts).items() if ip in ips} - {"lo"}
    if _underlay(settings):  # the bridge takes the MTU of its interface
        names.add(settings.get("underlay_interface") or "")
    sizes = [fact(facts, name).get("mtu") for name in names]
    smallest = min(filter(None, sizes), default=mtu.ETHERNET)
    if smallest == mtu.ETHERNET:
        return []
    return [f"{mtu.UNDERLAY}{smallest}"]


def _workload_mtu(settings: Settings, cms_options: list[Any], ips: list[str]) -> int:
    """Return the largest MTU of workloads that the tunnels allow. Wrong tunnel types are refused elsewhere."""
    types = [kind for kind in settings.get("encap_types") or [] if kind in mtu.PREFERENCE]
    underlay = mtu.recorded_underlay([str(option) for option in cms_options])
    return mtu.for_workloads(underlay, types or ["geneve"], ips, bool(settings.get("ipsec")))


def _bridges(facts: Facts, settings: Settings) -> list[dict[str, Any]]:
    """Return the option `bridges` of the module chassis."""
    bridges: dict[str, dict[str, Any]] = {}
    underlay = _underlay(settings)
    if underlay:
        bridges[underlay] = _underlay_bridge(facts, settings)
    for mapping in settings.get("bridge_mappings") or []:
        name = mapping["bridge"]
        if name != underlay:
            for interface in uplinks.INTERFACES.names(mapping):
                refuse_unusable(facts, settings, interface, name)
        bridge = bridges.setdefault(name, {"name": name, "interfaces": [], "prune": True})
        uplinks.kind_of(mapping).attach(mapping, bridge)
    if settings.get("datapath") == "netdev":
        for bridge in bridges.values():
            bridge["datapath_type"] = "netdev"
    dpdk.add_devices(bridges, settings)
    return list(bridges.values())


def _underlay_bridge(facts: Facts, settings: Settings) -> dict[str, Any]:
    interface = settings.get("underlay_interface")
    if not interface:
        raise _Problem(
            "ovn_controller_underlay_interface: not set. With the datapath netdev, name the interface that "
            "carries the tunnels: the role adds it to ovn_controller_underlay_bridge and moves its addresses there."
        )
    bridge = {"name": _underlay(settings), "interfaces": [interface], "fail_mode": "standalone"}
    interface_facts = fact(facts, interface)
    if interface_facts:
        bridge["mac"] = interface_facts["macaddress"]
    elif interface not in (settings.get("dpdk_devices") or {}):
        raise _Problem(
            f"ovn_controller_underlay_interface: this host has no interface {interface} "
            f"(it has {', '.join(sorted(interface_names(facts)))}). Name the interface that carries the tunnels."
        )
    elif not settings.get("underlay_addresses"):
        raise _Problem(
            "ovn_controller_underlay_addresses: not set. The kernel does not know the addresses of "
            f"{interface}, since only DPDK has this interface. Set them with their prefix lengths."
        )
    return bridge


def _needed_interfaces(facts: Facts, settings: Settings) -> dict[str, str]:
    """Return the interfaces that the host needs for its own connections, and their parents, each with the reason."""
    reasons = {}
    for name in interface_names(facts):
        reason = needed(facts, settings, name)
        if reason:
            reasons[name] = reason
            parent = fact(facts, name).get("parent")
            if parent:
                reasons[parent] = reason
    return reasons


def _mappings(settings: Settings) -> dict[str, str]:
    mappings: dict[str, str] = {}
    for mapping in settings.get("bridge_mappings") or []:
        if mapping["network"] in mappings:
            raise _Problem(
                f"ovn_controller_bridge_mappings: {mapping['network']} is listed twice. "
                "A physical network has one bridge on each host."
            )
        mappings[mapping["network"]] = mapping["bridge"]
    return mappings


def _stt(settings: Settings) -> str:
    """Why STT tunnels would lose every packet; empty if they work."""
    release = str(settings.get("release") or "")
    if parse_version(release) > (25, 3):
        return f"OVN {release} has no STT tunnels; 25.03 is the last release that has them"
    if settings.get("datapath") == "netdev":
        return "the userspace datapath (ovn_controller_datapath: netdev) drops every STT packet"
    if not settings.get("vport_stt"):
        return "this host's kernel lacks the vport_stt module, without which STT packets are lost"
    return ""


def _ipsec(settings: Settings) -> str:
    """Why the tunnels cannot be encrypted; empty if they can."""
    if "ipsec" not in settings.get("features", ["ipsec"]):
        return "not supported on the distribution of this host"
    if settings.get("datapath") == "netdev":
        return (
            "the kernel encrypts packets, and does not see those of the userspace datapath (ovn_controller_datapath: "
            "netdev)"
        )
    if str((settings.get("external_ids") or {}).get("ovn-enable-flow-based-tunnels", "")).lower() == "true":
        return "OVN cannot encrypt flow-based tunnels (ovn-enable-flow-based-tunnels)"
    return ""


def _too_old(settings: Settings) -> Iterator[str]:
    """Problems of features that the distribution or its programs lack. An unknown version is accepted."""

    def older(name: str, *least: int) -> bool:
        return bool(settings.get(name)) and parse_version(settings[name]) < least

    if settings.get("evpn") and "evpn" not in settings.get("features", ["evpn"]):
        yield "ovn_bgp_evpn: not supported on the distribution of this host. Remove the variable."
    elif settings.get("evpn") and older("release", 26, 3):
        yield (
            f"ovn_bgp_evpn: needs OVN 26.03 or later, but this host gets {settings['release']}. Upgrade OVN first, "
            "or remove the variable."
        )
    elif settings.get("bgp") and older("release", 25, 3):
        yield (
            f"ovn_bgp_as: needs OVN 25.03 or later, but this host gets {settings['release']}. Upgrade OVN first, "
            "or remove the variable."
        )
    old = []
    if older("podman_version", 4, 0):
        old.append(f"podman {settings['podman_version']}")
    if older("netavark_version", 1, 6):
        old.append(f"netavark {settings['netavark_version']}")
    if old:
        yield (
            f"ovn_controller_podman: needs Podman with netavark 1.6 or later, but this host has {' and '.join(old)}. "
            "Upgrade Podman, or set it to false."
        )


def _setting_problems(settings: Settings) -> Iterator[str]:
    """Yield the problems that concern no part of the plan."""
    if settings.get("state") != "absent":
        yield from _too_old(settings)
        yield from offload.problems(settings)
    if settings.get("state", "present") not in ("present", "absent"):
        yield f"ovn_controller_state: {settings['state']} must be present or absent."
    if not settings.get("sb_remotes"):
        yield (
            "ovn_controller_sb_remotes: empty. Set the remotes of the Southbound, "
            "or add hosts to the group ovn_central."
        )
    for remote in settings.get("sb_remotes") or []:
        if str(remote).startswith("tcp:") and settings.get("tls"):
            yield f"ovn_controller_sb_remotes: {remote} is plain TCP. Write ssl:, or set ovn_tls: false."
    yield from _tunnel_problems(settings)


def _tunnel_problems(settings: Settings) -> Iterator[str]:
    types = settings.get("encap_types") or []
    if not types:
        yield (
            "ovn_controller_encap_types: empty. ovn-controller registers no chassis without a tunnel type; "
            "set [geneve]."
        )
    if settings.get("datapath") == "system" and settings.get("kernel_datapath") is False:
        yield (
            "ovn_controller_datapath: this host's kernel has no module openvswitch. Install the kernel package that "
            "contains it, or set netdev to use the userspace datapath, "
            "and set ovn_controller_underlay_interface to the interface that carries the tunnels."
        )
    if settings.get("ipsec"):
        reason = _ipsec(settings)
        if reason:
            yield f"ovn_ipsec: {reason}. Set it to false."
    if "stt" in types and settings.get("encap_checked", True):
        reason = _stt(settings)
        if reason:
            yield (
                f"ovn_controller_encap_types: stt: {reason}. Remove it, or set ovn_controller_encap_unchecked: "
                "true to configure it nevertheless."
            )


def _value_problems(settings: Settings, planned: Mapping[str, Any]) -> Iterator[str]:
    """Yield the values that the module chassis would refuse, which runs only after the packages are installed."""
    if not find_spec("netaddr"):  # a new host does not have it yet; then the module alone checks the values
        return
    from .controller_options import desired, validate

    options = {"bridge_mappings": planned["bridge_mappings"], "cms_options": planned["cms_options"]}
    for option in ("system_id", "remotes", "encap_types", "bridge_datapath_type", "external_ids"):
        options[option] = settings.get(_VARIABLES.get(option, option))
    try:
        desired(options, "")
    except InvalidValue as error:
        yield _with_variable(error)
    try:
        validate(planned["bridges"])
    except InvalidValue as error:
        yield _with_variable(error)


def _with_variable(error: InvalidValue) -> str:
    """Return an error of the module chassis with the role's variable in place of the option."""
    option = str(error.option)
    return printable(f"ovn_controller_{_VARIABLES.get(option, option)}: {error.explanation}.")


@contextmanager
def _collecting(problems: list[str]) -> Iterator[None]:
    """Add the problem that a part of the plan raises to a list, and continue."""
    try:
        yield
    except _Problem as problem:
        problems.append(str(problem))
    except InvalidMapping as problem:
        problems.append(f"ovn_controller_bridge_mappings: {problem}")


def plan(facts: Facts, settings: Settings) -> dict[str, Any]:
    """Return the plan. A part with a problem is empty.

    :param facts: `ansible_facts` of the host.
    """
    underlay = _underlay(settings)
    problems = list(_setting_problems(settings))
    planned: dict[str, Any] = {
        "problems": problems,
        "encap_ips": [],
        "bridges": [],
        "bridge_mappings": {},
        "uplinks": [],
        "cms_options": [],
        "own_bridges": _own_bridges(settings),
        "underlay": bool(underlay),
    }
    mappings = settings.get("bridge_mappings") or []
    try:
        uplinks.check(mappings, underlay, settings.get("underlay_interface") or "", interface_names(facts))
    except InvalidMapping as problem:
        problems.append(f"ovn_controller_bridge_mappings: {problem}")
        mappings = []
    settings = {**settings, "bridge_mappings": mappings}

    with _collecting(problems):
        planned["encap_ips"] = _encap_ips(facts, settings)
    with _collecting(problems):
        planned["bridges"] = _bridges(facts, settings)
    with _collecting(problems):
        planned["bridge_mappings"] = _mappings(settings)
    with _collecting(problems):
        planned["uplinks"] = uplinks.plan(facts, settings)

    ips = planned["encap_ips"]
    if not ips:
        problems += _lost_underlay_address(facts, settings)
    planned["underlay_differences"] = list(_underlay_differences(facts, settings, ips))
    cms_options = _cms_options(facts, settings, ips)
    for uplink in planned["uplinks"]:
        if uplinks.paired_kind_of(uplink).is_routed:
            uplink["workload_mtu"] = _workload_mtu(settings, cms_options, ips)
    planned["cms_options"] = [*cms_options, *inside_host.options(planned["uplinks"])]
    planned["needed"] = _needed_interfaces(facts, settings) if planned["bridge_mappings"] else {}
    planned["dpdk"] = dpdk.config(settings)
    problems += dpdk.problems(settings, planned["bridges"])
    problems += _value_problems(settings, planned)
    return planned


def _own_bridges(settings: Settings) -> list[dict[str, str]]:
    """Return the option `bridges` with which the module chassis removes the integration and underlay bridges."""
    integration = (settings.get("external_ids") or {}).get("ovn-bridge") or "br-int"
    return [{"name": name, "state": "absent"} for name in (integration, _underlay(settings)) if name]


def _cms_options(facts: Facts, settings: Settings, ips: list[str]) -> list[Any]:
    """Return the items of ovn-cms-options, without those of the uplinks."""
    options = []
    if settings.get("gateway"):
        options.append("enable-chassis-as-gw")
    options += settings.get("cms_options") or []
    options += _underlay_mtu(facts, settings, ips)
    return options
