#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_port_guard
short_description: "Internal: Block hosts on TCP ports"
version_added: 1.0.0
description:
  - Blocks hosts at some ports, with rules in a separate C(nftables) table and in C(/etc/northbound-ovn.nft).
  - A host's address takes precedence over a network that contains it. The host itself always reaches its ports.
  - A connected client that has relied on an open port is spared, until a task with O(prune) finds it disconnected.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  ports:
    description: The guarded ports.
    type: list
    elements: dict
    required: true
    suboptions:
      port:
        description: Number of the port on this host.
        type: int
        required: true
      admitted:
        description: Addresses and networks that may reach the port.
        type: list
        elements: str
        default: []
      others:
        description: Whether unlisted hosts may reach the port.
        type: bool
        default: true
  refused:
    description: Addresses and networks that may reach only the ports that admit the same address.
    type: list
    elements: str
    default: []
  spared:
    description: The RV(spared) results of the other servers, whose clients fail over to this one.
    type: list
    elements: dict
    default: []
    suboptions:
      port:
        description: The port that the client uses.
        type: int
        required: true
      address:
        description: The client's address.
        type: str
        required: true
  prune:
    description: Remove earlier rules that the options do not contain. Without any rule, remove the table and the file.
    type: bool
    default: false
  keep_admitted:
    description: Only add rules, so that no admitted host loses its access. Overrides O(prune).
    type: bool
    default: false
  create:
    description: Whether a host without rules gets them. With V(false), such a host stays as it is.
    type: bool
    default: true
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Refuse a hypervisor at the Northbound
  northbound.ovn.internal_port_guard:
    ports: [{port: 6641}]
    refused: [192.0.2.21]
"""

RETURN = r"""
ports:
  description: Ports that the new rules guard.
  returned: changed
  type: list
  elements: int
closed:
  description: Ports that only admitted hosts can reach.
  returned: changed
  type: list
  elements: int
added:
  description: Addresses and networks that are refused from now on.
  returned: success
  type: list
  elements: str
removed:
  description: Addresses and networks that are no longer refused.
  returned: success
  type: list
  elements: str
refused:
  description: Refused hosts that were connected when the rules changed. Their connections are closed.
  returned: success
  type: list
  elements: str
kept:
  description: Addresses and networks that stay admitted only because of O(keep_admitted).
  returned: success
  type: list
  elements: str
spared:
  description: The C(port) and C(address) of each unlisted client that keeps its access.
  returned: success
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
from ipaddress import ip_address
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import TaskError
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.firewall.guard import (
    FILE,
    TABLE,
    Peer,
    extended,
    loaded,
    needlessly_admitted,
    parse,
    peers,
    render,
    stored,
    turned_away,
    wanted,
    with_admitted,
    with_spared,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

_WITHOUT_FILTER = "If another firewall protects the database ports, set ovn_firewall_refuse: nobody"


def manage(module: AnsibleModule) -> dict[str, Any]:
    """Compare the rules of the file and of the kernel with the options, and replace them."""
    before = stored(FILE)
    earlier = parse(before)
    after = wanted(module.params["ports"], module.params["refused"])
    kept: set[str] = set()
    if not before and not module.params["create"]:
        after = earlier
    elif module.params["keep_admitted"]:
        kept = needlessly_admitted(earlier, after)
        after = with_admitted(earlier, after)
    elif not module.params["prune"]:
        after = extended(earlier, after)
    connected = peers(module.run_command, module.get_bin_path("ss", required=True)) if after.admitted else set()
    elsewhere = [Peer(peer["port"], str(ip_address(peer["address"]))) for peer in module.params["spared"]]
    after = with_spared(earlier, after, connected, elsewhere)

    text = render(after)
    result: dict[str, Any] = {
        "changed": False,
        "added": [],
        "removed": [],
        "refused": [],
        "kept": sorted(kept),
        "spared": [peer._asdict() for peer in sorted(after.spared)],
    }
    nft = module.get_bin_path("nft")
    if not nft and text:
        raise TaskError("the database port filter needs nft", remedy=f"install nftables. {_WITHOUT_FILTER}")
    if not nft or (text == before and loaded(module.run_command, nft, text)):
        return result
    load(module, nft, text)
    if not module.check_mode:
        save(module, text)
    if module._diff:
        result["diff"] = {"before": before, "after": text, "before_header": FILE, "after_header": FILE}
    disconnected = sorted(filter(after.refuses, connected - after.spared))
    result.update(
        changed=True,
        ports=sorted(after.admitted),
        closed=sorted(after.closed),
        added=sorted(turned_away(after) - turned_away(earlier)),
        removed=sorted(turned_away(earlier) - turned_away(after)),
        refused=[f"{peer.address} at {peer.port}" for peer in disconnected],
    )
    return result


def load(module: AnsibleModule, nft: str, text: str) -> None:
    """Replace the kernel's rules, or in check mode test that it accepts them."""
    command = [nft, "--check", "--file", "-"] if module.check_mode else [nft, "--file", "-"]
    # An empty table is created first, so that it can be deleted in any case.
    status, _output, error = module.run_command(command, data=text or f"table {TABLE}\ndelete table {TABLE}\n")
    if status and text:
        reason = error.strip().partition("\n")[0]
        raise TaskError(
            f"nft cannot load the database port filter: {reason}", remedy=f"correct this. {_WITHOUT_FILTER}"
        )


def save(module: AnsibleModule, text: str) -> None:
    """Write the file that the host loads when it starts."""
    if not text:
        if os.path.exists(FILE):
            os.remove(FILE)
        return
    new = f"{FILE}.new"
    with open(new, "w", encoding="utf-8") as file:
        file.write(text)
    module.atomic_move(new, FILE)


def main() -> None:
    port = {
        "port": {"type": "int", "required": True},
        "admitted": {"type": "list", "elements": "str", "default": []},
        "others": {"type": "bool", "default": True},
    }
    peer = {"port": {"type": "int", "required": True}, "address": {"type": "str", "required": True}}
    module = AnsibleModule(
        argument_spec={
            "ports": {"type": "list", "elements": "dict", "required": True, "options": port},
            "refused": {"type": "list", "elements": "str", "default": []},
            "spared": {"type": "list", "elements": "dict", "default": [], "options": peer},
            "prune": {"type": "bool", "default": False},
            "keep_admitted": {"type": "bool", "default": False},
            "create": {"type": "bool", "default": True},
        },
        supports_check_mode=True,
    )
    module.run_command_environ_update = {"LC_ALL": "C"}
    guarded(module, lambda: manage(module))


if __name__ == "__main__":
    main()
