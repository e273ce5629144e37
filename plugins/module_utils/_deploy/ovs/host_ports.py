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
from contextlib import suppress
from typing import Any, Optional

from ..._base.errors import OvsdbError
from ..._base.program.run import Run, run_checked

# without --table, they load no kernel module
_SAVE = ("iptables-legacy-save", "ip6tables-legacy-save", "iptables-save", "ip6tables-save")
_OWN = re.compile(r"^table inet northbound_ovn_uplinks \{.*?^\}", re.MULTILINE | re.DOTALL)
# The parts of a rule in the syntax of iptables or nftables. Negated ones do not match.
_TRANSLATES = re.compile(r"^-A (?!OUTPUT ).* -j (?:DNAT|REDIRECT)\b|^(?!-A ).*(?<!status )\b(?:dnat|redirect)\b")
_PORTS = re.compile(r"(?<!! )--dports? (\S+)|(?<!-)\bdport (?:map )?(\{[^}]*\}|[\d-]+)")
_ADDRESS = re.compile(r"(?:(?<!! )-d|\bdaddr) ([\da-f.:/]+)(?= )")
_INTERFACE = re.compile(r'(?<!! )-i ([^\s+]+)(?= )|\biif(?:name)? "([^"*]+)"')


def listening(run: Run) -> set[str]:
    """Return the ports on which programs listen, such as 22/tcp."""
    sockets = [
        line.split()
        for line in run_checked(
            run, ["ss", "--no-header", "--listening", "--numeric", "--tcp", "--udp"], OvsdbError
        ).splitlines()
    ]
    return {
        f"{words[4].rpartition(':')[2]}/{words[0]}" for words in sockets if not words[4].startswith(("127.", "[::1]"))
    }


def translated(run: Run) -> list[dict[str, Any]]:
    """Return the ranges of ports that rules of others lead elsewhere, each with its protocol and rule."""

    def listed(*command: str) -> Any:
        return json.loads(run(["ip", "-json", *command])[1] or "[]")

    commands = [*([name] for name in _SAVE), ["nft", "--stateless", "--terse", "list", "ruleset"]]
    text = "\n".join(run(command)[1] for command in commands if shutil.which(command[0]))
    rules = [
        rule
        for line in _OWN.sub("", text).splitlines()
        if _TRANSLATES.search(rule := re.sub(r' (?:-m comment --)?comment ".*"', "", line.strip()))
    ]
    if not rules:
        return []
    addresses = [
        one["local"] for link in listed("address", "show") for one in link["addr_info"] if one.get("scope") == "global"
    ]
    outer = {route.get("dev") for family in ("-4", "-6") for route in listed(family, "route", "show", "default")} - {
        None
    }
    return [one for rule in dict.fromkeys(rules) if _is_for_clients(rule, addresses, outer) for one in _ranges(rule)]


def _is_for_clients(rule: str, addresses: Sequence[str], outer: set[str]) -> bool:
    """Return whether a rule applies to the packets of hosts outside for this host, unlike that of a proxy for its
    guests.
    """
    address, interface = _ADDRESS.search(rule), _INTERFACE.search(rule)
    if interface and outer and (interface[1] or interface[2]) not in outer:
        return False
    with suppress(ValueError):
        return not address or any(
            ipaddress.ip_address(own) in ipaddress.ip_network(address[1], strict=False) for own in addresses
        )
    return True


def _ranges(rule: str) -> Iterator[dict[str, Any]]:
    found = _PORTS.search(rule)
    for item in (found[1] or found[2]).strip("{ }").split(",") if found else ():
        if ports := re.match(r" ?(\d+)(?:[:-](\d+))?(?: :|$)", item):
            for protocol in (name for name in ("tcp", "udp") if re.search(rf"\b{name}\b", rule)):
                yield {
                    "protocol": protocol,
                    "first": int(ports[1]),
                    "last": int(ports[2] or ports[1]),
                    "rule": rule[:200],
                }


def rule_for(ranges: Sequence[dict[str, Any]], port: str) -> Optional[str]:
    """Return the first rule that names a port such as 22/tcp."""
    number, dummy, protocol = port.partition("/")
    return next(
        (one["rule"] for one in ranges if one["protocol"] == protocol and one["first"] <= int(number) <= one["last"]),
        None,
    )
