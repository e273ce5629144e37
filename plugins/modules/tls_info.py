#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: tls_info
short_description: Check TLS certificates of daemons
version_added: 1.0.0
description:
  - Checks the private key, certificate and CA certificate of a host as ovsdb-server, ovn-northd and ovn-controller use
    them, and reports problems. Nothing is changed.
  - With O(endpoints), also checks that running servers present this certificate. ovsdb-server loads a renewed
    certificate only after its private key file is modified or touched. Otherwise it uses the old certificate
    indefinitely.
author:
  - The northbound.ovn authors (@northbound-ovn)
requirements:
  - the command C(openssl) on the host
options:
  private_key:
    description: Path of the private key.
    type: path
    default: /etc/ovn/tls/key.pem
  certificate:
    description: Path of the certificate. If the file contains several certificates, OVN's daemons present only the
      first.
    type: path
    default: /etc/ovn/tls/cert.pem
  ca_cert:
    description: Path of the trusted CA certificates, including intermediate CAs.
    type: path
    default: /etc/ovn/tls/ca.pem
  common_name:
    description: Common name that the certificate must have. For a chassis this is its system-id.
    type: str
  subject_alt_names:
    description: Subject alternative names that the certificate must have, for instance V(DNS:c1) or V(IP:192.0.2.1).
    type: list
    elements: str
    default: []
  usages:
    description:
      - What the certificate must be valid for.
      - The default is V(client), plus V(server) if O(endpoints) is set.
    type: list
    elements: str
    choices: [server, client]
  northbound:
    description:
      - Whether the certificate must grant access to the Northbound, or must not; see the same option of
        M(northbound.ovn.tls_certificate).
      - Not checked by default.
    type: bool
  group:
    description:
      - Group that must be able to read O(private_key), because the daemons run as this group. On Enterprise Linux this
        is V(openvswitch).
      - Alternatively, the file can be owned by the user with the same name.
    type: str
  writers:
    description:
      - Names of the users and groups that may write the three files, besides root and the user who runs the module.
      - Not checked by default.
    type: list
    elements: str
  authority:
    description: CA certificates in PEM format that O(ca_cert) must contain.
    type: str
  valid_days:
    description: Number of days for which the certificates must still be valid.
    type: int
    default: 0
  lifetime:
    description:
      - Number of days for which the certificate must have been issued. At least a third of this time must be left.
      - Not checked by default.
    type: int
    version_added: 1.0.0
  endpoints:
    description: Servers on this host that must present this certificate, for instance V(ssl:192.0.2.1:6641).
    type: list
    elements: str
    default: []
  peers:
    description:
      - Other servers. They must accept this certificate and present one that O(ca_cert) trusts.
      - Unreachable servers are ignored, unless all of them are unreachable.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait until a server presents the certificate.
    type: int
    default: 10
extends_documentation_fragment:
  - northbound.ovn._attributes.info
"""

EXAMPLES = r"""
- name: Check this host's certificate and that its Northbound server uses it
  northbound.ovn.tls_info:
    common_name: "{{ inventory_hostname }}"
    valid_days: 30
    endpoints: ["ssl:192.0.2.1:6641"]
  register: tls
  failed_when: tls.problems | length > 0
"""

RETURN = r"""
problems:
  description: Problems that were found; empty if there are none.
  returned: success
  type: list
  elements: str
  sample: ["certificate /etc/ovn/tls/cert.pem has expired. Renew it."]
common_name:
  description: Common name of the certificate.
  returned: success
  type: str
subject_alt_names:
  description: Subject alternative names of the certificate.
  returned: success
  type: list
  elements: str
not_after:
  description: Expiration date of the certificate, in the format of C(openssl).
  returned: success
  type: str
days_old:
  description: Number of full days since the certificate became valid.
  returned: success
  type: int
days_left:
  description: Number of full days until the certificate expires; negative if it has expired.
  returned: success
  type: int
authority:
  description: Fingerprint of the CA certificate in RV(authorities) that signed the certificate; C(null) if none did.
  returned: success
  type: str
authorities:
  description: CA certificates in O(ca_cert). Certificates of the same CA have the same C(key_id).
  returned: success
  type: list
  elements: dict
  sample:
    - common_name: OVN CA
      fingerprint: 5b0c1f0d6a3f4be2a7b8c9d0e1f2031425364758697a8b9cadbecfd0e1f20314
      key_id: 9d41c7e0b2a85f3613c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f7081920
      not_after: Dec 14 06:02:10 2036 GMT
      days_old: 0
      days_left: 3649
next:
  description:
    - The same values for the new files that the C(northbound.ovn.rotate_certificates) playbook would activate. New
      files are beside the current ones, with the suffix C(.new). C(null) if there are none.
    - RV(next.accepts_current) tells whether the new CA certificates accept the certificate that is about to be
      replaced.
  returned: success
  type: dict
  contains:
    accepts_current: {description: Whether the replaced certificate remains valid., type: bool}
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.files import Files, examine
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.handshake import (
    check_own,
    check_peers,
    malformed,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.rotation import accepts_current, after
from ansible_collections.northbound.ovn.plugins.module_utils._task.key_options import KeyPathModule


def main() -> None:
    module = KeyPathModule(
        argument_spec={
            "private_key": {"type": "path", "default": "/etc/ovn/tls/key.pem", "no_log": False},
            "certificate": {"type": "path", "default": "/etc/ovn/tls/cert.pem"},
            "ca_cert": {"type": "path", "default": "/etc/ovn/tls/ca.pem"},
            "common_name": {"type": "str"},
            "subject_alt_names": {"type": "list", "elements": "str", "default": []},
            "usages": {"type": "list", "elements": "str", "choices": ["server", "client"]},
            "northbound": {"type": "bool"},
            "group": {"type": "str"},
            "writers": {"type": "list", "elements": "str"},
            "authority": {"type": "str"},
            "valid_days": {"type": "int", "default": 0},
            "lifetime": {"type": "int"},
            "endpoints": {"type": "list", "elements": "str", "default": []},
            "peers": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "int", "default": 10},
        },
        supports_check_mode=True,
    )
    params = module.params
    files = Files(params["private_key"], params["certificate"], params["ca_cert"])
    waiting = after(files)
    accepted = False
    options = {**params, "usages": params["usages"] or (["client", "server"] if params["endpoints"] else ["client"])}
    if module.get_bin_path("openssl") is None:
        files.problems.append("the command openssl is not installed.")
    else:
        examine(module.run_command, files, options)
        if waiting:
            examine(module.run_command, waiting, {**options, "authority": None, "writers": None, "lifetime": None})
            accepted = accepts_current(module.run_command, files)
    files.problems += malformed(params["endpoints"] + params["peers"])
    if not files.problems:
        files.problems += check_own(files, params["endpoints"], params["timeout"]) + check_peers(
            files, params["peers"], params["timeout"]
        )
    module.exit_json(
        changed=False, **files.facts(), next={**waiting.facts(), "accepts_current": accepted} if waiting else None
    )


if __name__ == "__main__":
    main()
