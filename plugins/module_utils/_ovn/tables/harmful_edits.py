# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The edits of an existing row that OVN mishandles, although it handles a new row with the same values. Pure.

The hashes are those of OVN's branch main.
"""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.schema import Schema
from ..marks import LOAD_BALANCER, WORKLOAD
from .releases import lacks


class HarmfulEdit(NamedTuple):
    """A change of one key in `options`.

    :param since: the first release with the bug; empty for all.
    :param until: the last release with the bug; empty if no release has a fix.
    :param is_harmful: gets the old and the new value. A missing key has an empty string.
    :param effect: what the edit would cause, for messages.
    :param marks: the row needs one of these keys in `external_ids`; empty for all rows.
    """

    table: str
    key: str
    since: str
    until: str
    is_harmful: Callable[[str, str], bool]
    effect: str
    marks: tuple[str, ...] = ()


def _is_one_ipv4_address(value: str) -> bool:
    return bool(re.fullmatch("[0-9.]+", value))


def _is_no_longer_one_ipv4_address(old: str, new: str) -> bool:
    return _is_one_ipv4_address(old) and not _is_one_ipv4_address(new)


def _is_added(old: str, new: str) -> bool:
    return bool(new) and not old


HARMFUL_EDITS = (
    # The flows that a backend has learned for its earlier hairpin source, the router's address, stay as long as the
    # row. They would catch its replies to the workloads that connect to its new floating IP.
    HarmfulEdit("Load_Balancer", "hairpin_snat_ip", "", "", _is_added, "keep stale flows", (WORKLOAD, LOAD_BALANCER)),
    # ovn-northd keeps the value only if it is one IPv4 address. It frees the old value without clearing the pointer,
    # and frees it again at the next change of the row (abbc272ac).
    HarmfulEdit("Load_Balancer", "hairpin_snat_ip", "25.09", "", _is_no_longer_one_ipv4_address, "crash ovn-northd"),
    # ovn-northd keeps the flows for the old value, before 24.03.6 (b5c13587f) and 24.03.5 (a5d6329ff).
    HarmfulEdit("Load_Balancer", "neighbor_responder", "23.09", "24.09", operator.ne, "have no effect"),
    HarmfulEdit("Load_Balancer", "add_route", "23.09", "24.09", operator.ne, "have no effect"),
)


def harmful_edit(
    schema: Schema, table: str, before: Mapping[str, Any], after: Mapping[str, Any]
) -> Optional[HarmfulEdit]:
    """Return the reason why a row must be replaced instead of changed, if there is one.

    :param before: the columns of the row.
    :param after: the columns that change, with their new values.
    """
    if schema.name != "OVN_Northbound" or "options" not in after:
        return None
    for edit in HARMFUL_EDITS:
        if edit.table != table or lacks(schema.name, edit.since, edit.until, schema.version):
            continue
        if edit.marks and before.get("external_ids", {}).keys().isdisjoint(edit.marks):
            continue
        if edit.is_harmful(before["options"].get(edit.key, ""), after["options"].get(edit.key, "")):
            return edit
    return None
