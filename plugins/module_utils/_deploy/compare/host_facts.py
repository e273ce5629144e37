# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what the plan of a chassis needs to know about its host."""

from __future__ import annotations

import json
import os
import re
import shutil
from collections.abc import Iterable, Mapping
from typing import Any

from ..._base.errors import TaskError
from ..._base.program.run import Run, run_checked
from ..._base.untrusted_files import read_text
from ..._ovn.tables.releases import version_in
from ..chassis import uplinks
from ..faults import uplink_findings
from ..ovs import host_ports
from ..packages.managers import host_manager

# in the order in which Podman searches them
_PODMAN_HELPERS = ("/usr/local/libexec/podman", "/usr/local/lib/podman", "/usr/libexec/podman", "/usr/lib/podman")
_RESOLVER_FILES = ("/etc/resolv.conf", "/run/systemd/resolve/resolv.conf")


def facts(run: Run, settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return the interfaces and addresses in the format of `ansible_facts`.

    Ansible itself also reads many details of each interface, and hypervisors have many interfaces.
    """
    result: dict[str, Any] = {name: settings.get(name) for name in ("default_ipv4", "default_ipv6")}
    links = json.loads(run(["ip", "-json", "-details", "address", "show"])[1] or "[]")
    for link in links:
        result[link["ifname"].replace("-", "_")] = _interface_facts(link)
    result["interfaces"] = [link["ifname"] for link in links]
    return result


def _interface_facts(link: Mapping[str, Any]) -> dict[str, Any]:
    addresses = [
        {"address": entry["local"], "scope": entry["scope"], "family": entry["family"]}
        for entry in link["addr_info"]
        if "local" in entry
    ]
    ipv4 = [entry for entry in addresses if entry["family"] == "inet"]
    return {
        "device": link["ifname"],
        "active": "UP" in link["flags"],
        "macaddress": link.get("address"),
        "mtu": link.get("mtu"),
        "type": link.get("linkinfo", {}).get("info_kind"),
        "parent": link.get("link"),
        "master": link.get("master"),
        "ipv4": ipv4[0] if ipv4 else {},
        "ipv4_secondaries": ipv4[1:],
        "ipv6": [entry for entry in addresses if entry["family"] == "inet6"],
    }


def readings(run: Run, settings: Mapping[str, Any], packages: Iterable[str]) -> dict[str, Any]:
    """Return what the plan needs besides the facts. Most of it is read only for the settings that depend on it."""
    result: dict[str, Any] = {
        "ssh_connection": ssh_connection(),
        "kernel_datapath": os.path.exists("/sys/module/openvswitch") or _has_module(run, "openvswitch"),
    }
    if any(
        isinstance(mapping, Mapping) and uplinks.HOST.is_selected(mapping)
        for mapping in settings.get("bridge_mappings") or []
    ):
        result |= _in_use(run)
    checks_stt = "stt" in settings["encap_types"] and settings["encap_checked"]
    if checks_stt:
        result["vport_stt"] = bool(shutil.which("modinfo")) and _has_module(run, "vport_stt")
    if checks_stt or settings.get("evpn") or settings.get("bgp"):
        result["release"] = _release(run, packages)
    if settings.get("podman"):
        result["podman_version"] = _version(run, ["podman", "--version"])
        result["netavark_version"] = _netavark_version(run)
    return result


def ssh_connection() -> str:
    """Return the addresses and ports of the SSH connection, or an empty string.

    `become` drops the variable, but a parent process still has it.
    """
    process = os.getpid()
    while process > 1:
        try:
            environment = read_text(f"/proc/{process}/environ")
            status = read_text(f"/proc/{process}/status")
        except OSError:
            break
        variable = re.search(r"(?:^|\0)SSH_CONNECTION=([^\0]*)", environment)
        if variable:
            return variable[1]
        parent = re.search(r"^PPid:\s*(\d+)", status, re.MULTILINE)
        process = int(parent[1]) if parent else 0
    return ""


def _has_module(run: Run, name: str) -> bool:
    """Return whether the kernel has a module. Without modinfo, a host that has any modules may have this one."""
    if shutil.which("modinfo"):
        return run(["modinfo", name])[0] == 0
    return os.path.exists(f"/lib/modules/{os.uname().release}")


def _release(run: Run, packages: Iterable[str]) -> str:
    """Return the release of OVN that the host has or would install; empty if the packages are not managed."""
    for name in packages:
        if name.endswith("-host"):
            return _version(run, [*host_manager().release_command, name])
    return ""


def _netavark_version(run: Run) -> str:
    for directory in _PODMAN_HELPERS:
        version = _version(run, [f"{directory}/netavark", "--version"])
        if version:
            return version
    return ""


def _version(run: Run, command: list[str]) -> str:
    """Return the first two numbers of the version that a program prints; empty if it is not installed."""
    if not shutil.which(command[0]):
        return ""
    version = version_in(run(command)[1])
    return ".".join(version.split(".")[:2])


def _in_use(run: Run) -> dict[str, Any]:
    """Return the routes, DNS servers and ports that an uplink through the host must leave alone.

    `uplink_addresses` and `uplink_ports` are those that such uplinks have already.
    """
    ipv6 = os.path.exists("/proc/sys/net/ipv6")
    uplink_devices = set()
    uplink_addresses = []
    for link in _ip(run, "-details", "address", "show"):
        if link.get("ifalias", "").startswith(uplinks.MARK):
            uplink_devices.add(link["ifname"])
            uplink_addresses += [f"{entry['local']}/{entry['prefixlen']}" for entry in link["addr_info"]]
    routes = _ip(run, "-4", "route", "show", "table", "all")
    if ipv6:
        routes += _ip(run, "-6", "route", "show", "table", "all")
    uplink_ports: list[str] = []
    for ports in uplink_findings.forwarded(uplink_findings.read(run)["uplinks"]).values():
        uplink_ports += ports
    return {
        "ipv6": ipv6,
        "uplink_addresses": uplink_addresses,
        "routes": [route for route in routes if route.get("dev") not in uplink_devices],
        "uplink_ports": uplink_ports,
        "listening": sorted(host_ports.listening(run)),
        "translated": host_ports.translated(run),
        "resolvers": _resolvers(run),
    }


def _ip(run: Run, *arguments: str) -> Any:
    return json.loads(run_checked(run, ["ip", "-json", *arguments], TaskError) or "[]")


def _resolvers(run: Run) -> list[str]:
    paths = [path for path in _RESOLVER_FILES if os.path.isfile(path)]
    if not paths:
        return []
    return re.findall(r"^nameserver\s+(\S+)", run(["cat", *paths])[1], re.MULTILINE)
