#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_tls_rotation
short_description: "Internal: Activate new TLS certificates"
version_added: 1.0.0
description:
  - Replaces TLS files with the C(.new) files beside them, and keeps the previous ones as C(.old).
author:
  - The northbound.ovn authors (@northbound-ovn)
requirements:
  - the command C(openssl) on the host
options:
  step:
    description:
      - The step. Except for V(trust) and V(refresh), it fails if the key and the certificates would not match.
      - V(trust) - add the new CA certificates to the trusted ones.
      - V(certificate) - activate the new key and certificate, or make the daemons load a replaced certificate.
      - V(distrust) - trust only the new CA certificates.
      - V(install) - write the given certificates, activate the new key and delete the old one. Always reports a change.
      - V(refresh) - replace trusted and staged CA certificates with the given ones for the same keys.
    type: str
    choices: [trust, certificate, distrust, install, refresh]
    required: true
  private_key:
    description: Path of the private key.
    type: path
    default: /etc/ovn/tls/key.pem
  certificate:
    description: Path of the certificate.
    type: path
    default: /etc/ovn/tls/cert.pem
  ca_cert:
    description: Path of the trusted CA certificates.
    type: path
    default: /etc/ovn/tls/ca.pem
  certificate_content:
    description: The certificate of the new key, in PEM format. Required with O(step=install).
    type: str
  ca_cert_content:
    description: The CA certificates to trust, in PEM format. Required with O(step=install) and O(step=refresh).
    type: str
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Activate the new key and certificate
  northbound.ovn.internal_tls_rotation:
    step: certificate
