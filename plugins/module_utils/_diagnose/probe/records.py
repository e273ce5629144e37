# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The records in the result of internal_packet_test: the module writes them, and the playbook explain reads them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from enum import Enum
from typing import Any, NamedTuple, Optional

Row = Mapping[str, Any]
ALL_ADDRESSES = ("*", "::", "0.0.0.0")  # of a listening socket, as `ss` shows them


class PacketRole(Enum):
    """The purpose of a packet in a test."""

    FIRST = "first"  # lets routers and hosts find MAC addresses, so its loss does not count
    SMALL = "small"  # shows loss and delay
    LARGE = "large"  # is as large as the interface allows
    OWN = "own"  # the workload itself sends it
    USUAL = "usual"  # has a source port as clients use them, like OWN
    PING = "ping"
    LARGE_PING = "large_ping"  # has a large reply
    FAR = "far"  # a ping to a workload, with the address of the other end
    NEAR = "near"  # the same with the address of its gateway
    ATTEMPT = "attempt"  # is not part of the test, but goes to the same service


ANY_SMALL = (PacketRole.FIRST, PacketRole.SMALL)  # these show whether anything passes


class PacketKind(Enum):
    """The phase of an exchange: a request, one of its replies, or the end."""

    REQUEST = "request"
    ANSWERED = "answered"
    REFUSED = "refused"
    TOO_BIG = "too_big"
    EXPIRED = "expired"
    RESET = "reset"  # the sender ends the connection


class PlaceKind(Enum):
    """What a chassis observes at a place."""

    WORKLOAD = "workload"  # the interface of a logical port
    PHYSICAL = "physical"  # an interface of a physical network
    UNDERLAY = "underlay"  # the encapsulated packets on all devices
    TUNNEL = "tunnel"  # a tunnel device of the kernel

    @property
    def is_tunnel(self) -> bool:
        """Whether the packets there go from one chassis to another through a tunnel."""
        return self in (PlaceKind.UNDERLAY, PlaceKind.TUNNEL)


class Checksum(Enum):
    """The state of a TCP or UDP checksum."""

    RIGHT = "right"
    WRONG = "wrong"
    MISSING = "missing"  # the sender has left it to the network card


class Unreachable(Enum):
    """What an ICMP error reports as unreachable."""

    NOTHING = ""
    NETWORK = "network"
    HOST = "host"


# The results of a connection that the sender opens itself. Any other result is the error of its socket.
OWN_ANSWERED = "answered"
OWN_REFUSED = "refused"
OWN_SILENT = "silent"
OWN_STALLED = "stalled"  # after the handshake


class TunnelHeader(NamedTuple):
    """The outer headers of an encapsulated packet.

    :param port: the UDP port of the tunnel type.
    :param option: the Geneve option, in hexadecimal digits.
    """

    source: str
    destination: str
    port: int
    key: int
    option: str


@dataclass
class SeenPacket:
    """A packet of the test that has passed a place.

    :param number: the index of the request to which it belongs; for an attempt, its source port.
    :param mtu: what the host that replied can receive; 0 if it does not tell.
    :param inbound: whether it went to Open vSwitch, or came from it.
    :param ports: the source and destination port of TCP and UDP.
    :param count: how often it has passed.
    """

    role: PacketRole
    number: int
    kind: PacketKind
    mtu: int
    unreachable: Unreachable
    inbound: bool
    time: float
    source: str
    destination: str
    source_mac: str
    destination_mac: str
    protocol: int
    ports: Optional[tuple[int, int]]
    vlan: Optional[int]
    checksum: Checksum
    tunnel: Optional[TunnelHeader]
    count: int = 1

    @property
    def is_request(self) -> bool:
        """Whether it is on the path to the receiver."""
        return self.kind is PacketKind.REQUEST

    @property
    def destination_port(self) -> int:
        """The destination port of TCP or UDP; 0 with other protocols."""
        return self.ports[1] if self.ports else 0

    def to_result(self) -> dict[str, Any]:
        """Return it as an element of `packets`."""
        return {
            **vars(self),
            "role": self.role.value,
            "kind": self.kind.value,
            "unreachable": self.unreachable.value,
            "checksum": self.checksum.value,
            "tunnel": self.tunnel._asdict() if self.tunnel else None,
        }

    @classmethod
    def from_result(cls, result: Row) -> SeenPacket:
        """Return the packet for an element of `packets`."""
        fields = {
            **result,
            "role": PacketRole(result["role"]),
            "kind": PacketKind(result["kind"]),
            "unreachable": Unreachable(result["unreachable"]),
            "ports": tuple(result["ports"]) if result["ports"] else None,
            "checksum": Checksum(result["checksum"]),
            "tunnel": TunnelHeader(**result["tunnel"]) if result["tunnel"] else None,
        }
        return cls(**fields)


