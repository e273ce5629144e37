# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the hosts report about their database servers, as classes."""

from __future__ import annotations

from collections.abc import Sequence
from enum import Enum
from typing import NamedTuple, Optional
from xml.etree import ElementTree

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import gave_up, quorum
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.fencing import survives_partition

from .task_results import Result, TaskFailure


class ServerFault(Enum):
    """Why a database server does not work. The values are those of `file` and `fault` of ovsdb_cluster_info."""

    UNSAVED = "unsaved"  # it runs, but its file is damaged
    DAMAGED = "damaged"
    MISSING = "missing"
    FAILED = "failed"  # it has left the cluster after a disk error
    STOPPED = "stopped"
    SUSPENDED = "suspended"
    FROZEN = "frozen"
    BUSY = "busy"

    @property
    def has_lost_file(self) -> bool:
        """Whether no server can start with the file."""
        return self in (ServerFault.UNSAVED, ServerFault.DAMAGED, ServerFault.MISSING)


class RaftPeer(NamedTuple):
    """A member of a cluster, as another one sees it.

    :param short_id: the first four digits of the server ID.
    """

    short_id: str
    alive: bool


class WorkingServer(NamedTuple):
    """A database server without a fault.

    :param peers: all members, with this one; empty unless the database is clustered.
    :param cluster: `cluster` of the result, for the checks that the module and the playbook share.
    """

    is_clustered: bool
    is_leader: bool
    connected: bool
    short_id: str
    peers: list[RaftPeer]
    not_committed: int
    replication: Optional[str]
    schema_version: str
    cluster: Result

    @classmethod
    def parse(cls, cluster: Result) -> WorkingServer:
        """Read `cluster`."""
        status = cluster["status"] or {}
        return cls(
            is_clustered=bool(status),
            is_leader=cluster["role"] == "leader",
            connected=bool(cluster["connected"]),
            short_id=(cluster["sid"] or "")[:4],
            peers=[RaftPeer(server["sid"], bool(server["alive"])) for server in status.get("servers", ())],
            not_committed=status.get("not_committed", 0),
            replication=cluster.get("replication"),
            schema_version=cluster["schema"]["version"],
            cluster=cluster,
        )

    @property
    def raft_address(self) -> str:
        """The address at which the other members reach it."""
        return str((self.cluster["status"] or {}).get("address", ""))

    def hears(self, other: WorkingServer) -> bool:
        """Whether another member has connected to this one. Results without connections count as connected."""
        incoming = (self.cluster["status"] or {}).get("incoming")
        return incoming is None or other.short_id in incoming


def _server_fault(result: Result) -> Optional[ServerFault]:
    cluster = result["cluster"]
    file = result.get("file")
    if not cluster["running"]:
        if file in ("damaged", "missing"):
            return ServerFault(file)
        return ServerFault(result.get("fault") or "stopped")
    if file == "damaged":
        return ServerFault.UNSAVED
    if gave_up(cluster["status"]):
        return ServerFault.FAILED
    return None


class DatabaseServers:
    """The servers of one database, from the results of ovsdb_cluster_info.

    :param hosts: all hosts that should have one.
    :param uses_raft: whether the inventory makes several servers a cluster, and not an active one with a backup.
    """

    def __init__(self, name: str, hosts: Sequence[str], uses_raft: bool) -> None:
        self.name = name
        self.hosts = hosts
        self.is_clustered = uses_raft and len(hosts) > 1
        self.working: dict[str, WorkingServer] = {}
        self.faults: dict[str, ServerFault] = {}
        self.failed_checks: dict[str, TaskFailure] = {}
        self.only_in_memory: list[str] = []  # the file was deleted; the server works until it stops

    def add(self, host: str, result: Result) -> None:
        """Read the result of one host."""
        if "cluster" not in result:
            self.failed_checks[host] = TaskFailure.parse(result)
            return
        if result["cluster"]["running"] and result.get("file") == "missing":
            self.only_in_memory.append(host)
        fault = _server_fault(result)
        if fault:
            self.faults[host] = fault
        else:
            self.working[host] = WorkingServer.parse(result["cluster"])

    @property
    def connected(self) -> dict[str, WorkingServer]:
        """The working servers that are connected to their cluster, or need none."""
        return {host: server for host, server in self.working.items() if server.connected}

    @property
    def unchecked(self) -> list[str]:
        """The hosts whose server may or may not work."""
        return [host for host in self.hosts if host not in self.working and host not in self.faults]

    @property
    def size(self) -> int:
        """The number of members."""
        sizes = [len(server.peers) for server in self.working.values() if server.is_clustered]
        return max(sizes, default=len(self.hosts))

    @property
    def serves(self) -> bool:
        """Whether clients can use the database. Members notice a lost quorum only after an election timer or two."""
        non_members = max(len(self.hosts) - self.size, 0)  # removed, or not joined yet
        if self.is_clustered and self.size - max(len(self.faults) - non_members, 0) < quorum(self.size):
            return False
        return bool(self.connected)

    @property
    def has_lost_quorum(self) -> bool:
        """Whether a cluster does not serve, and at least one member could be checked."""
        return self.is_clustered and not self.serves and bool(self.working or self.faults)


class PacemakerNode(NamedTuple):
    """A host to which Pacemaker does not move resources.

    :param mode: standby or maintenance.
    """

    name: Optional[str]
    mode: str


class PacemakerFailure(NamedTuple):
    """A failed operation on the databases."""

    node: Optional[str]
    task: Optional[str]


class PacemakerState(NamedTuple):
    """The output of crm_mon and corosync-quorumtool on one host."""

    running: bool
    resting_nodes: Sequence[PacemakerNode] = ()
    failures: Sequence[PacemakerFailure] = ()
    lacks_fencing: bool = False

    @classmethod
    def parse(cls, result: Result) -> PacemakerState:
        """Read the result of the command."""
        if result["rc"] != 0:
            return cls(running=False)
        status = ElementTree.fromstring(result["stdout"])
        resting_nodes = []
        for node in status.iterfind("nodes/node"):
            for mode in ("standby", "maintenance"):
                if node.get(mode) == "true":
                    resting_nodes.append(PacemakerNode(node.get("name"), mode))
        failures = []
        for failure in status.iterfind("failures/failure"):
            if failure.get("op_key", "").startswith("ovn-databases"):
                failures.append(PacemakerFailure(failure.get("node"), failure.get("task")))
        lacks_fencing = not survives_partition(result["stdout"], result["quorum"])
        return cls(True, resting_nodes, failures, lacks_fencing)


def parse_backup_files(result: Result) -> list[str]:
    """Return the paths of recent backups."""
    return [str(file["path"]) for file in result["files"]]
