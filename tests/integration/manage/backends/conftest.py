# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site with a load balancer in service."""

import pytest
from ansible_collections.northbound.ovn.tests.support.pools import BACKENDS, PoolSite, pool_network
from ansible_collections.northbound.ovn.tests.support.programs import suites


@pytest.fixture(name="site", params=list(suites()))
def _site(request, directory):
    site = PoolSite(directory, request.param)
    site.task("network", **pool_network())
    site.start(*BACKENDS)
    yield site
    site.stop()
