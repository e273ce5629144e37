# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plans that roles and playbooks follow, also as filters.

The filters need no documentation, since plugins/filter/plans.py is a link to this file: Ansible loads links, but does not list them.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from importlib import import_module
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._untrusted import make_printable, returns_text

# The file in plugin_utils/_plans that has the function with the name of the filter.
FILES = {
    "bgp_hosts": "_bgp",
    "bgp_plan": "_bgp",
    "capture_host": "_evidence",
    "capture_settings": "_evidence",
    "capture_summary": "_evidence",
    "central_differences": "_deploy",
    "chassis_differences": "_deploy",
    "chassis_names": "_chassis",
    "chassis_plan": "_chassis",
    "cluster_plan": "_databases",
    "cluster_problems": "_databases",
    "collect_settings": "_evidence",
    "connections_record": "_connections",
    "conversion_plan": "_databases",
    "database_sources": "_evidence",
    "document_changes": "_documents",
    "document_drift": "_documents",
    "document_networks": "_documents",
    "document_repository": "_documents",
    "document_settings": "_documents",
    "encap_steps": "_chassis",
    "evpn_plan": "_evpn",
    "explain_question": "_explain",
    "explanation": "_explain",
    "firewall_rules": "_firewall",
    "guarded_ports": "_guard",
    "health": "_health",
    "hosts_on_path": "_path",
    "inventory": "_selection",
    "kubernetes_nodes": "_kubernetes",
    "kubernetes_problems": "_kubernetes",
    "kubernetes_program": "_kubernetes",
    "listeners": "_databases",
    "lost_bindings": "_documents",
    "member_steps": "_databases",
    "missing_collections": "_certificates",
    "not_from_inventory": "_path",
    "offload_plan": "_chassis",
    "overview_table": "_overview",
    "packet_on_path": "_path",
    "pki_endpoints": "_certificates",
    "pki_problems": "_certificates",
    "raft_addresses": "_databases",
    "recovery_plan": "_databases",
    "removal_plan": "_removal",
    "removal_script": "_removal_script",
    "restart_check": "_databases",
    "restart_steps": "_databases",
    "restore_plan": "_databases",
    "rollback_report": "_documents",
    "rotation_plan": "_certificates",
    "rules_used": "_rule_usage",
    "serving_hosts": "_databases",
    "take_over_plan": "_take_over",
    "undo_host": "_documents",
    "undo_settings": "_documents",
    "upgrade_plan": "_upgrade",
}


def plan(name: str, *args: Any, **options: Any) -> Any:
    """Import the function when it is called: Ansible loads all filters for each task on each host."""
    module = import_module(f"ansible_collections.northbound.ovn.plugins.plugin_utils._plans.{FILES[name]}")
    return make_printable(getattr(module, name)(*args, **options))


class FilterModule:
    """What Ansible loads."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {name: returns_text(partial(plan, name)) for name in FILES}
