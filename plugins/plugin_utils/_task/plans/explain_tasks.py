# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the playbook explain asks its hosts. Ansible calls these functions for many tasks, so they import little."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.utils.vars import load_extra_vars
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.options import needs, packet_options
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.path import PathInfo

from .chassis import chassis_names

Row = Mapping[str, Any]


def not_from_inventory(variables: Row, host: Row) -> dict[str, Any]:
    """Return the variables, with empty values for those that only the inventory sets.

    There, a name such as `port` means something else.

    :param host: the entry of hostvars, which has those of the inventory and of `-e`, but not those of a play.
    """
    extra_vars = load_extra_vars(DataLoader())  # Ansible has read them before
    values = {}
    for name, value in variables.items():
        is_from_inventory = name not in extra_vars and name in host and host[name] == value
        values[name] = "" if is_from_inventory else value
    return values


def hosts_on_path(path_info: Row, hosts: Sequence[str], hostvars: Row) -> list[str]:
    """Return the hosts of the chassis on the path."""
    return list(chassis_on_path(path_info, hosts, hostvars))


def chassis_on_path(path_info: Row, hosts: Sequence[str], hostvars: Row) -> dict[str, str]:
    """Return the names of the chassis on the path by their hosts.

    :param path_info: the result of this module; empty if no central host has read the databases.
    """
    host_of = dict(zip(chassis_names(hosts, hostvars), hosts))
    names = [chassis["name"] for chassis in path_info.get("chassis", ())]
    return {host_of[name]: name for name in names if name in host_of}


def packet_on_path(path_info: Row, host: str, hostvars: Row, asked_from: str) -> dict[str, Any]:
    """Return the part of a chassis: the options of controller_info and packet_test, and its role in the test.

    :param asked_from: the sender as the question names it.
    """
    path = PathInfo(path_info)
    name = chassis_on_path(path_info, [host], hostvars)[host]
    chassis = next(chassis for chassis in path.chassis if chassis.name == name)
    part: dict[str, Any] = {"needs": needs(path, chassis)._asdict(), "test": {}, "role": ""}
    if path.sending_chassis:
        part["test"] = packet_options(path, chassis, asked_from)
        part["role"] = "sends" if path.sending_chassis == name else "observes"
    return part
