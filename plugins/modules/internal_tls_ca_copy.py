#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_tls_ca_copy
short_description: "Internal: Copy the CA between hosts"
version_added: 1.0.0
description:
  - Describes, exports or imports the CA of a host. Exports are encrypted, so the control node cannot read the key.
author:
  - The northbound.ovn authors (@northbound-ovn)
requirements:
  - the C(openssl) command on the host
options:
  directory:
    description: Directory of the CA.
    type: path
    default: /etc/ovn/pki
  recipient:
    description: The RV(certificate) of the host that is to receive the CA.
    type: str
  content:
    description: The RV(content) that another host has returned for this one.
    type: str
  foreign_ca_cert:
    description: Path of another system's CA certificate, to import into a O(directory) that has no CA.
    type: path
  foreign_ca_key:
    description: The private key of O(foreign_ca_cert), in PEM format.
    type: str
  valid_days:
    description: Number of days for which O(foreign_ca_cert) must remain valid.
    type: int
    default: 0
  private_key:
    description: Path of the host's own key.
    type: path
    default: /etc/ovn/tls/key.pem
  certificate:
    description: Path of the host's own certificate.
    type: path
    default: /etc/ovn/tls/cert.pem
  ca_cert:
    description: Path of the CA certificates that the host trusts.
    type: path
    default: /etc/ovn/tls/ca.pem
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Describe the CA of this host
  northbound.ovn.internal_tls_ca_copy:
"""

RETURN = r"""
ca:
  description:
    - The key IDs of the C(current) and C(next) CA, if the host has their keys.
    - Also contains when the CA C(expires), the C(removed) hosts, and a C(digest) of the files.
  returned: success
  type: dict
trusted:
  description: The key IDs of the certificates in O(ca_cert).
  returned: success
  type: list
  elements: str
certificate:
  description: The host's own certificate, in PEM format. It is empty if the host has none.
  returned: success
  type: str
content:
  description: The encrypted files.
  returned: with O(recipient)
  type: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.ca_copy import (
    adopt_ca,
    describe_ca,
    export_ca,
    import_ca,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.files import certificates, key_id
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.foreign_ca import read_foreign_ca
from ansible_collections.northbound.ovn.plugins.module_utils._task.key_options import KeyPathModule
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def copy(module: AnsibleModule) -> dict[str, Any]:
    """Describe, export or import the CA."""
    params = module.params
    run = module.run_command
    directory = params["directory"]
    before = describe_ca(run, directory)
    if params["content"] and not module.check_mode:
        import_ca(run, directory, params["content"], params["private_key"], params["certificate"])
    if params["foreign_ca_cert"]:
        foreign = read_foreign_ca(run, params["foreign_ca_cert"], params["foreign_ca_key"], params["valid_days"])
        adopt_ca(directory, foreign, module.check_mode)
    imports = bool(params["content"] or params["foreign_ca_cert"])
    after = describe_ca(run, directory) if imports else before

    result: dict[str, Any] = {
        "changed": imports if module.check_mode else after != before,
        "ca": after._asdict(),
        "trusted": [key_id(run, pem) for pem in _certificates_in(params["ca_cert"])],
        "certificate": "".join(_certificates_in(params["certificate"])[:1]),
    }
    if params["recipient"]:
        result["content"] = export_ca(run, directory, params["recipient"])
    if module._diff:
        result["diff"] = {"before": before._asdict(), "after": after._asdict()}
    return result


def _certificates_in(path: str) -> list[str]:
    return certificates(path) if os.path.exists(path) else []


def main() -> None:
    module = KeyPathModule(
        argument_spec={
            "directory": {"type": "path", "default": "/etc/ovn/pki"},
            "recipient": {"type": "str"},
            "content": {"type": "str", "no_log": True},
            "foreign_ca_cert": {"type": "path"},
            "foreign_ca_key": {"type": "str", "no_log": True},
            "valid_days": {"type": "int", "default": 0},
            "private_key": {"type": "path", "default": "/etc/ovn/tls/key.pem", "no_log": False},
            "certificate": {"type": "path", "default": "/etc/ovn/tls/cert.pem"},
            "ca_cert": {"type": "path", "default": "/etc/ovn/tls/ca.pem"},
        },
        mutually_exclusive=[("recipient", "content", "foreign_ca_cert")],
        required_together=[("foreign_ca_cert", "foreign_ca_key")],
        supports_check_mode=True,
    )
    guarded(module, lambda: copy(module))


if __name__ == "__main__":
    main()
