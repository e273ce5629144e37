# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan a chassis from the variables of the role ovn_controller and the facts of its host. Pure."""

from __future__ import annotations

import ipaddress
from collections.abc import Callable, Iterator, Mapping
from importlib.util import find_spec
from typing import Any

from ..._ovn import inside_host
from ..._ovn import mtu as _mtu
from . import dpdk, offload, uplinks
from .physical_interfaces import InvalidMapping, needed, refusal
from .physical_interfaces import fact as _fact

_ONE_OF = ("encap_interface", "encap_network", "encap_ips")
# of the module chassis: other names
_OPTIONS = {"remotes": "sb_remotes", "bridge_datapath_type": "datapath", "bridges": "bridge_mappings"}


class _Problem(Exception):
    """One problem; the message of a part of the plan."""


def _addresses(facts: Mapping[str, Any], interface: str) -> Iterator[str]:
    """The global addresses of an interface, IPv4 before IPv6."""
    fact = _fact(facts, interface)
    first = [fact["ipv4"]] if fact.get("ipv4") else []
    for entry in first + (fact.get("ipv4_secondaries") or []):
        if "address" in entry:
            yield entry["address"]
    for entry in fact.get("ipv6") or []:
        if entry.get("scope") == "global":
            yield entry["address"]


def _own(facts: Mapping[str, Any]) -> dict[str, str]:
    """Every global address of the host and its interface."""
    found: dict[str, str] = {}
    for interface in facts.get("interfaces") or []:
        for address in _addresses(facts, interface):
            found.setdefault(str(ipaddress.ip_address(address)), interface)
    return found


def _underlay(settings: Mapping[str, Any]) -> str:
    """The bridge that carries the tunnel addresses, empty if there is none."""
    return str(settings.get("underlay_bridge") or "") if settings.get("datapath") == "netdev" else ""


def _encap_ips(facts: Mapping[str, Any], settings: Mapping[str, Any]) -> list[str]:
    given = [name for name in _ONE_OF if settings.get(name)]
    if len(given) > 1:
        raise _Problem(
            f"{' and '.join('ovn_controller_' + name for name in given)} are mutually exclusive; set one of them."
        )
    option = given[0] if given else ""
    value: Any = settings.get(option)
    own = {
        **{str(address).partition("/")[0]: _underlay(settings) for address in settings.get("underlay_addresses") or []},
        **_own(facts),
    }
    has = ", ".join(f"{address} ({interface})" for address, interface in sorted(own.items())) or "none"
    if option == "encap_interface":
        # after the first run the address is on the underlay bridge
        bridge = _underlay(settings) if settings.get("underlay_interface") == value else ""
        found = [*_addresses(facts, value), *(_addresses(facts, bridge) if bridge else [])][:1]
        if not found:
            raise _Problem(
                f"ovn_controller_encap_interface: this host has no interface {value} with an address (it has {has})."
                " Name another interface, or give this one an address."
            )
        return found
    if option == "encap_network":
        try:
            network = ipaddress.ip_network(value)
        except ValueError as e:
            raise _Problem(
                f"ovn_controller_encap_network: {value} is not a valid network: {e}. Write it like 192.0.2.0/24."
            ) from e
        found = [address for address in own if ipaddress.ip_address(address) in network]
        if not found:
            raise _Problem(
                f"ovn_controller_encap_network: this host has no address in {value} (it has {has})."
                " Name another network, or give the host an address in this one."
            )
        return found
    try:
        wanted = [str(ipaddress.ip_address(address)) for address in (value or [_default(facts, settings)])]
    except ValueError as e:
        raise _Problem(f"ovn_controller_encap_ips: {e}. Write an address without prefix length and brackets.") from e
    for address in wanted:
        if address not in own:
            raise _Problem(
                f"{'ovn_controller_encap_ips' if option else 'ovn_address'}: no interface of this host has the "
                f"address {address} (it has {has}). Set one of these addresses, "
                "an interface (ovn_controller_encap_interface) or a network (ovn_controller_encap_network)."
            )
    return wanted


