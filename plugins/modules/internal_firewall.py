#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_firewall
short_description: "Internal: Open ports in firewalld or ufw"
version_added: 1.0.0
description:
  - Allows traffic from the given sources if C(firewalld) or C(ufw) is active. The administrator's rules stay.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  rules:
    description: Ports and their allowed sources.
    type: list
    elements: dict
    required: true
    suboptions:
      port:
        description: Port number. Required, except for V(esp).
        type: int
      protocol:
        description: Protocol of the port.
        type: str
        choices: [tcp, udp, esp]
        default: tcp
      sources:
        description: Addresses and networks that may reach the port.
        type: list
        elements: str
        required: true
  prune:
    description: Remove the module's own rules that are not in O(rules).
    type: bool
    default: false
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Admit a monitoring host to the Northbound
  northbound.ovn.internal_firewall:
    rules:
      - {port: 6641, sources: [192.0.2.10]}
"""

RETURN = r"""
firewall:
  description: The active firewall, V(firewalld) or V(ufw); C(null) if there is none.
  returned: success
  type: str
closed:
  description: Ports that were closed to some sources before the task.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.firewall import firewalld, ufw
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.firewall.rules import Rules, closed, desired
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def lines(rules: Rules) -> str:
    """The rules as a text for the diff."""
    return "".join(
        f"{','.join(map(str, sorted(ports)))}/{protocol} from {source}\n"
        for (protocol, source), ports in sorted(rules.items())
    )


def manage(module: AnsibleModule) -> dict[str, Any]:
    """Compare the rules of the active firewall, and change them."""
    wanted = desired(module.params["rules"])
    tool: Any
    if firewalld.active(module.run_command):
        tool = firewalld
    elif ufw.active():
        tool = ufw
    else:
        return {"changed": False, "firewall": None, "closed": []}
    stores, others = tool.read(module.run_command)
    after = dict(wanted)
    if not module.params["prune"]:
        for rules in stores:
            for key, ports in rules.items():
                after[key] = after.get(key, set()) | ports
    before = next((rules for rules in stores if rules != after), after)
    if after != before and not module.check_mode:
        tool.change(module.run_command, after)
    result: dict[str, Any] = {
        "changed": after != before,
        "firewall": tool.NAME,
        "closed": closed(wanted, stores[-1], others),
    }
    if module._diff:
        result["diff"] = {"before": lines(before), "after": lines(after)}
    return result


def main() -> None:
    rule = {
        "port": {"type": "int"},
        "protocol": {"type": "str", "choices": ["tcp", "udp", "esp"], "default": "tcp"},
        "sources": {"type": "list", "elements": "str", "required": True},
    }
    module = AnsibleModule(
        argument_spec={
            "rules": {"type": "list", "elements": "dict", "required": True, "options": rule},
            "prune": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    module.run_command_environ_update = {"LC_ALL": "C"}
    guarded(module, lambda: manage(module))


if __name__ == "__main__":
    main()
