# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find variables that are set in a play, although other hosts read them from the inventory.

Ansible's `hostvars` contains neither the `vars` and `vars_files` of a play nor the parameters of a role.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import SERVER_GROUPS, default_address
from ansible_collections.northbound.ovn.plugins.plugin_utils._ovn.booleans import is_true
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.play import Play

# These roles use the host's own value, or none.
_ROLES_WITH_OWN_ADDRESS = ("ovn_bgp", "ovn_controller", "ovn_ipsec", "ovn_metrics", "ovn_vtep")


def variables_outside_inventory(role: str, play: Play) -> Iterator[str]:
    """Yield a message for each variable whose value the other hosts would not see."""
    for name, default in _read_from_inventory(role, play).items():
        own = play.settings.get(name) or default
        seen = play.inventory.get(name) or default
        if own == seen:
            continue
        message = (
            f"{name} is {own!r} in this play or role, but other hosts read it from the inventory, and get {seen!r} for "
            f"{play.host}. Move the variable to the inventory, host_vars or group_vars."
        )
        if name == "ovn_address":
            message += f" If the databases already run at {seen}, remove the variable instead."
        yield message


def _read_from_inventory(role: str, play: Play) -> dict[str, Any]:
    """Return the variables of this host that a role reads from `hostvars`, each with its default."""
    defaults: dict[str, Any] = {}
    opens_ports = role == "ovn_firewall" and is_true(play.settings.get("ovn_manage_firewall", False))
    is_server = role not in _ROLES_WITH_OWN_ADDRESS and play.is_in(*SERVER_GROUPS)
    if is_server or opens_ports:
        defaults["ovn_address"] = default_address(play.inventory)
    if opens_ports and not play.settings.get("ovn_firewall_chassis"):
        defaults.update(ovn_controller_encap_interface="", ovn_controller_encap_network="", ovn_controller_encap_ips=[])
    if role == "ovn_databases":
        defaults["ovn_databases_state"] = "present"
    if role in ("ovn_databases", "ovn_northd") and play.settings.get("ovn_databases_mode") == "active-backup":
        defaults.update(ovn_databases_mode="raft", ovn_databases_virtual_address="")
    if role == "ovn_kubernetes" and play.is_in("ovn_kubernetes"):
        chassis_name = play.inventory.get("ovn_system_id", play.host)
        defaults.update(ovn_kubernetes_node=play.host, ovn_system_id=play.host, ovn_controller_system_id=chassis_name)
    return defaults
