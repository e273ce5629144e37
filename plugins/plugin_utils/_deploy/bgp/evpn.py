# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan how a chassis connects logical switches to the fabric by EVPN."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.releases import parse_version, version_in
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.bgp.bird import (
    Interface,
    InvalidBgpSetting,
    Rows,
    as_number,
    nearby,
    own_interfaces,
)

_KEY = "dynamic-routing-{}"
# as in ovn-evpn@.service; the VNI follows
_DEVICES = {"bridge-ifname": "evpn-br", "vxlan-ifname": "evpn-vx", "advertise-ifname": "evpn-lo"}
_SINCE = (26, 3)


def _vnis(given: Any) -> dict[str, int]:
    """The VNI of each logical switch."""
    if not isinstance(given, Mapping):
        raise InvalidBgpSetting(
            f"ovn_bgp_evpn: {given!r} must be a dictionary of logical switches and their VNIs, such as {{web: 10}}."
        )
    switches: dict[int, str] = {}
    for switch, vni in given.items():
        if not str(vni).isdecimal() or not 1 <= int(vni) < 2**24:
            raise InvalidBgpSetting(
                f"ovn_bgp_evpn: {switch}: {vni!r} is not a VNI. Write the number that the fabric uses, "
                "from 1 to 16777215."
            )
        other = switches.setdefault(int(vni), switch)
        if other != switch:
            raise InvalidBgpSetting(
                f"ovn_bgp_evpn: {switch}: {other} has the VNI {vni}, too. Give each logical switch a VNI of its own."
            )
    return {switch: vni for vni, switch in switches.items()}


def _limit(given: Any) -> int:
    """The largest number of routes of a neighbor, or 0."""
    if not str(given).isdecimal() or int(given) >= 2**32:
        raise InvalidBgpSetting(f"ovn_bgp_evpn_limit: {given!r} must be between 1 and 4294967295, or 0 for no limit.")
    return int(given)


def _check_host(host: str, release: str, services: Mapping[str, Any], settings: Mapping[str, Any]) -> None:
    """Refuse hosts where EVPN cannot work."""
    version = parse_version(version_in(release))
    if version and version < _SINCE:
        raise InvalidBgpSetting(
            f"ovn_bgp_evpn: {host} runs OVN {version[0]}.{version[1]:02}, which cannot connect to the fabric by EVPN. "
            "Upgrade to OVN 26.03 or later."
        )
    if settings["routers"]:
        raise InvalidBgpSetting(
            f"ovn_bgp_evpn: {host} cannot announce the addresses of routers as well. "
            f"Set ovn_bgp_routers to {{}} for this host, and use others as gateways."
        )
    if (services.get("frr.service") or {}).get("state") == "running":
        raise InvalidBgpSetting(
            f"ovn_bgp_evpn: {host} already runs FRR for another purpose, and two of them would delete each other's "
            "routes. Stop it if it is not needed: systemctl disable --now frr"
        )


def _session(given: Mapping[str, Any], own: Sequence[Interface], host: str) -> dict[str, Any]:
    """The session with a neighbor, from the host's address in the same network."""
    neighbor, local = nearby(given, own)
    if local is None:
        raise InvalidBgpSetting(
            f"ovn_bgp_neighbors: address: {host} has no address in a network of {neighbor}. Configure one, "
            "or name the switch to which the host is connected."
        )
    return {
        "neighbor": str(neighbor),
        "as": as_number("ovn_bgp_neighbors: as", given.get("as")),
        "local": str(local.ip),
    }


def _sessions(host: str, facts: Mapping[str, Any], neighbors: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """The sessions with the IPv4 neighbors. The role sets up no tunnels over IPv6."""
    interfaces = [interface for interface in own_interfaces(facts) if interface.version == 4]
    sessions = [_session(given, interfaces, host) for given in neighbors if ":" not in str(given.get("address"))]
    if not sessions:
        raise InvalidBgpSetting(
            "ovn_bgp_neighbors has no IPv4 address. Name at least one fabric switch: "
            "[{address: 172.16.0.1, as: 65000}]."
        )
    return sessions


def _site_vnis(site: Sequence[Mapping[str, Any]]) -> dict[str, int]:
    """The VNIs of all chassis. No two logical switches of the site may have the same."""
    vnis: dict[str, int] = {}
    for given in site:
        vnis.update(_vnis(given))
    return _vnis(vnis)


def _switches(wanted: Mapping[str, int], rows: Rows) -> Iterator[dict[str, Any]]:
    """The settings of the logical switches that differ. Those that the inventory no longer has lose their VNI."""
    owners = {row["other_config"].get(_KEY.format("vni")): row["name"] for row in rows}
    for row in rows:
        config = row["other_config"]
        vni = wanted.get(row["name"])
        if vni:
            owner = owners.get(str(vni), row["name"])
            if owner != row["name"] and owner not in wanted:
                raise InvalidBgpSetting(
                    f"ovn_bgp_evpn: {row['name']}: the logical switch {owner} already has the VNI {vni}. "
                    "Choose another one."
                )
            # MAC addresses are enough. With `ip`, a port without a fixed address would crash ovn-northd.
            announced = config.get(_KEY.format("redistribute")) or "fdb"
            settings = {
                "vni": vni,
                "redistribute": announced,
                **{key: f"{name}{vni}" for key, name in _DEVICES.items()},
            }
        elif config.get(_KEY.format("bridge-ifname"), "").startswith(_DEVICES["bridge-ifname"]):
            settings = dict.fromkeys(("vni", "redistribute", *_DEVICES))
        else:
            continue
        yield {"name": row["name"], "other_config": {_KEY.format(key): value for key, value in settings.items()}}


def evpn_plan(
    host: str,
    facts: Mapping[str, Any],
    release: str,
    settings: Mapping[str, Any],
    site: Sequence[Mapping[str, Any]],
    switches: Rows,
) -> dict[str, Any]:
    """The sessions and devices of a chassis, and the settings of the logical switches.

    :param release: the output of `ovn-controller --version`.
    :param site: `ovn_bgp_evpn` of all chassis.
    """
    services = facts.get("services") or {}
    try:
        vnis = _vnis(settings["evpn"])
        _check_host(host, release, services, settings)
        number = as_number("ovn_bgp_as", settings["as"])
        limit = _limit(settings["limit"])
        sessions = _sessions(host, facts, settings["neighbors"])
        changed = list(_switches(_site_vnis(site), switches))
    except InvalidBgpSetting as e:
        return {"refusals": [str(e)], "notes": []}
    missing = sorted(set(vnis) - {row["name"] for row in switches})
    return {
        "refusals": [],
        "notes": [
            (
                f"{name} is not connected to the fabric yet, since OVN has no such logical switch. Create it, "
                "and run deploy again."
            )
            for name in missing
        ],
        "as": number,
        "vtep": sessions[0]["local"],
        "sessions": sessions,
        "limit": limit,
        "vnis": sorted(vnis.values()),
        "device_units": [f"ovn-evpn@{vni}.service" for vni in sorted(vnis.values())],
        "switches": changed,
    }
