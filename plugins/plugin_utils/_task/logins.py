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
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.model import group_name
from ansible_collections.northbound.ovn.plugins.module_utils._ovn import marks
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
    own = {
        row["name"]: row
        for row in rows
        if row["external_ids"].get(OWNER_KEY) == network and marks.WORKLOAD in row["external_ids"]
    }
    if not own:
        raise NotFound(
            f"the Northbound has no workloads of a network {network!r}",
            option="network",
            remedy="run its task of northbound.ovn.network, or check the spelling",
        )
    if jump and jump not in own:
        raise NotFound(
            f"the network {network} has no workload with the port {jump!r}",
            option="jump",
            remedy="add one for this purpose alone",
        )
    holders = Counter(address for row in own.values() for address in _addresses(row["ips"]))
    origin = own.pop(jump) if jump else None
    return {name: Login(_groups(row, network), *_address(row, origin, holders)) for name, row in own.items()}


def _groups(row: Row, network: str) -> list[str]:
    """Return the groups of a workload.

    All begin with the name that the user has given, so a row cannot name any other group.
    """
    prefix = group_name(network, "sg_")
    parts = [
        f"subnet_{row['external_ids'].get(marks.SUBNET, '')}",
        *(name.removeprefix(prefix) for name in row["port_groups"] if name.startswith(prefix)),
    ]
    return [
        re.sub(r"^(?=\d)|\W", "_", name, flags=re.ASCII) for name in (network, *(f"{network}_{part}" for part in parts))
    ]


def _addresses(words: Iterable[str]) -> list[str]:
    """Return the words that are IP addresses of another host than the controller."""
    found = []
    for word in words:
        with suppress(ValueError):
            found += [] if "%" in word else [str(ipaddress.ip_address(word))]  # a scope can be any text
    return [address for address in found if not is_reserved(address)]


def _address(row: Row, origin: Row | None, holders: Counter[str]) -> tuple[str, str]:
    """Return the address of a workload, or else the reason.

    An isolated subnet can have the addresses of another one, which would get the connection.
    """
    floating = [] if origin else _addresses(row["external_ids"].get(marks.FLOATING_IPS, "").split())
    own = [
        address
        for address in _addresses(row["ips"])
        if not origin or any((":" in address) == (":" in other) for other in origin["ips"])
    ]
    usable = floating + [
        address for address in own if holders[address] == 1 or (origin and origin["switch"] == row["switch"])
    ]
    if usable:
        return usable[0], ""
    return "", f"another workload has its address {own[0]} too" if own else "it has no address" + (
        " in an IP version of jump" if origin else ""
    )
