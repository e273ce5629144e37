"""Connect to answer.py, and print the replies as JSON: the name of the server, and the address from which it saw the
connection.

usage: ask.py [--wait] ADDRESS PORT [TIMES]     exits with an error at the first connection that fails or is cut

It gives up after three seconds. Use --wait where the connection must succeed, so that a busy machine does not fail it.
"""

import argparse
import json
import socket
import sys

FILLING = 100_000
TIMEOUT = 3  # seconds
LONG_TIMEOUT = 120


def ask(address, port, timeout):
    with socket.create_connection((address, port), timeout=timeout) as connection:
        answer = b"".join(iter(lambda: connection.recv(65536), b""))
    head, _newline, filling = answer.partition(b"\n")
    if len(filling) != FILLING:
        raise OSError(f"the reply was cut: {len(filling)} of {FILLING} bytes")
    name, seen_as = head.decode().split()
    return {"name": name, "seen_as": seen_as}


def replies(address, port, times="1", timeout=TIMEOUT):
    return [ask(address, int(port), timeout) for _n in range(int(times))]


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--wait", dest="timeout", action="store_const", const=LONG_TIMEOUT, default=TIMEOUT)
    parser.add_argument("address")
    parser.add_argument("port")
    parser.add_argument("times", nargs="?", default="1")
    options = parser.parse_args()
    try:
        print(json.dumps(replies(**vars(options))))
    except OSError as error:
        sys.exit(f"{options.address}:{options.port}: {error}")
