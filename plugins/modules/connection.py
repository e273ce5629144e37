#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage OVSDB connections."""

from __future__ import annotations

DOCUMENTATION = r"""
module: connection
short_description: Manage OVSDB connections
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Connection) table of the OVN Northbound or Interconnection Northbound
    database.
  - C(ovsdb-server) reads this table if it is started with C(--remote=db:OVN_Northbound,NB_Global,connections), as
    C(ovn-ctl) does. Every member of a cluster then listens on, or connects to, every target.
  - Other connections stay unchanged, and an existing connection is changed in place. C(ovn-nbctl set-connection) would
    recreate all connections.
  - Do not remove the connection that the tasks themselves use. The server closes it on all members of a cluster, and
    all later requests fail, including O(wait).
  - The P(northbound.ovn.ovn_databases#role) role does not use this table, because the rows apply to all members of a
    cluster. The role configures each host's connections in a separate local database. This module is for databases that
    were deployed without the role.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb_or_ic
  - northbound.ovn._connection.sb_remotes
  - northbound.ovn._connection.wait
  - northbound.ovn._state
options:
  target:
    description:
      - Connection method. It identifies the connection.
      - To listen, give V(pssl:PORT), V(ptcp:PORT), or V(punix:/PATH) on the server. The server listens on all IPv4
        addresses. To listen on one local address, append V(:ADDRESS) to the port. To listen on all IPv4 and IPv6
        addresses, append V(:[::]).
      - To connect to a listening client, give V(ssl:HOST:PORT), V(tcp:HOST:PORT) or V(unix:/PATH).
      - The default port is 6640. Write IPv6 addresses in brackets.
      - TLS needs a private key and certificates on the server; see M(northbound.ovn.ssl).
      - Required unless O(uuid) is given.
    type: str
  inactivity_probe:
    description:
      - Milliseconds without traffic after which the server probes the client. If the client does not respond within the
        same time, the server closes the connection.
      - V(0) disables probes. If not set, the server uses V(5000).
    type: int
  max_backoff:
    description: Maximum number of milliseconds between two attempts to connect, at least V(1000). Only for targets that
      the server connects to.
    type: int
  other_config:
    description: Additional settings. C(dscp), V(0) to V(63), sets the DSCP field in the IP header of packets that the
      server sends.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
  additional:
    description:
      - Set this if you want the connection in addition to one that listens on the same port. Otherwise, the task fails,
        because that connection would stay in effect.
      - Without this option, O(state=absent) fails if it finds only a similar connection.
    type: bool
    default: false
seealso:
  - module: northbound.ovn.ssl
  - name: ovn-nb(5)
    description: The Northbound database, table Connection.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
  - name: ovsdb(7)
    description: Connection methods.
    link: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
"""

EXAMPLES = r"""
- name: Listen for TLS connections on all addresses
  northbound.ovn.connection:
    target: "pssl:6641:[::]"

- name: Probe idle TLS clients after 60 seconds
  northbound.ovn.connection:
    target: "pssl:6641:[::]"
    inactivity_probe: 60000

- name: Stop listening for TLS connections
  northbound.ovn.connection:
    target: "pssl:6641:[::]"
    state: absent
"""

RETURN = r"""
row:
  description: The connection after the task, without the state that the server reports; empty if it does not exist.
  returned: success
  type: dict
  contains:
    target:
      description: The connection method.
      returned: when the row exists
      type: str
      sample: pssl:6641:[::]
    inactivity_probe:
      description: Milliseconds without traffic after which the server probes the client; C(null) if not set, which
        means V(5000).
      returned: when the row exists
      type: int
      sample: 60000
    max_backoff:
      description: Maximum number of milliseconds between two attempts to connect; C(null) if not set.
      returned: when the row exists
      type: int
      sample: 8000
    other_config:
      description: Additional settings.
      returned: when the row exists
      type: dict
      sample: {dscp: "48"}
    external_ids:
      description: Keys and values of other programs.
      returned: when the row exists
      type: dict
      sample: {owner: network-team}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: 2c8f3a0e-2b39-4d4a-9d0a-1c1b7a1f2a55
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.connection import CONNECTION, IC_CONNECTION
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run_one_of


def main() -> None:
    """Run the module."""
    run_one_of({"nb": CONNECTION, "ic_nb": IC_CONNECTION})


if __name__ == "__main__":
    main()
