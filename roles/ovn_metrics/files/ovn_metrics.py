# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the state of this host's OVN daemons to a file for the textfile collector of Prometheus' node_exporter."""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import re
import ssl
import stat
import subprocess
from typing import Any, Optional

TIMEOUT = "5"  # seconds for each question to a daemon
RUN = {"ovn": os.environ.get("OVN_RUNDIR", "/run/ovn"), "ovs": os.environ.get("OVS_RUNDIR", "/run/openvswitch")}
BGP = os.environ.get("OVN_BGP_RUNDIR", "/run/ovn-bgp")  # exists if the role ovn_bgp announces addresses
FRR = os.environ.get("OVN_FRR_FILE", "/etc/ovn-frr.conf")  # exists if this role connects logical switches to the fabric
KUBERNETES = "/etc/ovn/kubernetes.json"  # exists if the role ovn_kubernetes runs a controller
WATCHER = "/etc/systemd/system/ovn-watcher.service"  # of the role ovn_northd
# BIRD and FRR face the network. Once compromised, they could answer never, or without end.
ASK_BIRD = 'timeout "$0" birdc -r -s "$1" show protocols all | head -c 1000000'
ASK_FRR = 'timeout "$0" vtysh --vty_socket /run/frr/ovn -c "show bgp l2vpn evpn summary json" | head -c 1000000'
# The daemons of a host by what it is, with the directories of their sockets. A zone is a central host that is connected
# to other sites.
DAEMONS = {
    "central": {"ovnnb_db": "ovn", "ovnsb_db": "ovn", "ovn-northd": "ovn"},
    "chassis": {"ovn-controller": "ovn", "ovs-vswitchd": "ovs", "ovsdb-server": "ovs"},
    "relay": {"ovnsb_relay_db": "ovn"},
    "interconnect": {"ovn_ic_nb_db": "ovn", "ovn_ic_sb_db": "ovn"},
    "zone": {"ovn-ic": "ovn"},
}
# Where the incremental engine of a daemon computes flows.
FLOWS = {"ovn-northd": "lflow", "ovn-controller": "logical_flow_output"}
DATABASES = {
    "ovnnb_db": "OVN_Northbound",
    "ovnsb_db": "OVN_Southbound",
    "ovn_ic_nb_db": "OVN_IC_Northbound",
    "ovn_ic_sb_db": "OVN_IC_Southbound",
}
METRICS = {
    "ovn_daemon_up": ("gauge", "Whether the daemon responds."),
    "ovn_daemon_memory": ("gauge", "What the daemon keeps in memory, by item of memory/show."),
    "ovn_flow_computations_total": (
        "counter",
        "How often the daemon has computed all flows (full), or only those that a change affects (incremental).",
    ),
    "ovn_northd_active": ("gauge", "Whether this ovn-northd is the active one."),
    "ovn_kubernetes_active": ("gauge", "Whether this controller of the Kubernetes network is the active one."),
    "ovn_kubernetes_refused_objects": ("gauge", "Kubernetes objects that the active controller has refused."),
    "ovn_database_connected": (
        "gauge",
        "Whether the server is in contact with a majority of its cluster and can write, or standalone.",
    ),
    "ovn_database_leader": ("gauge", "Whether the server is the leader of its cluster, or standalone."),
    "ovn_controller_connected": ("gauge", "Whether ovn-controller is connected to the Southbound."),
    "ovn_port_bytes_total": ("counter", "Bytes that the workload of a logical port has sent or received."),
    "ovn_port_packets_total": ("counter", "Packets that the workload of a logical port has sent or received."),
    "ovn_port_dropped_packets_total": (
        "counter",
        "Packets from or to the workload of a logical port that its interface has dropped.",
    ),
    "ovn_address_bytes_total": (
        "counter",
        "Bytes that routers have received for an address of NAT or of a load balancer.",
    ),
    "ovn_address_packets_total": (
        "counter",
        "Packets that routers have received for an address of NAT or of a load balancer.",
    ),
    "ovn_bgp_session_up": ("gauge", "Whether BIRD or FRR exchanges routes with the neighbor."),
    "ovn_bgp_announced_prefixes": ("gauge", "Prefixes that BIRD or FRR announces to the neighbor."),
    "ovn_chassis_pending_changes": (
        "gauge",
        "Configurations that a chassis has yet to install, reported by the leader of the Southbound.",
    ),
    "ovn_certificate_expiry_timestamp_seconds": ("gauge", "When the certificate of the daemons expires."),
}


