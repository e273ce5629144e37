#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show which connections a document opens and closes."""

from __future__ import annotations

DOCUMENTATION = r"""
module: topology_preview
short_description: Preview the connectivity changes of a document
version_added: 1.0.0
description:
  - Shows which connections a document would open or close. The module compares the current network with the network
    that M(northbound.ovn.topology) would create from the document.
  - The module copies the Northbound to a temporary directory, and runs C(ovn-northd) to compile both networks there. It
    then analyzes all IPv4 and IPv6 packets that could open a connection, as M(northbound.ovn.reachability) does with
    C(packets=any).
  - Each result is confirmed with an example packet. If C(ovn-controller) and C(ovs-vswitchd) are installed on the host
    that runs the module, the module sends a real packet through a sandbox of each network, as with
    O(northbound.ovn.reachability#module:answer_by=packets). Otherwise, the module warns and uses C(ovn-trace).
  - Nothing is written to the site. With O(base), the module does not need access to the site at all.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._match
requirements:
  - C(ovn-northd), C(ovn-trace) and C(ovsdb-server) on the host that runs the module, from the packages C(ovn-central)
    (Debian, Ubuntu) or C(ovn-central) and C(ovn) (Fedora, RHEL). The daemons of these packages need not run.
  - For real packets also C(ovn-controller) and C(ovs-vswitchd), from C(ovn-host) and C(openvswitch-switch) (Debian,
    Ubuntu) or C(ovn-host) and C(openvswitch) (Fedora, RHEL).
options:
  document:
    description:
      - A document for M(northbound.ovn.topology), or a network definition with the options of
        M(northbound.ovn.network). Mutually exclusive with O(src).
      - A network definition is applied in the same way as by M(northbound.ovn.network), and needs neither O(owner) nor
        O(exact). Options such as C(wait) in the definition are ignored.
    type: dict
  src:
    description: Path of a file with the O(document), on the host that runs the module. Either O(src) or O(document) is
      required.
    type: path
  owner:
    description: As in M(northbound.ovn.topology).
    type: str
  prune:
    description: As in M(northbound.ovn.topology).
    type: bool
    default: false
  exact:
    description: As in M(northbound.ovn.topology).
    type: bool
    default: false
  managed_elsewhere:
    description: As in M(northbound.ovn.topology).
    type: list
    elements: str
  base:
    description:
      - Path of a file on the host that runs the module. The document is compared with the network in this file instead
        of the live network.
      - The file can be a Northbound backup from the C(northbound.ovn.backup) playbook or
        M(northbound.ovn.ovsdb_backup), a YAML or JSON document such as an export from M(northbound.ovn.topology_info),
        or a network definition.
    type: path
  base_document:
    description: A document or network definition to compare with, instead of a file in O(base). With V({}), the module
      shows all connections that O(document) allows.
    type: dict
  with_earlier:
    description:
      - Documents of other owners, which are applied in this order before the comparison. The connections that these
        documents change are not listed.
      - For example, if two networks become peers in the same change, the link between them appears in the preview of
        the second network.
      - O(prune), O(exact) and O(managed_elsewhere) apply to each of these documents.
    type: list
    elements: dict
    suboptions:
      owner: {description: Owner of the document. Not needed for a network definition., type: str}
      document: {description: "A document or network definition, as in O(document).", type: dict, required: true}
  limit:
    description: Maximum number of connections to return. RV(left_out) counts the rest.
    type: int
    default: 50
  fail_on:
    description: Fail if the preview finds these kinds of changes, unless O(expected) lists them. A connection in
      RV(unknown) counts as the kind in RV(unknown[].may_be).
    type: list
    elements: str
    choices: [opened, closed, moved, unknown]
    default: []
  expected:
    description: Connections that O(fail_on) accepts. Together, the entries must cover every sender, receiver and port
      of a change. An omitted key accepts anything, and an empty value is an error. V(web) also means V(group web).
    type: list
    elements: dict
    default: []
    suboptions:
      from:
        description: Names as in RV(opened[].from), or address ranges such as V(203.0.113.16/28).
        type: list
        elements: str
      to: {type: list, elements: str, description: "Names as in RV(opened[].to), or address ranges."}
      protocol: {type: str, description: "As in RV(opened[].protocol)."}
      ports: {type: list, elements: str, description: "As in RV(opened[].ports)."}
  sb_remotes:
    description:
      - Addresses of the Southbound database. The module reads the tunnel type and the routes learned through
        C(dynamic-routing) from this database. For a network definition, it also reads the gateway chassis.
      - The default is the comma-separated list in the E(OVN_SB_DB) environment variable, as with C(ovn-sbctl).
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovnsb_db.sock"]
  executable:
    description: Path of C(ovn-trace), if it is not in E(PATH).
    type: path
  northd:
    description: Path of C(ovn-northd), if it is not in E(PATH). It should be from the deployed release.
    type: path
  schema:
    description:
      - Path of the Southbound schema that matches C(ovn-northd). The Northbound schema, C(ovn-nb.ovsschema), must be in
        the same directory.
      - By default, the module looks where the C(ovn-northd) package installs the schema, such as C(/usr/share/ovn), and
        then in E(OVN_PKGDATADIR).
    type: path
notes:
  - The preview ignores packets from other networks that spoof a source address of this network. It also ignores packets
    that arrive at a port that does not own their destination address, after NAT and load balancing.
  - A connection counts as possible if it works over IPv4 or IPv6, with at least one placement of the gateway ports and
    one set of addresses that hosts announce. The preview distinguishes connections that always work from connections
    that depend on such an assumption, and also lists a change from one kind to the other.
seealso:
  - module: northbound.ovn.topology
  - module: northbound.ovn.reachability
"""

