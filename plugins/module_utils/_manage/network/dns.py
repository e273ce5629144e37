# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The DNS records of a network. Pure."""

from __future__ import annotations

from ipaddress import ip_address

from .choices import Choices
from .model import DesiredNetwork


def records(network: DesiredNetwork, choices: Choices) -> dict[str, str]:
    """Return the DNS names, each alone and in its domain, and the reverse records.

    A workload has precedence over a load balancer of the same name.
    """
    answers = {**_of_balancers(network, choices), **_of_workloads(network, choices)}
    return {name: answer for name, answer in answers.items() if not _looks_like_address(name)}


def _of_balancers(network: DesiredNetwork, choices: Choices) -> dict[str, str]:
    domains = sorted({subnet.domain for subnet in network.subnets.values()})
    answers = {}
    for balancer in network.balancers:
        if balancer.is_forward:
            continue
        name = balancer.name.lower()
        answers[name] = _answer(choices.of_balancer(balancer))
        for domain in domains:
            answers[f"{name}.{domain}"] = answers[name]
    return answers


def _of_workloads(network: DesiredNetwork, choices: Choices) -> dict[str, str]:
    answers = {}
    for workload in network.workloads.values():
        addresses = choices.addresses["workloads", workload.name]
        name = workload.name.lower()
        full_name = f"{name}.{workload.subnet.domain}"
        answers[name] = answers[full_name] = _answer(addresses)
        for address in addresses:
            pointer = ip_address(address).reverse_pointer
            # an isolated subnet can have the addresses of another one
            if not workload.subnet.isolated or pointer not in answers:
                answers[pointer] = full_name
    return answers


def _answer(addresses: list[str]) -> str:
    """Return the value of a record.

    A name without IPv6 gets its IPv4-mapped address, with which a program connects over IPv4.

    Resolvers ask for both IP versions, and OVN cannot answer that a name has no AAAA record. It forwards the query or
    refuses it, and then the whole lookup fails with musl, and before OVN 24.03 also with glibc.
    """
    if any(":" in address for address in addresses):
        return " ".join(addresses)
    return " ".join([*addresses, *(f"::ffff:{address}" for address in addresses)])


def _looks_like_address(name: str) -> bool:
    """Whether a resolver reads a name as an address."""
    return name.rpartition(".")[2].isdigit()
