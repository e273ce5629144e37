#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: ovsdb_cluster_info
short_description: Show OVSDB cluster state
version_added: 1.0.0
description:
  - Queries the database server on this host. Returns the members of its Raft cluster, which of them are alive, the
    leader, the election timer, the log, the storage state and the schema version. A standalone database has no cluster
    status; all other values are returned.
  - With O(remotes), the other members are queried as well, and RV(problems) reports differences between them.
  - The leader receives messages from every running member. A follower receives messages only from the leader, so it
    knows only whether the other members are connected. Prefer the leader's result.
  - The C(northbound.ovn.health) playbook checks all members of a deployment, including stopped ones.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  data_directory:
    description: Directory of the database files.
    type: path
    default: /var/lib/ovn
  check_file:
    description:
      - Whether to read the whole database file even if the server seems to work. RV(file) returns the result.
      - If a full disk has damaged a follower's file, the follower itself reports no fault. Only the leader notices that
        the follower is missing.
    type: bool
    default: false
  schema:
    description:
      - Schema file to compare the database with. The default is the file that the OVN packages install, if it exists.
    type: path
  remotes:
    description: Client addresses of the members, in the form V(tcp:HOST:PORT) or V(ssl:HOST:PORT). Each of them is
      queried.
    type: list
    elements: str
    default: []
  private_key:
    description: Path of the PEM file with the private key, for O(remotes) that begin with V(ssl:).
    type: path
  certificate:
    description: Path of the PEM file with the certificate that belongs to O(private_key).
    type: path
  ca_cert:
    description: Path of the PEM file with the certificate of the CA that signed the servers' certificates.
    type: path
  timeout:
    description: Seconds that a server may take to answer.
    type: int
    default: 10
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._database
seealso:
  - module: northbound.ovn.ovsdb_cluster_member
  - module: northbound.ovn.ovsdb_election_timer
  - module: northbound.ovn.ovsdb_schema
"""

EXAMPLES = r"""
- name: Read the cluster state from the member on this host
  northbound.ovn.ovsdb_cluster_info:
    database: OVN_Northbound
  register: nb

- name: Show the Raft role and term of this member
  ansible.builtin.debug:
    msg: "{{ nb.cluster.role }} in term {{ nb.cluster.status.term }}"
  when: nb.cluster.model == 'clustered'

- name: Check all members and fail if there is a problem
  northbound.ovn.ovsdb_cluster_info:
    database: OVN_Northbound
    remotes: ["ssl:192.0.2.1:6641", "ssl:192.0.2.2:6641", "ssl:192.0.2.3:6641"]
    private_key: /etc/ovn/tls/key.pem
    certificate: /etc/ovn/tls/cert.pem
    ca_cert: /etc/ovn/tls/ca.pem
  register: all_members
  failed_when: all_members.problems | length > 0