EXAMPLES = r"""
- name: Show what the new document changes for the workloads
  northbound.ovn.topology_preview:
    document:
      port_groups:
        - name: app
          ports: [web-1]
    owner: shop
  register: preview

- name: Show the preview
  ansible.builtin.debug:
    msg: "{{ preview.summary }}"

- name: Write the comment for the merge request
  ansible.builtin.copy:
    content: "{{ preview.markdown }}"
    dest: /tmp/comment.md
    mode: "0644"
"""

RETURN = r"""
opened:
  description: Connections that the document opens, the most important first.
  returned: success
  type: list
  elements: dict
  contains: &connection
    from: &from
      description:
        - The sending port groups, switches and ports. A group name stands for all workload ports in the group.
        - Objects created by M(northbound.ovn.network) appear under their short names, such as V(group web), V(subnet
          db), V(web-1) and V(internet).
      type: list
      elements: str
    to: &to {description: "The receiving port groups, switches and ports.", type: list, elements: str}
    neighbors: &neighbors
      description:
        - The entries of RV(opened[].from) and RV(opened[].to) that stand for the external addresses of another network
          or router, such as V(network crm). The neighbor's own rules are not compared.
        - In O(expected), V(internet) or the port of the physical network also covers these neighbors.
      type: list
      elements: str
    protocol: &protocol
      description: V(tcp), V(udp), V(sctp) or V(icmp), several of them, or V(ip) for all protocols. V(ip) can be
        followed by a list of protocol numbers.
      type: str
    ports: &ports {description: Destination ports and port ranges. An empty list means all ports., type: list,
      elements: str, sample:
      ["22", "8000-8010"]}
    ip_version: &ip_version
      description: V(4) or V(6) if only packets of this IP version are affected. Otherwise, each pair of a sender and a
        receiver is affected in one or both versions.
      type: int
    example: &example {description: "A packet that arrives in only one of the two networks, as a match expression.",
      type: str}
    confirmed_by:
      description: V(packets) if the real packet arrived, or V(simulation) if only C(ovn-trace) delivered it.
      type: str
    rule: &rule {description: "The Northbound row that is responsible, as in
      RV(northbound.ovn.reachability#module:checks[].rows), or V(null).", type: dict}
closed:
  description: Connections that are no longer possible.
  returned: success
  type: list
  elements: dict
  contains: *connection
moved:
  description: Connections that stay possible, but arrive with a different source address.
  returned: success
  type: list
  elements: dict
  contains:
    from: *from
    to: *to
    before: {description: "The previous source address; V(null) if it was the sender's own address.", type: str,
      sample: 192.0.2.10}
    after: {description: The new source address., type: str, sample: 192.0.2.13}
    example: *example
    rule: *rule
    confirmed_by: {description: "As in RV(opened[].confirmed_by).", type: str}
unknown:
  description: Connections that may open, close or move. RV(unknown[].reason) says why the result is uncertain.
  returned: success
  type: list
  elements: dict
  contains:
    from: *from
    to: *to
    neighbors: *neighbors
    protocol: *protocol
    ports: *ports
    ip_version: *ip_version
    may_be: {description: "V(opened), V(closed) or V(moved).", type: list, elements: str}
    reason: {description: Why the result is uncertain., type: str}
left_out:
  description: Number of connections omitted because of O(limit).
  returned: success
  type: int
summary:
  description: One line for each connection.
  returned: success
  type: list
  elements: str
  sample: ["opens web -> db-1, tcp 22: ACL ssh of app"]
markdown:
  description: The connections as a diagram and a table in Markdown, for a comment on a merge request.
  returned: success
  type: str
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import time
from copy import deepcopy
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import printable
from ansible_collections.northbound.ovn.plugins.module_utils._task.compare_sandboxes import compare_sandboxes
from ansible_collections.northbound.ovn.plugins.module_utils._task.document_file import read, refuse_repeated_keys
from ansible_collections.northbound.ovn.plugins.module_utils._task.match_options import MATCH_SPEC, checked_matches
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    OWNER_SPEC,
    SB_REMOTES_SPEC,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.sandbox_change import EARLIER_SPEC, SandboxChange
from ansible_collections.northbound.ovn.plugins.module_utils._task.warning_module import warn
from ansible_collections.northbound.ovn.plugins.module_utils._verify.preview.expected import (
    ExpectedChanges,
    parse_entry,
    refuse_empty_values,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.preview.text import markdown, summary

_NAMES = {"type": "list", "elements": "str"}
PREVIEW: dict[str, Any] = {
    "document": {"type": "dict"},
    "src": {"type": "path"},
    **OWNER_SPEC,
    "base": {"type": "path"},
    "base_document": {"type": "dict"},
    "limit": {"type": "int", "default": 50},
    "fail_on": {"type": "list", "elements": "str", "choices": ["opened", "closed", "moved", "unknown"], "default": []},
    "expected": {
        "type": "list",
        "elements": "dict",
        "default": [],
        "options": {**dict.fromkeys(("from", "to", "ports"), _NAMES), "protocol": {"type": "str"}},
    },
    "executable": {"type": "path"},
    "northd": {"type": "path"},
    "schema": {"type": "path"},
}


def main() -> None:
    """Run the module."""
    written: dict[str, Any] = {}
    module = start(
        {**NB_SPEC, **SB_REMOTES_SPEC, **MATCH_SPEC, **PREVIEW, **EARLIER_SPEC},
        spell_out=lambda given: written.update(expected=deepcopy(given.get("expected"))),
        mutually_exclusive=[("document", "src"), ("base", "base_document")],
        required_one_of=[("document", "src")],
        required_if=[("prune", True, ("owner",))],
    )
    refuse_repeated_keys(module)
    params = module.params
    deadline = time.monotonic() + params["timeout"]

    def work() -> dict[str, Any]:
        if params["limit"] < 1:
            raise InvalidValue(f"{params['limit']} must be at least 1", option="limit")
        refuse_empty_values(written["expected"])
        entries = [parse_entry(entry) for entry in params["expected"]]
        document = read(module, params["src"]) if params["src"] else params["document"]
        change = SandboxChange("src" if params["src"] else "document", document, params, checked_matches(params))
        ranges = [addresses for entry in entries for addresses in entry.ranges]
        changes, networks = compare_sandboxes(module, change, deadline, ranges)
        if changes.simulated_because:
            message = f"ovn-trace has confirmed connections instead of real packets: {changes.simulated_because}"
            warn(module, [Diagnostic("simulated", "", message)])
        left_out = sum(changes.left_out.values())
        shown = {"summary": summary(changes.rows), "markdown": markdown(changes.rows, left_out)}
        result = {"changed": False, **changes.rows, "left_out": left_out, **shown}
        expected = ExpectedChanges(entries, changes, networks, change.network)
        refused = expected.unexpected(params["fail_on"])
        # What the limit has left out is not confirmed.
        is_unconfirmed = left_out and "unknown" in params["fail_on"]
        if is_unconfirmed or any(rows or changes.left_out[kind] for kind, rows in refused.items()):
            lines = ["the document changes connections that are not expected:", *summary(refused)]
            lines += expected.unknown_names()
            module.fail_json(msg=printable("\n".join(lines)), **result)
        return result

    guarded(module, work)


if __name__ == "__main__":
    main()
