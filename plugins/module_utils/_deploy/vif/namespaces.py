# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the network namespace of a workload, and work in it."""

from __future__ import annotations

import ctypes
import fcntl
import glob
import os
import socket
import struct
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from itertools import chain
from typing import Optional, TypeVar

Result = TypeVar("Result")
_GET_MAC = 0x8927
_NETWORK = 0x40000000  # the kind of namespace that a thread enters
_GET_NUMBER, _NUMBER, _DESCRIPTOR = 90, 1, 3  # the netlink request RTM_GETNSID, and its attributes


def inside(namespace: str, function: Callable[[], Result]) -> Result:
    """Call a function in a network namespace. Its sockets and programs stay there.

    :param namespace: the path; empty for the namespace of this process.
    :raises OSError: the namespace is gone.
    """

    def enter() -> Result:
        with _opened(namespace) as entry:
            if ctypes.CDLL(None, use_errno=True).setns(entry, _NETWORK):
                raise OSError(ctypes.get_errno(), "cannot enter the namespace", namespace)
        return function()

    if not namespace:
        return function()
    with ThreadPoolExecutor(1) as thread:  # only this thread enters the namespace
        return thread.submit(enter).result()


def namespace_of(device: str, mac: str) -> Optional[str]:
    """Return the path of the namespace that has a device: empty for that of this process, and `None` if there is none,
    as with DPDK.

    :param mac: of the device, since several namespaces can have one with this name; empty if Open vSwitch cannot read
        it.
    """
    for namespace in chain([""], _others()):
        with suppress(OSError):
            found = inside(namespace, lambda: _mac(device))
            if not namespace or mac in ("", found):
                return namespace
    return None


def numbered(number: int) -> Optional[str]:
    """Return the path of the namespace that `ip link` shows as `link-netnsid`."""
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE) as kernel:
        for namespace in _others():
            with suppress(OSError), _opened(namespace) as entry:
                kernel.send(struct.pack("IHH12xHHI", 28, _GET_NUMBER, 1, 8, _DESCRIPTOR, entry))
                if kernel.recv(4096)[20:28] == struct.pack("HHi", 8, _NUMBER, number):
                    return namespace
    return None


@contextmanager
def _opened(namespace: str) -> Iterator[int]:
    entry = os.open(namespace, os.O_RDONLY | os.O_NONBLOCK)
    try:
        yield entry
    finally:
        os.close(entry)


def _others() -> Iterator[str]:
    """Return a path to each other network namespace."""
    known = {os.stat("/proc/self/ns/net").st_ino}
    for path in (*glob.iglob("/run/netns/*"), *glob.iglob("/proc/[0-9]*/ns/net")):
        try:
            inode = os.stat(path).st_ino
        except OSError:
            continue  # the process has exited
        if inode not in known:
            known.add(inode)
            yield path


def _mac(device: str) -> str:
    with socket.socket(socket.AF_UNIX) as any_socket:
        return fcntl.ioctl(any_socket, _GET_MAC, struct.pack("40s", device.encode()[:15]))[18:24].hex(":")
