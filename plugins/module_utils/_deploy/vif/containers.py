# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the logical switch ports of containers on this host."""

from __future__ import annotations

import contextlib
import json
import re
import shutil
from typing import Any

from ..._base.errors import InvalidValue, TaskError
from ..._base.ovsdb.client import Client, Select
from ..._base.program.run import Run
from ..._base.untrusted_files import read_text

RUNTIMES = ("podman", "docker")
_NAME = re.compile(r"[a-zA-Z0-9][a-zA-Z0-9_.-]*")  # as the runtimes accept them, so none is an option
_INTERFACES = Select("Interface", (), ("name", "external_ids"))


def find_container(run: Run, client: Client, name: str) -> dict[str, Any]:
    """Return a container and its ports.

    :raises InvalidValue: no container can have the name.
    """
    if not _NAME.fullmatch(name):
        raise InvalidValue(
            f"{name!r} is not a valid name of a container",
            option="names",
            remedy="use letters, digits, dots, hyphens and underscores",
            object=name,
        )
    found = list[dict[str, Any]]()
    errors = list[TaskError]()
    for runtime in filter(shutil.which, RUNTIMES):
        try:
            found += [{"name": name, **container} for container in _inspect(run, runtime, name)]
        except TaskError as e:  # the other one can have the container
            errors.append(e)
    if errors and not found:
        raise errors[0]
    for container in found:
        container["ports"] = _ports(client, container, container.pop("endpoints"))
    missing = {"name": name, "exists": False, "runtime": None, "id": None, "pid": None, "ports": []}
    return max(found, key=lambda container: bool(container["ports"]), default=missing)


def _inspect(run: Run, runtime: str, name: str) -> list[dict[str, Any]]:
    """Return what a container runtime knows about a container; nothing if it does not have it.

    :raises TaskError: the runtime does not answer.
    """
    status, output, complaint = run([runtime, "container", "inspect", name])
    if status and "no such container" in complaint.lower():
        return []
    try:
        rows = json.loads(output)
        found = [
            {"exists": True, "runtime": runtime, "id": str(row["Id"]), "pid": int(row["State"]["Pid"]) or None}
            for row in rows
        ]
        networks = [(row.get("NetworkSettings") or {}).get("Networks") or {} for row in rows]
        return [
            {**one, "endpoints": {network.get("EndpointID") for network in its.values()}}
            for one, its in zip(found, networks)
        ]
    except (ValueError, LookupError, TypeError, AttributeError) as e:
        raise TaskError(
            f"{runtime} container inspect {name}: {complaint.strip() or 'unknown output'}", object=name
        ) from e


def _ports(client: Client, container: dict[str, Any], endpoints: set[Any]) -> list[str]:
    """Return the ports whose interfaces name the container, or else those whose interfaces are in its network
    namespace.
    """
    interfaces = {row["name"]: dict(row["external_ids"][1]) for row in client.select(_INTERFACES)[0]}
    connected = {name: keys for name, keys in interfaces.items() if "iface-id" in keys}
    ids = {
        ("container_id", container["id"]),
        ("container_id", container["name"]),
        *(("docker_endpoint", endpoint) for endpoint in endpoints),
    }
    own = [keys["iface-id"] for keys in connected.values() if ids.intersection(keys.items())]
    inside = _devices(container["pid"]) - _devices("self") if container["pid"] and not own else set()
    return sorted(own or (keys["iface-id"] for name, keys in connected.items() if name in inside))


def _devices(process: object) -> set[str]:
    """Return the names of the network devices that a process sees; none if it has ended."""
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
        return {
            line.partition(":")[0].strip() for line in read_text(f"/proc/{process}/net/dev").splitlines() if ":" in line
        }
    return set()
