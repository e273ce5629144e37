# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: security_groups
short_description: Write ACLs as security groups
version_added: 1.0.0
description:
  - Returns the part of a document for M(northbound.ovn.topology) that filters the traffic of ports as security groups
    do in OpenStack and AWS.
  - A port in a group can send and receive only the traffic that its groups' rules allow, and replies to that traffic.
  - Security groups never block ARP, neighbor discovery or OVN's built-in DHCP. With another DHCP server, allow inbound
    UDP port 68 in the clients' group.
  - Ports without a group are not filtered.
author: The northbound.ovn authors (@northbound-ovn)
positional: prefix
options:
  _input:
    description:
      - A dictionary of groups by name. Each group contains C(ports), a list of logical switch ports, and C(rules).
      - A rule's C(direction) is V(ingress) for connections to the ports, or V(egress) for connections from them.
      - C(protocol) is V(tcp), V(udp), V(sctp), V(icmp) or V(icmp6), or another protocol by number or name, such as
        V(vrrp) or V(esp).
      - A rule's C(ports) are destination ports, or ranges such as V(8000-8010). C(type) and C(code) are the ICMP type
        and code.
      - "C(from) of an ingress rule, or C(to) of an egress rule, is an address, a network, V({group: NAME}),
        V({address_set: NAME}), or a list of these."
      - C(family) is V(ipv4) or V(ipv6). A rule without C(family) applies to both. A rule with an address set needs
        the C(family) of the set's addresses.
      - An address with host bits, such as V(10.1.0.13/24), and an address outside C(family) are errors. So is a key
        without a value, except for C(name) and C(comment).
      - With C(stateful=false), connections are not tracked, and replies need a rule of their own. Stateless and
        stateful rules must not match the same packets on a port.
      - C(log), C(severity), C(meter) and C(name) work as in M(northbound.ovn.acl). C(comment) is free text.
      - Alternatively, the input can be the JSON output of C(openstack security group show), C(openstack security group
        rule list) or C(aws ec2 describe-security-groups). O(ports) then names the ports.
    type: raw
    required: true
  prefix:
    description: Name prefix of the port groups. Documents with different owners need different prefixes.
    type: str
    default: sg
  ports:
    description: Additional ports for the groups, as a dictionary that maps group names or IDs to lists of ports.
    type: dict
    default: {}
seealso:
  - module: northbound.ovn.topology
  - module: northbound.ovn.reachability
"""

EXAMPLES = r"""
- name: Apply the network with its security groups
  northbound.ovn.topology:
    owner: shop
    exact: true
    document: "{{ network | combine(security_groups | northbound.ovn.security_groups, recursive=true,
      list_merge='append') }}"
  vars:
    security_groups:
      web:
        ports: [web-1, web-2]
        rules:
          - {direction: ingress, protocol: tcp, ports: [80, 443]}
          - {direction: egress, protocol: tcp, ports: [5432], to: {group: db}}
      db:
        ports: [db-1]
        rules:
          - {direction: ingress, protocol: tcp, ports: [5432], from: {group: web}}

- name: Apply the security groups of an OpenStack project
  northbound.ovn.topology:
    owner: project
    exact: true
    document: "{{ groups_of_project | from_json | northbound.ovn.security_groups(ports={'web': ['web-1', 'web-2']}) }}"
  vars:
    groups_of_project: "{{ lookup('ansible.builtin.file', 'web.json') }}"    # openstack security group show -f json web
"""

RETURN = r"""
_value:
  description: Port groups with ACLs.
  type: dict
"""

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text


def security_groups(groups: Any, prefix: str = "sg", ports: Mapping[str, Any] | None = None) -> dict[str, Any]:
    """The port groups for security groups."""
    from ansible.utils.display import Display
    from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
    from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.security_groups import (
        port_groups,
    )
    from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import InvalidPolicy
    from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.cloud_groups import read_groups

    notices = Notices()
    try:
        given = read_groups(groups, ports or {}, notices)
        if not isinstance(given, Mapping):
            raise InvalidPolicy(
                f"{groups!r:.80} must be a dictionary of groups, or the JSON output of an OpenStack or AWS command, "
                "parsed with from_json"
            )
        rows = port_groups(given, prefix, notices)
    except InvalidPolicy as error:
        raise AnsibleFilterError(f"northbound.ovn.security_groups: {error}.") from error
    for notice in notices.warnings():
        Display().warning(notice.within("northbound.ovn.security_groups").line)
    return {"port_groups": rows}


class FilterModule:
    """Registers the filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"security_groups": returns_text(security_groups)}
