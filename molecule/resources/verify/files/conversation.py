"""Exchange a request and a reply twenty times a second over one TCP connection.

usage: conversation.py PORT            the server
       conversation.py ADDRESS PORT    the client; prints the time of each reply, and `cut` when it must reconnect
"""

import contextlib
import socket
import socketserver
import sys
import time

PAUSE = 0.05  # seconds
PATIENCE = 60  # seconds without a reply after which a connection counts as cut


class Echo(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            self.wfile.write(line)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True


def ask(address, port):
    with (
        socket.create_connection((address, port), timeout=PATIENCE) as connection,
        connection.makefile("rwb", buffering=0) as line,
    ):
        while True:
            line.write(b"?\n")
            if not line.readline():
                return
            print(f"{time.time():.3f}", flush=True)
            time.sleep(PAUSE)


if len(sys.argv) == 2:
    Server(("", int(sys.argv[1])), Echo).serve_forever()
while True:
    with contextlib.suppress(OSError):
        ask(sys.argv[1], int(sys.argv[2]))
    print("cut", flush=True)
    time.sleep(PAUSE)
