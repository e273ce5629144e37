# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command that rolls back the last change of an owner, for modules and playbooks. Pure."""

from __future__ import annotations

from typing import Optional

from ...._base.extra_vars import extra_vars_text


def undo_command(owner: str, backup_dir: Optional[str] = None) -> str:
    """Return the command for a shell.

    :param backup_dir: the directory of the backups, unless it is the default.
    """
    command = f"ansible-playbook -i INVENTORY northbound.ovn.undo {extra_vars_text(ovn_owner=[owner])}"
    if backup_dir is not None:
        command += f" {extra_vars_text(ovn_documents_backup_dir=backup_dir)}"
    return command
