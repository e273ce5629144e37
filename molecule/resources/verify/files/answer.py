"""Reply to every TCP connection with the name of this server and the address of the client, then with more bytes than
one packet holds.

usage: answer.py PORT NAME [both]          both: for IPv4 and IPv6
"""

import socket
import socketserver
import sys

FILLING = b"." * 100_000


class Answer(socketserver.BaseRequestHandler):
    def handle(self):
        self.request.sendall(f"{NAME} {self.client_address[0].removeprefix('::ffff:')}\n".encode() + FILLING)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    address_family = socket.AF_INET6 if sys.argv[3:] else socket.AF_INET


PORT, NAME = int(sys.argv[1]), sys.argv[2]
Server(("", PORT), Answer).serve_forever()
