# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load the code for a sandbox with changes only when a task makes one.

Ansible packs every imported file, so this is not part of `answer`: `path_info` never needs that code.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Optional

from ansible.module_utils.basic import AnsibleModule

if TYPE_CHECKING:
    from .._base.program.daemons import Daemons
    from .sandbox_site import SandboxSite
    from .sliced_site import SliceRequest


def copy_as_proposed(
    module: AnsibleModule, daemons: Daemons, paths: Mapping[str, str], request: Optional[SliceRequest]
) -> SandboxSite:
    """Call `copy_with_changes`."""
    from .proposed_network import copy_with_changes

    return copy_with_changes(module, daemons, paths, request)
