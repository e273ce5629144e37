# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read a CA, and sign further certificates for its own key. Needs the library C(cryptography)."""

from __future__ import annotations

import contextlib
from datetime import datetime, timedelta, timezone
from typing import Any

# the modules report a missing library when they run; their documentation does not need one
with contextlib.suppress(ImportError):
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization
    from cryptography.hazmat.primitives.asymmetric import ec, rsa
    from cryptography.x509.oid import NameOID

from ..._base.errors import InvalidValue
from ..._base.untrusted_files import read_file
from .names import CHASSIS, IPSEC_ORGANIZATION
from .removed import Removed

_REMEDY = "Restore the directory of the CA. If no copy is left, rename the directory, and try again."


def read(ca_cert: str, ca_key: str) -> tuple[Any, Any]:
    """The certificate of the CA, and the private key that belongs to it.

    While a CA is replaced, its key has another name. The other key files can be missing or damaged.
    """
    try:
        certificate: Any = x509.load_pem_x509_certificate(read_file(ca_cert))
    except (OSError, ValueError) as e:
        raise InvalidValue(f"The files of the CA cannot be read: {e}. {_REMEDY}") from e
    for path in (ca_key, f"{ca_key}.new", f"{ca_key}.old"):
        with contextlib.suppress(OSError, TypeError, ValueError):
            key = serialization.load_pem_private_key(read_file(path), None)
            if _identifier(key) == _identifier(certificate):
                return certificate, key
    raise InvalidValue(f"{ca_key} cannot be read, or does not belong to {ca_cert}. {_REMEDY}", option="ca_key")


def sign(builder: Any, key: Any) -> str:
    """The signed certificate in PEM."""
    # Ed25519 has its own
    digest = hashes.SHA256() if isinstance(key, (ec.EllipticCurvePrivateKey, rsa.RSAPrivateKey)) else None
    return str(builder.sign(key, digest).public_bytes(serialization.Encoding.PEM).decode())


def subject(common_name: str, organization: str | None, generation: int) -> Any:
    """The subject of a host certificate. The first generation has no mark.

    A name constraint matches the beginning of a subject, so the generation comes first.
    """
    attributes = []
    if generation > 1:
        attributes.append(x509.NameAttribute(NameOID.ORGANIZATIONAL_UNIT_NAME, f"generation {generation}"))
    if organization:
        attributes.append(x509.NameAttribute(NameOID.ORGANIZATION_NAME, organization))
    if common_name:
        attributes.append(x509.NameAttribute(NameOID.COMMON_NAME, common_name))
    return x509.Name(attributes)


def removed_names(removed: Removed) -> list[Any]:
    """The subjects of all certificates of removed hosts. An IPsec certificate also opens the Southbound."""
    names = []
    for common_name, count in sorted(removed.items()):
        for generation in range(1, count + 1):
            for organization in (None, IPSEC_ORGANIZATION):
                names.append(x509.DirectoryName(subject(common_name, organization, generation)))
    return names


def chassis_name() -> Any:
    """The name that all certificates without Northbound access contain."""
    return x509.DNSName(CHASSIS)


def needs_extension(certificate: Any, days: int) -> bool:
    """Whether the role's own CA has a shorter lifetime than `days`, or less than a third of that time left.

    The owner of an imported CA decides when it expires.
    """
    if not _is_own(certificate):
        return False
    begin, end = _validity(certificate)
    lifetime = timedelta(days=days)
    return end - begin < lifetime or end - datetime.now(timezone.utc) < lifetime / 3


def extended(certificate: Any, key: Any, days: int) -> Any:
    """A certificate for the same CA that is valid for `days` from now."""
    extensions = [(entry.value, entry.critical) for entry in certificate.extensions]
    end = datetime.now(timezone.utc) + timedelta(days=days)
    return x509.load_pem_x509_certificate(_self_signed(certificate, key, end, extensions).encode())


def excluding(certificate: Any, key: Any, names: list[Any], known: list[str]) -> str:
    """A certificate for the same CA, in PEM, under which no certificate with one of these names is valid.

    :param known: certificates in PEM; the one among them that fits is returned.
    """
    wanted = _extensions_excluding(certificate, names)
    for pem in known:
        candidate = x509.load_pem_x509_certificate(pem.encode())
        if (candidate.subject, _identifier(candidate)) != (certificate.subject, _identifier(certificate)):
            continue
        extensions = [(entry.value, entry.critical) for entry in candidate.extensions]
        if extensions == wanted and _validity(candidate) == _validity(certificate):
            return pem
    _begin, end = _validity(certificate)
    return _self_signed(certificate, key, end, wanted).strip()


def to_pem(certificate: Any) -> str:
    """The certificate in PEM, without a final line break."""
    return str(certificate.public_bytes(serialization.Encoding.PEM).decode().strip())


def _extensions_excluding(certificate: Any, names: list[Any]) -> list[tuple[Any, bool]]:
    extensions = []
    permitted = None
    excluded = list(names)
    for entry in certificate.extensions:
        if isinstance(entry.value, x509.NameConstraints):
            permitted = entry.value.permitted_subtrees
            excluded += entry.value.excluded_subtrees or []
        # The result is self-signed, so it must not refer to the issuer of an intermediate CA.
        elif not isinstance(entry.value, x509.AuthorityKeyIdentifier):
            extensions.append((entry.value, entry.critical))
    # A version 1 root is a CA without the flag. The new certificate has version 3, which needs the flag.
    if certificate.version is x509.Version.v1:
        extensions.append((x509.BasicConstraints(ca=True, path_length=None), True))
    return [*extensions, (x509.NameConstraints(permitted, excluded), True)]


def _self_signed(certificate: Any, key: Any, end: datetime, extensions: list[tuple[Any, bool]]) -> str:
    """Sign the CA again. It keeps its serial number, by which a host certificate can refer to its issuer."""
    begin, _end = _validity(certificate)
    serial_number = certificate.serial_number
    if serial_number <= 0:  # old tools allowed that
        serial_number = x509.random_serial_number()
    builder = x509.CertificateBuilder(
        certificate.subject, certificate.subject, certificate.public_key(), serial_number, begin, end
    )
    for value, critical in extensions:
        builder = builder.add_extension(value, critical)
    return sign(builder, key)


def _is_own(certificate: Any) -> bool:
    """Whether a CA has the form in which the ovn_pki role creates it."""
    key = certificate.public_key()
    if not isinstance(key, ec.EllipticCurvePublicKey) or key.curve.name != "secp384r1":
        return False
    if certificate.issuer != certificate.subject or len(certificate.subject) != 1:
        return False
    return x509.BasicConstraints(ca=True, path_length=0) in [entry.value for entry in certificate.extensions]


def _validity(certificate: Any) -> tuple[datetime, datetime]:
    if hasattr(certificate, "not_valid_before_utc"):  # since cryptography 42
        return certificate.not_valid_before_utc, certificate.not_valid_after_utc
    return (
        certificate.not_valid_before.replace(tzinfo=timezone.utc),
        certificate.not_valid_after.replace(tzinfo=timezone.utc),
    )


def _identifier(owner: Any) -> Any:
    return x509.SubjectKeyIdentifier.from_public_key(owner.public_key())
