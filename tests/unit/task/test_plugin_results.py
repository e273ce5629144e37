# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What plugins must not return."""

from __future__ import annotations

import re

from ansible_collections.northbound.ovn.tests.support.programs import ROOT

SETS_SKIPPED = re.compile(r"""["']skipped["'](:|\] =)|\bskipped=True""")


def test_no_plugin_returns_skipped() -> None:
    """ansible-core deprecates this key of a result in 2.23, and removes it in 2.25."""
    files = sorted((ROOT / "plugins").rglob("*.py"))
    assert files
    assert [str(file.relative_to(ROOT)) for file in files if SETS_SKIPPED.search(file.read_text())] == []
