# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan the removal of a whole deployment."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator, Mapping, Sequence
from fnmatch import fnmatch
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis import offload, uplinks

_REMOVED = ("units", "settings", "bridges", "ports", "files", "moved", "packages")
_SHOWN = 10  # workloads of a host in a message
_SHARED = ("openvswitch", "python3-openvswitch")  # packages that others need while Open vSwitch has bridges

Found = Mapping[str, Sequence[str]]  # what a host has, by the headings of `removal_script`
Settings = Mapping[str, Any]


def removal_plan(
    found: Mapping[str, str],
    settings: Settings,
    mappings: Mapping[str, Sequence[Mapping[str, Any]]],
    announced: Mapping[str, Sequence[str]],
) -> dict[str, Any]:
    """Return what is removed from each host, and what has yet to be confirmed.

    :param found: the output of `removal_script`.
    :param settings: `__ovn_removal_settings` in playbooks/vars/remove.yml.
    :param mappings: `ovn_controller_bridge_mappings` of each host.
    :param announced: `ovn_bgp_addresses` of each host, which the role ovn_bgp adds to a bridge.
    """
    hosts = {
        host: _host(_sections(text), settings, mappings[host] or [], announced[host] or [])
        for host, text in found.items()
    }
    lost = settings["unreachable"]
    refusals = list(_refusals(hosts, settings))
    if (lost or any(parts[name] for parts in hosts.values() for name in _REMOVED)) and (
        refusals or settings["confirmed"] != settings["expected"]
    ):
        options = [f"ovn_remove_confirm={settings['expected']}"]
        options += [f"ovn_remove_lost={','.join(lost)}"] if lost else []
        options += ["ovn_remove_ports=true"] if any(parts["workloads"] for parts in hosts.values()) else []
        refusals.append(
            f"To remove OVN from {len(hosts)} hosts, run the same command again with -e {' -e '.join(options)}"
        )
    return {"hosts": hosts, "refusals": refusals, "time": time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())}


def _refusals(hosts: Mapping[str, Mapping[str, Any]], settings: Settings) -> Iterator[str]:
    """Yield what is wrong, or needs a confirmation of its own."""
    if settings["confirmed"] not in ("", settings["expected"]):
        yield (
            f"ovn_remove_confirm: {settings['confirmed']} is not the name of the deployment in this inventory, "
            f"{settings['expected']}. Check both."
        )
    for host in settings["unreachable"]:
        if host not in settings["lost"].split(","):
            yield f"{host}: unreachable, so it would keep OVN."
    for host, parts in hosts.items():
        names = parts["workloads"]
        if names and not settings["ports"]:
            more = f" and {len(names) - _SHOWN} more" if len(names) > _SHOWN else ""
            yield f"{host}: workloads would lose their network: {', '.join(names[:_SHOWN])}{more}."
        if "ovn-ic.service" in parts["units"]:
            yield (
                f"{host}: connected to other sites, which would keep the routes of this one. "
                "Run northbound.ovn.interconnect with -e ovn_interconnect_state=absent first. "
                "If the other sites are gone, stop and disable ovn-ic."
            )


def _sections(text: str) -> dict[str, list[str]]:
    """Return the lines below each heading."""
    sections: dict[str, list[str]] = {}
    lines: list[str] = []
    for line in text.splitlines():
        if line.startswith("== "):
            lines = sections.setdefault(line[3:], [])
        else:
            lines.append(line)
    return sections


def _host(
    found: Found, settings: Settings, mappings: Sequence[Mapping[str, Any]], announced: Sequence[str]
) -> dict[str, Any]:
    """Return what is removed from one host, and what stays."""
    switch = _Switch(found["switch"][0], found["underlay"], settings["certificates"]) if found["switch"] else None
    stay = dict(switch.staying(mappings, json.loads(found["links"][0]), announced)) if switch else {}
    units = {line.rpartition("/")[2] for line in found["units"]}
    masked = [link for link in found["masked"] if link.rpartition("/")[2] in settings["units"]]
    return {
        "units": [unit for pattern in settings["units"] for unit in sorted(units) if fnmatch(unit, pattern)],
        "settings": switch.settings if switch else [],
        "bridges": [name for name in switch.ports if name not in stay] if switch else [],
        "ports": [port for name in stay for port in switch.ports[name] if port in switch.localnet] if switch else [],
        "files": list(dict.fromkeys([*found["files"], *masked, *(found["data"] if settings["data"] else [])])),
        "moved": [] if settings["data"] else found["data"],
        "packages": [name for name in found["packages"] if not (stay and name.startswith(_SHARED))],
        "workloads": switch.workloads if switch else [],
        "stay": [f"{name}: {reason}" for name, reason in stay.items()],
    }


