"""Send the packets that the module reachability has checked, and record in which network namespaces they arrive.

usage: packets.py hear                      record in all namespaces of this host; prints a line for each packet
       packets.py send < CHECKS             send the packets whose sender is on this host, each several times
       packets.py follow ROUND < CHECKS     send the permitted ones again, as a barrier
       packets.py wait ROUND < CHECKS       wait until this barrier has arrived in the namespaces of this host
       packets.py judge < BOTH              exit with an error unless each packet has arrived where the module predicts

CHECKS is the result of the module in JSON; BOTH is {"checks": CHECKS, "heard": [TEXT, ...]}. A namespace has the name
of its logical port. The packets are raw, so no server needs to respond.
"""

import collections
import ctypes
import json
import os
import random
import re
import select
import socket
import struct
import sys
import time
from pathlib import Path

NAMESPACES = Path("/run/netns")
RECORDING = Path("/tmp/lab-heard")  # the output of `hear`
WORLD = {"public-world": "world"}  # the one port whose namespace has another name
PROTOCOLS = {"icmp": 1, "tcp": 6, "udp": 17}
MARK = re.compile(rb"(packet|barrier\d)-(\d+)-")
ECHO = 8
TIMES = 3  # each packet is sent, because a busy host may lose one
PAUSE = 0.2  # seconds between copies of a packet, and between two reads of the recording
TIMEOUT = 300  # seconds


def enter(name):
    with open(NAMESPACES / name) as namespace:
        if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), 0):
            raise OSError(ctypes.get_errno(), f"cannot enter {name}")


def hear():
    ears = {}
    for name in os.listdir(NAMESPACES):
        enter(name)
        ears[socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))] = name
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.sendto(b"READY=1", os.environ["NOTIFY_SOCKET"])
    while True:
        for ear in select.select(ears, [], [])[0]:
            data, where = ear.recvfrom(65536)
            mark = MARK.search(data)
            if mark and where[2] != socket.PACKET_OUTGOING:
                # an echo or an error carries the packet back
                answer = data[23] == PROTOCOLS["icmp"] and data[34] != ECHO
                print(mark[1].decode(), mark[2].decode(), "answer" if answer else "packet", ears[ear], flush=True)


def checksum(data):
    total = sum(struct.unpack(f"!{(len(data) + 1) // 2}H", data + b"\0" * (len(data) % 2)))
    while total >> 16:
        total = (total & 0xFFFF) + (total >> 16)
    return struct.pack("!H", ~total & 0xFFFF)


def message(label, number, check, source):
    text = f"{label}-{number}-".encode()
    # A new connection each time: Open vSwitch 3.1 exits on a packet of a connection that has just expired
    port = random.randrange(1024, 65536)
    ports = struct.pack("!HH", port, check["destination_port"] or 0)
    if check["protocol"] == "udp":
        return ports + struct.pack("!HH", 8 + len(text), 0) + text
    if check["protocol"] == "icmp":
        head, tail = struct.pack("!BB", ECHO, 0), struct.pack("!HH", port, 1) + text
        return head + checksum(head + tail) + tail
    # the first packet of a connection
    head, tail = (ports + struct.pack("!IIBBH", 1, 0, 5 << 4, 2, 65535), struct.pack("!H", 0) + text)
    addresses = socket.inet_aton(source) + socket.inet_aton(check["to"])
    return head + checksum(addresses + struct.pack("!HH", PROTOCOLS["tcp"], len(head + tail) + 2) + head + tail) + tail


def send(label, checks):
    packets = []
    for number, check in enumerate(checks):
        name = WORLD.get(check["from"], check["from"])
        if (NAMESPACES / name).exists():
            enter(name)
            mouth = socket.socket(socket.AF_INET, socket.SOCK_RAW, PROTOCOLS[check["protocol"]])
            mouth.connect((check["to"], 0))
            packets.append((mouth, number, check))
    for _turn in range(TIMES):
        for mouth, number, check in packets:
            mouth.send(message(label, number, check, mouth.getsockname()[0]))
        time.sleep(PAUSE)
    print(len(packets))


def barriers(checks):
    """Return the checks whose packets arrive in known namespaces. A load balancer chooses any backend."""
    return [check for check in checks if check["verdict"] not in ("dropped", "rejected") and not check["backend"]]


def arrivals(check):
    """Return what a permitted packet causes, and in which namespaces."""
    if check["verdict"] == "answered":
        return [("answer", check["from"])]
    return [("packet", WORLD.get(name, name)) for name in check["delivered_to"]]


def wait(label, checks):
    expected = {}
    for number, check in enumerate(checks):
        for kind, name in arrivals(check):
            if (NAMESPACES / name).exists():
                expected[f"{label} {number} {kind} {name}"] = check["title"]
    deadline = time.monotonic() + TIMEOUT
    while missing := expected.keys() - RECORDING.read_text().splitlines():
        if time.monotonic() > deadline:
            sys.exit("These permitted packets have not arrived:\n" + "\n".join(expected[line] for line in missing))
        time.sleep(PAUSE)
    print(len(expected))


def right(check, packets, answers):
    """Whether a packet arrived exactly where the module predicts."""
    if check["verdict"] in ("dropped", "rejected"):
        return not packets
    if check["verdict"] == "answered":
        return not packets and answers == {check["from"]}
    if check["backend"]:  # a connection goes to any of the backends, which are all in one switch
        return {name.split("-")[0] for name in packets} == {name.split("-")[0] for name in check["delivered_to"]}
    return packets == {WORLD.get(name, name) for name in check["delivered_to"]}


def judge(checks, heard):
    places = collections.defaultdict(set)
    for label, number, kind, name in (line.split() for text in heard for line in text.splitlines()):
        if label == "packet":
            places[int(number), kind].add(name)
    wrong = [
        (
            f"{check['title']}: {check['summary']}. Packets arrived in {sorted(places[number, 'packet'])}, "
            f"answers in {sorted(places[number, 'answer'])}"
        )
        for number, check in enumerate(checks)
        if not right(check, places[number, "packet"], places[number, "answer"])
    ]
    if wrong:
        sys.exit("\n".join(wrong))
    print(f"{len(checks)} packets")


if sys.argv[1] == "hear":
    hear()
elif sys.argv[1] == "send":
    send("packet", json.load(sys.stdin))
elif sys.argv[1] == "follow":
    send(f"barrier{sys.argv[2]}", barriers(json.load(sys.stdin)))
elif sys.argv[1] == "wait":
    wait(f"barrier{sys.argv[2]}", barriers(json.load(sys.stdin)))
else:
    judge(**json.load(sys.stdin))
