# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find what a host lacks of the packages, files and units that a role would leave there. It only reads."""

from __future__ import annotations

import hashlib
import json
import os
import re
import shutil
from collections.abc import Iterable, Mapping
from typing import Any

from ..._base.errors import OvsdbError
from ..._base.program.run import Run, run_checked
from ..._base.untrusted_files import read_file, read_text
from ..chassis import uplinks as _uplinks
from ..faults import uplink_findings
from ..firewall import firewalld, ufw
from ..ovs import host_ports
from ..tls.files import Files, examine
from ..tls.handshake import check_own

_ENABLED = {"enabled", "enabled-runtime", "static", "alias", "indirect", "generated"}
_UNIT_DIRECTORIES = ("/etc/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system")
_PATIENCE = 10  # seconds for a server to present its certificate
# in the order of its search
_PODMAN_HELPERS = ("/usr/local/libexec/podman", "/usr/local/lib/podman", "/usr/libexec/podman", "/usr/lib/podman")


def packages(run: Run, names: Iterable[str]) -> list[str]:
    """Return the packages that are not installed."""
    wanted = list(names)
    if not wanted:
        return []
    if shutil.which("dpkg-query"):
        command = ["dpkg-query", "--show", "--showformat=${db:Status-Status} ${Package}\\n"]
    else:
        command = ["rpm", "--query", "--queryformat=installed %{NAME}\\n"]
    found = run([*command, *wanted])[1].splitlines()
    return [f"{name} is not installed" for name in wanted if f"installed {name}" not in found]


def units(run: Run, running: Mapping[str, bool], enabled: Mapping[str, bool]) -> list[str]:
    """Return the units that differ in whether they run, or else in whether they would start with the host."""
    names = list({**running, **enabled})
    text = run(["systemctl", "show", "--property=ActiveState,UnitFileState", *names])[1] if names else ""
    states = dict(
        zip(names, (dict(line.split("=", 1) for line in block.splitlines()) for block in text.strip().split("\n\n")))
    )
    found = []
    for name in names:
        runs, starts = (
            states.get(name, {}).get("ActiveState") == "active",
            states.get(name, {}).get("UnitFileState") in _ENABLED,
        )
        if runs != running.get(name, runs):
            found.append(f"{name} is {'' if runs else 'not '}running")
        elif starts != enabled.get(name, starts):
            found.append(f"{name} is {'' if starts else 'not '}enabled")
    return found


def certificate(run: Run, options: Mapping[str, Any] | None, endpoints: Iterable[str] = ()) -> list[str]:
    """Return the problems of the host's certificate, and of the servers that must present it.

    :param options: those of the module tls_info; `None` without TLS.
    """
    if options is None:
        return []
    if not shutil.which("openssl"):
        return ["the command openssl is not installed"]
    own = Files(options["private_key"], options["certificate"], options["ca_cert"])
    examine(run, own, options)
    return own.problems or check_own(own, endpoints, _PATIENCE)


def firewalls(run: Run) -> list[str]:
    """Return the active firewalls. Only the role ovn_firewall compares their rules."""
    return [
        f"{name} is active"
        for name, active in ((firewalld.NAME, firewalld.active(run)), (ufw.NAME, ufw.active()))
        if active
    ]


def files(wanted: Mapping[str, str]) -> list[str]:
    """Return the files that differ.

    :param wanted: the SHA-256 checksum of each file; an empty one if the file must not exist.
    """
    found = {path: hashlib.sha256(read_file(path)).hexdigest() if os.path.isfile(path) else "" for path in wanted}
    return [f"{path} differs" for path in wanted if found[path] != wanted[path]]


def drop_ins(wanted: Mapping[str, str]) -> list[str]:
    """Return the drop-ins that differ, of the units that the host has.

    :param wanted: the SHA-256 checksum of each drop-in.
    """
    needed = {}
    for path, checksum in wanted.items():
        unit = os.path.basename(os.path.dirname(path)).removesuffix(".d")
        if any(os.path.exists(f"{directory}/{unit}") for directory in _UNIT_DIRECTORIES):
            needed[path] = checksum
    return files(needed)


def ssh_connection() -> str:
    """Return the addresses and ports of the SSH connection, or an empty string.

    `become` drops the variable, but a parent process still has it.
    """
    process = os.getpid()
    while process > 1:
        try:
            environment, status = (read_text(f"/proc/{process}/{name}") for name in ("environ", "status"))
        except OSError:
            break
        found = re.search(r"(?:^|\0)SSH_CONNECTION=([^\0]*)", environment)
        if found:
            return found[1]
        parent = re.search(r"^PPid:\s*(\d+)", status, re.MULTILINE)
        process = int(parent[1]) if parent else 0
    return ""


