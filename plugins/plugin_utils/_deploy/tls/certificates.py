# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check the settings of certificates, and plan their rotation."""

from __future__ import annotations

import importlib.util
import ipaddress
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.rotation import plan
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import (
    address_needed,
    host_addresses,
    is_host_name,
    remotes,
)

_RELAY_PORT = 6652
_NAME_KINDS = ("DNS", "IP", "URI", "email")
_LONGEST_NAME = 64  # characters of a common name, from RFC 5280
# variables that decide what the CA signs
_DECISIVE = re.compile(r"(__ovn|ovn_(pki|tls|ipsec|vtep))_|ovn_system_id$|inventory_hostname$")


def _address(facts: Mapping[str, Any], text: str) -> Iterator[str]:
    if is_host_name(text):
        yield address_needed("ovn_address", text, "the certificate")
        return
    try:
        address = ipaddress.ip_address(text)
    except ValueError:
        yield f"ovn_address: {text!r} is not a valid IP address. Write an address without prefix length and brackets."
        return
    own = [*(facts.get("all_ipv4_addresses") or []), *(facts.get("all_ipv6_addresses") or [])]
    if not address.is_loopback and address not in [ipaddress.ip_address(one) for one in own]:
        yield (
            f"ovn_address: no interface of this host has the address {text} (it has "
            f"{', '.join(sorted(own)) or 'none'}). Correct the inventory, or give the address to an interface first."
        )


def _chosen_by_the_host(facts: Mapping[str, Any]) -> Iterator[str]:
    for fact in filter(_DECISIVE.match, facts):
        yield (
            f"{fact}: the host reports a fact with the name of this variable. Ansible prefers facts to the inventory, "
            "so the host would choose what the CA signs. Find out which module or program on the host returns it, "
            "and set the variable in the inventory only."
        )


def _alternative_name(text: str) -> Iterator[str]:
    kind, _colon, value = text.partition(":")
    if kind not in _NAME_KINDS or not value:
        yield f"ovn_pki_subject_alt_names: {text!r} must begin with a type, as in DNS:c1.example.net or IP:192.0.2.1."
    elif kind == "IP":
        try:
            ipaddress.ip_address(value)
        except ValueError:
            yield f"ovn_pki_subject_alt_names: {text!r} does not contain a valid IP address."


def _issuing(settings: Mapping[str, Any]) -> Iterator[str]:
    """Check what only the collection's own CA uses."""
    if not settings["ca_host_exists"]:
        yield (
            f"ovn_pki_ca_host: the inventory has no host {settings['ca_host']!r}. Add a host to the group "
            "ovn_central, set ovn_pki_ca_host, or use certificates of another CA with ovn_pki_mode=provided."
        )
    for option in ("common_name", "ca_common_name"):
        if not 1 <= len(settings[option]) <= _LONGEST_NAME:
            yield f"ovn_pki_{option}: {settings[option]!r} must have between 1 and {_LONGEST_NAME} characters."
    for name in settings["subject_alt_names"]:
        yield from _alternative_name(name)
    for option in ("days", "ca_days"):
        if int(settings[option]) <= int(settings["renew_days"]):
            yield (
                f"ovn_pki_{option}: {settings[option]} must be greater than ovn_pki_renew_days "
                f"({settings['renew_days']}), or every run would find the certificate about to expire."
            )


def pki_problems(facts: Mapping[str, Any], settings: Mapping[str, Any]) -> list[str]:
    """One message for each problem."""
    problems = list(_chosen_by_the_host(facts))
    if settings.get("address"):
        problems += _address(facts, str(settings["address"]))
    if settings.get("mode") == "authority":
        problems += _issuing(settings)
    return problems


def pki_endpoints(
    host: str,
    hostvars: Mapping[str, Any],
    servers: Sequence[Mapping[str, Any]],
    mode: str,
    listen: Sequence[str] | None,
    raft: str | None,
) -> list[str]:
    """Return the remotes at which the servers of a host present its certificate.

    :param servers: the databases of a central host, each with `ports` and `raft_port`.
    :param listen: the addresses for clients, and `raft` the one for members. `None` means the host's management
        address.
    """
    groups = hostvars[host]["group_names"]
    endpoints = []
    # a virtual address presents the certificate of the active host only
    if "ovn_central" in groups and mode != "active-backup":
        addresses = host_addresses([host], hostvars) if listen is None else listen
        ports = []
        for server in servers:
            ports += server["ports"]
        endpoints += remotes(addresses, ports)
        if mode == "raft":
            endpoints += remotes(
                host_addresses([host], hostvars) if raft is None else [raft],
                [server["raft_port"] for server in servers],
            )
    if "ovn_sb_relay" in groups:
        endpoints += remotes(host_addresses([host], hostvars), _RELAY_PORT)
    return endpoints


def missing_collections(names: Iterable[str]) -> list[str]:
    """Return those of the collections that Ansible does not find on the controller."""

    def is_missing(name: str) -> bool:
        try:
            return importlib.util.find_spec(f"ansible_collections.{name}") is None
        except ModuleNotFoundError:  # the namespace is missing as well
            return True

    return [name for name in names if is_missing(name)]


def rotation_plan(found: Mapping[str, Mapping[str, Any]], **options: Any) -> dict[str, Any]:
    """The plan for all hosts."""
    return plan(found, **options)
