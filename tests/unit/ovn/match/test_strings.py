# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The readers of port names in matches and actions agree with the lexer."""

from __future__ import annotations

import json

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.checks.acl_scope import AclScope, scope_of
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.lexer import strings_in


@pytest.mark.parametrize("name", ["web", "CORP\\anna", "ends\\", 'a"b', '", "', "größe 😀", "a//b", "/*", "a\tb"])
@pytest.mark.parametrize("is_ascii", [True, False])
def test_names(name: str, is_ascii: bool) -> None:
    quoted = json.dumps(name, ensure_ascii=is_ascii)
    assert strings_in(f'outport == {{{quoted}, "db"}}') == [name, "db"]
    assert strings_in(f'/* " */ outport == {quoted} // "db"') == [name]
    assert strings_in(f"ct_lb(backends=10.0.0.1:80); outport = {quoted}; output;") == [name]
    assert scope_of("to-lport", f"outport == {quoted} && ip") == AclScope(name, None)


@pytest.mark.parametrize("match", ["ip", 'outport == "web', r'outport == "\x"', r'outport == "web\"'])
def test_invalid_strings(match: str) -> None:
    assert strings_in(match) == []
    assert scope_of("to-lport", match) is None
