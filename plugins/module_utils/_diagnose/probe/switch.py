# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give packets to Open vSwitch, and ask it what it does with them."""

from __future__ import annotations

import os
import re
import socket
import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import ExitStack, suppress
from typing import Any, Optional

from ..._base.errors import NotFound
from ..._base.packets import openflow
from ..._base.packets.frames import ICMP, ICMPV6, TCP, UDP
from ..._base.program.run import PATIENCE, Run
from ..._deploy.ovs.tunnels import peer

Row = Mapping[str, Any]
_SECONDS = 5  # for an OpenFlow message
_TUNNEL_TYPES = {6081: "geneve", 4789: "vxlan"}
_PROTOCOLS = {TCP: ("tcp", "tcp6"), UDP: ("udp", "udp6"), ICMP: ("icmp", ""), ICMPV6: ("", "icmp6")}
_FLOW = re.compile(r" *(\d+)\. (.*)")
_REMARK = re.compile(r">>+ *(.*)|-+> (.*(?:failed|cache miss).*)")
_ZONE = re.compile(r"^Flow: recirc_id=\w+,ct_state=[^,]*,ct_zone=(\d+)", re.MULTILINE)
_EXPIRY = 25  # seconds for which connection tracking surely keeps a connection without packets
_CONNECTIONS = 12  # how often a packet can pass the connection tracking on one chassis


class Bridges(ExitStack):
    """OpenFlow connections to the bridges of this host. A program for each packet would take longer than the packet."""

    def __init__(self) -> None:
        super().__init__()
        self._connections: dict[str, socket.socket] = {}

    def receive(self, interface: Row, frame: bytes) -> None:
        """Let the bridge of an interface handle a frame as if it came from there."""
        self._send(interface["bridge"], openflow.packet_out(interface["ofport"], openflow.TABLE, frame))

    def transmit(self, interface: Row, frame: bytes) -> None:
        """Send a frame through an interface, past all flows."""
        self._send(interface["bridge"], openflow.packet_out(openflow.CONTROLLER, interface["ofport"], frame))

    def _send(self, bridge: str, message: bytes) -> None:
        """Send a message, and wait until the bridge has handled it."""
        try:
            if bridge not in self._connections:
                self._connections[bridge] = self.enter_context(socket.socket(socket.AF_UNIX))
                self._connections[bridge].settimeout(_SECONDS)
                self._connections[bridge].connect(
                    os.path.join(
                        os.environ.get("OVS_RUNDIR", "/var/run/openvswitch"), f"{os.path.basename(bridge)}.mgmt"
                    )
                )
                message = openflow.HELLO + message
            connection, kind = self._connections[bridge], None
            connection.sendall(message + openflow.FINISH)
            while kind != openflow.BARRIER:
                dummy, kind, length, dummy = openflow.HEADER.unpack(_read(connection, openflow.HEADER.size))
                body = _read(connection, length - openflow.HEADER.size)
                if kind == openflow.ERROR:
                    raise OSError(f"OpenFlow error {body[:4].hex()}")
        except OSError as e:
            raise NotFound(
                f"Open vSwitch does not accept packets for {bridge}: {e}",
                remedy="check ovs-vswitchd, and that the bridge allows OpenFlow13",
            ) from e


def _read(connection: socket.socket, size: int) -> bytes:
    data = b""
    while len(data) < size:
        data += (part := connection.recv(size - len(data)))
        if not part:
            raise ConnectionResetError("the connection was closed")
    return data


def trace(run: Run, interfaces: Sequence[Row], interface: Row, packet: Row, is_lost: bool) -> Optional[dict[str, Any]]:
    """Return what the flows do with a packet that has passed a place; `None` if Open vSwitch does not tell.

    It changes no counter.

    :param interface: that of the place.
    :param is_lost: whether it has not left again. For an answer, connection tracking is then read instead of assumed.
    """
    tunnel, fields = packet["tunnel"], []
    if tunnel:
        ends = (
            one
            for one in interfaces
            if one["type"] == _TUNNEL_TYPES[tunnel["port"]] and one["options"].get("remote_ip") == tunnel["source"]
        )
        interface = next(ends, {})
        if not interface:
            return {**_nothing(), "drops": True, "remark": f"no tunnel has remote_ip={tunnel['source']}"}
        fields = [f"tun_id={tunnel['key']}", *([f"tun_metadata0=0x{tunnel['option']}"] if tunnel["option"] else [])]
    is_request = packet["kind"] == "request"
    command = [
        "ovs-appctl",
        PATIENCE,
        "ofproto/trace",
        interface["bridge"],
        ",".join([f"in_port={interface['ofport']}", *fields, *_fields(packet)]),
    ]
    assumed = ["--ct-next", "trk,new" if is_request else "trk,est,rpl"]
    text = run([*command, *assumed * _CONNECTIONS])[1]
    found, zones = read_trace(text, interfaces), _ZONE.findall(text)
    place = _untracked(run, zones, packet) if found and is_lost and not is_request and not found["drops"] else None
    if place is not None:
        real = ["--ct-next", "trk,new" if packet["protocol"] == UDP else "trk,inv"]
        again = read_trace(run([*command, *assumed * place, *real, *assumed * _CONNECTIONS])[1], interfaces)
        return {**again, "untracked": int(zones[place])} if again and again["drops"] else found
    return found


