# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test whether a text is a valid match expression; documented in valid_match.yml."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.check import check
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.fields import known_release


def valid_match(text: Any, release: str = "") -> bool:
    """Whether OVN can parse the text."""
    if not isinstance(text, str):
        raise AnsibleFilterError(f"northbound.ovn.valid_match: {text!r} must be a string.")
    if release and not known_release(release):
        raise AnsibleFilterError(
            f"northbound.ovn.valid_match: {release!r} is not a valid OVN release, like 25.03; "
            "in YAML write it in quotes."
        )
    try:
        check(text.strip(), release=release)
    except ValueError:
        return False
    return True


class TestModule:
    """Registers the `valid_match` test."""

    def tests(self) -> dict[str, Callable[..., bool]]:
        return {"valid_match": valid_match}
