# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tutorial builds examples/repository, and the program that follows it notices a wrong page."""

from __future__ import annotations

from collections import defaultdict
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.guides.tutorial import Shell, blocks_of, file_of, follow
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

EXAMPLE = ROOT / "examples/repository"


def test_tutorial_writes_the_files_of_the_example() -> None:
    written: dict[str, str] = defaultdict(str)
    for block in blocks_of(ROOT / "docs/guides/tutorial.md"):
        file = file_of(block)
        if file:
            written[file.name] += file.content
    paths = [EXAMPLE / "ansible.cfg", *EXAMPLE.glob("inventory/**/*.yml"), *EXAMPLE.glob("documents/*/*")]
    expected = {str(path.relative_to(EXAMPLE)): path.read_text().split("---\n")[-1] for path in paths}
    expected["inventory/hosts.yml"] += "    h3: {ovn_address: 10.194.0.23}\n"  # the demo starts without it
    assert written == expected


@pytest.mark.parametrize(
    ("command", "complaint"),
    [("false && true", "exit status 1"), ("true    # fails", "exit status 0"), ("echo one three", "lacks")],
)
def test_wrong_page(command: str, complaint: str, tmp_path: Path) -> None:
    page = tmp_path / "page.md"
    page.write_text(f"```sh\n{command}\n```\n```text\none ... two\n```\n")
    with pytest.raises(SystemExit, match=complaint):
        follow(page, Shell(tmp_path))
