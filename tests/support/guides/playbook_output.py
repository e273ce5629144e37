# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the output of each daily playbook must be like, with the default settings of Ansible."""

from __future__ import annotations

SCREEN = 25
WIDEST = 1000


def answer_of(output: str) -> str:
    """Return the answer in the output of a run. It must come last, be plain text, and begin on the last screen."""
    lines = output.splitlines()
    headings = [number for number, line in enumerate(lines) if line.startswith(("TASK [", "PLAY"))]
    start, recap = headings[-2:]
    assert lines[start].startswith("TASK [Show the answer]"), output
    assert max(map(len, lines)) <= WIDEST, output
    answer = [number for number in range(start, recap) if lines[number].startswith("  ")]
    assert answer, output
    # An empty line separates long details from the verdict that follows them.
    verdict = max(number for number in answer if number - 1 not in answer)
    assert len(lines) - verdict <= SCREEN, output
    return "\n".join(lines[number].strip() for number in answer)
