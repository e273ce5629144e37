# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command that rolls back the last change of an owner, for modules and playbooks. Pure."""

from __future__ import annotations

import shlex
from typing import Optional


def undo_command(owner: str, backup_dir: Optional[str] = None) -> str:
    """Return the command for a shell.

    :param backup_dir: the directory of the backups, unless it is the default.
    """
    command = f"ansible-playbook -i INVENTORY northbound.ovn.undo {_extra_variable('ovn_owner', owner)}"
    if backup_dir is not None:
        command += f" {_extra_variable('ovn_documents_backup_dir', backup_dir)}"
    return command


def _extra_variable(name: str, value: str) -> str:
    """Return the option that sets a variable. The value is quoted for Ansible, and then for the shell."""
    assignment = f"{name}={shlex.quote(value)}"
    return f"-e {shlex.quote(assignment)}"