# The counters of an interface of Open vSwitch: what the workload sends, Open vSwitch receives.
PORT_COUNTERS = {
    "bytes": "ovn_port_bytes_total",
    "packets": "ovn_port_packets_total",
    "dropped": "ovn_port_dropped_packets_total",
}
DIRECTIONS = {"rx": "sent", "tx": "received"}
# The OpenFlow tables of lr_in_unsnat and lr_in_defrag in all releases of OVN. Their flows restore the destination of
# each packet for these addresses.
ADDRESS_TABLES = range(12, 16)
ADDRESS_FLOW = re.compile(
    r"n_packets=(\d+), n_bytes=(\d+), .*,(?:nw|ipv6)_dst=([^,/ ]+)[, ].*actions=.*\bct\([^()]*,nat\)"
)
ADDRESS_COUNTERS = ("ovn_address_packets_total", "ovn_address_bytes_total")
MOST_ADDRESSES = 1000  # those with the most packets


class Metrics:
    """Samples in the text format of Prometheus."""

    def __init__(self) -> None:
        self._samples: dict[str, list[str]] = {name: [] for name in METRICS}

    def add(self, name: str, value: float, **labels: str) -> None:
        """Add a sample."""
        texts = {
            key: text.replace("\\", r"\\").replace('"', r"\"").replace("\n", r"\n") for key, text in labels.items()
        }
        described = ",".join(f'{key}="{text}"' for key, text in texts.items())
        self._samples[name].append(f"{name}{{{described}}} {value:.15g}" if labels else f"{name} {value:.15g}")

    def text(self) -> str:
        """Return all samples with their types and descriptions."""
        lines = []
        for name, samples in self._samples.items():
            kind, description = METRICS[name]
            if samples:
                lines += [f"# HELP {name} {description}", f"# TYPE {name} {kind}", *samples]
        return "\n".join([*lines, ""])


def output(*command: str) -> Optional[str]:
    """Return what a program prints, or `None` if it fails or is not installed."""
    try:
        return subprocess.run(command, capture_output=True, text=True, check=True).stdout
    except (FileNotFoundError, subprocess.CalledProcessError):
        return None


def ask(directory: str, daemon: str, *command: str) -> Optional[str]:
    """Return a daemon's answer, or `None` if it does not answer."""
    # of a database server of OVN; the names of the others have the process id
    socket = f"{RUN[directory]}/{daemon}.ctl"
    return output(
        "ovs-appctl",
        "-T",
        TIMEOUT,
        "-t",
        socket if os.path.exists(socket) else _with_pid(RUN[directory], daemon),
        *command,
    )


def _with_pid(directory: str, daemon: str) -> str:
    # On Enterprise Linux, the directory belongs to another user, whose FIFO would block, and whose text could be the
    # path of another socket.
    with (
        contextlib.suppress(OSError),
        open(os.open(f"{directory}/{daemon}.pid", os.O_RDONLY | os.O_NONBLOCK), "rb", buffering=0) as file,
    ):
        pid = (file.read(16) or b"").strip()
        if pid.isdigit():
            return f"{directory}/{daemon}.{pid.decode()}.ctl"
    return f"{directory}/{daemon}.ctl"  # it is not running


def daemon_metrics(metrics: Metrics, directory: str, daemon: str) -> bool:
    """Add what all daemons tell, and return whether the daemon responds."""
    memory = ask(directory, daemon, "memory/show")
    metrics.add("ovn_daemon_up", memory is not None, daemon=daemon)
    for item, number in re.findall(r"(\S+):(\d+)", memory or ""):
        metrics.add("ovn_daemon_memory", int(number), daemon=daemon, item=item)
    if daemon in FLOWS:
        done = re.search(
            rf"^Node: {FLOWS[daemon]}\n- recompute: +(\d+)\n- compute: +(\d+)",
            ask(directory, daemon, "inc-engine/show-stats") or "",
            re.MULTILINE,
        )
        for kind, number in zip(("full", "incremental"), done.groups() if done else ()):
            metrics.add("ovn_flow_computations_total", int(number), daemon=daemon, kind=kind)
    return memory is not None


def database_metrics(metrics: Metrics, daemon: str) -> None:
    """Add the state of a database server and, on the leader of the Southbound, how far each chassis is."""
    database = DATABASES[daemon]
    # cluster/status still reports a leader if its disk is full. The server's own database does not.
    [rows] = select(f"{RUN['ovn']}/{daemon}.sock", "_Server", Database=["name", "connected", "leader"]) or [[]]
    state = next((row for row in rows if row["name"] == database), {"connected": False, "leader": False})
    leader = state["connected"] and state["leader"]
    metrics.add("ovn_database_connected", state["connected"], database=database)
    metrics.add("ovn_database_leader", leader, database=database)
    if leader and database == "OVN_Southbound":
        for chassis, pending in chassis_progress():
            metrics.add("ovn_chassis_pending_changes", pending, chassis=chassis)


