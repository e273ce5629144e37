# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The groups of the workloads of one network, and the addresses at which Ansible reaches them. Pure."""

from __future__ import annotations

import ipaddress
import re
from collections import Counter
from collections.abc import Iterable
from contextlib import suppress
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import NotFound
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.network.names import RowNames
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.network.row_marks import workload_marks, workload_name
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.columns import OWNER_KEY
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.host_names import is_reserved

Row = dict[str, Any]


class Login(NamedTuple):
    """How Ansible reaches a workload. Without an address, `problem` has the reason."""

    groups: list[str]
    address: str
    problem: str


def logins(rows: Iterable[Row], network: str, jump: str | None) -> dict[str, Login]:
    """Return the workloads of a network by port, except for the port `jump`."""
    workloads = {
        row["name"]: row
        for row in rows
        if row["external_ids"].get(OWNER_KEY) == network and workload_name(row["external_ids"])
    }
    if not workloads:
        raise NotFound(
            f"the Northbound has no workloads of a network {network!r}",
            option="network",
            remedy="run its task of northbound.ovn.network, or check the spelling",
        )
    if jump and jump not in workloads:
        ports = [port for port, row in workloads.items() if workload_name(row["external_ids"]) == jump]
        raise NotFound(
            f"the network {network} has no workload with the port {jump!r}",
            option="jump",
            remedy=f"use the name of this workload's port, {ports[0]}" if ports else "add one for this purpose alone",
        )
    holders: Counter[str] = Counter()
    for row in workloads.values():
        holders.update(_addresses(row["ips"]))
    origin = workloads.pop(jump) if jump else None
    return {name: Login(_groups(row, network), *_address(row, origin, holders)) for name, row in workloads.items()}


def _groups(row: Row, network: str) -> list[str]:
    """Return the groups of a workload.

    All begin with the name that the user has given, so a row cannot name any other group.
    """
    prefix = RowNames(network).security_group("")
    groups = [network]
    if workload := workload_marks(row["external_ids"]):
        groups.append(f"{network}_subnet_{workload.subnet}")
    for name in row["port_groups"]:
        if name.startswith(prefix):
            groups.append(f"{network}_{name.removeprefix(prefix)}")
    return [re.sub(r"^(?=\d)|\W", "_", name, flags=re.ASCII) for name in groups]


def _addresses(words: Iterable[str]) -> list[str]:
    """Return the words that are IP addresses of another host than the controller."""
    addresses = []
    for word in words:
        if "%" in word:  # a scope can be any text
            continue
        with suppress(ValueError):
            addresses.append(str(ipaddress.ip_address(word)))
    return [address for address in addresses if not is_reserved(address)]


def _address(row: Row, origin: Row | None, holders: Counter[str]) -> tuple[str, str]:
    """Return the address of a workload, or else the reason.

    An isolated subnet can have the addresses of another one, which would get the connection.
    """
    addresses = _addresses(row["ips"])
    if origin:
        is_ipv6 = {":" in address for address in origin["ips"]}
        addresses = [address for address in addresses if (":" in address) in is_ipv6]
    elif workload := workload_marks(row["external_ids"]):
        floating = _addresses(workload.floating_ips)
        if floating:
            return floating[0], ""

    is_neighbor = origin and origin["switch"] == row["switch"]
    for address in addresses:
        if holders[address] == 1 or is_neighbor:
            return address, ""
    if addresses:
        return "", f"another workload has its address {addresses[0]} too"
    if origin:
        return "", "it has no address in an IP version of jump"
    return "", "it has no address"
