# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CA file of the interconnection. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.files import PEM
from cryptography import x509


def interconnect_trust(own: str, listed: Sequence[str]) -> str:
    """Return this site's CA certificates, followed by those of the other sites.

    The list can include an earlier certificate of this site's CA, which would still accept removed hosts.
    """
    trusted = PEM.findall(own)
    own_keys = [_key_id(pem) for pem in trusted]
    for pem in PEM.findall("\n".join(listed)):
        if pem not in trusted and _key_id(pem) not in own_keys:
            trusted.append(pem)
    return "\n".join([*trusted, ""])


def _key_id(pem: str) -> Any:
    return x509.SubjectKeyIdentifier.from_public_key(x509.load_pem_x509_certificate(pem.encode()).public_key())
