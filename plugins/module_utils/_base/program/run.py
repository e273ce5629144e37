# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a program to its end."""

from __future__ import annotations

from collections.abc import Callable

# `AnsibleModule.run_command`: runs a command, and returns its exit code, output and error output.
Run = Callable[..., tuple[int, str, str]]
PATIENCE = "--timeout=5"  # an option of the programs of Open vSwitch and OVN


def run_checked(run: Run, command: list[str], error: type[Exception]) -> str:
    """Run a command and return its output.

    :param error: what to raise if the command fails.
    """
    code, output, message = run(command)
    if code != 0:
        reason = message.strip() or output.strip() or f"exit code {code} without a message"
        raise error(f"'{' '.join(command)}' failed: {reason}")
    return output
