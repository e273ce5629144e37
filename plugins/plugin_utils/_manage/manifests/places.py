# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where Services are available, and which addresses objects can have."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .ranges import Ranges


class UsableSite(NamedTuple):
    """The parts of the site that objects can use.

    :param switches: their workloads reach the virtual addresses, and get DNS records.
    :param nodes: the addresses for node ports.
    :param probes: the source addresses of health checks, with their networks. Without them, backends are not checked.
    :param outside: the switches between the routers and their clients outside.
    :param cluster_ips_on_routers: whether the routers also forward connections to cluster IPs.
    :param node_switches: the switch of each node, if the workloads are the pods of the cluster. Then only
        EndpointSlices name backends, a Service without backends rejects connections, and the DNS server of the cluster
        answers for headless Services.
    :param aliases: the address that each node has inside OVN, by its own address. Policies treat both alike.
    """

    switches: Sequence[str] = ()
    routers: Sequence[str] = ()
    nodes: Sequence[str] = ()
    probes: Sequence[str] = ()
    domain: str = "cluster.local"
    outside: Sequence[str] = ()
    cluster_ips_on_routers: bool = False
    ranges: Ranges = Ranges({})
    node_switches: Optional[Mapping[str, str]] = None
    aliases: Mapping[Any, Any] = {}
