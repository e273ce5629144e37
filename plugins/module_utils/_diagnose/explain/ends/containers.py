# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the port of a container that the question names with its host."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ...._base.errors import Ambiguous, NotFound
from ...._base.text import few
from ...._ovn.graph.ports import Network, is_address
from .errors import HostFailed

Hosts = Mapping[str, Mapping[str, Any]]  # the module option `containers`


def port_of(hosts: Hosts, network: Network, option: str, name: str) -> str:
    """Return the port of `HOST:CONTAINER`. Other names stay as they are, and ports can have such names, too.

    :raises NotFound: the container does not exist, or has no port.
    :raises Ambiguous: it has several ports.
    """
    host, _colon, container_name = name.partition(":")
    if host not in hosts or is_address(name) or network.find(name):
        return name
    if "containers" not in hosts[host]:
        raise HostFailed(
            f"{host} does not show its container {container_name}",
            option=option,
            remedy="check whether the host is reachable",
            object=host,
            details=str(hosts[host].get("msg") or "The run does not include this host."),
        )

    container = next(entry for entry in hosts[host]["containers"] if entry["name"] == container_name)
    ports = container["ports"]
    if not ports:
        raise _without_port(option, host, container)
    if len(ports) > 1:
        raise Ambiguous(
            f"{name} has {len(ports)} ports: {few(ports)}",
            option=option,
            remedy="use the name of one of them",
            object=name,
            details=", ".join(ports),
        )
    return str(ports[0])


def _without_port(option: str, host: str, container: Mapping[str, Any]) -> NotFound:
    """Return why a container has no port."""
    name = container["name"]
    if not container["exists"]:
        return NotFound(
            f"{host} has no container {name}",
            option=option,
            remedy="list its containers with podman ps --all or docker ps --all",
            object=host,
        )
    if not container["pid"]:
        return NotFound(
            f"the container {name} is not running on {host}",
            option=option,
            remedy=f"start it with {container['runtime']} start {name}",
            object=f"{host}:{name}",
        )
    return NotFound(
        f"the container {name} on {host} is not connected to OVN",
        option=option,
        remedy="start it with --network ovn, or connect it with northbound.ovn.vif",
        object=f"{host}:{name}",
    )
