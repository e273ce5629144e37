# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans for pools of switch ports: what is used stays, and a second run has nothing to do."""

from __future__ import annotations

from collections import Counter

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._manage.pool.plan import (
    Addresses,
    PoolPort,
    PortPool,
    plan,
)
from hypothesis import given
from hypothesis import strategies as st

CHASSIS = ("hv1", "hv2", "hv3")
RANGES = ("10.1.0.1-10.1.0.30", "10.1.0.20-10.1.0.60", "10.1.0.0/27")
POOLS = st.builds(
    lambda text, chassis, size: PortPool("shop", "web", Addresses.of(text), tuple(chassis), size),
    st.sampled_from(RANGES),
    st.lists(st.sampled_from(CHASSIS), unique=True),
    st.integers(1, 12),
)


@given(st.lists(POOLS, min_size=1, max_size=5), st.sets(st.integers(0, 60)))
def test_each_pool_follows_from_the_last(pools: list[PortPool], used: set[int]) -> None:
    ports: list[PoolPort] = []
    for pool in pools:
        try:
            found = plan(pool, ports)
        except InvalidValue:
            continue
        assert {port.name for port in ports if port.used} <= {port.name for port in found.after}, "used ports stay"
        pooled = [port for port in found.after if port.pooled]
        assert Counter(port.chassis for port in pooled) == dict.fromkeys(pool.chassis, pool.size)
        assert all(port.address in pool.addresses for port in pooled)
        assert (
            len({port.mac for port in found.after}) == len({port.address for port in found.after}) == len(found.after)
        )
        replaced = {port.chassis for port in found.new} & {
            port.chassis for port in found.leaving if port.address in pool.addresses
        }
        assert not replaced, "a chassis does not lose ports and get others"
        again = plan(pool, found.after)
        assert (again.new, set(again.after)) == ([], set(found.after))
        ports = [port._replace(uuid=port.name, used=int(port.address or 0) % 256 in used) for port in found.after]


@pytest.mark.parametrize(
    ("text", "first", "last"),
    [
        ("10.1.0.100-10.1.0.199", "10.1.0.100", "10.1.0.199"),
        ("10.1.0.0/24", "10.1.0.1", "10.1.0.254"),
        ("10.1.0.7/32", "10.1.0.7", "10.1.0.7"),
        ("2001:db8::/64", "2001:db8::1", "2001:db8::ffff:ffff:ffff:ffff"),
    ],
)
def test_addresses(text: str, first: str, last: str) -> None:
    assert str(Addresses.of(text)) == f"{first}-{last}"
