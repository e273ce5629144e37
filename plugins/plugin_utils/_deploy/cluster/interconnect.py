# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the role ovn_interconnect connects programs to the interconnection databases."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

_UUID = re.compile("[0-9a-f]{8}-[0-9a-f-]{27}")


def with_cluster_id(remotes: Sequence[str], reply: str) -> str:
    """Return the remotes of a database for ovn-ic, with the ID of its cluster. A standalone database has none.

    :param reply: the output of ovsdb-client for the column cid of the table Database.
    """
    cluster_ids = [f"cid:{uuid}" for uuid in _UUID.findall(reply)]
    # ovn-ic finds the ID only in a sorted list, and otherwise aborts.
    return ",".join(sorted([*remotes, *cluster_ids], key=str.lower))


def identity_options(identity: Mapping[str, str]) -> list[str]:
    """Return the TLS options of OVN's programs. Without TLS, the identity is empty."""
    if not identity:
        return []
    return [
        f"--private-key={identity['private_key']}",
        f"--certificate={identity['certificate']}",
        f"--ca-cert={identity['ca_cert']}",
    ]
