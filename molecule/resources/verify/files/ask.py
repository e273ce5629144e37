"""Connect to answer.py, and print the replies as JSON: the name of the server, and the address from which it saw the
connection.

usage: ask.py ADDRESS PORT [TIMES]          exits with an error at the first connection that fails or is cut
"""

import json
import socket
import sys

FILLING = 100_000


def ask(address, port):
    with socket.create_connection((address, port), timeout=3) as connection:
        answer = b"".join(iter(lambda: connection.recv(65536), b""))
    head, _newline, filling = answer.partition(b"\n")
    if len(filling) != FILLING:
        raise OSError(f"the reply was cut: {len(filling)} of {FILLING} bytes")
    name, seen_as = head.decode().split()
    return {"name": name, "seen_as": seen_as}


def replies(address, port, times="1"):
    return [ask(address, int(port)) for _n in range(int(times))]


if __name__ == "__main__":
    try:
        print(json.dumps(replies(*sys.argv[1:])))
    except OSError as error:
        sys.exit(f"{sys.argv[1]}:{sys.argv[2]}: {error}")
