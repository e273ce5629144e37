# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check a private key, its certificate and the CA certificates."""

from __future__ import annotations

import base64
import grp
import hashlib
import ipaddress
import os
import pwd
import re
import ssl
import stat
import tempfile
import time
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Optional

from ..._base.program.run import Run
from ..._base.untrusted_files import read_text
from .names import CHASSIS
from .verify import rejection

DAY = 86400  # seconds
PEM = re.compile("-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", re.DOTALL)


@dataclass
class Files:
    """The three TLS files of a daemon, and their contents.

    :param authorities: the CAs in `ca_cert`.
    :param authority: the fingerprint of the CA that signed the certificate.
    """

    private_key: str
    certificate: str
    ca_cert: str
    problems: list[str] = field(default_factory=list)
    common_name: Optional[str] = None
    subject_alt_names: list[str] = field(default_factory=list)
    not_after: Optional[str] = None
    days_old: Optional[int] = None
    days_left: Optional[int] = None
    authorities: list[dict[str, Any]] = field(default_factory=list)
    authority: Optional[str] = None

    def by_label(self) -> dict[str, str]:
        """The paths, by their names in messages."""
        return {"private key": self.private_key, "certificate": self.certificate, "CA certificate": self.ca_cert}

    def facts(self) -> dict[str, Any]:
        """The contents of the files, and their problems."""
        return {
            name: value for name, value in vars(self).items() if name not in ("private_key", "certificate", "ca_cert")
        }


def certificates(path: str) -> list[str]:
    """The certificates in a file, in PEM."""
    return PEM.findall(read_text(path))


def write_certificates(module: Any, path: str, pems: Iterable[str]) -> None:
    """Replace a file with certificates at once. An existing file keeps its owner and mode."""
    with tempfile.TemporaryDirectory() as directory:  # module.tmpdir warns on a host that has never had one
        new = f"{directory}/certificates.pem"
        with open(new, "w", encoding="ascii") as stream:
            stream.write("\n".join([*pems, ""]))
        os.chmod(new, 0o644)
        module.atomic_move(new, path)


def fingerprint(pem: str) -> str:
    """The SHA-256 fingerprint of a certificate.

    A malformed one has the fingerprint of its text, so that openssl can report it.
    """
    try:
        return hashlib.sha256(ssl.PEM_cert_to_DER_cert(pem)).hexdigest()
    except ValueError:
        return hashlib.sha256(pem.encode()).hexdigest()


def key_id(run: Run, pem: str) -> str:
    """The hash of a certificate's public key, or an empty string for a malformed certificate.

    It identifies a CA, whose fingerprint changes when it is extended or excludes a host.
    """
    return _hash_of_public_key(run(["openssl", "x509", "-noout", "-pubkey"], data=pem)[1])


def _hash_of_public_key(openssl_output: str) -> str:
    key = re.search("-----BEGIN PUBLIC KEY-----(.*?)-----END PUBLIC KEY-----", openssl_output, re.DOTALL)
    if not key:
        return ""
    return hashlib.sha256(base64.b64decode(key[1])).hexdigest()


def signer_key_id(facts: Mapping[str, Any]) -> str | None:
    """The key ID of the CA that signed a certificate, from the result of `Files.facts`."""
    for ca in facts["authorities"]:
        if ca["fingerprint"] == facts["authority"]:
            return str(ca["key_id"])
    return None


def examine(run: Run, files: Files, options: Mapping[str, Any]) -> None:
    """Check the files, and what a host needs of them.

    :param options: those of the module tls_info.
    """
    inspect(run, files, options.get("authority"), options["valid_days"], options["usages"], options.get("lifetime"))
    check_identity(files, options.get("common_name"), options["subject_alt_names"], options.get("northbound"))
    if options.get("group"):
        check_access(files, options["group"])
    if options.get("writers"):
        check_writers(files, options["writers"])


def inspect(
    run: Run,
    files: Files,
    authority: str | None = None,
    valid_days: int = 0,
    usages: Iterable[str] = ("client",),
    lifetime: int | None = None,
) -> None:
    """Check that the files belong together and are valid now.

    :param authority: certificates that must be in `ca_cert`, in PEM.
    :param valid_days: the number of days for which they must stay valid.
    :param usages: `client` and `server`, for which the certificate must be valid.
    :param lifetime: the number of days for which the certificate must have been issued.
    """
    _check_files(files)
    if not all(map(os.path.isfile, files.by_label().values())):
        return
    leaf = read_certificate(run, files, "certificate", files.certificate, "".join(certificates(files.certificate)[:1]))
    signers = [
        read_certificate(run, files, "CA certificate", files.ca_cert, pem) for pem in certificates(files.ca_cert)
    ]
    if not leaf or not all(signers):
        return
    for name in ("common_name", "subject_alt_names", "not_after", "days_old", "days_left"):
        setattr(files, name, leaf[name])
    files.authorities = [
        {name: signer[name] for name in ("common_name", "fingerprint", "key_id", "not_after", "days_old", "days_left")}
        for signer in signers
    ]
    signer = next((signer for signer in signers if _signed(run, signer, files.certificate)), None)
    files.authority = signer["fingerprint"] if signer else None
    _check_chain(run, files, usages)
    _check_dates(files, leaf, signer, valid_days)
    if lifetime:
        _check_lifetime(files, leaf, lifetime)
    _check_key(run, files)
    if authority is not None:
        _check_authority(files, set(PEM.findall(authority)))