def _lost(facts: Mapping[str, Any], settings: Mapping[str, Any]) -> list[str]:
    """The likely reason for a missing tunnel address: the underlay bridge has lost it."""
    names = (_underlay(settings), settings.get("underlay_interface"))
    if names[0] not in (facts.get("interfaces") or []) or set(names) & set(_own(facts).values()):
        return []
    return [
        (
            f"The underlay bridge {names[0]} has no address. Try systemctl restart ovn-underlay first, "
            "which restores its last addresses and routes."
        )
    ]


def _underlay_differences(facts: Mapping[str, Any], settings: Mapping[str, Any], ips: list[str]) -> list[str]:
    """What a reload of the service ovn-underlay repairs."""
    bridge, own = _underlay(settings), _own(facts)
    if not bridge:
        return []
    outside = [ip for ip in ips if ip not in own or own[ip] == settings.get("underlay_interface")]
    down = [] if _fact(facts, bridge).get("active", True) else [f"{bridge} is down"]
    return [f"the tunnel address {ip} is not on the underlay bridge" for ip in outside] + down


def _default(facts: Mapping[str, Any], settings: Mapping[str, Any]) -> str:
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


def _underlay_mtu(facts: Mapping[str, Any], settings: Mapping[str, Any], ips: list[str]) -> list[str]:
    """The item of ovn-cms-options from which the module network learns the MTU of the tunnels, unless the user has set
    it.
    """
    if any(str(option).startswith(_mtu.UNDERLAY) for option in settings.get("cms_options") or []):
        return []
    # The underlay bridge takes the MTU of its interface. The loopback interface does not tell that of the links.
    names = {name for ip, name in _own(facts).items() if ip in ips} - {"lo"}
    names |= {settings.get("underlay_interface") or ""} if _underlay(settings) else set()
    mtu = min(filter(None, (_fact(facts, name).get("mtu") for name in names)), default=_mtu.ETHERNET)
    return [] if mtu == _mtu.ETHERNET else [f"{_mtu.UNDERLAY}{mtu}"]


def _workload_mtu(settings: Mapping[str, Any], cms_options: list[Any], ips: list[str]) -> int:
    """The largest MTU of workloads that the tunnels of this chassis allow. Wrong tunnel types are refused elsewhere."""
    types = [kind for kind in settings.get("encap_types") or [] if kind in _mtu.PREFERENCE]
    underlay = _mtu.recorded_underlay([str(option) for option in cms_options])
    return _mtu.for_workloads(underlay, types or ["geneve"], ips, bool(settings.get("ipsec")))


def _bridges(facts: Mapping[str, Any], settings: Mapping[str, Any]) -> list[dict[str, Any]]:
    netdev = settings.get("datapath") == "netdev"
    bridges: dict[str, dict[str, Any]] = {}
    underlay, interface = _underlay(settings), settings.get("underlay_interface")
    if underlay:
        if not interface:
            raise _Problem(
                "ovn_controller_underlay_interface: not set. With the datapath netdev, name the interface that "
                "carries the tunnels: the role adds it to ovn_controller_underlay_bridge and moves its addresses "
                "there."
            )
        fact = _fact(facts, interface)
        if not fact and interface in (settings.get("dpdk_devices") or {}):
            if not settings.get("underlay_addresses"):
                raise _Problem(
                    "ovn_controller_underlay_addresses: not set. The kernel does not know the addresses of "
                    f"{interface}, since only DPDK has this interface. Set them with their prefix lengths."
                )
        elif not fact:
            raise _Problem(
                f"ovn_controller_underlay_interface: this host has no interface {interface}"
                f" (it has {', '.join(sorted(facts.get('interfaces') or []))}). "
                "Name the interface that carries the tunnels."
            )
        bridges[underlay] = {
            "name": underlay,
            "interfaces": [interface],
            "fail_mode": "standalone",
            **({"mac": fact["macaddress"]} if fact else {}),
        }
    for mapping in settings.get("bridge_mappings") or []:
        bridge = bridges.setdefault(mapping["bridge"], {"name": mapping["bridge"], "interfaces": [], "prune": True})
        bridge["interfaces"] += [i for i in mapping.get("interfaces") or [] if i not in bridge["interfaces"]]
        for name in mapping.get("interfaces") or []:
            reason = mapping["bridge"] != underlay and refusal(facts, settings, name, mapping["bridge"])
            if reason:
                raise InvalidMapping(reason)
        bridge |= {"bond": mapping["bond"]} if mapping.get("bond") else {}
        if uplinks.is_paired(mapping):
            bridge["interfaces"] = [uplinks.ends(str(mapping["bridge"]))[0]]
    for bridge in bridges.values():
        if netdev:
            bridge["datapath_type"] = "netdev"
    dpdk.add_devices(bridges, settings)
    return list(bridges.values())


