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
      - Whether to check match expressions before anything is written. OVN stores any text, and C(ovn-controller) skips
        a rule whose match it cannot parse.
      - If OVN cannot parse a match, the task fails and the message shows the position of the mistake.
      - If OVN can parse a match that is probably wrong, the task warns. Examples are terms that contradict each other,
        C(outport) in a rule for packets from ports, and address sets or port groups that do not exist.
      - Expressions with template variables are not checked, because their text differs by chassis.
      - With V(false), the module accepts any text, for instance a field that only a newer OVN has.
    type: bool
    default: true
"""

    REFUSE = r"""
options:
  refuse:
    description:
      - Unsafe combinations of ACLs that make the task fail. It fails before anything is written, also in check mode,
        and names the ACLs. By default, combinations are not checked.
      - The check covers the final state of every switch and port group whose ACLs the task changes. It includes all
        ACLs that OVN evaluates together, which are those of the switch and of every port group with ports in it. This
        includes ACLs of other tasks and programs.
      - V(no_default_drop) fails if an ACL allows packets that no other ACL drops or rejects. OVN allows packets that no
        ACL matches, so ACLs that allow something protect nothing without an ACL of a lower priority that drops the
        rest. Create this default drop ACL first, and remove it last.
      - V(contradicting_rules) fails if two ACLs of the same direction, tier and priority have different actions and can
        match the same packet. OVN then applies either of them. V(allow), V(allow-related) and V(allow-stateless) do not
        contradict each other.
    type: list
    elements: str
    choices: [no_default_drop, contradicting_rules]
    default: []
"""
