# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan the removal of a whole deployment."""

from __future__ import annotations

import json
import posixpath
import time
from collections.abc import Iterator, Mapping, Sequence
from fnmatch import fnmatch
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars_text
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis import offload, uplinks
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.controller_status import (
    RESTORE_WAIT,
    RESTORE_WAIT_MARK,
)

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
    recorded: Mapping[str, Mapping[str, Any]] | None = None,
) -> dict[str, Any]:
    """Return what is removed from each host, and what has yet to be confirmed.

    :param found: the output of `removal_script`.
    :param settings: `__ovn_removal_settings` in playbooks/vars/remove.yml.
    :param mappings: `ovn_controller_bridge_mappings` of each host.
    :param announced: `ovn_bgp_addresses` of each host, which the role ovn_bgp adds to a bridge.
    :param recorded: what the module installation would remove from each host.
    """
    hosts = {
        host: _host(_sections(text), settings, mappings[host] or [], announced[host] or [])
        for host, text in found.items()
    }
    for host, result in (recorded or {}).items():
        _add_recorded(hosts[host], result)
    refusals = list(_refusals(hosts, settings))
    has_work = settings["unreachable"] or any(has_ovn(parts) for parts in hosts.values())
    is_confirmed = not refusals and settings["confirmed"] == settings["expected"]
    if has_work and not is_confirmed:
        refusals.append(_how_to_confirm(hosts, settings))
    return {"hosts": hosts, "refusals": refusals, "time": time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())}


def _add_recorded(parts: dict[str, Any], recorded: Mapping[str, Any]) -> None:
    """Add the units and files of the lists. Units without a known place in the order stop first."""
    known = parts["units"]
    others = [unit for unit in recorded["services"] if unit not in known and f"{unit}.service" not in known]
    parts["units"] = others + known
    for path in sorted(recorded["paths"]):
        if not any(f"{path}/".startswith(f"{listed}/") for listed in parts["files"]):
            parts["files"].append(path)


def has_ovn(parts: Mapping[str, Any]) -> bool:
    """Return whether the plan removes something from a host."""
    return any(parts[name] for name in _REMOVED)


def _how_to_confirm(hosts: Mapping[str, Mapping[str, Any]], settings: Settings) -> str:
    values = {"ovn_remove_confirm": str(settings["expected"])}
    if settings["unreachable"]:
        values["ovn_remove_lost"] = ",".join(settings["unreachable"])
    if any(parts["workloads"] for parts in hosts.values()):
        values["ovn_remove_ports"] = "true"
    return f"To remove OVN from {len(hosts)} hosts, run the same command again with {extra_vars_text(**values)}"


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
            yield f"{host}: workloads would lose their network: {few(names, _SHOWN)}."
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
    parts: dict[str, Any] = {
        "units": _units(found, settings["units"]),
        "settings": [],
        "bridges": [],
        "ports": [],
        "files": _files(found, settings),
        "moved": [] if settings["data"] else found["data"],
        "packages": list(found["packages"]),
        "workloads": [],
        "stay": [],
    }
    if not found["switch"]:
        return parts
    switch = _Switch(found["switch"][0], found["underlay"])
    parts["settings"] = switch.settings(settings["certificates"])
    parts["workloads"] = switch.workloads()
    links = json.loads(found["links"][0])
    for bridge, ports in switch.ports.items():
        reason = switch.why_it_stays(bridge, mappings, links, announced)
        if reason:
            parts["stay"].append(f"{bridge}: {reason}")
            parts["ports"] += [port for port in ports if port in switch.localnet]
        else:
            parts["bridges"].append(bridge)
    if parts["stay"]:
        parts["packages"] = [name for name in found["packages"] if not name.startswith(_SHARED)]
    return parts


def _units(found: Found, patterns: Sequence[str]) -> list[str]:
    """Return the units of a host, in the order of the patterns that match them."""
    names = sorted({posixpath.basename(line) for line in found["units"]})
    units = []
    for pattern in patterns:
        units += [name for name in names if fnmatch(name, pattern)]
    return units


def _files(found: Found, settings: Settings) -> list[str]:
    paths = list(found["files"])
    paths += [link for link in found["masked"] if posixpath.basename(link) in settings["units"]]
    if settings["data"]:
        paths += found["data"]
    return list(dict.fromkeys(paths))


