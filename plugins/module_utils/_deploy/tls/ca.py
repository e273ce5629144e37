# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of a CA, and a second certificate of it that refuses chassis. Needs the library C(cryptography)."""

from __future__ import annotations

import contextlib
import os
from typing import Any

# the modules report a missing library when they run; their documentation does not need one
with contextlib.suppress(ImportError):
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization
    from cryptography.hazmat.primitives.asymmetric import ec, rsa

from ..._base.errors import InvalidValue
from ..._base.untrusted_files import read_file
from .names import CHASSIS


def read(ca_cert: str, ca_key: str) -> tuple[Any, Any]:
    """The certificate of the CA, and the private key that belongs to it.

    While a CA is replaced, its key has another name.
    """
    try:
        certificate: Any = x509.load_pem_x509_certificate(read_file(ca_cert))
        files = [path for path in (ca_key, f"{ca_key}.new", f"{ca_key}.old") if os.path.exists(path)]
        keys: list[Any] = [serialization.load_pem_private_key(read_file(path), None) for path in files]
    except (OSError, TypeError, ValueError) as e:
        raise InvalidValue(f"The files of the CA cannot be read: {e}. Restore its directory.") from e
    for key in keys:
        if _identifier(key) == _identifier(certificate):
            return certificate, key
    raise InvalidValue(
        f"{ca_key} does not exist, or does not belong to {ca_cert}. Restore the directory of the CA.", option="ca_key"
    )


def sign(builder: Any, key: Any) -> str:
    """The signed certificate in PEM."""
    # Ed25519 has its own
    digest = hashes.SHA256() if isinstance(key, (ec.EllipticCurvePrivateKey, rsa.RSAPrivateKey)) else None
    return str(builder.sign(key, digest).public_bytes(serialization.Encoding.PEM).decode())


def without_chassis(certificate: Any, key: Any, known: list[str]) -> str:
    """A certificate for the same CA that differs in one thing: what it signed is not valid with the name C(CHASSIS).

    :param known: certificates in PEM; the one among them that fits is returned.
    """
    wanted = [
        (entry.value, entry.critical)
        for entry in certificate.extensions
        if not isinstance(entry.value, x509.NameConstraints)
    ]
    # A version 1 root is a CA without the flag. The new certificate has version 3, which needs the flag.
    if certificate.version is x509.Version.v1:
        wanted.append((x509.BasicConstraints(ca=True, path_length=None), True))
    wanted.append((x509.NameConstraints(None, [x509.DNSName(CHASSIS)]), True))
    for pem in known:
        one = x509.load_pem_x509_certificate(pem.encode())
        if (one.subject, _identifier(one)) == (certificate.subject, _identifier(certificate)) and [
            (e.value, e.critical) for e in one.extensions
        ] == wanted:
            return pem
    begin, end = (
        getattr(certificate, f"{name}_utc", None) or getattr(certificate, name)
        for name in ("not_valid_before", "not_valid_after")
    )
    builder = x509.CertificateBuilder(
        certificate.subject, certificate.subject, certificate.public_key(), x509.random_serial_number(), begin, end
    )
    for value, critical in wanted:
        builder = builder.add_extension(value, critical)
    return sign(builder, key)


def _identifier(owner: Any) -> Any:
    return x509.SubjectKeyIdentifier.from_public_key(owner.public_key())
