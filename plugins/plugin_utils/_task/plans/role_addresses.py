# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find host names in the variables for which a role needs IP addresses.

Remotes can have host names, because OVN's daemons resolve them. The roles themselves compare the addresses of
listeners and Raft members with the host's interfaces, and write addresses into packet filters.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import address_needed, is_host_name
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.play import Play

# The groups whose ports each variable opens.
_FIREWALL_SOURCES = {
    "ovn_firewall_chassis": ("ovn_central", "ovn_chassis", "ovn_sb_relay"),
    "ovn_firewall_clients": ("ovn_central",),
    "ovn_firewall_sites": ("ovn_chassis", "ovn_interconnect"),
}
_FILTER_SOURCES = {"ovn_firewall_clients": "ovn_central", "ovn_firewall_sites": "ovn_interconnect"}


def misplaced_host_names(role: str, play: Play, settings: Mapping[str, Any]) -> Iterator[str]:
    """Yield a message for each host name. If a variable only passes on another's value, the message names the other."""
    reported = set()
    for variable, purpose in _address_variables(role, play, settings):
        value = settings.get(variable)
        for item in value if isinstance(value, list) else [value]:
            if is_host_name(item) and item not in reported:
                reported.add(item)
                yield address_needed(variable, str(item), purpose)


def _address_variables(role: str, play: Play, settings: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the variables that need addresses on this host, each with its purpose."""
    if role == "ovn_databases":
        yield from _database_variables(play, settings)
    elif role == "ovn_relay":
        if settings.get("ovn_relay_address") == settings.get("ovn_address"):
            yield "ovn_address", "the relay's listener"
        yield "ovn_relay_address", "the relay's listener"
    elif role == "ovn_firewall":
        for variable, groups in _FIREWALL_SOURCES.items():
            if play.is_in(*groups):
                yield variable, "firewall rules"


def _database_variables(play: Play, settings: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    yield "ovn_address", "the database servers"
    if settings.get("ovn_databases_mode") == "active-backup":
        yield "ovn_databases_virtual_address", "the active server"
    if settings.get("ovn_databases_listen_addresses") == [settings.get("ovn_databases_address")]:
        yield "ovn_databases_address", "the database listeners"
    yield "ovn_databases_listen_addresses", "the database listeners"
    if settings.get("ovn_firewall_refuse") != "nobody":
        for variable, group in _FILTER_SOURCES.items():
            if play.is_in(group):
                yield variable, "the database port filter"
