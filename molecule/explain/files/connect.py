"""Read 100,000 bytes from answer.py, and print the name of the server. A name is resolved by the DNS of OVN.

usage: connect ADDRESS|NAME PORT [TIMES]          prints a line for each connection, and fails if one of them fails
"""

from __future__ import annotations

import ipaddress
import socket
import struct
import sys
import time

FILLING = 100_000
SECONDS = 3
NAME_SERVER = "192.0.2.254"  # OVN answers the queries for its names before they leave the switch


def resolve(name: str) -> str:
    """Return the IPv4 address of a name."""
    question = b"".join(bytes([len(label)]) + label.encode() for label in name.split(".")) + struct.pack(
        "!BHH", 0, 1, 1
    )
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        client.settimeout(SECONDS)
        client.sendto(struct.pack("!6H", 1, 0x0100, 1, 0, 0, 0) + question, (NAME_SERVER, 53))
        try:
            reply = client.recv(512)
        except TimeoutError:
            raise OSError("the name is not resolved") from None
    if reply[6:8] == b"\0\0":
        raise OSError("the name has no address")
    return socket.inet_ntoa(reply[-4:])


def connect(target: str, port: int) -> str:
    """Return the name of the server, and the address from which it saw the connection."""
    try:
        address = str(ipaddress.ip_address(target))
    except ValueError:
        address = resolve(target)
    answer, end = b"", time.monotonic() + 2 * SECONDS
    with socket.create_connection((address, port), timeout=SECONDS) as connection:
        while time.monotonic() < end and (part := connection.recv(65536)):
            answer += part
    head, _newline, filling = answer.partition(b"\n")
    if len(filling) != FILLING:
        raise OSError(f"the reply has only {len(filling)} of {FILLING} bytes")
    return "{} answered, and saw {}".format(*head.decode().split())


failed = False
for _number in range(int((sys.argv[3:] or ["1"])[0])):
    try:
        print(connect(sys.argv[1], int(sys.argv[2])))
    except OSError as error:
        print(f"failed: {error}")
        failed = True
sys.exit(failed)