class _Switch:
    """Open vSwitch on a host, from the reply of its database."""

    def __init__(self, reply: str, underlay_files: Sequence[str]) -> None:
        bridges, ports, self._interfaces, [root] = (result["rows"] for result in json.loads(reply))
        names = {port["_uuid"][1]: port["name"] for port in ports}
        self.ports: dict[str, list[str]] = {}  # by bridge
        for bridge in bridges:
            self.ports[bridge["name"]] = [names[uuid] for uuid in _native(bridge["ports"])]
        # those of ovn-controller on other bridges
        self.localnet = {port["name"] for port in ports if "ovn-localnet-port" in _native(port["external_ids"])}
        self._keys = _native(root["external_ids"])
        self._other_config = _native(root["other_config"])
        # Without this key, br-int belongs to another program.
        self._is_chassis = "ovn-remote" in self._keys
        self._own_bridges = {name.partition(".json")[0] for name in underlay_files}
        if self._is_chassis:
            self._own_bridges.add(self._keys.get("ovn-bridge", "br-int"))

    def workloads(self) -> list[str]:
        """Return the logical ports of the interfaces."""
        if not self._is_chassis:
            return []
        external_ids = [_native(interface["external_ids"]) for interface in self._interfaces]
        return [keys["iface-id"] for keys in external_ids if "iface-id" in keys]

    def settings(self, certificates: Sequence[str]) -> list[str]:
        """Return the keys of `external_ids` and `other_config` that OVN and the roles have set."""
        keys = []
        if self._is_chassis:
            keys += [key for key in self._keys if key.startswith(("ovn-", "northbound.ovn:"))]
        for key, value in self._other_config.items():
            if key.startswith("ovn-chassis-idx-") or value in certificates:
                keys.append(key)
        if RESTORE_WAIT_MARK in self._keys and RESTORE_WAIT in self._other_config:
            keys.append(RESTORE_WAIT)
        keys += offload.added_keys(self._other_config)
        keys += [key for key in (offload.ADDED, offload.RESTART) if key in self._other_config]
        return keys

    def why_it_stays(
        self,
        bridge: str,
        mappings: Sequence[Mapping[str, Any]],
        links: Sequence[Mapping[str, Any]],
        announced: Sequence[str],
    ) -> str:
        """Return why a bridge stays; empty if it is removed.

        A bridge to a physical network may also carry connections of the host, or of others.
        """
        if bridge in self._own_bridges:
            return ""
        uses = [f"the port {port}" for port in self._ports_of_others(bridge, mappings)]
        uses += [f"the address {address}" for address in _addresses(links, bridge) if address not in announced]
        uses += [f"the interface {link['ifname']}" for link in links if link.get("link") == bridge]
        if uses:
            return f"has {', '.join(uses)}"
        added = self._keys.get("northbound.ovn:ovn-bridge-mappings", "").split(",")
        others = [item for item in self._keys.get("ovn-bridge-mappings", "").split(",") if item not in added]
        if bridge in _targets(others):
            return "is in a bridge mapping of another program"
        if bridge not in _targets(added):
            return "is in no bridge mapping; if nothing uses it, delete it with ovs-vsctl del-br"
        return ""

    def _ports_of_others(self, bridge: str, mappings: Sequence[Mapping[str, Any]]) -> list[str]:
        """Return the ports of a bridge that neither OVN nor the role has added."""
        ours = {bridge, *self.localnet, uplinks.ends(bridge).port, uplinks.bond(bridge)}
        for mapping in mappings:
            if mapping["bridge"] == bridge:
                ours.update(mapping.get("interfaces") or [])
        return [port for port in self.ports[bridge] if port not in ours]


def _targets(mappings: Sequence[str]) -> set[str]:
    return {item.partition(":")[2] for item in mappings}


def _addresses(links: Sequence[Mapping[str, Any]], name: str) -> list[str]:
    """Return the global addresses of an interface, with their prefix lengths."""
    entries = []
    for link in links:
        if link["ifname"] == name:
            entries += link["addr_info"]
    return [f"{entry['local']}/{entry['prefixlen']}" for entry in entries if entry.get("scope") == "global"]


def _native(value: Any) -> Any:
    """Return a set of references as a list, and a map as a dictionary, from the notation of OVSDB."""
    kind, content = value
    if kind == "map":
        return dict(content)
    if kind == "set":
        return [uuid for _kind, uuid in content]
    return [content]
