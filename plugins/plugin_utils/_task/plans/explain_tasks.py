# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the playbook explain asks its hosts. Ansible calls these functions for many tasks, so they import little."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.utils.vars import load_extra_vars
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.options import (
    needs,
    packet_options,
    sending_chassis,
)

from .chassis import chassis_names

Row = Mapping[str, Any]


def not_from_inventory(variables: Row, host: Row) -> dict[str, Any]:
    """Return the variables, with empty values for those that only the inventory sets: there, a name such as `port`
    means something else.

    :param host: the entry of hostvars, which has those of the inventory and of `-e`, but not those of a play.
    """
    given = load_extra_vars(DataLoader())  # Ansible has read them before
    return {
        name: value if name in given or name not in host or host[name] != value else ""
        for name, value in variables.items()
    }


def hosts_on_path(path: Row, hosts: Sequence[str], hostvars: Row) -> list[str]:
    """Return the hosts of the chassis on the path."""
    return list(chassis_on_path(path, hosts, hostvars))


def chassis_on_path(path: Row, hosts: Sequence[str], hostvars: Row) -> dict[str, Row]:
    """Return the chassis on the path by their hosts."""
    known = dict(zip(chassis_names(hosts, hostvars), hosts))
    return {known[one["name"]]: one for one in path.get("chassis", ()) if one["name"] in known}


def packet_on_path(path: Row, host: str, hostvars: Row) -> dict[str, Any]:
    """Return the part of a chassis: the options of controller_info and of packet_test, and whether it `sends` or
    `observes`.
    """
    chassis, sender = chassis_on_path(path, [host], hostvars)[host], sending_chassis(path)
    role = "" if not sender else "sends" if sender == chassis["name"] else "observes"
    return {"needs": needs(path, chassis), "test": packet_options(path, chassis) if sender else {}, "role": role}