def _mappings(settings: Mapping[str, Any]) -> dict[str, str]:
    mappings: dict[str, str] = {}
    for mapping in settings.get("bridge_mappings") or []:
        if mapping["network"] in mappings:
            raise _Problem(
                f"ovn_controller_bridge_mappings: {mapping['network']} is listed twice. "
                "A physical network has one bridge on each host."
            )
        mappings[mapping["network"]] = mapping["bridge"]
    return mappings


def _stt(settings: Mapping[str, Any]) -> str:
    """Why STT tunnels would lose every packet; empty if they work."""
    release = str(settings.get("release") or "")
    if release and tuple(int(part) for part in release.split(".")) > (25, 3):
        return f"OVN {release} has no STT tunnels; 25.03 is the last release that has them"
    if settings.get("datapath") == "netdev":
        return "the userspace datapath (ovn_controller_datapath: netdev) drops every STT packet"
    if not settings.get("vport_stt"):
        return "this host's kernel lacks the module vport_stt, without which STT packets are lost"
    return ""


def _ipsec(settings: Mapping[str, Any]) -> str:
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


def _too_old(settings: Mapping[str, Any]) -> Iterator[str]:
    """Problems of features that the distribution or its programs lack. An unknown version is accepted."""

    def older(name: str, *least: int) -> bool:
        return bool(settings.get(name)) and tuple(int(part) for part in settings[name].split(".")) < least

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
    old = [
        f"{name} {settings[f'{name}_version']}"
        for name, least in (("podman", (4, 0)), ("netavark", (1, 6)))
        if older(f"{name}_version", *least)
    ]
    if old:
        yield (
            f"ovn_controller_podman: needs Podman with netavark 1.6 or later, but this host has {' and '.join(old)}. "
            "Upgrade Podman, or set it to false."
        )


def _others(settings: Mapping[str, Any]) -> list[str]:
    """Problems that concern no part of the plan."""
    problems = [] if settings.get("state") == "absent" else [*_too_old(settings), *offload.problems(settings)]
    if settings.get("state", "present") not in ("present", "absent"):
        problems.append(f"ovn_controller_state: {settings['state']} must be present or absent.")
    if not settings.get("sb_remotes"):
        problems.append(
            "ovn_controller_sb_remotes: empty. Set the remotes of the Southbound, "
            "or add hosts to the group ovn_central."
        )
    for remote in settings.get("sb_remotes") or []:
        if str(remote).startswith("tcp:") and settings.get("tls"):
            problems.append(f"ovn_controller_sb_remotes: {remote} is plain TCP. Write ssl:, or set ovn_tls: false.")
    if not settings.get("encap_types"):
        problems.append(
            "ovn_controller_encap_types: empty. ovn-controller registers no chassis without a tunnel type; "
            "set [geneve]."
        )
    if settings.get("datapath") == "system" and settings.get("kernel_datapath") is False:
        problems.append(
            "ovn_controller_datapath: this host's kernel has no module openvswitch. Install the kernel package that "
            "contains it, or set netdev to use the userspace datapath, "
            "and set ovn_controller_underlay_interface to the interface that carries the tunnels."
        )
    if settings.get("ipsec") and (reason := _ipsec(settings)):
        problems.append(f"ovn_ipsec: {reason}. Set it to false.")
    if "stt" in (settings.get("encap_types") or []) and settings.get("encap_checked", True):
        reason = _stt(settings)
        if reason:
            problems.append(
                f"ovn_controller_encap_types: stt: {reason}. Remove it, or set ovn_controller_encap_unchecked: "
                "true to configure it nevertheless."
            )
    return problems


