# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the packets of the uplinks through firewalld, which has zones instead of rules.

It forgets these changes when it stops.
"""

from __future__ import annotations

import contextlib
import ipaddress
import json
import os
import re
from functools import partial
from typing import Any

from ..port_settings import Problem, Row
from .firewalls import filtered
from .host import HostUplink
from .linux_bridge import BridgeUplink
from .pairs import Uplink
from .steps import Step, Steps, recall, remember, run

ZONE = "trusted"  # the table of `rules` restricts what arrives
POLICY = "ovn-uplinks"  # for the administrator to create, since firewalld stores policies only in its files
BUS = "org.fedoraproject.FirewallD1"  # firewall-cmd would need much more CPU time
FIREWALLD = ("busctl", "--json=short", "--auto-start=no", "--timeout=20", "call", BUS, "/org/fedoraproject/FirewallD1")


def firewalld(uplinks: list[Uplink]) -> Steps:
    """Put the host's end of each uplink, or a filtered Linux bridge, into a zone that may forward."""
    try:
        default = _call("", "getDefaultZone") if os.path.exists("/usr/sbin/firewalld") else None
    except Problem:  # it is stopped
        return
    if default is None:
        return
    routed = {uplink.device: uplink for uplink in HostUplink.among(uplinks)}
    bridged = {uplink.linux_bridge: uplink for uplink in filtered(uplinks)}
    for name in recall("zoned", []):
        if name not in routed and name not in bridged:
            yield Step(f"{name} is still in a firewalld zone", partial(_unbind, name), harmless=True)
    for host_uplink in routed.values():
        yield from _routed(host_uplink, default)
    for bridge_uplink in bridged.values():
        yield from _bridged(bridge_uplink, default)


def _routed(uplink: HostUplink, default: str) -> Steps:
    device = uplink.device
    device_zone = _call(".zone", "getZoneOfInterface", device)
    if not device_zone:  # another zone is the choice of the administrator
        yield Step(f"{device} is in no firewalld zone", partial(_bind, ZONE, device), uplink.network)
    active = _call(".zone", "getActiveZones")
    subnets = [ipaddress.ip_interface(address).network for address in uplink.addresses]
    for subnet in subnets:
        zone, settings = _deciding_zone(str(subnet), device_zone or ZONE, active)
        if settings.get("target") == "ACCEPT" or _may_leave(zone, settings, _ways_out(device, subnet.version), default):
            continue
        text = f"{subnet} belongs to the firewalld zone {zone}, which does not forward its packets"
        yield Step(text, None, uplink.network, f"Run: {_policy_commands(zone, subnets)}")


def _deciding_zone(subnet: str, device_zone: str, active: Row) -> tuple[str, Row]:
    """Return the zone that gets the packets of a subnet, and its settings."""
    by_source = set()
    for name, members in active.items():
        if any(_covers(source, subnet) for source in members["sources"]):
            by_source.add(name)
    zones = {name: _settings(name) for name in {*by_source, device_zone}}
    # the order of firewalld
    zone = min(zones, key=lambda name: (zones[name].get("ingress_priority", 0), name not in by_source, name))
    return zone, zones[zone]


def _policy_commands(zone: str, subnets: list[ipaddress.IPv4Network | ipaddress.IPv6Network]) -> str:
    """Return the commands that create a policy which lets the subnets leave a zone."""
    rules = [f"--add-rich-rule='rule family=ipv{subnet.version} source address={subnet} accept'" for subnet in subnets]
    change = f"firewall-cmd --permanent --policy={POLICY}"
    commands = [
        f"firewall-cmd --permanent --new-policy={POLICY}",
        f"{change} --add-ingress-zone={zone}",
        f"{change} --add-egress-zone=ANY",
        f"{change} {' '.join(rules)}",
        "firewall-cmd --reload",
    ]
    return "; ".join(commands)


def _covers(source: str, subnet: str) -> bool:
    with contextlib.suppress(ValueError, TypeError):  # a MAC address, an ipset, or the other IP version
        return ipaddress.ip_network(subnet).subnet_of(ipaddress.ip_network(source, strict=False))  # type: ignore[arg-type]
    return False


def _ways_out(device: str, version: int) -> set[str]:
    """Return the interfaces of the default routes, or without one those of all routes."""
    show = ("ip", f"-{version}", "route", "show")
    return set(re.findall(r" dev (\S+)", run(*show, "default") or run(*show))) - {device}


def _may_leave(zone: str, settings: Row, interfaces: set[str], default: str) -> bool:
    """Return whether a zone itself, or a policy, leads to one of the interfaces."""
    bound = {_call(".zone", "getZoneOfInterface", name) for name in interfaces}
    if settings.get("forward") and zone in bound:
        return True
    ingress = {zone, "ANY"}
    egress = {name or default for name in bound} | {"ANY"}
    policies = _call(".policy", "getActivePolicies").values()
    return any(ingress & set(policy["ingress_zones"]) and egress & set(policy["egress_zones"]) for policy in policies)


def _bridged(uplink: BridgeUplink, default: str) -> Steps:
    name = uplink.linux_bridge
    zone = _call(".zone", "getZoneOfInterface", name)
    settings = _settings(zone or default)
    if settings.get("target") == "ACCEPT" or (zone and settings.get("forward")):
        return
    text = f"firewalld rejects the frames of {name}, which br_netfilter passes to it"
    # the zone applies already, and joins it with nothing else
    if not zone and settings.get("forward") and not _call(".zone", "getInterfaces", default):
        yield Step(text, partial(_bind, "", name), uplink.network)
    else:
        command = f"firewall-cmd --permanent --zone={zone or default}"
        yield Step(
            text,
            None,
            uplink.network,
            f"Run: {command} --add-interface={name}; {command} --add-forward; firewall-cmd --reload",
        )


def _settings(zone: str) -> Row:
    return {key: value["data"] for key, value in _call(".zone", "getZoneSettings2", zone).items()}


def _call(interface: str, method: str, *texts: str) -> Any:
    """Call a D-Bus method of firewalld whose arguments are all strings."""
    command = [*FIREWALLD, BUS + interface, method]
    if texts:
        command += ["s" * len(texts), *texts]
    return json.loads(run(*command))["data"][0]


def _bind(zone: str, name: str) -> None:
    remember("zoned", sorted({name, *recall("zoned", [])}))
    _call(".zone", "addInterface", zone, name)


def _unbind(name: str) -> None:
    if _call(".zone", "getZoneOfInterface", name):
        _call(".zone", "removeInterface", "", name)
    remember("zoned", [other for other in recall("zoned", []) if other != name])
