"""Act as a virtual machine: copy frames between the tap device tap-NAME of this host and eth0 of a network namespace
that `ip netns` does not list.

usage: machine NAME

As with QEMU, nothing in the kernel links the two devices.
"""

from __future__ import annotations

import contextlib
import fcntl
import os
import select
import struct
import sys

TUNSETIFF, TAP, NO_HEADER = 0x400454CA, 0x0002, 0x1000


def tap(device: str) -> int:
    """Open a tap device of the current network namespace."""
    descriptor = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(descriptor, TUNSETIFF, struct.pack("16sH22x", device.encode(), TAP | NO_HEADER))
    return descriptor


outer = tap(f"tap-{sys.argv[1]}")
os.setns(os.open(f"/run/machines/{sys.argv[1]}", os.O_RDONLY), os.CLONE_NEWNET)
inner = tap("eth0")
while True:
    for source in select.select([outer, inner], [], [])[0]:
        with contextlib.suppress(OSError):  # a device that is down drops the frame
            os.write(inner if source == outer else outer, os.read(source, 65535))
