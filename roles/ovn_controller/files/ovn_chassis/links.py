# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create and filter network devices through rtnetlink(7).

A process `ip` or `tc` for each request would cost a driver an eighth of its CPU time.
"""

from __future__ import annotations

import contextlib
import ipaddress
import os
import re
import socket
import struct
from collections.abc import Iterable, Iterator

from .port_settings import Problem

# nlmsghdr, ifinfomsg, ifaddrmsg and tcmsg
HEADER, LINK, ADDRESS, TC = map(struct.Struct, ("IHHII", "BxHiII", "BBBBi", "BxxxiIII"))
ERROR, DONE, NEWLINK, GETLINK, GETADDR, NEWQDISC, NEWTFILTER = 2, 3, 16, 18, 22, 36, 44
DELQDISC, DELTFILTER, GETTFILTER, RTNLGRP_TC = 37, 45, 46, 4
REQUEST, ACK, EXCL, CREATE, DUMP = 0x1, 0x4, 0x200, 0x400, 0x300
IFLA_ADDRESS, IFLA_IFNAME, IFLA_MTU, IFLA_LINKINFO = 1, 3, 4, 18
IFLA_INFO_KIND, IFLA_INFO_DATA, VETH_INFO_PEER, IFA_ADDRESS, IFA_LOCAL, IFF_UP = 1, 2, 1, 1, 2, 1
TCA_KIND, TCA_OPTIONS, TCA_BPF_OPS_LEN, TCA_BPF_OPS, TCA_BPF_FLAGS, ACT_DIRECT = 1, 2, 4, 5, 8, 1
CLSACT_HANDLE, TC_H_CLSACT, TC_H_CLSACT_INGRESS, ETH_P_ALL = 0xFFFF0000, 0xFFFFFFF1, 0xFFFFFFF2, 3
SHOT = struct.pack("HBBI", 6, 0, 0, 2)  # "return TC_ACT_SHOT" in classic BPF


def packed(kind: int, value: bytes | str | int) -> bytes:
    """Return an attribute."""
    if isinstance(value, int):
        data = struct.pack("I", value)
    elif isinstance(value, str):
        data = f"{value}\0".encode()
    else:
        data = value
    return struct.pack("HH", 4 + len(data), kind) + data + bytes(-len(data) % 4)


def unpacked(data: bytes) -> Iterator[tuple[int, bytes]]:
    """Yield the kinds and values of attributes."""
    while data:
        length, kind = struct.unpack_from("HH", data)
        yield kind, data[4:length]
        data = data[length + -length % 4 :]


def ask(purpose: str, kind: int, flags: int, request: bytes) -> list[bytes]:
    """Send a request to the kernel, and return its answers."""
    answers: list[bytes] = []
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE) as kernel:
        kernel.connect((0, 0))  # other processes cannot answer
        kernel.send(HEADER.pack(HEADER.size + len(request), kind, REQUEST | ACK | flags, 0, 0) + request)
        data = b""
        while True:
            data = data or kernel.recv(1 << 16)
            length, found = HEADER.unpack_from(data)[:2]
            answer = data[HEADER.size : length]
            data = data[length + -length % 4 :]
            if found not in (ERROR, DONE):
                answers.append(answer)
            elif error := struct.unpack_from("i", answer)[0]:
                raise Problem(f"cannot {purpose}: {os.strerror(-error)}")
            else:
                return answers


def add_veth(device: str, peer: str, mac: str, mtu: int) -> None:
    """Create a veth pair whose end `device` is up. The MAC address is that of `peer`."""
    if not re.fullmatch("(?i)([0-9a-f]{2}:){5}[0-9a-f]{2}", mac):
        raise Problem(f"{mac!r} is not a valid MAC address")
    other = (
        LINK.pack(0, 0, 0, 0, 0)
        + packed(IFLA_IFNAME, peer)
        + packed(IFLA_MTU, mtu)
        + packed(IFLA_ADDRESS, bytes.fromhex(mac.replace(":", "")))
    )
    veth = packed(IFLA_LINKINFO, packed(IFLA_INFO_KIND, "veth") + packed(IFLA_INFO_DATA, packed(VETH_INFO_PEER, other)))
    request = LINK.pack(0, 0, 0, IFF_UP, IFF_UP) + packed(IFLA_IFNAME, device) + packed(IFLA_MTU, mtu) + veth
    ask(f"create the veth pair {device} with the MAC address {mac} and the MTU {mtu}", NEWLINK, CREATE | EXCL, request)


def drop_ingress(device: str, preference: int) -> None:
    """Drop all packets that a device receives, with a filter of the qdisc clsact.

    Open vSwitch would delete the qdisc "ingress".
    """
    index = socket.if_nametoindex(device)
    with contextlib.suppress(Problem):  # the qdisc may exist
        ask(
            "add a qdisc",
            NEWQDISC,
            CREATE | EXCL,
            TC.pack(0, index, CLSACT_HANDLE, TC_H_CLSACT, 0) + packed(TCA_KIND, "clsact"),
        )
    program = (
        packed(TCA_BPF_OPS_LEN, struct.pack("H", 1)) + packed(TCA_BPF_OPS, SHOT) + packed(TCA_BPF_FLAGS, ACT_DIRECT)
    )
    place = TC.pack(0, index, 1, TC_H_CLSACT_INGRESS, preference << 16 | socket.htons(ETH_P_ALL))
    ask(
        "add a BPF filter to the qdisc clsact",
        NEWTFILTER,
        CREATE,
        place + packed(TCA_KIND, "bpf") + packed(TCA_OPTIONS, program),
    )


def drops_ingress(index: int, preference: int) -> bool:
    """Return whether the device with this index has the filter of `drop_ingress`."""
    place = TC.pack(0, index, 0, TC_H_CLSACT_INGRESS, preference << 16)
    answers = ask("list the ingress filters", GETTFILTER, DUMP, place)
    return any(packed(TCA_BPF_OPS, SHOT) in answer for answer in answers)


def listen(family: int, groups: Iterable[int]) -> socket.socket:
    """Return a non-blocking socket that receives the events of these netlink groups."""
    listener = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW | socket.SOCK_NONBLOCK, family)
    listener.bind((0, sum(1 << (group - 1) for group in groups)))
    return listener


def tc_deletions(listener: socket.socket) -> set[int]:
    """Read the events of RTNLGRP_TC, and return the indexes of the devices that have lost a qdisc or a filter.

    Raise OSError if the kernel has dropped events.
    """
    indexes: set[int] = set()
    data = b""
    while True:
        try:
            data = data or listener.recv(1 << 16)
        except BlockingIOError:
            return indexes
        length, kind = HEADER.unpack_from(data)[:2]
        if kind in (DELQDISC, DELTFILTER):
            indexes.add(TC.unpack_from(data, HEADER.size)[1])
        data = data[length + -length % 4 :]


def mtus(ip: str) -> Iterator[int]:
    """Yield the MTU of each device that has an address."""
    address = ipaddress.ip_address(ip)
    for answer in ask(
        "list the addresses",
        GETADDR,
        DUMP,
        ADDRESS.pack(socket.AF_INET6 if address.version == 6 else socket.AF_INET, 0, 0, 0, 0),
    ):
        values = dict(unpacked(answer[ADDRESS.size :]))
        if values.get(IFA_LOCAL, values.get(IFA_ADDRESS)) == address.packed:
            (link,) = ask(
                f"read the device with the address {ip}",
                GETLINK,
                0,
                LINK.pack(0, 0, ADDRESS.unpack_from(answer)[-1], 0, 0),
            )
            yield struct.unpack("I", dict(unpacked(link[LINK.size :]))[IFLA_MTU])[0]
