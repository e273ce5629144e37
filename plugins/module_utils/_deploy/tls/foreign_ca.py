# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check another system's CA before it is imported. A directory that holds a CA accepts no second import."""

from __future__ import annotations

import tempfile
from typing import NamedTuple

from ..._base.errors import InvalidValue
from ..._base.program.run import Run
from ..._base.untrusted_files import read_text
from .files import PEM, Files, read_certificate
from .verify import rejection


class ForeignCa(NamedTuple):
    """A CA in PEM format, without anything else that its files contain.

    :param certificates: the CA's own certificate, followed by those of the CAs above it.
    """

    certificates: str
    key: str


def read_foreign_ca(run: Run, path: str, key_text: str, valid_days: int) -> ForeignCa:
    """Return the CA whose certificate is the first in a file, or fail if it cannot issue host certificates."""
    try:
        certificates = PEM.findall(read_text(path))
    except OSError as e:
        raise InvalidValue(f"{path} cannot be read: {e.strerror}") from e
    if not certificates:
        raise InvalidValue(f"{path} contains no certificate in PEM format", remedy="use the CA's certificate file")
    foreign = ForeignCa("\n".join([*certificates, ""]), _only_the_key(run, key_text))
    for certificate in certificates:
        _check_readable(run, path, certificate)
    _check_ca_flag(run, path, certificates[0])
    _check_key(run, path, foreign)
    _check_dates(run, path, certificates[0], valid_days)
    _check_chain(run, path, foreign)
    return foreign


def _only_the_key(run: Run, text: str) -> str:
    code, key, _error = run(["openssl", "pkey", "-passin", "pass:"], data=text)
    if code != 0:
        raise InvalidValue(
            "the CA key cannot be read",
            remedy="use the key in PEM format, with its line breaks and without a passphrase",
        )
    return key


def _check_readable(run: Run, path: str, certificate: str) -> None:
    code, _output, _error = run(["openssl", "x509", "-noout"], data=certificate)
    if code != 0:
        raise InvalidValue(f"{path} contains a malformed certificate", remedy="use an intact copy of the file")


def _check_ca_flag(run: Run, path: str, certificate: str) -> None:
    """Use OpenSSL's verdict, as the daemons do. It also accepts version 1 roots, which have no extensions."""
    _code, purposes, _error = run(["openssl", "x509", "-noout", "-purpose"], data=certificate)
    if "SSL client CA : Yes" not in purposes or "SSL server CA : Yes" not in purposes:
        raise InvalidValue(
            f"{path} is not a CA certificate for TLS clients and servers",
            remedy="use the certificate of the CA that signed the hosts' certificates",
        )


def _check_key(run: Run, path: str, foreign: ForeignCa) -> None:
    _code, certified, _error = run(["openssl", "x509", "-noout", "-pubkey"], data=foreign.certificates)
    _code, public_key, _error = run(["openssl", "pkey", "-pubout"], data=foreign.key)
    if certified != public_key:
        raise InvalidValue(f"the key does not belong to the CA certificate {path}", remedy="use this CA's private key")


def _check_dates(run: Run, path: str, certificate: str, valid_days: int) -> None:
    contents = read_certificate(run, Files("", "", path), "CA certificate", path, certificate)
    renew = "renew the CA certificate with the same key, or create a new CA instead"
    if contents["days_old"] < 0:
        raise InvalidValue(f"the CA certificate {path} is not valid yet", remedy="check the host's clock")
    if contents["days_left"] < 0:
        raise InvalidValue(f"the CA certificate {path} expired on {contents['not_after']}", remedy=renew)
    if contents["days_left"] < valid_days:
        raise InvalidValue(
            f"the CA certificate {path} expires within {valid_days} days, on {contents['not_after']}", remedy=renew
        )


def _check_chain(run: Run, path: str, foreign: ForeignCa) -> None:
    with tempfile.NamedTemporaryFile("w", encoding="ascii") as trusted:
        trusted.write(foreign.certificates)
        trusted.flush()
        reason = rejection(run, trusted.name, trusted.name)
    if not reason:
        return
    remedy = "append the valid certificates of all CAs above it to the file"
    if "too weak" in reason:
        remedy = "OVN's daemons cannot use this CA, so create a new one instead"
    raise InvalidValue(f"the CA certificate {path} cannot be verified: {reason}", remedy=remedy)
