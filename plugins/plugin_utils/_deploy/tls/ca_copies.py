# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the copy of the CA that signs certificates. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.removed import merge_removed


def ca_copies(results: Sequence[Mapping[str, Any]], configured: str, departing: Sequence[str] = ()) -> dict[str, Any]:
    """Return the `source` host, the `recipients` of copies, those that are `outdated`, and the `removed` hosts.

    A host that was down during a rotation has an old CA, so the CA that most hosts trust wins.

    :param results: a loop of the `internal_tls_ca_copy` module over hosts, the preferred one first.
    :param configured: the source if no reachable host has a CA.
    :param departing: hosts that get no copy, and are the source only if no other host has an equally current CA.
    """
    by_host = {result["item"]: result for result in results if "ca" in result}
    votes: Counter[str] = Counter()
    for result in by_host.values():
        votes.update(set(result["trusted"]))
    holders = {host: result["ca"] for host, result in by_host.items() if result["ca"]["current"]}
    staged = {ca["next"] for ca in holders.values()}
    removed = merge_removed(ca["removed"] for ca in holders.values())

    def rank(host: str) -> tuple[int, ...]:
        ca = holders[host]
        has_finished_rotation = ca["current"] in staged
        removals = sum(ca["removed"].values())
        stays = host not in departing
        return votes[ca["current"]], has_finished_rotation, bool(ca["next"]), ca["expires"], removals, stays

    source = max(holders, key=rank, default=None)
    if source is None or (source != configured and votes[holders[source]["current"]] < max(votes.values(), default=0)):
        return {"source": configured, "recipients": {}, "outdated": [], "removed": removed}
    recipients = {}  # the certificate for which each copy is encrypted
    for host, result in by_host.items():
        if host != source and host not in departing and result["certificate"]:
            recipients[host] = result["certificate"]
    outdated = [host for host in recipients if by_host[host]["ca"] != holders[source]]
    return {"source": source, "recipients": recipients, "outdated": outdated, "removed": removed}
