# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks with which every public role begins: groups, variables and the play's strategy."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ansible.errors import AnsibleError
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.firewall.host_rules import GROUPS
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.tls.key_paths import misplaced_secrets
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.play import Play, TaskSettings

from .role_addresses import misplaced_host_names
from .role_groups import children_lines, how_to_join, outside_warning
from .role_overrides import lone_overrides
from .role_variables import variables_outside_inventory


class RoleNeeds(NamedTuple):
    """The inventory and the play that a role needs.

    :param groups: the role's hosts belong in one of these groups. Messages suggest the first one.
    :param refuses_others: whether the role cannot work on other hosts. Otherwise, they get a warning.
    :param instead_of_central: the variables with which the role works without the ovn_central group.
    :param in_lockstep: whether the hosts must run each task together, as with the `linear` strategy.
    """

    groups: Sequence[str] = ()
    refuses_others: bool = False
    needs_central: bool = True
    instead_of_central: Sequence[str] = ()
    in_lockstep: bool = False


_CA_HOST = ("ovn_pki_ca_host",)
ROLES = {
    "ovn_bgp": RoleNeeds(),
    "ovn_controller": RoleNeeds(instead_of_central=["ovn_controller_sb_remotes"]),  # see chassis_outside_group
    "ovn_databases": RoleNeeds(["ovn_central"], refuses_others=True, needs_central=False, in_lockstep=True),
    "ovn_firewall": RoleNeeds(["ovn_chassis", *GROUPS.values()]),
    "ovn_interconnect": RoleNeeds(),
    "ovn_ipsec": RoleNeeds(["ovn_chassis"], instead_of_central=_CA_HOST),
    "ovn_kubernetes": RoleNeeds(["ovn_kubernetes", "ovn_central"]),
    "ovn_metrics": RoleNeeds(
        ["ovn_chassis", "ovn_central", "ovn_sb_relay", "ovn_interconnect"], refuses_others=True, needs_central=False
    ),
    "ovn_northd": RoleNeeds(instead_of_central=["ovn_northd_nb_remotes", "ovn_northd_sb_remotes"]),
    "ovn_pki": RoleNeeds(instead_of_central=_CA_HOST, in_lockstep=True),
    "ovn_relay": RoleNeeds(["ovn_sb_relay"], instead_of_central=["ovn_relay_sb_remotes"]),
    "ovn_vtep": RoleNeeds(["ovn_vtep"], instead_of_central=["ovn_vtep_sb_remotes"]),
}
_INDEPENDENT_STRATEGIES = ("free", "host_pinned", "mitogen_free", "mitogen_host_pinned")


def role_checks(play: Play, role: str, complaints: str = "", group: str = "") -> dict[str, Any]:
    """Return the refusals and warnings for one host.

    :param complaints: the variable with the role's own messages. It can be evaluated only if the other checks pass.
    :param group: replaces the role's usual group.
    """
    needs = ROLES[role]
    if group:
        needs = needs._replace(groups=[group])
    settings = _readable_settings(play)
    refusals = misplaced_secrets(settings)
    refusals += _wrong_strategy(role, needs, play)
    refusals += variables_outside_inventory(role, play)
    warnings: list[Diagnostic] = []

    is_leaving = play.settings.get(f"{role}_state") == "absent"
    if not is_leaving:
        refusals += _missing_central(role, needs, play)
        refusals += misplaced_host_names(role, play, settings)
        warnings += lone_overrides(role, play, settings)
    if "__ovn_in_playbook" not in play.settings:  # a playbook has checked the whole inventory
        warnings += _misspelled_names(play)
    if needs.groups and not play.is_in(*needs.groups):
        if needs.refuses_others:
            refusals.append(f"{play.host} is not in the {needs.groups[0]} group. {how_to_join(play, needs.groups[0])}")
        elif play.groups.get("ovn_central") and not is_leaving:
            warnings.append(outside_warning(play, needs.groups[0]))

    if complaints and not refusals:
        refusals += play.settings[complaints]
    return {"refusals": refusals, "warnings": warnings}


def _readable_settings(play: Play) -> Mapping[str, Any]:
    """Return the settings with an empty string for each template that fails. It can belong to a later role."""

    def read(name: str) -> Any:
        try:
            return play.settings[name]
        except AnsibleError:
            return ""

    return TaskSettings({name: name for name in play.settings}, read)


def _misspelled_names(play: Play) -> list[Diagnostic]:
    """Return the typos that stop `deploy`. Names that only resemble ours belong to the user's other roles."""
    from .inventory import inventory_names

    scopes = []
    for variables in (play.inventory, play.settings):
        scopes.append([name for name in variables if name.startswith("ovn_")])
    warnings = inventory_names(play.groups, scopes, applies_settings=True)["warnings"]
    return [warning for warning in warnings if not warning.existing]


def _wrong_strategy(role: str, needs: RoleNeeds, play: Play) -> Iterator[str]:
    if needs.in_lockstep and play.strategy in _INDEPENDENT_STRATEGIES and len(play.batch) > 1:
        yield (
            f"strategy: with {play.strategy}, the hosts do not wait for each other, but the {role} role plans for all "
            "hosts together. Set strategy: linear in this play."
        )


def _missing_central(role: str, needs: RoleNeeds, play: Play) -> Iterator[str]:
    if not needs.needs_central or play.groups.get("ovn_central"):
        return
    variables = needs.instead_of_central
    if variables and all(play.settings.get(name) for name in variables):
        return
    if variables == _CA_HOST and play.settings.get("ovn_pki_mode") == "provided":
        return
    message = (
        f"The {role} role needs the database hosts, but the inventory has no host in the ovn_central group. "
        f"{children_lines('ovn_central', 'GROUP')} Replace GROUP with the group of your database hosts."
    )
    if variables:
        message += f" If these hosts are managed elsewhere, set {' and '.join(variables)} instead."
    yield message