class SeenResolution(NamedTuple):
    """A request or reply of ARP or neighbor discovery that has passed a place.

    :param inbound: whether it went to Open vSwitch, or came from it.
    :param address: the IP address that is resolved.
    :param mac: the MAC address of the host that has sent it, and `sender` its IP address.
    """

    request: bool
    inbound: bool
    address: str
    mac: str
    sender: str
    vlan: Optional[int]


@dataclass
class FlowTrace:
    """What `ofproto/trace` tells about a packet.

    :param bridge: that of the last `flow`, which is in `table`.
    :param tunnel: the chassis that gets the packet.
    :param remark: an error of Open vSwitch, or the flow of the underlay that drops the packet.
    :param underlay_drops: whether the remark is such a flow.
    :param untracked: the zone that lacks the connection of an answer, if the flows drop it for this reason.
    :param workloads: the interfaces that get the packet, by logical port.
    :param passes: the actions `ct` and `group`, whose results the trace only assumes.
    """

    bridge: Optional[str] = None
    drops: bool = False
    table: Optional[int] = None
    flow: Optional[str] = None
    tunnel: Optional[str] = None
    remark: Optional[str] = None
    underlay_drops: bool = False
    untracked: Optional[int] = None
    workloads: dict[str, str] = field(default_factory=dict)
    passes: list[str] = field(default_factory=list)

    def to_result(self) -> dict[str, Any]:
        """Return it as a value of `traces`."""
        return asdict(self)


class WorkloadRoute(NamedTuple):
    """What `ip route get` answers inside a workload.

    :param mac: that of the next hop.
    """

    device: Optional[str]
    gateway: Optional[str]
    source: Optional[str]
    error: Optional[str]
    mac: Optional[str] = None


class WorkloadSettings(NamedTuple):
    """The configuration inside a workload that is a network namespace.

    :param device: that of its logical port.
    :param addresses: those of the device, with their prefix lengths.
    :param route: that to the other end of the connection.
    :param listens: the addresses on which the service listens; `None` if that is unknown.
    :param namespace: its path; empty for that of the host.
    :param waiting: the connections that the service does not accept, and `suspended` its stopped processes.
    """

    device: str
    mac: Optional[str]
    up: bool
    mtu: int
    addresses: list[str]
    route: WorkloadRoute
    listens: Optional[list[str]]
    namespace: str = ""
    waiting: int = 0
    suspended: Sequence[int] = ()

    def has_address(self, address: str) -> bool:
        """Return whether the device has an IP address."""
        return any(with_prefix.partition("/")[0] == address for with_prefix in self.addresses)

    def to_result(self) -> dict[str, Any]:
        """Return it as a value of `workloads`."""
        return {**self._asdict(), "route": self.route._asdict()}

    @classmethod
    def from_result(cls, result: Row) -> WorkloadSettings:
        """Return the configuration for a value of `workloads`."""
        fields = {**result, "route": WorkloadRoute(**result["route"])}
        return cls(**fields)
