"""Create rows one after the other, each as soon as the server has acknowledged the last one, until another server has
acknowledged 100.

usage: write.py ADDRESS

Prints the names of the acknowledged rows and the longest time without one, as JSON.
"""

import itertools
import json
import socket
import ssl
import sys
import time

AFTER = 100  # acknowledged rows after the failover
LIMIT = 120  # seconds

tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
tls.check_hostname = False  # certificates have the names of hosts, not the virtual address
tls.load_cert_chain("/etc/ovn/tls/cert.pem", "/etc/ovn/tls/key.pem")
tls.load_verify_locations("/etc/ovn/tls/ca.pem")


def messages(connection):
    """The JSON objects that arrive, and which have nothing between them."""
    decoder, text = json.JSONDecoder(), ""
    while part := connection.recv(65536):
        text += part.decode()
        while text:
            try:
                message, end = decoder.raw_decode(text)
            except ValueError:
                break
            text = text[end:]
            yield message


def write(numbers):
    """Create rows until the connection fails, and yield the name of each acknowledged one."""
    with socket.create_connection((sys.argv[1], 6641), timeout=1) as plain, tls.wrap_socket(plain) as connection:
        replies = (message for message in messages(connection) if message.get("method") is None)
        for number in numbers:
            name = f"write-{begin}-{number}"
            insert = {"op": "insert", "table": "Address_Set", "row": {"name": name}}
            connection.sendall(
                json.dumps({"method": "transact", "params": ["OVN_Northbound", insert], "id": number}).encode()
            )
            reply = next(replies, {"error": "closed"})
            if reply["error"] or "error" in reply["result"][-1]:
                return
            yield name


begin = int(time.time())  # the names of each run are new
end, last = time.monotonic() + LIMIT, time.monotonic()
done, gap, after, failed, numbers = [], 0.0, 0, False, itertools.count()
while after < AFTER and time.monotonic() < end:
    after = 0
    try:
        for name in write(numbers):
            gap, last = max(gap, time.monotonic() - last), time.monotonic()
            done.append(name)
            after += failed
            if after == AFTER:
                break
    except OSError:
        pass
    failed = bool(done)
    time.sleep(0.05)  # no server answers at the moment: do not use a whole processor for attempts
print(json.dumps({"acknowledged": done, "gap": round(gap, 1)}))
