# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the certificates for TLS and IPsec, and the CA that renews them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Command, playbook

from .host_results import CertificateState
from .hosts import report_failures
from .report import About, HealthReport
from .site import CheckedSite


class _Remedy(NamedTuple):
    text: str
    commands: Sequence[Command]


class _Purpose(NamedTuple):
    """The wording for one of a host's certificates.

    :param effect: that of a wrong certificate.
    :param if_provided: how to replace a certificate that the collection has not issued.
    """

    title: str
    effect: str
    if_provided: _Remedy


_REPLACE = _Remedy("A deployment replaces the certificate.", [playbook("deploy")])
_RENEW = _Remedy("A deployment renews it in the last third of its life.", [playbook("deploy")])
_EXTEND_CA = _Remedy(
    "If you have imported the CA, replace it with northbound.ovn.rotate_certificates "
    "-e ovn_rotate_certificates_authority=true. Otherwise, a deployment extends it.",
    [playbook("deploy")],
)
_PROVIDE_CA = _Remedy(
    "Put a new CA certificate on every host as ca.pem.new, with new certificates, and activate them.",
    [playbook("rotate_certificates")],
)
_TLS = _Purpose(
    "certificate",
    "New TLS connections of this host can fail.",
    _Remedy(
        "Put new files from your CA beside the current ones, with the suffix .new, and activate them.",
        [playbook("rotate_certificates")],
    ),
)
_IPSEC = _Purpose(
    "IPsec certificate",
    "The encrypted tunnels of this host can fail.",
    _Remedy("Put new files from your CA into /etc/ipsec.d, and activate them.", [playbook("deploy")]),
)


def check_certificates(report: HealthReport, site: CheckedSite) -> None:
    """Report wrong certificates, and certificates and CAs that expire soon."""
    report_failures(report, site.certificates.failed)
    for host, failure in site.ipsec_certificates.failed.items():
        report.unknown.append(f"the IPsec certificate of {host} was not checked: {failure.message}")

    valid = []
    for purpose, certificates in ((_TLS, site.certificates), (_IPSEC, site.ipsec_certificates)):
        for host, certificate in certificates.ok.items():
            if certificate.problems:
                _report_wrong_certificate(report, site, host, certificate, purpose)
            elif certificate.days_left is not None:
                _check_expiry(report, site, host, certificate.days_left, purpose)
                valid.append((certificate.days_left, host))
            _check_ca_expiry(report, site, host, certificate)
    if valid:
        days_left, first = min(valid)
        report.state.append(f"the next certificate expires in {days_left} days, on {first}")


def _report_wrong_certificate(
    report: HealthReport, site: CheckedSite, host: str, certificate: CertificateState, purpose: _Purpose
) -> None:
    if host in site.reinstalled_hosts:
        return
    text = f"{'; '.join(certificate.problems)}. {purpose.effect}"
    remedy = _REPLACE if site.inventory.has_own_ca(host) else purpose.if_provided
    report.problem(
        "certificate_invalid", About.CERTIFICATES, text, host, remedy=remedy.text, cause=True, commands=remedy.commands
    )


def _expiry(days_left: int) -> str:
    return f"expires in {days_left} days" if days_left >= 0 else "has expired"


def _check_expiry(report: HealthReport, site: CheckedSite, host: str, days_left: int, purpose: _Purpose) -> None:
    severity = site.thresholds.certificate_days.severity(days_left)
    if not severity:
        return
    text = f"the {purpose.title} {_expiry(days_left)}."
    remedy = _RENEW if site.inventory.has_own_ca(host) else purpose.if_provided
    report.add(
        severity, "certificate_expires", About.CERTIFICATES, text, host, remedy=remedy.text, commands=remedy.commands
    )


def _check_ca_expiry(report: HealthReport, site: CheckedSite, host: str, certificate: CertificateState) -> None:
    remedy = _EXTEND_CA if site.inventory.has_own_ca(host) else _PROVIDE_CA
    for signer in certificate.signers:
        severity = site.thresholds.authority_days.severity(signer.days_left)
        if severity:
            text = f"The CA '{signer.common_name}' {_expiry(signer.days_left)}, and with it all certificates."
            report.add(severity, "ca_expires", About.CERTIFICATES, text, remedy=remedy.text, commands=remedy.commands)


def check_ca_exists(report: HealthReport, site: CheckedSite) -> None:
    """Report that no host can issue certificates. A host that was not read may have the CA."""
    if site.ca_holders or not site.stored_cas.ok or site.excluded_hosts or site.stored_cas.failed:
        return
    if not any(certificate.authority for certificate in site.certificates.ok.values()):
        return
    if site.unreachable_hosts.intersection(site.inventory.central):
        report.unknown.append("no responding host has the CA, so certificates cannot be issued or renewed for now")
        return
    text = "No central host has the CA, so certificates cannot be issued or renewed."
    remedy = (
        "Restore your copy of /etc/ovn/pki on the first central host, and run deploy. Without a copy, rename what "
        "is left of /etc/ovn/pki on the central hosts, rename /etc/ovn/tls/cert.pem on all hosts, and run deploy at "
        "once: it creates a new CA, and clients outside the inventory need new certificates. "
        "If another CA issues the certificates, set ovn_pki_mode: provided."
    )
    report.problem("ca_missing", About.CERTIFICATES, text, remedy=remedy)
