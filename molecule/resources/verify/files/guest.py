"""Act as a virtual machine: open a tap device as QEMU does, and reply to ARP requests and pings.

usage: guest.py DEVICE MAC IP
"""

import fcntl
import os
import socket
import struct
import sys

TUNSETIFF, TAP, NO_HEADER = 0x400454CA, 0x0002, 0x1000


def checksum(data):
    total = sum(struct.unpack(f"!{len(data) // 2}H", data[: len(data) // 2 * 2])) + (
        data[-1] << 8 if len(data) % 2 else 0
    )
    total = (total & 0xFFFF) + (total >> 16)
    return ~(total + (total >> 16)) & 0xFFFF


def reply(frame, mac, ip):
    """Return the reply to a frame, or None."""
    head, kind = frame[6:12] + mac, frame[12:14]
    if kind == b"\x08\x06" and frame[20:22] == b"\x00\x01" and frame[38:42] == ip:
        return head + frame[12:20] + b"\x00\x02" + mac + ip + frame[22:32]
    if kind == b"\x08\x00" and frame[23] == 1 and frame[30:34] == ip and frame[34] == 8:
        length = struct.unpack("!H", frame[16:18])[0]
        echo = b"\x00\x00\x00\x00" + frame[38 : 14 + length]
        echo = echo[:2] + struct.pack("!H", checksum(echo)) + echo[4:]
        return head + frame[12:26] + ip + frame[26:30] + echo
    return None


device, mac, ip = sys.argv[1], bytes.fromhex(sys.argv[2].replace(":", "")), socket.inet_aton(sys.argv[3])
tap = os.open("/dev/net/tun", os.O_RDWR)
fcntl.ioctl(tap, TUNSETIFF, struct.pack("16sH22x", device.encode(), TAP | NO_HEADER))
while True:
    answer = reply(os.read(tap, 65535), mac, ip)
    if answer:
        os.write(tap, answer)
