# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The systemd preset that keeps the new units of a chassis disabled while packages are installed.

Units that are enabled stay so. Disabling the new ones afterwards would leave them enabled after an interrupted run.
"""

from __future__ import annotations

from pathlib import Path

PATH = Path("/run/systemd/system-preset/00-northbound-ovn.preset")
_TEXT = """\
# Written by Ansible (northbound.ovn) while it installs packages whose daemons must not run.
disable openvswitch*
disable ovs*
disable ovn-host.service
disable ovn-controller.service
"""


def add() -> None:
    """Write the preset."""
    PATH.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    PATH.write_text(_TEXT, encoding="utf-8")
    PATH.chmod(0o644)


def remove() -> None:
    """Remove the preset, if it exists."""
    PATH.unlink(missing_ok=True)
