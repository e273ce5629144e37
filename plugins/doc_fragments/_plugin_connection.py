# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connection options of plugins that run on the control node. Private to the northbound.ovn collection."""

from __future__ import annotations


class ModuleDocFragment:
    """The options have the names and variables of the modules."""

    DOCUMENTATION = r"""
requirements:
  - ovs (the Python library of Open vSwitch, on the control node)
options:
  private_key:
    description: Path of the PEM file with the private key. Required, with O(certificate) and O(ca_cert), if a remote
      starts with V(ssl:).
    type: path
    env:
      - name: OVN_PRIVATE_KEY
  certificate:
    description: Path of the PEM file with the certificate that belongs to O(private_key).
    type: path
    env:
      - name: OVN_CERTIFICATE
  ca_cert:
    description: Path of the PEM file with the certificate of the CA that signed the server's certificate.
    type: path
    env:
      - name: OVN_CA_CERT
  timeout:
    description: Time limit in seconds.
    type: int
    default: 30
"""

    SOUTHBOUND = r"""
options:
  remotes:
    description:
      - Addresses of the Southbound database, as V(ssl:HOST:PORT), V(tcp:HOST:PORT) or V(unix:/PATH). Write IPv6
        addresses in brackets.
      - V(HOST) is an IP address or a host name. Every address of a name is tried.
      - List all members of a cluster, or relays. The plugin tries them in random order until it finds a usable one.
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovnsb_db.sock"]
    env:
      - name: OVN_SB_DB
"""

    NORTHBOUND = r"""
options:
  remotes:
    description:
      - Addresses of the Northbound database, as V(ssl:HOST:PORT), V(tcp:HOST:PORT) or V(unix:/PATH). Write IPv6
        addresses in brackets.
      - V(HOST) is an IP address or a host name. Every address of a name is tried.
      - List all members of a cluster, or relays. The plugin tries them in random order until it finds a usable one.
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovnnb_db.sock"]
    env:
      - name: OVN_NB_DB
"""
