# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan which certificates are issued, and how new files replace the old ones.

`FILE.new` is a new file that is not in use yet, `FILE.old` the previous one.
"""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from ..._base.errors import few
from ..._base.program.run import Run
from .files import PEM, Files, certificates, fingerprint


def staged(path: str) -> str:
    """The new file beside this one, or this one if there is none."""
    return f"{path}.new" if os.path.exists(f"{path}.new") else path


def after(files: Files) -> Files | None:
    """The files after all new ones have replaced the old ones; None if there is no new one."""
    later = Files(staged(files.private_key), staged(files.certificate), staged(files.ca_cert))
    return (
        later
        if (later.private_key, later.certificate, later.ca_cert)
        != (files.private_key, files.certificate, files.ca_cert)
        else None
    )


def accepts_current(run: Run, files: Files) -> bool:
    """Whether a certificate that is about to be replaced is valid for the new CA file as well.

    The owner can add intermediate certificates.
    """
    if staged(files.certificate) == files.certificate:
        return False
    return (
        run(["openssl", "verify", "-CAfile", staged(files.ca_cert), "-untrusted", files.ca_cert, files.certificate])[0]
        == 0
    )


def untrusted(ca_cert: str) -> list[str]:
    """The certificates of new CAs that are not trusted yet, in PEM."""
    trusted = {fingerprint(pem) for pem in certificates(ca_cert)}
    return [pem for pem in certificates(staged(ca_cert)) if fingerprint(pem) not in trusted]


def keep_old(path: str) -> None:
    """Link a file as `FILE.old`, while it stays in use."""
    old = f"{path}.old"
    if os.path.exists(old):
        os.unlink(old)
    os.link(path, old)


def plan(
    found: Mapping[str, Mapping[str, Any]],
    hosts: Collection[str],
    age: int = 0,
    authorities: str = "",
    replace: bool = False,
    leaked: bool = False,
) -> dict[str, Any]:
    """Plan which files must be issued before the new ones are activated, or report why they must not be. Pure.

    :param found: the results of tls_info, by host.
    :param hosts: the hosts that get new certificates.
    :param age: certificates that were issued fewer days ago stay.
    :param authorities: the certificate of the CA, then that of the next CA if there is one. Without it nothing is
        issued.
    :param replace: whether to replace the CA as well.
    :param leaked: whether no current certificate may be valid afterwards.
    """
    signers = [fingerprint(pem) for pem in PEM.findall(authorities)]
    certified = {host: one for host, one in found.items() if one["authorities"]}
    later = {host: one["next"] if one["next"] and host in hosts else one for host, one in certified.items()}
    waits = any(one["next"] and _trusted(one["next"]) != _trusted(one) for one in certified.values())
    ages = [
        known["days_old"]
        for one in certified.values()
        for known in one["authorities"]
        if known["fingerprint"] == one["authority"]
    ]
    made: dict[str, Any] = {
        "replaces": len(signers) > 1 or waits,  # also continues an interrupted replacement
        "authority": replace and len(signers) == 1 and not waits and min(ages, default=age) >= age,
        "trust": [],
        "certificates": [],
        "problems": _problems(later, [host for host in hosts if host in certified and certified[host]["next"]]),
    }
    if leaked:
        made["problems"] += _still_valid(later, waits or bool(signers))
    if len(signers) > 1:
        made["trust"] = [host for host in hosts if host in later and _trusted(later[host]) != signers[1:]]
        made["certificates"] = [
            host
            for host in hosts
            if host in later and (later[host]["authority"] != signers[1] or later[host]["problems"])
        ]
    elif signers and not waits and not made["authority"]:
        # An interrupted run can leave a new key without its certificate.
        aged = [
            host
            for host, one in certified.items()
            if (one["next"]["problems"] if one["next"] else one["days_old"] >= age)
        ]
        made["certificates"] = [host for host in hosts if host in aged]
    return made


def _trusted(one: Mapping[str, Any]) -> list[str]:
    return [known["fingerprint"] for known in one["authorities"]]


def _still_valid(later: Mapping[str, Mapping[str, Any]], replaced: bool) -> list[str]:
    """Reasons why current certificates would remain valid."""
    remedy = (
        "OVN's daemons read no revocation lists. Create a new root CA, sign the certificates of all hosts with it, "
        "and add the new files to every host."
    )
    if not replaced:
        return [f"No host has a new CA file, so a compromised certificate would remain valid. {remedy}"]
    accepting = [host for host, one in later.items() if one.get("accepts_current")]
    return (
        [
            (
                f"{few(accepting)}: the new CA file accepts the current certificate, "
                f"so a compromised one would remain valid. {remedy}"
            )
        ]
        if accepting
        else []
    )


def _problems(later: Mapping[str, Mapping[str, Any]], changing: Iterable[str]) -> list[str]:
    """Problems of the new files, and CAs that some hosts would not trust."""
    problems = [f"{host}: {problem}" for host in changing for problem in later[host]["problems"]]
    signed: dict[str, list[str]] = {}
    for host, one in later.items():
        if one["authority"]:
            signed.setdefault(one["authority"], []).append(host)
    for authority, owners in signed.items():
        others = [host for host, one in later.items() if one["authorities"] and authority not in _trusted(one)]
        if others:
            name = next(
                known["common_name"] for known in later[owners[0]]["authorities"] if known["fingerprint"] == authority
            )
            problems.append(
                f"{few(owners)}: the new certificate is signed by the CA '{name}' (SHA-256 {authority[:16]}...), which"
                f" {few(others)} would not trust. Add this CA to the new CA file of every host, "
                "or sign all certificates with the same CA."
            )
    return problems
