# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plans that roles and playbooks follow, also as filters.

The filters need no documentation, since plugins/filter/plans.py is a link to this file: Ansible loads links, but does
not list them.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from importlib import import_module
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import make_printable, returns_text

# The file in plugin_utils/_task/plans that has the function with the name of the filter.
FILES = {
    "archived_databases": "archive",
    "archived_health": "archive",
    "archived_health_answer": "health_answer",
    "backup_answer": "database_answers",
    "bgp_hosts": "bgp",
    "bgp_plan": "bgp",
    "capture_answer": "evidence_answers",
    "capture_host": "collect",
    "capture_settings": "collect",
    "central_differences": "deploy",
    "central_host": "reachable",
    "certified_hosts": "certificates",
    "chassis_differences": "deploy",
    "chassis_names": "chassis",
    "chassis_plan": "chassis",
    "chassis_removal_answer": "chassis_answers",
    "cluster_plan": "databases",
    "cluster_problems": "databases",
    "collect_answer": "evidence_answers",
    "collect_settings": "collect",
    "connections_record": "connections",
    "conversion_answer": "database_answers",
    "conversion_plan": "databases",
    "database_servers": "servers",
    "database_sources": "collect",
    "deploy_answer": "deploy_answer",
    "drain_answer": "chassis_answers",
    "encap_answer": "chassis_answers",
    "encap_steps": "chassis",
    "evpn_plan": "evpn",
    "explain_progress": "explain_tasks",
    "explain_question": "explain",
    "explanation": "explain",
    "failure_lines": "answers",
    "failure_test_answer": "gateway_failures",
    "firewall_report": "firewall_report",
    "firewall_rules": "firewall",
    "guarded_ports": "guard",
    "health": "health",
    "health_answer": "health_answer",
    "host_rules": "host_rules",
    "hosts_on_path": "explain_tasks",
    "identity_options": "interconnect",
    "interconnect_answer": "site_answers",
    "inventory": "selection",
    "kubernetes_nodes": "kubernetes",
    "kubernetes_problems": "kubernetes",
    "kubernetes_program": "kubernetes",
    "listeners": "databases",
    "member_steps": "databases",
    "members_answer": "database_answers",
    "missing_collections": "certificates",
    "named_containers": "explain_tasks",
    "not_from_inventory": "explain_tasks",
    "offload_plan": "chassis",
    "older_schemas": "databases",
    "packages_of": "lists",
    "packet_on_path": "explain_tasks",
    "pki_endpoints": "certificates",
    "pki_problems": "certificates",
    "pki_requirements": "certificate_requirements",
    "playbook_command": "answers",
    "raft_addresses": "databases",
    "recovery_answer": "database_answers",
    "recovery_plan": "databases",
    "recreation_needs": "databases",
    "removal_answer": "site_answers",
    "removal_items": "site_answers",
    "removal_plan": "removal",
    "removal_script": "removal_script",
    "restart_answer": "database_answers",
    "restart_check": "databases",
    "restart_steps": "databases",
    "restore_answer": "database_answers",
    "restore_plan": "databases",
    "rotation_answer": "site_answers",
    "rotation_plan": "certificates",
    "rules_used": "rule_usage",
    "server_check": "servers",
    "serving_hosts": "databases",
    "stopped_lines": "answers",
    "take_over_answer": "site_answers",
    "take_over_plan": "take_over",
    "takeover_answer": "takeover",
    "takeover_hosts": "takeover",
    "undo_host": "undo",
    "undrain_answer": "chassis_answers",
    "upgrade_answer": "site_answers",
    "upgrade_plan": "upgrade",
    "uplink_needs": "uplinks",
    "with_cluster_id": "interconnect",
}


def plan(name: str, *args: Any, **options: Any) -> Any:
    """Import the function when it is called: Ansible loads all filters for each task on each host."""
    module = import_module(f"ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.{FILES[name]}")
    return make_printable(getattr(module, name)(*args, **options))


class FilterModule:
    """What Ansible loads."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {name: returns_text(partial(plan, name)) for name in FILES}
