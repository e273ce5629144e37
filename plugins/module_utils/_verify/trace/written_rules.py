# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name an ACL by the rule from which the module `network` has made it."""

from __future__ import annotations

import json
from typing import Any, Optional

from ..._ovn.rule_marks import mark_of, rule_in
from ..._ovn.tables.columns import OWNER_KEY

_FIRST_KEYS = ("direction", "action", "protocol", "ports", "from", "to", "except")


def written_rule(acl: dict[str, Any]) -> Optional[str]:
    """Return the rule of an ACL as its user has written it, with its group; `None` if the ACL does not have it."""
    rule = rule_in(mark_of(acl))
    if rule is None:
        return None
    network = acl["external_ids"].get(OWNER_KEY)
    group = f"{network}/{rule.group}" if network else rule.group
    ordered = {key: rule.keys[key] for key in _FIRST_KEYS if key in rule.keys}
    return f"rule {_flow_style({**ordered, **rule.keys})} of group {group}"


def _flow_style(value: Any) -> str:
    """Return a value as YAML in one line, without quotes."""
    if isinstance(value, dict):
        entries = [f"{key}: {_flow_style(entry)}" for key, entry in value.items()]
        return f"{{{', '.join(entries)}}}"
    if isinstance(value, list):
        return f"[{', '.join(map(_flow_style, value))}]"
    return value if isinstance(value, str) else json.dumps(value)
