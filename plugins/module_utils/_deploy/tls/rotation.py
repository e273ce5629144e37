# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan which certificates are issued, and how new files replace the old ones.

`FILE.new` is a new file that is not in use yet, `FILE.old` the previous one.
"""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from ..._base.program.run import Run
from ..._base.text import few
from .files import Files, certificates, fingerprint, key_id, signer_key_id
from .verify import rejection

TlsInfo = Mapping[str, Any]  # what the module tls_info returns about the files of a host


def staged(path: str) -> str:
    """The new file beside this one, or this one if there is none."""
    return f"{path}.new" if os.path.exists(f"{path}.new") else path


def after(files: Files) -> Files | None:
    """The files after all new ones have replaced the old ones; None if there is no new one."""
    paths = [files.private_key, files.certificate, files.ca_cert]
    if all(staged(path) == path for path in paths):
        return None
    return Files(staged(files.private_key), staged(files.certificate), staged(files.ca_cert))


def accepts_current(run: Run, files: Files) -> bool:
    """Whether a certificate that is about to be replaced is valid for the new CA file as well.

    The owner can add intermediate certificates.
    """
    if staged(files.certificate) == files.certificate:
        return False
    return not rejection(run, files.certificate, staged(files.ca_cert), "-untrusted", files.ca_cert)


def untrusted(ca_cert: str) -> list[str]:
    """The certificates of new CAs that are not trusted yet, in PEM."""
    trusted = {fingerprint(pem) for pem in certificates(ca_cert)}
    return [pem for pem in certificates(staged(ca_cert)) if fingerprint(pem) not in trusted]


def refreshed(run: Run, trusted: list[str], current: list[str]) -> list[str]:
    """Replace each trusted CA certificate with the current one for the same key. No CA is added or removed."""
    by_key = {key_id(run, pem): pem for pem in current}
    by_key.pop("", None)
    return list(dict.fromkeys(by_key.get(key_id(run, pem), pem) for pem in trusted))


def keep_old(path: str) -> None:
    """Link a file as `FILE.old`, while it stays in use."""
    old = f"{path}.old"
    if os.path.exists(old):
        os.unlink(old)
    os.link(path, old)


def plan(
    found: Mapping[str, TlsInfo],
    hosts: Collection[str],
    age: int = 0,
    signers: Sequence[str] = (),
    replace: bool = False,
    leaked: bool = False,
) -> dict[str, Any]:
    """Plan which files must be issued before the new ones are activated, or report why they must not be. Pure.

    :param found: the results of tls_info, by host.
    :param hosts: the hosts that get new certificates.
    :param age: certificates that were issued fewer days ago stay.
    :param signers: the key ID of the CA, then that of the next CA if there is one. Without it nothing is issued.
    :param replace: whether to replace the CA as well.
    :param leaked: whether no current certificate may be valid afterwards.
    """
    current = {host: info for host, info in found.items() if info["authorities"]}
    rotating = [host for host in hosts if host in current]
    new_files = _new_files(current, rotating)
    later = {**current, **new_files}

    has_next_ca = len(signers) > 1
    # An interrupted replacement of the CA is continued.
    has_new_ca_file = any(map(_has_new_ca_file, current.values()))
    replaces_ca = has_next_ca or has_new_ca_file
    creates_ca = replace and bool(signers) and not replaces_ca and _cas_have_age(current.values(), age)

    problems = _problems(later, new_files)
    if leaked:
        problems += _still_valid(later, has_new_ca_file or bool(signers))

    need_ca_file: list[str] = []
    need_certificate: list[str] = []
    if has_next_ca:
        need_ca_file = _not_trusting(later, rotating, [signers[1]])
        need_certificate = _not_signed_by(later, rotating, signers[1])
    elif signers and not replaces_ca and not creates_ca:
        need_certificate = [host for host in rotating if _is_due(current[host], age)]
    return {
        "replaces": replaces_ca,
        "authority": creates_ca,
        "trust": need_ca_file,
        "certificates": need_certificate,
        "problems": problems,
    }


def _new_files(infos: Mapping[str, TlsInfo], hosts: Iterable[str]) -> dict[str, TlsInfo]:
    """The state after the rotation, of those hosts that have new files."""
    return {host: infos[host]["next"] for host in hosts if infos[host]["next"]}


def _not_trusting(infos: Mapping[str, TlsInfo], hosts: Iterable[str], cas: list[str]) -> list[str]:
    """The hosts whose CA file does not have exactly these CAs."""
    return [host for host in hosts if _trusted(infos[host]) != cas]


def _not_signed_by(infos: Mapping[str, TlsInfo], hosts: Iterable[str], ca: str) -> list[str]:
    """The hosts that have no usable certificate of this CA."""
    return [host for host in hosts if signer_key_id(infos[host]) != ca or infos[host]["problems"]]


def _trusted(info: TlsInfo) -> list[str]:
    return [ca["key_id"] for ca in info["authorities"]]


def _fingerprints(info: TlsInfo) -> list[str]:
    return [ca["fingerprint"] for ca in info["authorities"]]


def _has_new_ca_file(info: TlsInfo) -> bool:
    return bool(info["next"]) and _fingerprints(info["next"]) != _fingerprints(info)


def _cas_have_age(infos: Iterable[TlsInfo], age: int) -> bool:
    """Whether each CA that has signed a current certificate is at least so many days old."""
    for info in infos:
        for ca in info["authorities"]:
            if ca["fingerprint"] == info["authority"] and ca["days_old"] < age:
                return False
    return True


def _is_due(info: TlsInfo, age: int) -> bool:
    """Whether a host needs another certificate of the same CA."""
    if info["next"]:  # an interrupted run can leave a new key without its certificate
        return bool(info["next"]["problems"])
    return bool(info["days_old"] >= age)


def _still_valid(later: Mapping[str, TlsInfo], replaced: bool) -> list[str]:
    """Reasons why current certificates would remain valid."""
    remedy = (
        "OVN's daemons read no revocation lists. Create a new root CA, sign the certificates of all hosts with it, "
        "and add the new files to every host."
    )
    if not replaced:
        return [f"No host has a new CA file, so a compromised certificate would remain valid. {remedy}"]
    accepting = [host for host, info in later.items() if info.get("accepts_current")]
    if not accepting:
        return []
    return [
        f"{few(accepting)}: the new CA file accepts the current certificate, "
        f"so a compromised one would remain valid. {remedy}"
    ]


def _problems(later: Mapping[str, TlsInfo], changing: Iterable[str]) -> list[str]:
    """Problems of the new files, and CAs that some hosts would not trust."""
    problems = []
    for host in changing:
        problems += [f"{host}: {problem}" for problem in later[host]["problems"]]
    hosts_by_ca: dict[str, list[str]] = {}
    for host, info in later.items():
        signer = signer_key_id(info)
        if signer:
            hosts_by_ca.setdefault(signer, []).append(host)
    for authority, owners in hosts_by_ca.items():
        distrusting = [host for host, info in later.items() if info["authorities"] and authority not in _trusted(info)]
        if distrusting:
            ca = next(ca for ca in later[owners[0]]["authorities"] if ca["key_id"] == authority)
            problems.append(
                f"{few(owners)}: the new certificate is signed by the CA '{ca['common_name']}' "
                f"(SHA-256 {ca['fingerprint'][:16]}...), which {few(distrusting)} would not trust. "
                "Add this CA to the new CA file of every host, or sign all certificates with the same CA."
            )
    return problems
