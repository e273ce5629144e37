#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_tls_restricted_ca
short_description: "Internal: Update the certificates of the CA"
version_added: 1.0.0
description:
  - Writes further certificates for the CA's key, with name constraints. C(ca-without-removed.pem) rejects the
    certificates of removed hosts. O(path) also rejects certificates issued without Northbound access.
  - Extends the CA if necessary.
  - While the CA is being replaced, the files cover both CAs. Without a CA, nothing is written.
author:
  - The northbound.ovn authors (@northbound-ovn)
requirements:
  - the Python package C(cryptography) on the host
options:
  path:
    description: Path of the certificate that rejects chassis.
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
  days:
    description:
      - Lifetime of the CA. A CA that the role has created is extended if its lifetime is shorter, or if less than a
        third of this time is left.
      - V(0) never extends the CA.
    type: int
    default: 0
  removed:
    description: The number of generations to lock out, by common name. The module never lowers a stored number.
    type: dict
    default: {}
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
  description: The content of O(path), in PEM format.
  returned: success
  type: str
authorities:
  description:
    - The CA, followed by the next CA if there is one.
    - Each has a C(key_id), its own C(certificate), and the one that hosts should have as C(trusted). Both are followed
      by the certificates of the CAs above it.
  returned: success
  type: list
  elements: dict
removed:
  description: The number of generations that are locked out, by common name.
  returned: success
  type: dict
is_outdated:
  description: Whether the files had to change.
  returned: success
  type: bool
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import fcntl
import importlib.util
import json
import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule, missing_required_lib
from ansible_collections.northbound.ovn.plugins.module_utils._base.untrusted_files import write_file
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls import ca
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.files import (
    certificates,
    fingerprint,
    key_id,
    write_certificates,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.removed import (
    FILE_NAME,
    Removed,
    merge_removed,
    read_removed,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.key_options import KeyPathModule
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def stored(path: str) -> list[str]:
    """The certificates in a file that need not exist."""
    return certificates(path) if os.path.exists(path) else []


def plan_files(module: AnsibleModule, removed: Removed) -> tuple[dict[str, list[str]], list[dict[str, str]]]:
    """Return the wanted certificates by path, and the result `authorities`."""
    params = module.params
    restricted_path = params["path"]
    trusted_path = os.path.join(os.path.dirname(params["ca_cert"]), "ca-without-removed.pem")
    excluded = ca.removed_names(removed)
    wanted: dict[str, list[str]] = {restricted_path: []}
    authorities = []
    for path in filter(os.path.exists, (params["ca_cert"], f"{params['ca_cert']}.new")):
        certificate, key = ca.read(path, params["ca_key"])
        own, *above = certificates(path)
        if params["days"] and ca.needs_extension(certificate, params["days"]):
            certificate = ca.extended(certificate, key, params["days"])
            own = ca.to_pem(certificate)
            wanted[path] = [own, *above]
        trusted = own
        if excluded:
            trusted = ca.excluding(certificate, key, excluded, stored(trusted_path))
            wanted.setdefault(trusted_path, []).append(trusted)
        restricted = ca.excluding(certificate, key, [ca.chassis_name(), *excluded], stored(restricted_path))
        wanted[restricted_path].append(restricted)
        authorities.append(
            {
                "key_id": key_id(module.run_command, own),
                "certificate": "\n".join([own, *above]),
                "trusted": "\n".join([trusted, *above]),
            }
        )
    return wanted, authorities


def update(module: AnsibleModule) -> dict[str, Any]:
    """Update the CA if there is one. Two runs at once must not lose a removed host."""
    if not os.path.exists(module.params["ca_cert"]):
        return {"changed": False, "is_outdated": False, "certificates": "", "authorities": [], "removed": {}}
    directory = os.path.dirname(module.params["ca_cert"])
    lock = os.open(directory, os.O_RDONLY)
    try:
        if not module.check_mode:
            fcntl.flock(lock, fcntl.LOCK_EX)
        return write_outdated(module, directory)
    finally:
        os.close(lock)


def write_outdated(module: AnsibleModule, directory: str) -> dict[str, Any]:
    """Write the files that are outdated."""
    removed_before = read_removed(directory)
    removed = merge_removed([removed_before, module.params["removed"]])
    wanted, authorities = plan_files(module, removed)
    outdated = [path for path in wanted if wanted[path] != stored(path)]
    changed = bool(outdated) or removed != removed_before
    result = {
        "changed": changed,
        "is_outdated": changed,
        "certificates": "".join(f"{pem}\n" for pem in wanted[module.params["path"]]),
        "authorities": authorities,
        "removed": removed,
    }
    if module._diff:
        result["diff"] = {
            "before": {"removed": removed_before, **{path: list(map(fingerprint, stored(path))) for path in outdated}},
            "after": {"removed": removed, **{path: list(map(fingerprint, wanted[path])) for path in outdated}},
        }
    if module.check_mode:
        return result
    if removed != removed_before:
        write_file(os.path.join(directory, FILE_NAME), json.dumps(removed, indent=2, sort_keys=True).encode())
    for path in outdated:
        write_certificates(module, path, wanted[path])
    return result


def main() -> None:
    module = KeyPathModule(
        argument_spec={
            "path": {"type": "path", "default": "/etc/ovn/pki/ca-without-chassis.pem"},
            "ca_cert": {"type": "path", "default": "/etc/ovn/pki/ca.pem"},
            "ca_key": {"type": "path", "default": "/etc/ovn/pki/ca-key.pem", "no_log": False},
            "days": {"type": "int", "default": 0},
            "removed": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    if importlib.util.find_spec("cryptography") is None and os.path.exists(module.params["ca_cert"]):
        module.fail_json(msg=missing_required_lib("cryptography"))
    guarded(module, lambda: update(module))


if __name__ == "__main__":
    main()
