# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report whether a run has set the tunnel encryption of the site."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few


def encryption_report(
    results: Sequence[Mapping[str, Any]], unprepared: Sequence[str], is_unknown_site: bool
) -> dict[str, Any]:
    """Refuse if no central host could write the setting, and warn if the run could not try.

    :param results: a loop of the nb_global module over the central hosts.
    :param unprepared: the chassis that this run does not prepare for IPsec.
    :param is_unknown_site: whether the inventory lacks the central hosts or the chassis.
    """
    warnings = []
    if is_unknown_site:
        warnings.append(
            Diagnostic(
                "encryption_not_enabled",
                "",
                "ovn_ipsec is true, but this run did not turn encryption on, because the inventory lacks the "
                "ovn_central or ovn_chassis group.",
                "Add both groups, or prepare all chassis and set ipsec with the nb_global module.",
            )
        )
    elif unprepared:
        warnings.append(
            Diagnostic(
                "encryption_not_enabled",
                "",
                "ovn_ipsec is true, but this run did not turn encryption on, because it did not prepare "
                f"{few(unprepared)}.",
                "If the tunnels are not encrypted yet, run it again for all chassis.",
            )
        )
    failures = [result for result in results if result.get("failed") or result.get("unreachable")]
    refusals = []
    if len(failures) == len(results):
        refusals = [f"{result['item']}: {result.get('msg', '')}" for result in failures]
    return {"refusals": refusals, "warnings": warnings, "unprepared": list(unprepared)}
