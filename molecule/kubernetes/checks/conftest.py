# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects that all checks use.

The checks run in the order of their files, and the last one removes the cluster's network.
"""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.molecule.kubernetes.checks.cluster import (
    ADDRESSES,
    CENTRAL,
    HERE,
    address,
    is_ready,
    kubectl,
    on,
    until,
)


@pytest.fixture(scope="session", autouse=True)
def _shop() -> None:
    for host in (*CENTRAL, "h1"):
        assert not on(host, "ip -4 route show default; ip -6 route show default; pgrep kube-proxy || true")
    for is_last in (False, True):  # a new namespace gets its ServiceAccount a moment later
        on("h1", "kubectl apply --filename=-", given=(HERE / "files/objects.yml").read_text(), check=is_last)
    until(lambda: kubectl("get daemonset/web --output=jsonpath={.status.numberReady}"), "2", seconds=300)
    is_ready()
    ADDRESSES.update(
        {f"{app}@{node}": address(app, node) for app, node in (("web", "h1"), ("web", "h2"), ("client", "h2"))}
    )
