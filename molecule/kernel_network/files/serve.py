"""Echo TCP streams and UDP datagrams in both IP versions.

Each reply begins with a line: the name of this server, and the address and port of the client.

usage: serve.py NAME
"""

import socket
import sys
import threading

PORTS = (22, 80, 5432)  # all servers have all of them, so that only the network can refuse a client


def head(name: str, client: tuple[str, int]) -> bytes:
    address, port = client
    return f"{name} {address.removeprefix('::ffff:')} {port}\n".encode()


def echo_stream(name: str, connection: socket.socket, client: tuple[str, int]) -> None:
    with connection, connection.makefile("rb") as stream:
        connection.sendall(head(name, client) + stream.read())


def serve_tcp(name: str, server: socket.socket) -> None:
    while True:
        connection, client = server.accept()
        threading.Thread(target=echo_stream, args=(name, connection, client[:2])).start()


def serve_udp(name: str, server: socket.socket) -> None:
    while True:
        request, client = server.recvfrom(65535)
        server.sendto(head(name, client[:2]) + request, client)


def main(name: str) -> None:
    for port in PORTS:
        tcp = socket.create_server(("", port), family=socket.AF_INET6, dualstack_ipv6=True)
        threading.Thread(target=serve_tcp, args=(name, tcp)).start()
        udp = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
        udp.bind(("", port))
        threading.Thread(target=serve_udp, args=(name, udp)).start()
    threading.Event().wait()  # Python starts no threads after the end of the first one


if __name__ == "__main__":
    main(sys.argv[1])