def _check_authority(files: Files, wanted: set[str]) -> None:
    trusted = set(certificates(files.ca_cert))
    new = Path(f"{files.ca_cert}.new")
    if not wanted <= trusted:
        files.problems.append(f"CA certificate {files.ca_cert} lacks the current certificate of the CA.")
    # the host missed the last step of a replacement
    elif wanted != trusted and new.exists() and set(certificates(str(new))) == wanted:
        files.problems.append(f"CA certificate {files.ca_cert} still contains a CA that has been replaced.")


def check_identity(
    files: Files, common_name: str | None, subject_alt_names: list[str], northbound: bool | None = None
) -> None:
    """Check the names in the certificate.

    :param northbound: whether it must open the Northbound.
    """
    if files.common_name is None:
        return
    if common_name and files.common_name != common_name:
        files.problems.append(
            f"certificate {files.certificate} has the common name '{files.common_name}', "
            f"but this host's ovn_system_id is '{common_name}'. "
            "They must be equal for OVN's role-based access control."
        )
    lacking = {_canonical(name) for name in subject_alt_names} - set(files.subject_alt_names)
    if lacking:
        files.problems.append(
            f"certificate {files.certificate} lacks the subject alternative names {', '.join(sorted(lacking))}."
        )
    opens = f"DNS:{CHASSIS}" not in files.subject_alt_names
    if northbound is not None and opens != northbound:
        files.problems.append(
            f"certificate {files.certificate} {'opens' if opens else 'does not open'} the Northbound."
        )


def exposed(status: os.stat_result) -> int:
    """The permissions that a private key should not have.

    The owner may give read access to the group of the daemons.
    """
    return status.st_mode & (0o077 if status.st_gid == os.getegid() else 0o037)


def check_access(files: Files, group: str) -> None:
    """Check that a group, or the user with its name, can read the private key."""
    path = Path(files.private_key)
    if not path.is_file():
        return
    remedies = [f"chmod o+x {parent}" for parent in path.parents if not _permits(parent, group, 0o1)]
    if not _permits(path, group, 0o4):
        remedies += [f"groupadd -rf {group}", f"chgrp {group} {path}", f"chmod 0640 {path}"]
    if remedies:
        files.problems.append(
            f"private key {path} cannot be read by OVN's daemons, which run in the group '{group}'. "
            f"Run {' && '.join(remedies)}."
        )


def _permits(path: Path, group: str, permission: int) -> bool:
    """Whether others have a permission, or the group or the owner if they have this name."""
    mode = path.stat().st_mode
    allowed = mode
    for read_name, shift in ((path.group, 3), (path.owner, 6)):
        with suppress(KeyError):  # an id without a name
            if read_name() == group:
                allowed |= mode >> shift
    return bool(allowed & permission)


def check_writers(files: Files, writers: Iterable[str]) -> None:
    """Check that only root, the current user, and the users and groups with these names can write the files."""
    users = {0, os.geteuid()}
    groups = {0, os.getegid()}
    for name in writers:
        with suppress(KeyError):
            users.add(pwd.getpwnam(name).pw_uid)
        with suppress(KeyError):
            groups.add(grp.getgrnam(name).gr_gid)
    for label, path in files.by_label().items():
        if not os.path.isfile(path):
            continue
        status = os.stat(path)
        forbidden = stat.S_IWOTH
        if status.st_gid not in groups:
            forbidden |= stat.S_IWGRP
        if status.st_uid not in users:
            files.problems.append(f"{label} {path} belongs to user {status.st_uid}, who can write it. Replace it.")
        elif status.st_mode & forbidden:
            files.problems.append(
                f"{label} {path} has mode {stat.S_IMODE(status.st_mode):04o}: others can write it. Replace it."
            )


def _check_files(files: Files) -> None:
    for label, path in files.by_label().items():
        if not os.path.isfile(path):
            files.problems.append(f"{label} {path} does not exist.")
    if os.path.isfile(files.private_key):
        status = os.stat(files.private_key)
        if exposed(status):
            files.problems.append(
                f"private key {files.private_key} has mode {stat.S_IMODE(status.st_mode):04o}: others can read it. "
                "Set 0600."
            )


