#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_tls_restricted_ca
short_description: "Internal: Write a CA certificate that excludes chassis"
version_added: 1.0.0
description:
  - Writes a second certificate for the CA's key, which rejects certificates issued without Northbound access.
  - While the CA is being replaced, the file covers both CAs. Without a CA, nothing is written.
author:
  - The northbound.ovn authors (@northbound-ovn)
requirements:
  - the Python package C(cryptography) on the host
options:
  path:
    description: Path of the file that is written.
    type: path
    default: /etc/ovn/pki/ca-without-chassis.pem
  ca_cert:
    description: Path of the CA certificate. The certificate of the next CA has the suffix C(.new).
    type: path
    default: /etc/ovn/pki/ca.pem
  ca_key:
    description: Path of the CA's private key. During a rotation, it can also have the suffix C(.new) or C(.old).
    type: path
    default: /etc/ovn/pki/ca-key.pem
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Write the CA certificate for servers that refuse chassis
  northbound.ovn.internal_tls_restricted_ca:
  delegate_to: pki1
"""

RETURN = r"""
certificates:
  description: The content of the file, in PEM format.
  returned: success
  type: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import importlib.util
import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule, missing_required_lib
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.ca import read, without_chassis
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.files import (
    certificates,
    fingerprint,
    write_certificates,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.key_options import KeyPathModule
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def restrict(module: AnsibleModule) -> dict[str, Any]:
    """Write the file, unless it is complete."""
    path, ca_cert, ca_key = (module.params[name] for name in ("path", "ca_cert", "ca_key"))
    known = certificates(path) if os.path.exists(path) else []
    authorities = [one for one in (ca_cert, f"{ca_cert}.new") if os.path.exists(one)]
    wanted = [without_chassis(*read(one, ca_key), known).strip() for one in authorities]
    changed = bool(wanted) and wanted != known
    if changed and not module.check_mode:
        write_certificates(module, path, wanted)
    result: dict[str, Any] = {"changed": changed, "certificates": "".join(f"{pem}\n" for pem in wanted)}
    if module._diff:
        result["diff"] = {
            name: {path: [fingerprint(pem) for pem in pems]} for name, pems in (("before", known), ("after", wanted))
        }
    return result


def main() -> None:
    module = KeyPathModule(
        argument_spec={
            "path": {"type": "path", "default": "/etc/ovn/pki/ca-without-chassis.pem"},
            "ca_cert": {"type": "path", "default": "/etc/ovn/pki/ca.pem"},
            "ca_key": {"type": "path", "default": "/etc/ovn/pki/ca-key.pem", "no_log": False},
        },
        supports_check_mode=True,
    )
    if importlib.util.find_spec("cryptography") is None and os.path.exists(module.params["ca_cert"]):
        module.fail_json(msg=missing_required_lib("cryptography"))
    guarded(module, lambda: restrict(module))


if __name__ == "__main__":
    main()