"""

RETURN = r"""#"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
import stat
import tempfile
import time
from contextlib import suppress
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.untrusted_files import open_file
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.files import (
    PEM,
    Files,
    certificates,
    exposed,
    fingerprint,
    inspect,
    read_certificate,
    write_certificates,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.rotation import (
    keep_old,
    refreshed,
    staged,
    untrusted,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.key_options import KeyPathModule
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def content(path: str) -> Any:
    """The fingerprints of the certificates in a file, for the diff."""
    return [fingerprint(pem) for pem in certificates(path)] if os.path.exists(path) else None


def trust(module: AnsibleModule, files: Files) -> dict[str, Any]:
    """Add the new CA certificates to the trusted ones; return the new content of the file."""
    ca_cert = files.ca_cert
    new = untrusted(ca_cert)
    if not new:
        return {}
    both = [*certificates(ca_cert), *new]
    for pem in both:  # with a malformed one, daemons would accept no connection
        read_certificate(module.run_command, files, "CA certificate", staged(ca_cert) if pem in new else ca_cert, pem)
    if files.problems:
        raise InvalidValue(f"Nothing was changed. {' '.join(files.problems)}")
    if not module.check_mode:
        write_certificates(module, ca_cert, both)
    return {ca_cert: [fingerprint(pem) for pem in both]}


def refresh(module: AnsibleModule, files: Files) -> dict[str, Any]:
    """Update the certificates of the CAs that the host trusts or is about to trust; return the new content."""
    current = PEM.findall(module.params["ca_cert_content"])
    after = {}
    for path in (files.ca_cert, f"{files.ca_cert}.new"):
        if not os.path.exists(path):
            continue
        trusted = certificates(path)
        wanted = refreshed(module.run_command, trusted, current)
        if wanted == trusted:
            continue
        if not module.check_mode:
            write_certificates(module, path, wanted)
        after[path] = [fingerprint(pem) for pem in wanted]
    return after


def replace(module: AnsibleModule, files: Files, paths: list[str]) -> dict[str, Any]:
    """Replace the files for which there are new ones, in this order; return their new content."""
    waiting = {path: content(staged(path)) for path in paths if staged(path) != path}
    if not waiting:
        return {}
    private_key, certificate, ca_cert = (
        staged(path) if path in waiting else path for path in (files.private_key, files.certificate, files.ca_cert)
    )
    later = Files(private_key, certificate, ca_cert)
    inspect(module.run_command, later)
    if later.problems:
        raise InvalidValue(f"Nothing was changed. {' '.join(later.problems)}")
    if module.check_mode:
        return waiting
    for path in waiting:
        kept = os.stat(f"{path}.new")
        if os.path.exists(path):
            keep_old(path)
            # a new key that gives no group access gets the owner and group of the previous one
            if not kept.st_mode & 0o040:
                kept = os.stat(path)
        module.atomic_move(f"{path}.new", path)
        if path == files.private_key:
            os.chown(path, kept.st_uid, kept.st_gid)
            os.chmod(path, stat.S_IMODE(kept.st_mode) & ~exposed(kept))
    return waiting


def unseen(files: Files) -> bool:
    """Whether the certificate is newer than the key, so that daemons have not loaded it."""
    both = (files.certificate, files.private_key)
    return all(map(os.path.exists, both)) and os.path.getmtime(files.certificate) > os.path.getmtime(files.private_key)


def activate(module: AnsibleModule, files: Files) -> dict[str, Any]:
    """Make the daemons use the new key and certificate; return the new content of the files.

    Daemons reload the certificate only when the key file changes, so the key comes last.
    """
    after = replace(module, files, [files.certificate, files.private_key])
    if after or unseen(files):
        after[files.private_key] = "new" if files.private_key in after else "touched"
        if not module.check_mode:
            # An explicit time, because the kernel's "now" can be some milliseconds before the new time of the
            # certificate.
            os.utime(files.private_key, (time.time(), time.time()))
    return after


def protect(files: Files) -> None:
    """Give the files to the current user, and let everyone read the certificates. Targets of links are not changed."""
    for path in (files.private_key, files.certificate, files.ca_cert):
        if os.path.islink(path) or not os.path.exists(path):
            continue
        with open_file(path) as file:
            os.fchown(file.fileno(), os.geteuid(), -1)
            if path != files.private_key:
                os.fchmod(file.fileno(), 0o644)


def install(module: AnsibleModule, files: Files) -> dict[str, Any]:
    """Write the given certificates, and activate the new key; return the new content of the files."""
    issued = PEM.findall(module.params["certificate_content"])
    authorities = PEM.findall(module.params["ca_cert_content"])
    with tempfile.TemporaryDirectory() as directory:
        later = Files(staged(files.private_key), f"{directory}/certificate_content", f"{directory}/ca_cert_content")
        write_certificates(module, later.certificate, issued)
        write_certificates(module, later.ca_cert, authorities)
        inspect(module.run_command, later)
    if later.problems:
        problems = " ".join(later.problems)
        problems = problems.replace(later.certificate, f"for {files.certificate}")
        problems = problems.replace(later.ca_cert, f"for {files.ca_cert}")
        raise InvalidValue(f"Nothing was changed. {problems}")
    after = {
        files.ca_cert: [fingerprint(pem) for pem in authorities],
        files.certificate: [fingerprint(pem) for pem in issued],
        files.private_key: "new",
    }
    if module.check_mode:
        return after

    protect(files)  # a file inherits the owner and mode of the one that it replaces
    write_certificates(module, files.ca_cert, authorities)
    write_certificates(module, f"{files.certificate}.new", issued)
    activate(module, files)
    protect(files)  # the umask decides the mode of a file that replaces none
    # Its certificate is still valid, and can have had more rights than the new one.
    with suppress(FileNotFoundError):
        os.unlink(f"{files.private_key}.old")
    return after


def rotate(module: AnsibleModule) -> dict[str, Any]:
    """Carry out one step of a rotation."""
    files = Files(module.params["private_key"], module.params["certificate"], module.params["ca_cert"])
    before = {path: content(path) for path in (files.certificate, files.ca_cert, f"{files.ca_cert}.new")}
    if module.params["step"] == "trust":
        after = trust(module, files)
    elif module.params["step"] == "distrust":
        after = replace(module, files, [files.ca_cert])
    elif module.params["step"] == "install":
        after = install(module, files)
    elif module.params["step"] == "refresh":
        after = refresh(module, files)
    else:
        after = activate(module, files)
    result: dict[str, Any] = {"changed": bool(after)}
    if module._diff:
        result["diff"] = {"before": {path: before.get(path, "in use") for path in after}, "after": after}
    return result


def main() -> None:
    module = KeyPathModule(
        argument_spec={
            "step": {
                "type": "str",
                "choices": ["trust", "certificate", "distrust", "install", "refresh"],
                "required": True,
            },
            "private_key": {"type": "path", "default": "/etc/ovn/tls/key.pem", "no_log": False},
            "certificate": {"type": "path", "default": "/etc/ovn/tls/cert.pem"},
            "ca_cert": {"type": "path", "default": "/etc/ovn/tls/ca.pem"},
            "certificate_content": {"type": "str"},
            "ca_cert_content": {"type": "str"},
        },
        required_if=[
            ("step", "install", ("certificate_content", "ca_cert_content")),
            ("step", "refresh", ("ca_cert_content",)),
        ],
        supports_check_mode=True,
    )
    guarded(module, lambda: rotate(module))


if __name__ == "__main__":
    main()
