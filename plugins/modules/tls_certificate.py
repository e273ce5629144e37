#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: tls_certificate
short_description: Sign TLS certificates of daemons
version_added: 1.0.0
description:
  - Signs a certificate for a public key. The task's options determine everything else in the certificate, so the host
    that owns the key cannot choose its name or its permissions, as it could with a certificate request.
  - Run the module on the host that holds the CA. The module writes no file, and returns a new certificate each time.
  - If a removed host had the same common name, the subject begins with a mark such as C(OU=generation 2). The servers
    then accept the new certificate, and still reject those of the removed host.
author:
  - The northbound.ovn authors (@northbound-ovn)
requirements:
  - the Python package C(cryptography) on the host
options:
  public_key:
    description: Public key in PEM format, as C(openssl pkey -pubout) prints it. RSA keys need at least 2048 bits.
    type: str
    required: true
  ca_cert:
    description: Path of the CA certificate.
    type: path
    default: /etc/ovn/pki/ca.pem
  ca_key:
    description:
      - Path of the private key of the CA.
      - While a CA is being replaced, its key can also be in the file with the suffix C(.new) or C(.old).
    type: path
    default: /etc/ovn/pki/ca-key.pem
  common_name:
    description: Common name of the certificate. For a chassis this is its system-id.
    type: str
    required: true
  organization:
    description: Organization in the subject of the certificate.
    type: str
  subject_alt_names:
    description: Subject alternative names, with the types V(DNS), V(IP), V(URI) or V(email), for instance V(DNS:c1) or
      V(IP:192.0.2.1).
    type: list
    elements: str
    default: []
  usages:
    description: Whether the certificate holder can act as the server or the client of a connection. Raft members are
      both.
    type: list
    elements: str
    choices: [server, client]
    default: [server, client]
  northbound:
    description:
      - Whether the certificate grants access to the Northbound and the interconnection databases. Set V(false) for a
        chassis.
      - The database servers of the P(northbound.ovn.ovn_databases#role) role reject certificates that do not grant
        this access.
    type: bool
    default: true
  days:
    description: Days for which the certificate is valid.
    type: int
    default: 3650
extends_documentation_fragment:
  - northbound.ovn._attributes.info
seealso:
  - module: northbound.ovn.tls_info
"""

EXAMPLES = r"""
- name: Read the public key of a host
  ansible.builtin.command: openssl pkey -in /etc/ovn/tls/key.pem -pubout
  register: key
  changed_when: false

- name: Sign the certificate of a chassis on the CA host
  northbound.ovn.tls_certificate:
    public_key: "{{ key.stdout }}"
    common_name: "{{ inventory_hostname }}"
    subject_alt_names: ["DNS:{{ inventory_hostname }}"]
    northbound: false
  delegate_to: pki1
  register: signed
"""

RETURN = r"""
certificate:
  description: The certificate in PEM format.
  returned: success
  type: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import contextlib
import importlib.util
import ipaddress
import os
from datetime import datetime, timedelta, timezone
from typing import Any

# the module reports a missing library when it runs; its documentation does not need one
with contextlib.suppress(ImportError):
    from cryptography import x509
    from cryptography.hazmat.primitives import serialization
    from cryptography.hazmat.primitives.asymmetric import ec, rsa
    from cryptography.x509.oid import ExtendedKeyUsageOID

    USAGES = {"server": ExtendedKeyUsageOID.SERVER_AUTH, "client": ExtendedKeyUsageOID.CLIENT_AUTH}
    NAMES: dict[str, Any] = {"DNS": x509.DNSName, "URI": x509.UniformResourceIdentifier, "email": x509.RFC822Name}

from ansible.module_utils.basic import missing_required_lib
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls import ca
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.names import CHASSIS
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.removed import canonical_name, read_removed
from ansible_collections.northbound.ovn.plugins.module_utils._task.key_options import KeyPathModule
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

LATE = timedelta(hours=1)  # how far the clocks of other hosts may be behind


def public_key(pem: str) -> Any:
    """Read the key of the certificate."""
    try:
        key = serialization.load_pem_public_key(pem.encode())
    except Exception as e:  # cryptography has no common error for malformed and for unsupported keys
        raise InvalidValue(f"public_key is not a valid public key in PEM format: {e}") from e
    if isinstance(key, ec.EllipticCurvePublicKey) or (isinstance(key, rsa.RSAPublicKey) and key.key_size >= 2048):
        return key
    raise InvalidValue("public_key must be an elliptic curve key, or an RSA key of at least 2048 bits.")


def alternative_name(text: str) -> Any:
    """Read one subject alternative name."""
    kind, _colon, value = text.partition(":")
    try:
        if kind == "IP":
            return x509.IPAddress(ipaddress.ip_address(value))
        return NAMES[kind](value)
    except (KeyError, ValueError) as e:
        raise InvalidValue(
            f"{text!r} is not valid. Write DNS:NAME, IP:ADDRESS, URI:ADDRESS or email:ADDRESS in ASCII.",
            option="subject_alt_names",
        ) from e


def issuer_identifier(certificate: Any) -> Any:
    """Return the identifier that tells this CA from others with the same name."""
    try:
        known = certificate.extensions.get_extension_for_class(x509.SubjectKeyIdentifier)
        return x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(known.value)
    except x509.ExtensionNotFound:
        return x509.AuthorityKeyIdentifier.from_issuer_public_key(certificate.public_key())


def sign(params: dict[str, Any]) -> str:
    """Return the signed certificate."""
    issuer, ca_key = ca.read(params["ca_cert"], params["ca_key"])
    key = public_key(params["public_key"])
    removed = read_removed(os.path.dirname(params["ca_cert"]))
    generation = removed.get(canonical_name(params["common_name"]), 0) + 1
    now = datetime.now(timezone.utc)
    try:
        name = ca.subject(params["common_name"], params["organization"], generation)
        builder = x509.CertificateBuilder(
            issuer.subject, name, key, x509.random_serial_number(), now - LATE, now + timedelta(days=params["days"])
        )
    except (OverflowError, ValueError) as e:
        raise InvalidValue(f"common_name, organization or days is not valid: {e}") from e
    extensions = [
        (x509.BasicConstraints(ca=False, path_length=None), True),
        (x509.KeyUsage(True, *[False] * 8), True),  # only digital signatures
        (x509.ExtendedKeyUsage([USAGES[usage] for usage in params["usages"]]), False),
        (x509.SubjectKeyIdentifier.from_public_key(key), False),
        (issuer_identifier(issuer), False),
    ]
    names = params["subject_alt_names"] + ([] if params["northbound"] else [f"DNS:{CHASSIS}"])
    if names:
        extensions.append((x509.SubjectAlternativeName([alternative_name(text) for text in names]), False))
    for extension, critical in extensions:
        builder = builder.add_extension(extension, critical)
    return ca.sign(builder, ca_key)


def main() -> None:
    module = KeyPathModule(
        argument_spec={
            "public_key": {"type": "str", "required": True, "no_log": False},
            "ca_cert": {"type": "path", "default": "/etc/ovn/pki/ca.pem"},
            "ca_key": {"type": "path", "default": "/etc/ovn/pki/ca-key.pem", "no_log": False},
            "common_name": {"type": "str", "required": True},
            "organization": {"type": "str"},
            "subject_alt_names": {"type": "list", "elements": "str", "default": []},
            "usages": {
                "type": "list",
                "elements": "str",
                "choices": ["server", "client"],
                "default": ["server", "client"],
            },
            "northbound": {"type": "bool", "default": True},
            "days": {"type": "int", "default": 3650},
        },
        supports_check_mode=True,
    )
    if importlib.util.find_spec("cryptography") is None:
        module.fail_json(msg=missing_required_lib("cryptography"))
    guarded(module, lambda: {"changed": False, "certificate": sign(module.params)})


if __name__ == "__main__":
    main()
