# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report the rules that OVN cannot parse, or does not enforce."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.lost_groups import LOSS, RECOMPUTE

from .report import About, HealthReport
from .site import CheckedSite


def check_rules_can_be_parsed(report: HealthReport, site: CheckedSite) -> None:
    """Name each ignored rule. It loses the traffic that it should allow, or passes what it should drop."""
    rules = site.unparsable_rules
    if rules.failure:
        report.unknown.append(f"the matches of rules were not checked: {rules.failure.message}")
    if rules.value is None:
        return
    for rule in rules.value:
        text = f"OVN ignores the {rule.title}: {rule.reason.removesuffix('.')}."
        if rule.waits_for_peer:
            remedy = "It takes effect when the peer network has the security group that it names."
            report.warning("rule_ignored", About.RULES, text, rule.parent, remedy=remedy)
        else:
            report.problem(
                "rule_ignored", About.RULES, text, rule.parent, remedy="Correct its match, or create what it names."
            )
    if not rules.value:
        report.state.append("the matches of all ACLs, policies, NAT and QoS rules are valid")


def check_port_groups(report: HealthReport, site: CheckedSite) -> None:
    """Name each port group whose members the Southbound lacks."""
    for group in site.lost_groups.value or ():
        remedy = f"To restore it, {RECOMPUTE}."
        report.problem("port_group_lost", About.RULES, f"{LOSS}.", f"port group {group}", remedy=remedy)


def check_rules_are_enforced(report: HealthReport, site: CheckedSite) -> None:
    """Warn while a network only audits its security groups."""
    for network in site.choices.value.not_enforcing if site.choices.value else ():
        text = "it is not enforcing its security groups."
        remedy = "When the audit is complete, set unmatched.action to drop."
        report.warning("security_groups_not_enforced", About.RULES, text, f"network {network}", remedy=remedy)