def select(socket: str, database: str, **tables: list[str]) -> list[list[dict[str, Any]]]:
    """Return the rows of each table with the given columns, or nothing if the server does not answer."""
    transaction = [
        database,
        *({"op": "select", "table": table, "where": [], "columns": columns} for table, columns in tables.items()),
    ]
    answer = output("ovsdb-client", "-t", TIMEOUT, "transact", f"unix:{socket}", json.dumps(transaction))
    return [result["rows"] for result in json.loads(answer)] if answer else []


def chassis_progress() -> list[tuple[str, int]]:
    """Return the number of configurations that each chassis has yet to install.

    It is empty if chassis are configured not to report.
    """
    found = select(
        f"{RUN['ovn']}/ovnsb_db.sock",
        "OVN_Southbound",
        SB_Global=["nb_cfg", "options"],
        Chassis_Private=["name", "nb_cfg"],
    )
    state, chassis = found or ([], [])
    if not state or ["enable_chassis_nb_cfg_update", "false"] in state[0]["options"][1]:
        return []
    return [(row["name"], max(0, state[0]["nb_cfg"] - row["nb_cfg"])) for row in chassis]


def switch_metrics(metrics: Metrics) -> None:
    """Add the traffic that Open vSwitch has counted."""
    tables = {"Open_vSwitch": ["external_ids"], "Interface": ["external_ids", "statistics"]}
    nothing: list[list[dict[str, Any]]] = [[{"external_ids": ["map", []]}], []]
    [state], interfaces = select(f"{RUN['ovs']}/db.sock", "Open_vSwitch", **tables) or nothing
    port_metrics(metrics, interfaces)
    address_metrics(metrics, dict(state["external_ids"][1]).get("ovn-bridge", "br-int"))


def port_metrics(metrics: Metrics, interfaces: list[dict[str, Any]]) -> None:
    """Add the traffic of the workloads of a chassis.

    Several interfaces can have the same port, for instance after a power failure.
    """
    totals: dict[tuple[str, str, str], int] = {}
    for interface in interfaces:
        port, counters = (dict(interface[column][1]) for column in ("external_ids", "statistics"))
        for short, direction in DIRECTIONS.items():
            for what, name in PORT_COUNTERS.items():
                if "iface-id" in port and f"{short}_{what}" in counters:
                    key = name, port["iface-id"], direction
                    totals[key] = totals.get(key, 0) + counters[f"{short}_{what}"]
    for (name, logical, direction), total in totals.items():
        metrics.add(name, total, port=logical, direction=direction)


def address_metrics(metrics: Metrics, bridge: str) -> None:
    """Add what routers have received for the addresses of NAT and of load balancers."""
    received: dict[str, tuple[int, int]] = {}
    for table in ADDRESS_TABLES:
        flows = output("ovs-ofctl", "-t", TIMEOUT, "dump-flows", f"{RUN['ovs']}/{bridge}.mgmt", f"table={table}")
        for packets, size, address in ADDRESS_FLOW.findall(flows or ""):
            before = received.get(address, (0, 0))
            received[address] = (before[0] + int(packets), before[1] + int(size))
    for address in sorted(received, key=received.__getitem__, reverse=True)[:MOST_ADDRESSES]:
        for name, total in zip(ADDRESS_COUNTERS, received[address]):
            metrics.add(name, total, address=address)


def bgp_metrics(metrics: Metrics) -> None:
    """Add the BGP sessions of a gateway chassis."""
    state = output("sh", "-c", ASK_BIRD, TIMEOUT, f"{BGP}/bird.ctl")
    metrics.add("ovn_daemon_up", bool(state), daemon="bird")
    for session in re.split(r"^(?=session_)", state or "", flags=re.MULTILINE)[1:]:
        neighbor = re.search(r"Neighbor address: ([^%\s]+)", session)
        announced = re.search(r"(\d+) exported", session)
        if neighbor:
            metrics.add("ovn_bgp_session_up", "BGP state:          Established" in session, neighbor=neighbor[1])
            metrics.add("ovn_bgp_announced_prefixes", int(announced[1]) if announced else 0, neighbor=neighbor[1])


