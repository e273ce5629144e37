# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of match expressions and ACLs. Private to the northbound.ovn collection."""

from __future__ import annotations


class ModuleDocFragment:
    """For modules with a match expression; `.refuse` is for modules that write ACLs."""

    DOCUMENTATION = r"""
options:
  check_match:
    description:
      - Whether to check match expressions before anything is written. OVN stores any string, and C(ovn-controller)
        skips a rule whose match it cannot parse.
      - If OVN cannot parse a match, the task fails and the message shows the position of the mistake.
      - If OVN would skip a valid match, the task warns, or fails if the rule drops or rejects. Examples are terms that
        contradict each other, C(outport) in a C(from-lport) rule, and address sets or port groups that do not exist.
      - Expressions with template variables are not checked, because the variables' values differ between chassis.
      - With V(false), the module accepts any string. Use this, for example, to match on a field that was added in a
        newer OVN release.
    type: bool
    default: true
"""

    REFUSE = r"""
options:
  refuse:
    description:
      - Unsafe combinations of ACLs to reject. If the task finds one, it fails before writing anything and lists the
        ACLs. The check also runs in check mode. By default, a task only fails if one of its new or changed ACLs shares
        a priority and some packets with another ACL, and only one of them drops or rejects.
      - The check covers the final state of every switch and port group whose ACLs the task changes. OVN evaluates a
        switch's ACLs together with the ACLs of every port group with ports on that switch, so the check includes all of
        them, even ACLs from other tasks and programs.
      - V(no_default_drop) fails if an ACL allows packets that no other ACL drops or rejects. OVN allows packets that no
        ACL matches, so allow rules protect nothing without a lower-priority ACL that drops the rest. Create this
        default drop ACL first, and remove it last.
      - V(contradicting_rules) fails if two ACLs of the same direction, tier and priority have different actions and can
        match the same packet. It is undefined which of the two OVN applies. V(allow), V(allow-related) and
        V(allow-stateless) do not contradict each other.
    type: list
    elements: str
    choices: [no_default_drop, contradicting_rules]
    default: []
"""