def readings(run: Run, settings: Mapping[str, Any], packages: Iterable[str]) -> dict[str, Any]:
    """Return what the plan of a chassis needs to know of the host, besides its facts."""
    found: dict[str, Any] = {
        "ssh_connection": ssh_connection(),
        "kernel_datapath": os.path.exists("/sys/module/openvswitch") or _has_module(run, "openvswitch"),
    }
    if any(isinstance(mapping, Mapping) and mapping.get("host") for mapping in settings.get("bridge_mappings") or []):
        found |= _in_use(run)
    stt = "stt" in settings["encap_types"] and settings["encap_checked"]
    if stt:
        found["vport_stt"] = bool(shutil.which("modinfo")) and _has_module(run, "vport_stt")
    if stt or settings.get("evpn") or settings.get("bgp"):
        found["release"] = _release(run, packages)
    if settings.get("podman"):
        found["podman_version"] = _version(run, ["podman", "--version"])
        found["netavark_version"] = next(
            filter(None, (_version(run, [f"{directory}/netavark", "--version"]) for directory in _PODMAN_HELPERS)), ""
        )
    return found


def _release(run: Run, packages: Iterable[str]) -> str:
    """Return the release of OVN that the host has or would install; empty if the packages are not managed."""
    policy = ["apt-cache", "policy"] if shutil.which("apt-cache") else ["rpm", "--query", "--queryformat=%{VERSION}"]
    # apt-cache shows the installed version before the available one
    return next((_version(run, [*policy, name]) for name in packages if name.endswith("-host")), "")


def _version(run: Run, command: list[str]) -> str:
    """Return the first two numbers of the version that a program prints; empty if it is not installed."""
    found = re.search(r"\d+\.\d+", run(command)[1]) if shutil.which(command[0]) else None
    return found[0] if found else ""


def _in_use(run: Run) -> dict[str, Any]:
    """Return the routes, DNS servers and ports that an uplink through the host must leave alone, and what such uplinks
    have already.
    """

    def listed(*command: str) -> Any:
        return json.loads(run_checked(run, ["ip", "-json", *command], OvsdbError) or "[]")

    ipv6 = os.path.exists("/proc/sys/net/ipv6")
    own = {
        link["ifname"]: link["addr_info"]
        for link in listed("-details", "address", "show")
        if link.get("ifalias", "").startswith(_uplinks.MARK)
    }
    routes = [
        route
        for family in ("-4", "-6")[: 1 + ipv6]
        for route in listed(family, "route", "show", "table", "all")
        if route.get("dev") not in own
    ]
    forwarded = uplink_findings.forwarded(uplink_findings.read(run)["uplinks"])
    files = [path for path in ("/etc/resolv.conf", "/run/systemd/resolve/resolv.conf") if os.path.isfile(path)]
    return {
        "ipv6": ipv6,
        "uplink_addresses": [f"{one['local']}/{one['prefixlen']}" for some in own.values() for one in some],
        "routes": routes,
        "uplink_ports": [port for ports in forwarded.values() for port in ports],
        "listening": sorted(host_ports.listening(run)),
        "translated": host_ports.translated(run),
        "resolvers": re.findall(r"^nameserver\s+(\S+)", run(["cat", *files])[1], re.MULTILINE) if files else [],
    }


def uplinks(run: Run, wanted: list[dict[str, Any]]) -> list[str]:
    """Return how the service ovn-uplinks differs from the planned uplinks."""
    found = uplink_findings.read(run)
    if found["error"] or found["uplinks"] != wanted or (not wanted and os.path.exists(_uplinks.DIRECTORY)):
        return ["the uplinks of ovn-uplinks change"]
    return [f"ovn-uplinks: {one['text']}" for one in found["differences"] if one["action"] and not one["harmless"]]


def _has_module(run: Run, name: str) -> bool:
    """Return whether the kernel has a module.

    A host without modinfo cannot tell, so it may, unless it has no modules at all.
    """
    return (
        run(["modinfo", name])[0] == 0
        if shutil.which("modinfo")
        else os.path.exists(f"/lib/modules/{os.uname().release}")
    )


def facts(run: Run, settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return the interfaces and addresses in the format of `ansible_facts`.

    Ansible itself also reads many details of each, which hypervisors have many of.
    """
    found: dict[str, Any] = {name: settings.get(name) for name in ("default_ipv4", "default_ipv6")}
    interfaces = json.loads(run(["ip", "-json", "-details", "address", "show"])[1] or "[]")
    for one in interfaces:
        addresses = [
            {"address": entry["local"], "scope": entry["scope"], "family": entry["family"]}
            for entry in one["addr_info"]
            if "local" in entry
        ]
        ipv4 = [entry for entry in addresses if entry["family"] == "inet"]
        found[one["ifname"].replace("-", "_")] = {
            "device": one["ifname"],
            "active": "UP" in one["flags"],
            "macaddress": one.get("address"),
            "mtu": one.get("mtu"),
            "type": one.get("linkinfo", {}).get("info_kind"),
            "parent": one.get("link"),
            "master": one.get("master"),
            "ipv4": ipv4[0] if ipv4 else {},
            "ipv4_secondaries": ipv4[1:],
            "ipv6": [entry for entry in addresses if entry["family"] == "inet6"],
        }
    return {**found, "interfaces": [one["ifname"] for one in interfaces]}
