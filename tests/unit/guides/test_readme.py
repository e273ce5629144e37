# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The README quotes its sample output from the tutorial, which the demo scenario compares with real runs."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.guides.tutorial import blocks_of
from ansible_collections.northbound.ovn.tests.support.programs import ROOT


def _examples(page: Path) -> list[tuple[str, str]]:
    """Return the commands and the output of each shell block that is followed by a text block."""
    blocks = blocks_of(page)
    return [
        (commands.text, output.text)
        for commands, output in zip(blocks, blocks[1:])
        if (commands.language, output.language) == ("sh", "text")
    ]


def _is_excerpt(lines: str, block: str) -> bool:
    """Return whether the block contains these complete lines, in order and without gaps."""
    return f"\n{lines}" in f"\n{block}"


@pytest.mark.parametrize("playbook", ["apply --check", "explain"])
def test_output_is_quoted_from_the_tutorial(playbook: str) -> None:
    ((command, quoted),) = (example for example in _examples(ROOT / "README.md") if playbook in example[0])
    tutorial = _examples(ROOT / "docs/guides/tutorial.md")
    outputs = [output for commands, output in tutorial if _is_excerpt(command, commands)]
    assert any(_is_excerpt(quoted, output) for output in outputs), f"the tutorial shows: {outputs}"
