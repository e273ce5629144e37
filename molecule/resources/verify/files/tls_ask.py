"""Print the databases of an ovsdb-server, read over TLS, or exit with the error of the server or of TLS.

usage: tls_ask.py HOST PORT CA [CERTIFICATE KEY]
"""

import json
import socket
import ssl
import sys

host, port, authority, *own = sys.argv[1:]
context = ssl.create_default_context(cafile=authority)
context.check_hostname = False  # OVSDB checks only the CA of a certificate
if own:
    context.load_cert_chain(*own)
try:
    with socket.create_connection((host, int(port)), timeout=300) as plain, context.wrap_socket(plain) as tls:
        tls.sendall(json.dumps({"id": 1, "method": "list_dbs", "params": []}).encode())
        # With TLS 1.3, a client learns that its certificate was rejected only when it reads
        reply = tls.recv(65536)
except TimeoutError:
    sys.exit("no reply in time")
except OSError as error:
    sys.exit(f"refused: {error}")
if not reply:
    sys.exit("refused: closed without a reply")
print(json.dumps(json.loads(reply)["result"]))