"""

RETURN = r"""
cluster:
  description: State that the server on this host reports.
  returned: success
  type: dict
  contains:
    running:
      description: "Whether the server responds. If not, all other values are missing."
      type: bool
      sample: true
    model: {description: "V(clustered), V(standalone), or V(relay).", type: str, sample: clustered}
    role:
      description: "V(leader), V(follower) or V(candidate); C(null) for a database that is not clustered."
      type: str
      sample: leader
    replication:
      description:
        - V(active) if the server of a standalone database accepts writes. A backup server is V(disconnected) until it
          has received the active server's data. After that it is V(replicating), even while the active server is
          unreachable.
        - C(null) for other databases.
      type: str
      sample: active
    connected: {description: Whether the member is connected to its cluster., type: bool, sample: true}
    cid: {description: Cluster ID., type: str, sample: 87c89a2c-e694-4340-b958-c4b90e6f0529}
    sid: {description: Server ID of this member., type: str, sample: ac8f877d-9797-477d-a0e1-f62a9814cb93}
    storage: {description: "V(ok), or the reason why the server cannot write its file.", type: str, sample: ok}
    clients:
      description: Number of client connections to the server, excluding connections from other members.
      type: int
      sample: 12
    ghosts:
      description: Server IDs of lost members whose address has been taken over by another running server. These members
        never come back, but still count toward the quorum.
      type: list
      elements: str
      sample: []
    schema:
      description: Schema version of the database and of the O(schema) file.
      type: dict
      contains:
        version: {description: Schema version of the database., type: str, sample: 7.0.0}
        file:
          description: Schema file that was compared; C(null) if there is none.
          type: str
          sample: /usr/share/ovn/ovn-nb.ovsschema
        wanted: {description: Schema version of the file., type: str, sample: 7.11.0}
        needs_conversion:
          description: Whether the database needs a conversion to the schema of the file.
          type: bool
          sample: true
    status:
      description: Output of C(cluster/status); C(null) for a database that is not clustered.
      type: dict
      contains:
        address: {description: Raft address of this server., type: str, sample: "ssl:192.0.2.1:6643"}
        status: {description: Membership status., type: str, sample: cluster member}
        role: {description: Raft role., type: str, sample: leader}
        term: {description: Current Raft term., type: int, sample: 3}
        leader:
          description: "First four digits of the leader's server ID, V(self) or V(unknown)."
          type: str
          sample: self
        incoming: {description: Short IDs of the members that have connected to this one., type: list, elements: str}
        quorate: {description: Whether this server is a member and knows a leader., type: bool, sample: true}
        election_timer: {description: Election timer in milliseconds., type: int, sample: 10000}
        election_timer_next:
          description: "Election timer to which the leader is changing at the moment, or C(null)."
          type: int
          sample: null
        log: {description: First and next entry of the Raft log., type: str, sample: "[2, 8]"}
        not_committed: {description: Number of log entries that a majority has not accepted yet., type: int, sample: 0}
        not_applied:
          description: Number of log entries that are not applied to the database yet.
          type: int
          sample: 0
        disconnections: {description: Number of connections between members that were lost., type: int, sample: 0}
        cid: {description: Cluster ID., type: str, sample: 87c89a2c-e694-4340-b958-c4b90e6f0529}
        sid: {description: Server ID of this member., type: str, sample: ac8f877d-9797-477d-a0e1-f62a9814cb93}
        servers:
          description:
            - The members. Each entry contains the first four digits of the server ID, the Raft address, whether it is
              this server (RV(ignore:self)), the milliseconds since its last message (RV(ignore:silent_ms)), and whether
              it is alive (RV(ignore:alive)). C(null) means that this server cannot tell.
          type: list
          elements: dict
          sample:
            - {sid: ac8f, address: "ssl:192.0.2.1:6643", self: true, silent_ms: null, alive: true}
            - {sid: 0db3, address: "ssl:192.0.2.2:6643", self: false, silent_ms: 1215, alive: true}
fault:
  description: Why the server does not respond, one of V(stopped), V(suspended) by a signal, V(frozen) or V(busy).
    V(null) if it responds.
  returned: success
  type: str
  sample: stopped
file:
  description:
    - State of the database file, which is V(ok), V(missing) or V(damaged). A full disk can damage a member's file, and
      the server cannot start with a damaged file.
    - V(null) if the file was not read, because the server is working normally or is only frozen.
  returned: success
  type: str
  sample: damaged
members:
  description: State that each member at O(remotes) reports, by remote.
  returned: success
  type: dict
  sample:
    ssl:192.0.2.1:6641:
      error: null
      connected: true
      leader: true
      cid: 87c89a2c-e694-4340-b958-c4b90e6f0529
      sid: ac8f877d-9797-477d-a0e1-f62a9814cb93
      index: 8
      schema_version: 7.11.0
problems:
  description: Problems that were found; empty if there are none.
  returned: success
  type: list
  elements: str
  sample: []
msg:
  description: All problems as a single string.
  returned: when there are problems
  type: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.server import SERVER_SPEC
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.server_report import describe_server
from ansible_collections.northbound.ovn.plugins.module_utils._task.key_options import KeyPathModule
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    module = KeyPathModule(
        argument_spec={
            **SERVER_SPEC,
            "data_directory": {"type": "path", "default": "/var/lib/ovn"},
            "check_file": {"type": "bool", "default": False},
            "schema": {"type": "path"},
            "remotes": {"type": "list", "elements": "str", "default": []},
            "private_key": {"type": "path"},
            "certificate": {"type": "path"},
            "ca_cert": {"type": "path"},
            "timeout": {"type": "int", "default": 10},
        },
        required_together=[("private_key", "certificate", "ca_cert")],
        supports_check_mode=True,
    )
    guarded(module, lambda: describe_server(module.run_command, module.params))


if __name__ == "__main__":
    main()
