"""Find out which ports of another host a firewall admits.

usage: reach.py serve PORT/PROTOCOL...             replies on these ports of all addresses
       reach.py SOURCE ADDRESS PORT/PROTOCOL...    prints those that reply to this source address, as JSON
"""

import json
import socket
import sys
from concurrent.futures import ThreadPoolExecutor

PATIENCE = 2
KINDS = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}


def serve(port):
    number, _slash, protocol = port.partition("/")
    server = socket.socket(socket.AF_INET, KINDS[protocol])
    server.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    server.bind(("", int(number)))
    if protocol == "tcp":
        server.listen()
    while True:
        if protocol == "tcp":
            server.accept()[0].close()
        else:
            server.sendto(b"reply", server.recvfrom(100)[1])


def replies(source, address, port):
    number, _slash, protocol = port.partition("/")
    with socket.socket(socket.AF_INET, KINDS[protocol]) as client:
        client.settimeout(PATIENCE)
        client.bind((source, 0))
        try:
            client.connect((address, int(number)))
            if protocol == "udp":
                client.send(b"question")
                client.recv(100)
        except OSError:
            return False
    return True


first, *others = sys.argv[1:]
ports = others if first == "serve" else others[1:]
with ThreadPoolExecutor(len(ports)) as pool:
    if first == "serve":
        list(pool.map(serve, ports))
    print(
        json.dumps(
            [port for port, reply in zip(ports, pool.map(lambda port: replies(first, others[0], port), ports)) if reply]
        )
    )