def _values(settings: Mapping[str, Any], plan: Mapping[str, Any]) -> Iterator[str]:
    """Values that the module chassis would refuse, which runs only after the packages are installed."""
    if not find_spec("netaddr"):  # a new host does not have it yet; then the module alone checks the values
        return
    from ..._base.errors import InvalidValue
    from .controller_options import desired, validate

    given = {name: plan[name] for name in ("bridge_mappings", "cms_options")}
    given |= {
        name: settings.get(_OPTIONS.get(name, name))
        for name in ("system_id", "remotes", "encap_types", "bridge_datapath_type", "external_ids")
    }
    for check in (lambda: desired(given, ""), lambda: validate(plan["bridges"])):
        try:
            check()
        except InvalidValue as e:
            option, colon, reason = e.message.partition(":")
            yield f"ovn_controller_{_OPTIONS.get(option, option)}{colon}{reason}."


def plan(facts: Mapping[str, Any], settings: Mapping[str, Any]) -> dict[str, Any]:
    """The plan; a part with a problem is empty.

    :param facts: `ansible_facts` of the host.
    :param settings: the variables of the role, without the prefix `ovn_controller_`.
    """
    bridge, underlay = (settings.get("external_ids") or {}).get("ovn-bridge") or "br-int", _underlay(settings)
    made: dict[str, Any] = {
        "problems": _others(settings),
        "encap_ips": [],
        "bridges": [],
        "bridge_mappings": {},
        "uplinks": [],
        "cms_options": (["enable-chassis-as-gw"] if settings.get("gateway") else [])
        + list(settings.get("cms_options") or []),
        "own_bridges": [{"name": name, "state": "absent"} for name in (bridge, underlay) if name],
        "underlay": bool(underlay),
    }
    try:
        uplinks.check(settings.get("bridge_mappings") or [], underlay)
    except InvalidMapping as problem:
        made["problems"].append(f"ovn_controller_bridge_mappings: {problem}")
        settings = {**settings, "bridge_mappings": []}
    made["warnings"] = list(uplinks.warnings(settings.get("bridge_mappings") or []))
    parts: dict[str, Callable[[], Any]] = {
        "encap_ips": lambda: _encap_ips(facts, settings),
        "bridges": lambda: _bridges(facts, settings),
        "bridge_mappings": lambda: _mappings(settings),
        "uplinks": lambda: uplinks.plan(facts, settings),
    }
    for part, make in parts.items():
        try:
            made[part] = make()
        except _Problem as problem:
            made["problems"].append(str(problem))
        except InvalidMapping as problem:
            made["problems"].append(f"ovn_controller_bridge_mappings: {problem}")
    made["problems"] += [] if made["encap_ips"] else _lost(facts, settings)
    made["underlay_differences"] = _underlay_differences(facts, settings, made["encap_ips"])
    made["cms_options"] += _underlay_mtu(facts, settings, made["encap_ips"])
    for uplink in made["uplinks"]:
        if "host" in uplink:
            uplink["workload_mtu"] = _workload_mtu(settings, made["cms_options"], made["encap_ips"])
    made["cms_options"] += inside_host.options(made["uplinks"])
    owners = (
        (name, what)
        for name in facts.get("interfaces") or []
        if made["bridge_mappings"] and (what := needed(facts, settings, name))
    )
    made["needed"] = {one: what for name, what in owners for one in (name, _fact(facts, name).get("parent")) if one}
    made["dpdk"] = dpdk.config(settings)
    made["problems"] += [*dpdk.problems(settings, made["bridges"]), *_values(settings, made)]
    return made
