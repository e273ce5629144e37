#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage the TLS settings of database servers."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ssl
short_description: Manage TLS settings of databases
version_added: 1.0.0
description:
  - Creates, changes and removes the only row in the C(SSL) table of the OVN Northbound or Interconnection Northbound
    database.
  - The row defines the private key and certificate that C(ovsdb-server) uses for its clients, and the CA certificates
    that it trusts. The server uses the row only if it is started with options such as
    C(--private-key=db:OVN_Northbound,SSL,private_key). C(ovn-ctl) does that unless it is given other files.
  - An existing row is changed in place, whereas C(ovn-nbctl set-ssl) recreates it.
  - As in every module, O(private_key), O(certificate) and O(ca_cert) are the client's files, on the host that runs the
    module. The options for the row have the prefix C(server_).
  - The P(northbound.ovn.ovn_databases#role) role configures the TLS files of its servers itself. Use this module for
    databases that were deployed in another way.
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
options:
  state:
    description:
      - With V(present), the row is created if it does not exist, and all given options are set. Options that are not
        given stay unchanged. An empty dictionary or string clears an option.
      - Dictionaries are merged key by key; a key with the value V(null) is removed.
      - With V(absent), the row is removed if it exists. The server then accepts no TLS connections.
    type: str
    choices: [present, absent]
    default: present
  server_private_key:
    description:
      - Path of the PEM file with the server's private key, on the server. In a cluster, every member reads the file
        from its own disk.
      - Sets the C(private_key) column. Required to create the row.
    type: str
  server_certificate:
    description:
      - Path of the PEM file with the certificate that belongs to O(server_private_key), on the server.
      - Sets the C(certificate) column. Required to create the row.
    type: str
  server_ca_cert:
    description:
      - Path of the PEM file with the CA certificates that the server accepts for its clients, on the server.
      - Sets the C(ca_cert) column. Required to create the row.
    type: str
  bootstrap_ca_cert:
    description:
      - Whether the server accepts the CA certificate of the first peer that connects, and writes it to
        O(server_ca_cert).
      - The server does not verify this peer, and trusts its CA from then on. Use this only during initial setup, and
        turn it off afterward.
    type: bool
  ssl_protocols:
    description:
      - Allowed TLS versions, as a list such as V(TLSv1.2,TLSv1.3), or a range such as V(TLSv1.2+). Ranges and
        V(TLSv1.3) need OVN 25.03.
      - OVN 25.09 and later do not support V(TLSv1) and V(TLSv1.1).
      - An empty string restores the server's default.
    type: str
  ssl_ciphers:
    description: Ciphers for TLS 1.2 and older, in OpenSSL's format. An empty string restores the server's default.
    type: str
  ssl_ciphersuites:
    description: Cipher suites for TLS 1.3, in OpenSSL's format. Needs OVN 25.03. An empty string restores OpenSSL's
      default.
    type: str
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.connection
  - module: northbound.ovn.tls_info
  - name: ovn-nb(5)
    description: The SSL table in the Northbound database manual.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Set the TLS files of the Northbound server
  northbound.ovn.ssl:
    server_private_key: /etc/ovn/tls/key.pem
    server_certificate: /etc/ovn/tls/cert.pem
    server_ca_cert: /etc/ovn/tls/ca.pem

- name: Allow only TLS 1.3
  northbound.ovn.ssl:
    ssl_protocols: TLSv1.3

- name: Remove the TLS settings, which closes TLS connections
  northbound.ovn.ssl:
    state: absent
"""

RETURN = r"""
row:
  description: The row after the task, or as it would be in check mode; empty if it does not exist.
  returned: success
  type: dict
  contains:
    server_private_key:
      description: Path of the server's private key.
      returned: when the row exists
      type: str
      sample: /etc/ovn/tls/key.pem
    server_certificate:
      description: Path of the server's certificate.
      returned: when the row exists
      type: str
      sample: /etc/ovn/tls/cert.pem
    server_ca_cert:
      description: Path of the CA certificates that the server trusts.
      returned: when the row exists
      type: str
      sample: /etc/ovn/tls/ca.pem
    bootstrap_ca_cert:
      description: Whether the server trusts the CA of the first peer that connects.
      returned: when the row exists
      type: bool
      sample: false
    ssl_protocols:
      description: Allowed TLS versions; empty for the server's default.
      returned: when the row exists
      type: str
      sample: TLSv1.3
    ssl_ciphers:
      description: Ciphers for TLS 1.2 and older; empty for the server's default.
      returned: when the row exists
      type: str
      sample: HIGH:!aNULL
    ssl_ciphersuites:
      description: Cipher suites for TLS 1.3; empty for OpenSSL's default.
      returned: when the row exists and the server has the column
      type: str
      sample: TLS_AES_256_GCM_SHA384
    external_ids:
      description: Keys and values for other programs.
      returned: when the row exists
      type: dict
      sample: {owner: network-team}
uuid:
  description: The row's UUID. In check mode, this is C(null) for a row that would be created.
  returned: success
  type: str
  sample: 6a1f8f2e-5d3b-4f0c-8a57-0f9f0f2d9c11
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.ssl import IC_SSL, SSL
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run_one_of


def main() -> None:
    """Run the module."""
    run_one_of({"nb": SSL, "ic_nb": IC_SSL})


if __name__ == "__main__":
    main()
