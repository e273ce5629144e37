# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan an upgrade."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.managers import MANAGERS
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.upgrade.plan import HostState, describe, plan


def upgrade_plan(
    releases: Mapping[str, Mapping[str, Any]],
    clusters: Mapping[str, Sequence[Mapping[str, Any]]],
    keys: Mapping[str, Mapping[str, str]],
    restart_switch: bool = True,
) -> dict[str, Any]:
    """The plan for all hosts."""
    hosts = {}
    for name, found in releases.items():
        known = {part: found[part] for part in ("packages", "daemons", "removed", "needed", "free", "unheld")}
        hosts[name] = HostState(
            name=name,
            manager=MANAGERS[found["manager"]],
            **known,
            clusters=clusters.get(name, ()),
            keys=keys.get(name, {}),
        )
    found = plan({name: hosts[name] for name in clusters}, {name: hosts[name] for name in keys}, bool(restart_switch))
    text = describe(found, hosts)
    return {**found, "text": text, "notes": [] if found["refusals"] else [text]}
