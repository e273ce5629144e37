# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ports that a host uses for other hosts: those of its programs, and those that its own NAT rules name."""

from __future__ import annotations

import ipaddress
import json
import re
import shutil
from collections.abc import Iterator, Sequence
from typing import Any, Optional

from ..._base.errors import TaskError
from ..._base.program.run import Run, run_checked

# Without --table, the programs of iptables load no kernel module.
_LIST_RULES = (
    ["iptables-legacy-save"],
    ["ip6tables-legacy-save"],
    ["iptables-save"],
    ["ip6tables-save"],
    ["nft", "--stateless", "--terse", "list", "ruleset"],
)
_OWN_TABLE = re.compile(r"^table inet northbound_ovn_uplinks \{.*?^\}", re.MULTILINE | re.DOTALL)
# The parts of a rule in the syntax of iptables or nftables. Negated ones do not match.
_COMMENT = re.compile(r' (?:-m comment --)?comment ".*"')
_TRANSLATES = re.compile(r"^-A (?!OUTPUT ).* -j (?:DNAT|REDIRECT)\b|^(?!-A ).*(?<!status )\b(?:dnat|redirect)\b")
_PORTS = re.compile(r"(?<!! )--dports? (\S+)|(?<!-)\bdport (?:map )?(\{[^}]*\}|[\d-]+)")
_RANGE = re.compile(r" ?(?P<first>\d+)(?:[:-](?P<last>\d+))?(?: :|$)")
_ADDRESS = re.compile(r"(?:(?<!! )-d|\bdaddr) ([\da-f.:/]+)(?= )")
_INTERFACE = re.compile(r'(?<!! )-i ([^\s+]+)(?= )|\biif(?:name)? "([^"*]+)"')


def listening(run: Run) -> set[str]:
    """Return the ports on which programs listen, such as 22/tcp."""
    sockets = run_checked(run, ["ss", "--no-header", "--listening", "--numeric", "--tcp", "--udp"], TaskError)
    ports = set()
    for line in sockets.splitlines():
        protocol, _state, _received, _sent, local_address, *_rest = line.split()
        if not local_address.startswith(("127.", "[::1]")):
            ports.add(f"{local_address.rpartition(':')[2]}/{protocol}")
    return ports


def translated(run: Run) -> list[dict[str, Any]]:
    """Return the ranges of ports that rules of others lead elsewhere, each with its protocol and rule."""
    rules = _nat_rules(run)
    if not rules:
        return []
    addresses = _global_addresses(run)
    outer_devices = _devices_of_default_routes(run)
    ranges: list[dict[str, Any]] = []
    for rule in rules:
        if _is_for_clients(rule, addresses, outer_devices):
            ranges += _ranges(rule)
    return ranges


def _nat_rules(run: Run) -> list[str]:
    """Return the rules of others that change the destination of packets, without their comments."""
    ruleset = "\n".join(run(list(command))[1] for command in _LIST_RULES if shutil.which(command[0]))
    rules = (_COMMENT.sub("", line.strip()) for line in _OWN_TABLE.sub("", ruleset).splitlines())
    return list(dict.fromkeys(rule for rule in rules if _TRANSLATES.search(rule)))


def _ip(run: Run, *arguments: str) -> Any:
    return json.loads(run(["ip", "-json", *arguments])[1] or "[]")


def _global_addresses(run: Run) -> list[str]:
    addresses = []
    for link in _ip(run, "address", "show"):
        addresses += [entry["local"] for entry in link["addr_info"] if entry.get("scope") == "global"]
    return addresses


def _devices_of_default_routes(run: Run) -> set[str]:
    routes = _ip(run, "-4", "route", "show", "default") + _ip(run, "-6", "route", "show", "default")
    return {route["dev"] for route in routes if "dev" in route}


def _is_for_clients(rule: str, addresses: Sequence[str], outer_devices: set[str]) -> bool:
    """Return whether a rule applies to packets from outside to this host, unlike that of a proxy for its guests."""
    interface = _INTERFACE.search(rule)
    if interface and outer_devices and (interface[1] or interface[2]) not in outer_devices:
        return False
    destination = _ADDRESS.search(rule)
    if not destination:
        return True
    try:
        return any(
            ipaddress.ip_address(address) in ipaddress.ip_network(destination[1], strict=False) for address in addresses
        )
    except ValueError:
        return True


def _ranges(rule: str) -> Iterator[dict[str, Any]]:
    ports = _PORTS.search(rule)
    if not ports:
        return
    protocols = [protocol for protocol in ("tcp", "udp") if re.search(rf"\b{protocol}\b", rule)]
    for item in (ports[1] or ports[2]).strip("{ }").split(","):
        bounds = _RANGE.match(item)
        if not bounds:
            continue
        first = int(bounds["first"])
        last = int(bounds["last"] or first)
        for protocol in protocols:
            yield {"protocol": protocol, "first": first, "last": last, "rule": rule[:200]}


def rule_for(ranges: Sequence[dict[str, Any]], port: str) -> Optional[str]:
    """Return the first rule that names a port such as 22/tcp."""
    number, _slash, protocol = port.partition("/")
    for ports in ranges:
        if ports["protocol"] == protocol and ports["first"] <= int(number) <= ports["last"]:
            return str(ports["rule"])
    return None