def evpn_metrics(metrics: Metrics) -> None:
    """Add the BGP sessions of a chassis whose logical switches EVPN connects to the fabric."""
    try:
        peers = json.loads(output("sh", "-c", ASK_FRR, TIMEOUT) or "")["peers"]
        found = [(neighbor, peer["state"] == "Established", int(peer["pfxSnt"])) for neighbor, peer in peers.items()]
    except (ValueError, LookupError, TypeError, AttributeError):
        metrics.add("ovn_daemon_up", False, daemon="frr")
        return
    metrics.add("ovn_daemon_up", True, daemon="frr")
    for neighbor, established, announced in found:
        metrics.add("ovn_bgp_session_up", established, neighbor=neighbor)
        metrics.add("ovn_bgp_announced_prefixes", announced, neighbor=neighbor)


def kubernetes_metrics(metrics: Metrics) -> None:
    """Add the state of the controller of the role ovn_kubernetes.

    systemd keeps the last text of a service that has stopped.
    """
    state = output("systemctl", "show", "--property=SubState,StatusText", "ovn-kubernetes") or ""
    active = re.search(r"StatusText=active: \d+ pods, (\d+) refused", state) if "SubState=running" in state else None
    metrics.add("ovn_daemon_up", "SubState=running" in state, daemon="ovn-kubernetes")
    metrics.add("ovn_kubernetes_active", bool(active))
    if active:
        metrics.add("ovn_kubernetes_refused_objects", int(active[1]))


def collect(roles: list[str], certificate: str) -> Metrics:
    """Return the metrics of a host with these roles."""
    metrics = Metrics()
    for role in roles:
        for daemon, directory in DAEMONS[role].items():
            if daemon_metrics(metrics, directory, daemon) and daemon in DATABASES:
                database_metrics(metrics, daemon)
    if "central" in roles:
        metrics.add("ovn_northd_active", "active" in (ask("ovn", "ovn-northd", "status") or ""))
        if os.path.exists(WATCHER):
            state = output("systemctl", "show", "--property=SubState", "ovn-watcher") or ""
            metrics.add("ovn_daemon_up", "SubState=running" in state, daemon="ovn-watcher")
        if os.path.exists(KUBERNETES):
            kubernetes_metrics(metrics)
    if "chassis" in roles:
        metrics.add(
            "ovn_controller_connected", (ask("ovn", "ovn-controller", "connection-status") or "").strip() == "connected"
        )
        switch_metrics(metrics)
        if os.path.isdir(BGP):
            bgp_metrics(metrics)
        if os.path.exists(FRR):
            evpn_metrics(metrics)
    end = output("openssl", "x509", "-noout", "-enddate", "-in", certificate) if certificate else None
    if end:
        metrics.add("ovn_certificate_expiry_timestamp_seconds", ssl.cert_time_to_seconds(end.strip().partition("=")[2]))
    return metrics


def opened(path: str) -> int:
    """Open a directory, but follow only links of root: other users may own a directory above it, and replace what is in
    there.
    """
    directory = os.open("/", os.O_PATH)
    parts = os.path.abspath(path).split("/")[::-1]
    while parts:
        part = parts.pop() or "."
        entry = os.open(part, os.O_PATH | os.O_NOFOLLOW, dir_fd=directory)
        found = os.fstat(entry)
        if not stat.S_ISLNK(found.st_mode):
            directory = entry
        elif found.st_uid not in (0, os.geteuid()):
            raise SystemExit(
                f"{path}: {part} is a link of another user. Remove it, "
                "or let the role ovn_metrics write to another directory."
            )
        else:
            target = os.readlink("", dir_fd=entry)
            parts += target.split("/")[::-1]
            directory = os.open("/", os.O_PATH) if target.startswith("/") else directory
    return directory


def write(path: str, text: str) -> None:
    """Write a file. It appears complete, because the collector may read it at any time."""
    directory = opened(os.path.dirname(path) or ".")
    name = os.path.basename(path)
    new = f"{name}.new"
    with contextlib.suppress(FileNotFoundError):
        os.unlink(new, dir_fd=directory)
    created = os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_NOFOLLOW, 0o644, dir_fd=directory)
    with open(created, "w", encoding="utf-8") as file:
        file.write(text)
        os.fchmod(created, 0o644)
    os.replace(new, name, src_dir_fd=directory, dst_dir_fd=directory)


def main() -> None:
    """Write the metrics of this host."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file")
    parser.add_argument(
        "--role", action="append", choices=[*DAEMONS], default=[], help="what the host is; may be given several times"
    )
    parser.add_argument("--certificate", default="", help="certificate of the daemons")
    arguments = parser.parse_args()
    write(arguments.file, collect(arguments.role, arguments.certificate).text())


if __name__ == "__main__":
    main()
