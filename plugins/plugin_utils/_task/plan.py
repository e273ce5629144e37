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

# The module in plugin_utils that has the function with the name of the filter.
FILES = {
    "ad_hoc_command": "_task.plans.answers",
    "archived_databases": "_task.plans.archive",
    "archived_health": "_task.plans.archive",
    "archived_health_answer": "_task.plans.health_answer",
    "backup_answer": "_task.plans.database_answers",
    "bgp_hosts": "_task.plans.bgp",
    "bgp_plan": "_task.plans.bgp",
    "ca_copies": "_deploy.ca_copies",
    "capture_answer": "_task.plans.evidence_answers",
    "capture_host": "_task.plans.collect",
    "capture_settings": "_task.plans.collect",
    "central_differences": "_task.plans.deploy",
    "central_host": "_task.plans.reachable",
    "certified_hosts": "_task.plans.certificates",
    "chassis_differences": "_task.plans.deploy",
    "chassis_names": "_task.plans.chassis",
    "chassis_plan": "_task.plans.chassis",
    "chassis_removal_answer": "_task.plans.chassis_answers",
    "cluster_plan": "_task.plans.databases",
    "cluster_problems": "_task.plans.databases",
    "collect_answer": "_task.plans.evidence_answers",
    "collect_settings": "_task.plans.collect",
    "connections_record": "_task.plans.connections",
    "conversion_answer": "_task.plans.database_answers",
    "conversion_plan": "_task.plans.databases",
    "database_servers": "_task.plans.servers",
    "database_sources": "_task.plans.collect",
    "deploy_answer": "_task.plans.deploy_answer",
    "drain_answer": "_task.plans.chassis_answers",
    "encap_answer": "_task.plans.chassis_answers",
    "encap_steps": "_task.plans.chassis",
    "evpn_plan": "_task.plans.evpn",
    "explain_progress": "_task.plans.explain_tasks",
    "explain_question": "_task.plans.explain",
    "explanation": "_task.plans.explain",
    "failure_lines": "_task.plans.answers",
    "failure_test_answer": "_task.plans.gateway_failures",
    "firewall_report": "_task.plans.firewall_report",
    "firewall_rules": "_task.plans.firewall",
    "guarded_ports": "_task.plans.guard",
    "health": "_task.plans.health",
    "health_answer": "_task.plans.health_answer",
    "host_rules": "_task.plans.host_rules",
    "hosts_on_path": "_task.plans.explain_tasks",
    "identity_options": "_task.plans.interconnect",
    "interconnect_answer": "_task.plans.site_answers",
    "inventory": "_task.plans.selection",
    "kubernetes_nodes": "_task.plans.kubernetes",
    "kubernetes_problems": "_task.plans.kubernetes",
    "kubernetes_program": "_task.plans.kubernetes",
    "listeners": "_task.plans.databases",
    "member_steps": "_task.plans.databases",
    "members_answer": "_task.plans.database_answers",
    "missing_collections": "_task.plans.certificates",
    "named_containers": "_task.plans.explain_tasks",
    "not_from_inventory": "_task.plans.explain_tasks",
    "offload_plan": "_task.plans.chassis",
    "older_schemas": "_task.plans.databases",
    "packages_of": "_task.plans.lists",
    "packet_on_path": "_task.plans.explain_tasks",
    "pki_endpoints": "_task.plans.certificates",
    "pki_problems": "_task.plans.certificates",
    "pki_requirements": "_task.plans.certificate_requirements",
    "playbook_command": "_task.plans.answers",
    "raft_addresses": "_task.plans.databases",
    "recovery_answer": "_task.plans.database_answers",
    "recovery_plan": "_task.plans.databases",
    "recreation_needs": "_task.plans.databases",
    "removal_answer": "_task.plans.site_answers",
    "removal_items": "_task.plans.site_answers",
    "removal_plan": "_task.plans.removal",
    "removal_script": "_task.plans.removal_script",
    "restart_answer": "_task.plans.database_answers",
    "restart_check": "_task.plans.databases",
    "restart_steps": "_task.plans.databases",
    "restore_answer": "_task.plans.database_answers",
    "restore_plan": "_task.plans.databases",
    "rotation_answer": "_task.plans.site_answers",
    "rotation_plan": "_task.plans.certificates",
    "rules_used": "_task.plans.rule_usage",
    "server_check": "_task.plans.servers",
    "serving_hosts": "_task.plans.databases",
    "stopped_lines": "_task.plans.answers",
    "take_over_answer": "_task.plans.site_answers",
    "take_over_plan": "_task.plans.take_over",
    "takeover_answer": "_task.plans.takeover",
    "takeover_hosts": "_task.plans.takeover",
    "undo_host": "_task.plans.undo",
    "undrain_answer": "_task.plans.chassis_answers",
    "upgrade_answer": "_task.plans.site_answers",
    "upgrade_plan": "_task.plans.upgrade",
    "uplink_needs": "_task.plans.uplinks",
    "with_cluster_id": "_task.plans.interconnect",
}


def plan(name: str, *args: Any, **options: Any) -> Any:
    """Import the function when it is called: Ansible loads all filters for each task on each host."""
    module = import_module(f"ansible_collections.northbound.ovn.plugins.plugin_utils.{FILES[name]}")
    return make_printable(getattr(module, name)(*args, **options))


class FilterModule:
    """What Ansible loads."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {name: returns_text(partial(plan, name)) for name in FILES}
