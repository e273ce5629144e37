# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SSL: the TLS files of a database's servers."""

from __future__ import annotations

import re

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Column, Entity, Parent
from .keys import Addition

_PROTOCOL = r"TLSv1(?:\.[123])?"
_PROTOCOLS = re.compile(rf"{_PROTOCOL}(?:\+|-{_PROTOCOL}|(?:[, ]+{_PROTOCOL})*)")
_BY_RELEASE = (
    Addition(r"TLSv1\.3|[+-]", "a range or TLSv1.3", "25.03"),
    Addition(r"TLSv1(?!\.[23])", "TLS before 1.2", until="25.03"),
)


def tls_protocols(text: str) -> str:
    """Return TLS versions: a list, or a range such as `TLSv1.2+` or `TLSv1.2-TLSv1.3`."""
    if not _PROTOCOLS.fullmatch(text):
        raise ValueError(
            f'"{text}" must be a list of TLSv1, TLSv1.1, TLSv1.2 and TLSv1.3, '
            "or a range such as TLSv1.2+ or TLSv1.2-TLSv1.3"
        )
    return text


def _ssl(database: str, parent: str) -> Entity:
    return Entity(
        database=database,
        table="SSL",
        identity=(),
        parents=(Parent("", parent, "ssl"),),
        columns=(
            # The names of the columns are taken: modules use these options for their own connection.
            Column("private_key", option="server_private_key", check=syntax.non_empty, required=True, public=True),
            Column("certificate", option="server_certificate", check=syntax.non_empty, required=True),
            Column("ca_cert", option="server_ca_cert", check=syntax.non_empty, required=True),
            Column("bootstrap_ca_cert", "bool"),
            Column("ssl_protocols", check=tls_protocols, additions=_BY_RELEASE),
            Column("ssl_ciphers"),
            Column("ssl_ciphersuites", since="25.03"),
            EXTERNAL_IDS,
        ),
    )


SSL = _ssl("OVN_Northbound", "NB_Global")
IC_SSL = _ssl("OVN_IC_Northbound", "IC_NB_Global")
