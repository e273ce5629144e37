# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sets of addresses calculate as those of netaddr do."""

from __future__ import annotations

import operator

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.address_ranges import AddressRanges
from hypothesis import given
from hypothesis import strategies as st
from netaddr import IPNetwork, IPSet

# They touch, contain each other, and lie at both ends of each IP version.
_IPV4 = ["0.0.0.0/0", "0.0.0.0/32", "10.0.0.0/8", "10.0.0.0/24", "10.0.1.0/24", "10.0.0.7/32", "255.255.255.255/32"]
_IPV6 = ["::/0", "fc00::/7", "fd00::/64", "fd00:0:0:1::/64", "fd00::5/128", "ff00::/8"]
_CIDRS = st.sampled_from([*_IPV4, *_IPV6])


@pytest.mark.parametrize("operation", [operator.or_, operator.and_, operator.sub])
@given(st.lists(_CIDRS, max_size=4), st.lists(_CIDRS, max_size=4), _CIDRS)
def test_operations(operation, left: list[str], right: list[str], probe: str) -> None:
    calculated = operation(AddressRanges.of_texts(left), AddressRanges.of_texts(right))
    expected = operation(IPSet(left), IPSet(right))
    assert [*map(IPNetwork, calculated.cidrs())] == expected.iter_cidrs()
    assert bool(calculated) == bool(expected)
    assert calculated.has(probe) == (IPNetwork(probe) in expected)


def test_single_addresses_have_no_prefix_length() -> None:
    addresses = AddressRanges.of_texts(["10.0.0.7", "2001:db8::/32", "fd00::5"])
    assert addresses.texts() == ["10.0.0.7", "2001:db8::/32", "fd00::5"]