def read_certificate(run: Run, files: Files, label: str, path: str, pem: str) -> dict[str, Any]:
    """The contents of one certificate, or a problem of the files if it is malformed."""
    fields = ["-subject", "-nameopt", "multiline", "-dates", "-ext", "subjectAltName", "-pubkey"]
    code, text, error = run(["openssl", "x509", "-noout", *fields], data=pem)
    if code != 0:
        files.problems.append(f"{label} {path} cannot be read as PEM: {_last(error)}.")
        return {}
    name = re.search(r"^ +commonName += (.*)$", text, re.MULTILINE)
    listed = re.search(r"Subject Alternative Name:[^\n]*\n +(.*)$", text, re.MULTILINE)
    begin, end = (found[1].strip() for found in re.finditer(r"^not(?:Before|After)=(.*)$", text, re.MULTILINE))
    now = time.time()
    return {
        "pem": pem,
        "fingerprint": fingerprint(pem),
        "key_id": _hash_of_public_key(text),
        "common_name": name[1].strip() if name else "",
        "subject_alt_names": sorted(_canonical(entry) for entry in listed[1].split(", ")) if listed else [],
        "not_after": end,
        "lifetime": round((ssl.cert_time_to_seconds(end) - ssl.cert_time_to_seconds(begin)) / DAY),
        "days_old": int((now - ssl.cert_time_to_seconds(begin)) // DAY),
        "days_left": int((ssl.cert_time_to_seconds(end) - now) // DAY),
    }


def _canonical(name: str) -> str:
    kind, dummy, value = name.partition(":")
    if kind in ("IP", "IP Address"):
        return f"IP:{ipaddress.ip_address(value.strip())}"
    return f"{kind}:{value.strip()}"


def _signed(run: Run, signer: dict[str, Any], certificate: str) -> bool:
    """Whether a CA signed a certificate directly, also if it is an intermediate CA."""
    with tempfile.NamedTemporaryFile("w", encoding="ascii") as trusted:
        trusted.write(signer["pem"])
        trusted.flush()
        return not rejection(run, certificate, trusted.name, "-no_check_time", "-partial_chain")


def _check_chain(run: Run, files: Files, usages: Iterable[str]) -> None:
    for purpose in [f"ssl{usage}" for usage in usages]:
        reason = rejection(run, files.certificate, files.ca_cert, "-no_check_time", "-purpose", purpose)
        if not reason:
            continue
        if "excluded subtree" in reason:
            remedy = "The CA excludes this certificate, for example because its host was removed. Issue a new one."
        elif "too weak" in reason:
            remedy = "OVN's daemons need RSA keys of at least 2048 bits, and signatures with SHA-256 or stronger."
        else:
            remedy = (
                "Put the CA that signed it, and all CAs above that one, into this file on every host. "
                "OVN's daemons send no intermediate certificates."
            )
        files.problems.append(
            f"certificate {files.certificate} is not trusted by the CA certificate {files.ca_cert} as {purpose}:"
            f" {reason}. {remedy}"
        )
        return


def _check_dates(files: Files, leaf: dict[str, Any], signer: dict[str, Any] | None, valid_days: int) -> None:
    for label, path, contents in (("certificate", files.certificate, leaf), ("CA certificate", files.ca_cert, signer)):
        if not contents:
            continue
        if contents["days_left"] < 0:
            files.problems.append(f"{label} {path} has expired. Renew it.")
        elif contents["days_left"] < valid_days:
            files.problems.append(f"{label} {path} expires within {valid_days} days. Renew it.")


def _check_lifetime(files: Files, leaf: dict[str, Any], lifetime: int) -> None:
    if leaf["lifetime"] != lifetime:
        files.problems.append(
            f"certificate {files.certificate} was issued for {leaf['lifetime']} days instead of {lifetime}."
        )
    elif 0 <= leaf["days_left"] < lifetime // 3:
        files.problems.append(f"certificate {files.certificate} is in the last third of its lifetime.")


def _check_key(run: Run, files: Files) -> None:
    # With an empty pass phrase, openssl does not wait for input.
    code, key, error = run(["openssl", "pkey", "-in", files.private_key, "-passin", "pass:", "-pubout"])
    if code != 0:
        files.problems.append(f"private key {files.private_key} cannot be read without a passphrase: {_last(error)}.")
        return
    certified = run(["openssl", "x509", "-in", files.certificate, "-noout", "-pubkey"])[1]
    if key.strip() != certified.strip():
        files.problems.append(
            f"private key {files.private_key} does not belong to the certificate {files.certificate}."
        )


def _last(text: str) -> str:
    lines = [line for line in text.strip().splitlines() if line.strip()]
    return lines[-1].strip() if lines else "no reason given"