class _Switch:
    """Open vSwitch on a host, from the reply of its database."""

    def __init__(self, reply: str, underlay: Sequence[str], certificates: Sequence[str]) -> None:
        bridges, ports, interfaces, [root] = (result["rows"] for result in json.loads(reply))
        names = {port["_uuid"][1]: port["name"] for port in ports}
        self.ports = {bridge["name"]: [names[uuid] for uuid in _native(bridge["ports"])] for bridge in bridges}
        # those of ovn-controller on other bridges
        self.localnet = {port["name"] for port in ports if "ovn-localnet-port" in _native(port["external_ids"])}
        self._keys = _native(root["external_ids"])
        # Without this key, br-int belongs to another program.
        configured = "ovn-remote" in self._keys
        integration = self._keys.get("ovn-bridge", "br-int") if configured else ""
        self._own = {integration, *(name.partition(".json")[0] for name in underlay)}
        self.workloads = [
            ids["iface-id"]
            for ids in (_native(i["external_ids"]) for i in interfaces)
            if configured and "iface-id" in ids
        ]
        self.settings = [key for key in self._keys if configured and key.startswith(("ovn-", "northbound.ovn:"))]
        other_config = _native(root["other_config"])
        self.settings += [
            key for key, value in other_config.items() if key.startswith("ovn-chassis-idx-") or value in certificates
        ]
        self.settings += offload.added_keys(other_config)
        self.settings += [key for key in (offload.ADDED, offload.RESTART) if key in other_config]

    def staying(
        self, mappings: Sequence[Mapping[str, Any]], links: Sequence[Mapping[str, Any]], announced: Sequence[str]
    ) -> Iterator[tuple[str, str]]:
        """Yield the bridges that stay, each with the reason.

        A bridge to a physical network may also carry connections of the host, or of others.
        """
        added = self._keys.get("northbound.ovn:ovn-bridge-mappings", "").split(",")
        others = [item for item in self._keys.get("ovn-bridge-mappings", "").split(",") if item not in added]
        for bridge, ports in self.ports.items():
            listed = {bridge, *self.localnet, uplinks.ends(bridge)[0], uplinks.bond(bridge)}
            listed |= {
                name for mapping in mappings if mapping["bridge"] == bridge for name in mapping.get("interfaces") or []
            }
            needed = [f"the port {port}" for port in ports if port not in listed]
            needed += [f"the address {address}" for address in _addresses(links, bridge) if address not in announced]
            needed += [f"the interface {link['ifname']}" for link in links if link.get("link") == bridge]
            if bridge in self._own:
                continue
            if needed:
                yield bridge, f"has {', '.join(needed)}"
            elif bridge in _targets(others):
                yield bridge, "is in a bridge mapping of another program"
            elif bridge not in _targets(added):
                yield bridge, "is in no bridge mapping; if nothing uses it, delete it with ovs-vsctl del-br"


def _targets(mappings: Sequence[str]) -> set[str]:
    return {item.partition(":")[2] for item in mappings}


def _addresses(links: Sequence[Mapping[str, Any]], name: str) -> list[str]:
    """Return the global addresses of an interface, with their prefix lengths."""
    return [
        f"{a['local']}/{a['prefixlen']}"
        for link in links
        if link["ifname"] == name
        for a in link["addr_info"]
        if a.get("scope") == "global"
    ]


def _native(value: Any) -> Any:
    """Return a set of references as a list, and a map as a dictionary, from the notation of OVSDB."""
    kind, content = value
    return dict(content) if kind == "map" else [uuid for _kind, uuid in content] if kind == "set" else [content]
