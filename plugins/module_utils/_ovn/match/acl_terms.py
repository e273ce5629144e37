# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The terms of the checks of ACLs, for code that must start without the parser of matches."""

from __future__ import annotations

STOPS = ("drop", "reject")  # the actions that stop a packet
MATCH_TABLES = ("ACL", "QoS", "Logical_Router_Policy", "NAT", "Mirror_Rule")  # those with the column `match`
NO_DEFAULT = "no_default_drop"
CONTRADICTING = "contradicting_rules"
CHECKS = (NO_DEFAULT, CONTRADICTING)  # the values of the option `refuse`
RULE_PRIORITY = 1002  # of the ACLs with which security groups allow packets
DEFAULT_DENY_PRIORITY = 1001  # of the ACLs that drop all other packets
