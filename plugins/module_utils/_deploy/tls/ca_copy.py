# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe the CA of a host, and transfer it to another host, encrypted for that host's certificate."""

from __future__ import annotations

import hashlib
import json
import os
import ssl
import tempfile
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from ..._base.errors import InvalidValue, TaskError
from ..._base.program.run import Run
from ..._base.untrusted_files import read_text, write_file
from .files import key_id
from .foreign_ca import ForeignCa
from .removed import FILE_NAME, Removed, read_removed

# The suffix marks the next CA during a rotation.
_KEY_OF_CERTIFICATE = {"ca.pem": "ca-key.pem", "ca.pem.new": "ca-key.pem.new"}
CA_FILES = (
    "ca-key.pem.new",
    "ca.pem.new",
    FILE_NAME,
    "ca-without-chassis.pem",
    "ca-without-removed.pem",
    "ca-key.pem",
    "ca.pem",
)


class StoredCa(NamedTuple):
    """The CA directory of a host. A key ID is empty unless the certificate and its key exist.

    :param expires: when the current CA expires, in seconds since the epoch.
    :param digest: equal on hosts with equal files.
    """

    current: str
    next: str
    expires: int
    removed: Removed
    digest: str


def describe_ca(run: Run, directory: str) -> StoredCa:
    """Read a CA directory, which need not exist."""
    files = _read_files(directory)
    current, following = (
        _usable_key_id(run, files.get(certificate, ""), files.get(key, ""))
        for certificate, key in _KEY_OF_CERTIFICATE.items()
    )
    expires = _expiry(run, files["ca.pem"]) if current else 0
    digest = hashlib.sha256(json.dumps(files).encode()).hexdigest()
    return StoredCa(current, following, expires, read_removed(directory), digest)


def export_ca(run: Run, directory: str, recipient: str) -> str:
    """Return the CA's files, which only the owner of the `recipient` certificate can decrypt."""
    with tempfile.NamedTemporaryFile("w", encoding="ascii") as certificate:
        certificate.write(recipient)
        certificate.flush()
        options = ["-encrypt", "-aes256", "-outform", "PEM", "-recip", certificate.name]
        options += _key_options(run, recipient)
        return _cms(run, options, json.dumps(_read_files(directory)))


def import_ca(run: Run, directory: str, encrypted: str, private_key: str, certificate: str) -> None:
    """Make a directory match the result of `export_ca`. The files of a different CA stay, with the suffix `.old`."""
    files = json.loads(
        _cms(run, ["-decrypt", "-inform", "PEM", "-inkey", private_key, "-recip", certificate], encrypted)
    )
    if not _usable_key_id(run, files.get("ca.pem", ""), files.get("ca-key.pem", "")):
        raise InvalidValue("does not contain a CA with its key", option="content")

    os.makedirs(directory, mode=0o700, exist_ok=True)
    existing = _read_files(directory)
    if existing.get("ca-key.pem") != files["ca-key.pem"]:
        for name in {"ca-key.pem", "ca.pem"} & existing.keys():
            _write(Path(directory, f"{name}.old"), existing[name])
    for name in CA_FILES:
        if name in files:
            _write(Path(directory, name), files[name])
        else:
            Path(directory, name).unlink(missing_ok=True)


def adopt_ca(directory: str, foreign: ForeignCa, check_mode: bool) -> None:
    """Make another system's CA the first one of a directory."""
    if "ca.pem" in _read_files(directory):
        raise InvalidValue(f"{directory} already contains a CA")
    if not check_mode:
        os.makedirs(directory, mode=0o700, exist_ok=True)
        _write(Path(directory, "ca-key.pem"), foreign.key)
        _write(Path(directory, "ca.pem"), foreign.certificates)


def _key_options(run: Run, recipient: str) -> list[str]:
    """Replace the defaults of `openssl cms`, SHA-1 and PKCS #1 v1.5 padding, which OpenSSL's FIPS provider refuses."""
    _code, description, _error = run(["openssl", "x509", "-noout", "-text"], data=recipient)
    if "Public Key Algorithm: id-ecPublicKey" in description:
        return ["-keyopt", "ecdh_kdf_md:sha256"]
    if "Public Key Algorithm: rsaEncryption" in description:
        return ["-keyopt", "rsa_padding_mode:oaep", "-keyopt", "rsa_oaep_md:sha256"]
    return []


def _read_files(directory: str) -> Mapping[str, str]:
    files = {}
    for name in CA_FILES:
        with suppress(FileNotFoundError):
            files[name] = read_text(os.path.join(directory, name))
    return files


def _write(path: Path, content: str) -> None:
    previous = os.umask(0o177 if path.name.startswith("ca-key") else 0o133)
    try:
        write_file(str(path), content.encode())
    finally:
        os.umask(previous)


def _usable_key_id(run: Run, certificate: str, key: str) -> str:
    if not certificate or not key:
        return ""
    code, certified, _error = run(["openssl", "x509", "-noout", "-pubkey"], data=certificate)
    _code, public_key, _error = run(["openssl", "pkey", "-pubout", "-passin", "pass:"], data=key)
    return key_id(run, certificate) if code == 0 and certified == public_key else ""


def _expiry(run: Run, certificate: str) -> int:
    _code, line, _error = run(["openssl", "x509", "-noout", "-enddate"], data=certificate)
    return int(ssl.cert_time_to_seconds(line.strip().removeprefix("notAfter=")))


def _cms(run: Run, options: list[str], data: str) -> str:
    code, output, error = run(["openssl", "cms", "-binary", *options], data=data)
    if code != 0:
        raise TaskError(f"openssl cms {options[0]} failed: {error.strip()}")
    return output
