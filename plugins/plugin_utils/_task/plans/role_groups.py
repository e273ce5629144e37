# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that the inventory has the groups that a role needs, and say how to add the user's own groups to them."""

from __future__ import annotations

from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.firewall.host_rules import GROUPS
from ansible_collections.northbound.ovn.plugins.plugin_utils._ovn.booleans import is_true
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.play import Play

_NOT_OWN = ("all", "ungrouped", "ovn_unreachable", *GROUPS.values())
_GUIDE = "See docs/guides/use-the-roles.md in the collection's directory."


def children_lines(parent: str, child: str) -> str:
    """Return the inventory lines that put one group into another."""
    return (
        f'In a YAML inventory, add "{parent}: {{children: {{{child}: {{}}}}}}". '
        f'In an INI inventory, add the lines "[{parent}:children]" and "{child}".'
    )


def how_to_join(play: Play, group: str) -> str:
    """Return the remedy for a host that is missing from a group.

    It suggests the host's largest group that lies within the play, or else its smallest group.
    """
    sizes = {name: len(hosts) for name, hosts in play.groups.items() if play.host in hosts and name not in _NOT_OWN}
    if not sizes:
        return f"Add the host to the {group} group."
    within_play = [name for name in sizes if set(play.groups[name]) <= set(play.hosts)]
    if within_play:
        child = max(within_play, key=lambda name: sizes[name])
    else:
        child = min(sizes, key=lambda name: sizes[name])
    return f"Add the host to {group}, for example with its whole {child} group. {children_lines(group, child)}"


def outside_warning(play: Play, group: str) -> Diagnostic:
    """Return the warning for a host on which a role works, although the host is missing from the role's group."""
    consequence = "so the firewall rules and the playbooks do not treat it as one of these hosts"
    return Diagnostic(
        "host_outside_group", play.host, f"is not in the {group} group, {consequence}.", how_to_join(play, group)
    )


def chassis_outside_group(play: Play, is_deployed: bool, has_full_access: bool) -> dict[str, Any]:
    """Check a host of the ovn_controller role that is not in ovn_chassis.

    :param is_deployed: whether the role has deployed this host before.
    :param has_full_access: whether the ovn_pki role has given this host full access because it is in no group.
    """
    if not play.groups.get("ovn_central") and not has_full_access:  # the databases are managed elsewhere
        return {"refusals": [], "warnings": []}
    if play.is_in(*GROUPS.values()):  # that group decides its access
        return {"refusals": [], "warnings": [outside_warning(play, "ovn_chassis")]}
    return _unlisted_chassis(play, keeps_access=is_deployed)


def _unlisted_chassis(play: Play, keeps_access: bool) -> dict[str, Any]:
    """Refuse to give an unlisted chassis full access. A chassis that has this access keeps it, with a warning."""
    remedy = (
        f"{how_to_join(play, 'ovn_chassis')} If a program on the host, such as Incus, needs the Northbound, "
        f"add the host to ovn_clients too. {_GUIDE}"
    )
    if keeps_access:
        warning = Diagnostic(
            "chassis_has_full_access",
            play.host,
            "is a chassis, but is not in the ovn_chassis group, so it can have full access to both databases.",
            remedy,
        )
        return {"refusals": [], "warnings": [warning]}
    refusal = f"{play.host} is not in the ovn_chassis group, so it would be a chassis with full access. {remedy}"
    return {"refusals": [refusal], "warnings": []}


def unlisted_certificate(play: Play, is_chassis: bool, has_access: bool) -> dict[str, Any]:
    """Refuse a new certificate that opens the Northbound for an unlisted host, unless the inventory asks for it.

    :param has_access: whether the host has such a certificate already.
    """
    if is_chassis:
        return _unlisted_chassis(play, keeps_access=has_access)
    if has_access or is_true(play.inventory.get("ovn_pki_northbound", False)):
        return {"refusals": [], "warnings": []}
    refusal = (
        f"{play.host} is in no OVN group, so its certificate would grant full access to both databases. If a program "
        f"on the host needs this access: {how_to_join(play, 'ovn_clients')} If the host will run ovn-controller, use "
        "ovn_chassis instead. Otherwise, leave the host out of the play."
    )
    return {"refusals": [refusal], "warnings": []}
