# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: match_string
short_description: Quote names for match expressions
version_added: 1.0.0
description:
  - Quotes a name, for instance of a port, for use in a match expression. Special characters are escaped, so that the
    name cannot change the expression.
  - A list of names becomes a set.
author: The northbound.ovn authors (@northbound-ovn)
options:
  _input:
    description: Name, or list of names.
    type: raw
    required: true
seealso:
  - plugin: northbound.ovn.valid_match
    plugin_type: test
"""

EXAMPLES = r"""
- name: Show match expressions with quoted port names
  ansible.builtin.debug:
    msg:
      - "outport == {{ 'web-1' | northbound.ovn.match_string }} && tcp.dst == 443"
      # outport == "web-1" && tcp.dst == 443
      - "inport == {{ ['web-1', 'web-2'] | northbound.ovn.match_string }}"
      # inport == {"web-1", "web-2"}
"""

RETURN = r"""
_value:
  description: The quoted name or set of names.
  type: str
"""

import json
from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text


def match_string(names: Any) -> str:
    """One quoted name, or a set of them."""
    if isinstance(names, str):
        return _quoted(names)
    if not isinstance(names, (list, tuple)):
        raise AnsibleFilterError(f"northbound.ovn.match_string: {names!r} must be a name or a list of names.")
    if not names:
        raise AnsibleFilterError(
            "northbound.ovn.match_string: the list must not be empty, because OVN has no empty sets; "
            "omit the rule if there are no names."
        )
    return "{" + ", ".join(map(_quoted, names)) + "}"


def _quoted(name: Any) -> str:
    if not isinstance(name, str):
        raise AnsibleFilterError(f"northbound.ovn.match_string: {name!r} must be a string.")
    try:
        name.encode()
    except UnicodeEncodeError as error:
        raise AnsibleFilterError(f"northbound.ovn.match_string: {name!r} contains half of a surrogate pair.") from error
    if "\0" in name:
        raise AnsibleFilterError(
            f"northbound.ovn.match_string: {name!r} contains a null character, which OVN does not allow in strings."
        )
    return json.dumps(name, ensure_ascii=False)


class FilterModule:
    """Registers the filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"match_string": returns_text(match_string)}
