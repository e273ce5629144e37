# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a network from a variable or file that also serves as the options of the module `network`. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ...._base.errors import InvalidValue
from .model import DesiredNetwork
from .parse import read_network

# The options that say how and where a network is applied.
TASK_OPTIONS = (
    "wait",
    "accept_warnings",
    "backup",
    "backup_dir",
    "backup_keep",
    "digest",
    "site",
    "user",
    "comment",
    "managed_elsewhere",
    "prune_limit",
    "refuse",
    "only_own",
    "protect_running",
    "allow_interruptions",
    "repository",
    "expected_peers",
    "remotes",
    "sb_remotes",
    "leader_only",
    "private_key",
    "certificate",
    "ca_cert",
    "timeout",
)


def network_in(options: Mapping[str, Any]) -> DesiredNetwork:
    """Return the network among the options; one without rows for `state: absent`."""
    state = options.get("state", "present")
    if state not in ("present", "absent"):
        raise InvalidValue(f"must be one of present, absent, not {state!r}", option="state")
    if state == "absent":
        return read_network({key: value for key, value in options.items() if key == "name"})
    return read_network({key: value for key, value in options.items() if key not in (*TASK_OPTIONS, "state")})
