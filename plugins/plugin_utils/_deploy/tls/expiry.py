# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell the user by which date the certificates must be renewed. Nothing renews them automatically."""

from __future__ import annotations

import ssl
from collections.abc import Iterable, Mapping
from datetime import date, datetime, timezone
from typing import Any

Certificate = Mapping[str, Any]  # a result of the tls_info module


def expiry_lines(certificates: Iterable[Certificate], renew_days: int, renewer: str) -> list[str]:
    """Return the date on which the first certificate or its CA expires, and what to do before then.

    :param renewer: the playbook or role that renews the certificates; empty if the user provides them.
    """
    host_dates = []
    ca_dates = []
    for certificate in certificates:
        if not certificate.get("not_after"):
            continue
        host_dates.append(_date(certificate["not_after"]))
        for ca in certificate["authorities"]:
            if ca["fingerprint"] == certificate["authority"]:
                ca_dates.append(_date(ca["not_after"]))
    if not host_dates:
        return []

    first = min(host_dates + ca_dates)
    consequence = "Otherwise, the databases stop accepting connections."
    if not renewer:
        return [f"The certificates expire on {first}. Replace them before that date. {consequence}"]
    if first in ca_dates:
        remedy = "Replace it with northbound.ovn.rotate_certificates before that date."
        return [f"The CA expires on {first}. {remedy} {consequence}"]
    remedy = f"Run {renewer} again in the {renew_days} days before that date."
    return [f"The certificates expire on {first}. {remedy} {consequence}"]


def certificate_expiry(found: Mapping[str, Certificate], renew_days: int, is_provided: bool) -> dict[str, Any]:
    """Return the note with which the ovn_pki role ends."""
    renewer = "" if is_provided else "the ovn_pki role"
    return {"refusals": [], "notes": expiry_lines(found.values(), renew_days, renewer)}


def _date(openssl_time: str) -> date:
    return datetime.fromtimestamp(ssl.cert_time_to_seconds(openssl_time), timezone.utc).date()
