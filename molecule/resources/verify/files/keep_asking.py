"""Repeat the connections of ask.py, as a service of systemd that is ready once they have worked.

One process makes all of them, because an emulated host can need half a minute to start Python.

usage: keep_asking.py ADDRESS PORT [TIMES]
"""

import os
import socket
import sys
import time

from ask import replies

PAUSE_SECONDS = 5


def report_ready():
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.sendto(b"READY=1", os.environ["NOTIFY_SOCKET"])


while True:
    try:
        replies(*sys.argv[1:])
    except OSError as error:
        print(error, file=sys.stderr)
    else:
        report_ready()
    time.sleep(PAUSE_SECONDS)  # OVS forgets a closed connection after 30 seconds
