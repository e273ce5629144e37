# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ethernet frames, IP packets, and the resolution of MAC addresses.

`pack` returns the bytes of an object, and `parse` reads them.
"""

from __future__ import annotations

import socket
import struct
from typing import NamedTuple, Optional

ARP, IPV4, IPV6, VLAN = 0x0806, 0x0800, 0x86DD, 0x8100
ICMP, TCP, UDP, ICMPV6, SCTP = 1, 6, 17, 58, 132
BROADCAST = "ff:ff:ff:ff:ff:ff"
UNKNOWN_MAC = "00:00:00:00:00:00"
_SOLICITATION, _ADVERTISEMENT = 135, 136
_WHOLE = 0x4000  # routers must not divide the packet
_CHECKSUMS = {ICMP: 2, TCP: 16, UDP: 6, ICMPV6: 2}  # their position; SCTP has one of its own


def mac_bytes(mac: str) -> bytes:
    """Return the bytes of a MAC address."""
    return bytes.fromhex(mac.replace(":", ""))


def _mac(data: bytes) -> str:
    return data.hex(":")


def _packed(address: str) -> bytes:
    return socket.inet_pton(socket.AF_INET6 if ":" in address else socket.AF_INET, address)


def _address(data: bytes) -> str:
    return socket.inet_ntop(socket.AF_INET if len(data) == 4 else socket.AF_INET6, data)


def checksum(data: bytes) -> int:
    """Return the checksum of IP, ICMP, TCP and UDP."""
    total = sum(struct.unpack(f"!{(len(data) + 1) // 2}H", data + bytes(len(data) % 2)))
    while total >> 16:
        total = (total & 0xFFFF) + (total >> 16)
    return ~total & 0xFFFF


def crc32c(data: bytes) -> int:
    """Return the checksum of SCTP."""
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _bit in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def group_mac(address: str) -> Optional[str]:
    """Return the MAC address of a multicast or broadcast address, or `None` for any other."""
    if address == "255.255.255.255":
        return BROADCAST
    data = _packed(address)
    if len(data) == 16:
        return _mac(b"\x33\x33" + data[-4:]) if data[0] == 0xFF else None
    return _mac(b"\x01\x00\x5e" + bytes([data[1] & 127]) + data[2:]) if data[0] >> 4 == 14 else None


class Frame(NamedTuple):
    """An Ethernet frame."""

    destination: str
    source: str
    kind: int
    payload: bytes
    vlan: Optional[int] = None

    def pack(self) -> bytes:
        """Return the bytes on the wire."""
        tag = b"" if self.vlan is None else struct.pack("!HH", VLAN, self.vlan)
        return mac_bytes(self.destination) + mac_bytes(self.source) + tag + struct.pack("!H", self.kind) + self.payload

    @classmethod
    def parse(cls, data: bytes) -> Frame:
        """Read a frame."""
        start = 12  # of the type
        vlan = None
        if data[12:14] == struct.pack("!H", VLAN):
            start = 16
            vlan = int.from_bytes(data[14:16], "big") & 0xFFF
        kind = int.from_bytes(data[start : start + 2], "big")
        return cls(_mac(data[:6]), _mac(data[6:12]), kind, data[start + 2 :], vlan)

    def packet(self) -> Optional[IpPacket]:
        """Return the IP packet in the frame, if it has one."""
        return IpPacket.parse(self.payload) if self.kind in (IPV4, IPV6) else None


class IpPacket(NamedTuple):
    """An IP packet."""

    source: str
    destination: str
    protocol: int
    payload: bytes
    ttl: int = 64

    def pack(self) -> bytes:
        """Return the packet with its checksums."""
        addresses = _packed(self.source) + _packed(self.destination)
        payload = self.payload
        place = _CHECKSUMS.get(self.protocol)
        if place:
            covered = payload
            if self.protocol != ICMP:  # the others include a pseudo header
                covered = addresses + struct.pack("!II", len(payload), self.protocol) + payload
            payload = payload[:place] + struct.pack("!H", checksum(covered) or 0xFFFF) + payload[place + 2 :]
        if ":" in self.source:
            return struct.pack("!IHBB", 6 << 28, len(payload), self.protocol, self.ttl) + addresses + payload
        header = struct.pack("!BBHHHBBH", 0x45, 0, 20 + len(payload), 1, _WHOLE, self.ttl, self.protocol, 0) + addresses
        return header[:10] + struct.pack("!H", checksum(header)) + header[12:] + payload

    def frame(self, destination: str, source: str, vlan: Optional[int] = None) -> Frame:
        """Return the frame that carries the packet between two MAC addresses."""
        return Frame(destination, source, IPV6 if ":" in self.source else IPV4, self.pack(), vlan)

    @classmethod
    def parse(cls, data: bytes) -> IpPacket:
        """Read a packet, also one whose end is missing, as in an ICMP error."""
        if data[0] >> 4 == 6:
            length, protocol, ttl = struct.unpack("!HBB", data[4:8])
            return cls(_address(data[8:24]), _address(data[24:40]), protocol, data[40 : 40 + length], ttl)
        (length,) = struct.unpack("!H", data[2:4])
        start = (data[0] & 15) * 4
        return cls(_address(data[12:16]), _address(data[16:20]), data[9], data[start:length], data[8])


class Resolution(NamedTuple):
    """A request for the MAC address of `to`, or the reply to one, with the fields of ARP.

    IPv6 calls them solicitation and advertisement.
    """

    is_request: bool
    mac: str
    ip: str
    to_mac: str
    to: str

    def reply(self, mac: str) -> Resolution:
        """Return the reply of the host that has the address."""
        return Resolution(False, mac, self.to, self.mac, self.ip)

    def frame(self, vlan: Optional[int] = None) -> Frame:
        """Return the frame. A request goes to all hosts."""
        ip = _packed(self.ip)
        to = _packed(self.to)
        if len(ip) == 4:
            operation = struct.pack("!HHBBH", 1, IPV4, 6, 4, 1 if self.is_request else 2)
            payload = operation + mac_bytes(self.mac) + ip + mac_bytes(self.to_mac) + to
            return Frame(BROADCAST if self.is_request else self.to_mac, self.mac, ARP, payload, vlan)
        if self.is_request:
            group = _address(bytes.fromhex("ff0200000000000000000001ff") + to[13:])
            payload = struct.pack("!BxxxI", _SOLICITATION, 0) + to + b"\x01\x01" + mac_bytes(self.mac)
            return IpPacket(self.ip, group, ICMPV6, payload, ttl=255).frame(group_mac(group) or "", self.mac, vlan)
        payload = struct.pack("!BxxxI", _ADVERTISEMENT, 3 << 29) + ip + b"\x02\x01" + mac_bytes(self.mac)
        return IpPacket(self.ip, self.to, ICMPV6, payload, ttl=255).frame(self.to_mac, self.mac, vlan)

    @classmethod
    def parse(cls, frame: Frame) -> Optional[Resolution]:
        """Read a frame, or return `None` if it is another one."""
        data = frame.payload
        if frame.kind == ARP:
            return cls(data[7] == 1, _mac(data[8:14]), _address(data[14:18]), _mac(data[18:24]), _address(data[24:28]))
        if frame.kind != IPV6 or data[6] != ICMPV6 or data[40] not in (_SOLICITATION, _ADVERTISEMENT):
            return None
        packet = IpPacket.parse(data)
        target = _address(data[48:64])
        mac = _mac(data[66:72]) if len(data) >= 72 else frame.source
        if data[40] == _SOLICITATION:
            return cls(True, mac, packet.source, UNKNOWN_MAC, target)
        return cls(False, mac, target, frame.destination, packet.destination)


def request(mac: str, ip: str, to: str) -> Resolution:
    """Return the request of a host for the MAC address of `to`."""
    return Resolution(True, mac, ip, UNKNOWN_MAC, to)