def _untracked(run: Run, zones: Sequence[str], answer: Row) -> Optional[int]:
    """Return the index of the first zone that has no entry for the connection of an answer; `None` if all have one, or
    if that is unknown.
    """
    if time.time() - answer["time"] > _EXPIRY:
        return None
    client = f"dst={answer['destination']}," + (
        f"sport={answer['ports'][0]},dport={answer['ports'][1]})" if answer["ports"] else "id="
    )
    for index, zone in enumerate(zones):
        code, entries, _error = run(["ovs-appctl", PATIENCE, "dpctl/dump-conntrack", f"zone={zone}"])
        own = [line for line in entries.splitlines() if f"reply=(src={answer['source']},{client}" in line]
        if code or not own:
            return None if code else index
        # after NAT, the trace has the wrong addresses
        if f"orig=(src={answer['destination']},dst={answer['source']}," not in own[0]:
            break
    return None


def _fields(packet: Row) -> list[str]:
    is_ipv6, is_request = ":" in packet["source"], packet["kind"] == "request"
    name, prefix = _PROTOCOLS.get(packet["protocol"], ("sctp", "sctp6"))[is_ipv6], "ipv6" if is_ipv6 else "nw"
    fields = [
        name,
        f"dl_src={packet['source_mac']}",
        f"dl_dst={packet['destination_mac']}",
        f"{prefix}_src={packet['source']}",
    ]
    fields += [
        f"{prefix}_dst={packet['destination']}",
        "nw_ttl=64",
        *([] if packet["vlan"] is None else [f"dl_vlan={packet['vlan']}"]),
    ]
    if packet["ports"]:
        fields += [f"{name[:3]}_src={packet['ports'][0]}", f"{name[:3]}_dst={packet['ports'][1]}"]
    more = {
        TCP: ("tcp_flags=syn|ack", "tcp_flags=syn"),
        ICMP: ("icmp_type=0", "icmp_type=8"),
        ICMPV6: ("icmpv6_type=129", "icmpv6_type=128"),
    }
    return [*fields, more[packet["protocol"]][is_request]] if packet["protocol"] in more else fields


def _nothing() -> dict[str, Any]:
    """Return an empty trace. `passes` has the actions whose result it only assumes."""
    return {
        **dict.fromkeys(("bridge", "drops", "table", "flow", "tunnel", "remark", "untracked")),
        "workloads": {},
        "passes": [],
    }


def read_trace(text: str, interfaces: Iterable[Row]) -> Optional[dict[str, Any]]:
    """Return the last flow in the output of `ofproto/trace`, whether it drops the packet, and the chassis and workloads
    that get it.
    """
    outputs = {(one["bridge"], f"output:{one['ofport']}"): one for one in interfaces}
    found: dict[str, Any] = _nothing()
    bridges: list[tuple[int, str]] = []  # a packet can enter one from another; each with its indentation
    for line in filter(str.strip, text.splitlines()):
        words, flow, remark, indent = (
            line.strip(),
            _FLOW.fullmatch(line),
            _REMARK.search(line),
            len(line) - len(line.lstrip()),
        )
        bridges = [
            one for one in bridges if one[0] <= indent and not (one[0] == indent and words.startswith('bridge("'))
        ]
        found["passes"] += [
            name
            for name in ("ct", "group")
            if words.startswith((f"{name}(", f"{name}:")) and name not in found["passes"]
        ]
        if words.startswith('bridge("'):
            bridges.append((indent, words[8:-2]))
        elif flow and bridges:
            found.update(bridge=bridges[-1][1], table=int(flow[1]), flow=flow[2])
        elif remark:
            found["remark"] = remark[1] or remark[2]
        elif (
            words == "drop"
            and found["tunnel"]
            and len(bridges) > 1
            and found["bridge"] != bridges[0][1]
            and found["table"] == 0
        ):
            found["remark"] = f"{found['bridge']} drops it with the flow {found['flow']}"
        elif bridges and (output := outputs.get((bridges[-1][1], words))):
            found["tunnel"] = peer(output["port"]) or found["tunnel"]
            found["workloads"].update(
                {output["external_ids"]["iface-id"]: output["name"]} if "iface-id" in output["external_ids"] else {}
            )
        elif words.startswith("Datapath actions: "):
            found["drops"] = words.removeprefix("Datapath actions: ").startswith("drop")
    return None if found["drops"] is None else found


def limited(run: Run, interfaces: Iterable[Row]) -> int:
    """Return how many packets the rate limits of OVN have dropped so far."""
    bridges = {one["bridge"] for one in interfaces if "iface-id" in one["external_ids"] or peer(one["port"])}
    texts = [run(["ovs-ofctl", PATIENCE, "-OOpenFlow13", "meter-stats", bridge])[1] for bridge in bridges]
    return sum(int(count) for text in texts for count in re.findall(r"^\d+: packet_count:(\d+)", text, re.MULTILINE))


def is_userspace(run: Run) -> bool:
    """Return whether this chassis has the userspace datapath."""
    return "netdev@" in run(["ovs-appctl", PATIENCE, "dpctl/dump-dps"])[1]


def rejects_checksums(run: Run) -> bool:
    """Return whether the userspace datapath has tracked packets with wrong checksums in the last minute."""
    text = run(["ovs-appctl", PATIENCE, "coverage/show"])[1]
    rates = re.search(r"^conntrack_l4csum_err +([\d.]+)/sec +([\d.]+)/sec", text, re.MULTILINE)
    with suppress(ValueError):
        return bool(rates and float(rates[1]) + float(rates[2]))
    return False
