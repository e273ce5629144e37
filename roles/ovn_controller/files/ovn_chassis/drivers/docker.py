# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect containers of Docker to logical switch ports.

This is the network driver "ovn" of Docker. systemd starts it when dockerd connects to its socket, and it exits when it
has no more to do. The interface in Open vSwitch has the ID of its endpoint, so that a restart loses nothing.
"""

from __future__ import annotations

import json
import signal
import socket
import socketserver
import sys
import threading
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler
from typing import Any

from .. import chassis
from ..port_settings import MTU, Problem, Wanted
from . import attachments

Row = dict[str, Any]

IDLE = 10  # seconds without a request, after which the driver exits
OPTIONS = {"port", "mtu", "gateway", "internal"}
WORDS = {
    "port": "{}; create it, or select another one: docker run --network name=NETWORK,driver-opt=port=NAME",
    "mac": "--mac-address: {}; omit the option",
    "gateway": "{}; select the gateway: driver-opt=gateway=ADDRESS/LENGTH",
    "setting": "driver-opt=gateway={}",
}


def owner_of(given: Row) -> dict[str, str]:
    """What identifies the interface of an endpoint in the external_ids of its Open vSwitch interface."""
    return {"docker_endpoint": given["EndpointID"]}


def create_network(given: Row) -> Row:
    """Refuse options that would have no effect."""
    options = given.get("Options") or {}
    if any(
        data["Pool"] not in ("0.0.0.0/0", "::/0")
        for family in ("IPv4Data", "IPv6Data")
        for data in given.get(family) or []
    ):
        raise Problem("switch ports have their own addresses; add --ipam-driver null")
    if options.get("com.docker.network.internal"):
        raise Problem(
            "--internal: must be set for each container: "
            "--network name=NETWORK,driver-opt=port=NAME,driver-opt=internal=true"
        )
    for name in options.get("com.docker.network.generic") or {}:
        raise Problem(
            f"--opt {name}: must be set for each container: "
            f"--network name=NETWORK,driver-opt=port=NAME,driver-opt={name}=VALUE"
        )
    return {}


def wanted_by(options: Row, mac: str) -> Wanted:
    """The settings of a container."""
    for name in options:
        if name not in OPTIONS and not name.startswith("com.docker."):
            raise Problem(f"driver-opt={name}: unknown option; the driver ovn has {', '.join(sorted(OPTIONS))}")
    if not MTU.fullmatch(options.get("mtu", "1500")):
        raise Problem(f"driver-opt=mtu={options['mtu']}: must be a number of bytes")
    if options.get("internal", "true") not in ("true", "false"):
        raise Problem(f"driver-opt=internal={options['internal']}: must be true or false")
    subnets = attachments.networks_of(options.get("gateway", "").split())
    return Wanted(mac=mac, subnets=subnets, internal=options.get("internal") == "true", mtu=options.get("mtu", ""))


def create_endpoint(given: Row) -> Row:
    """Create the interface of a container, wait until it works, and return its addresses."""
    options = given.get("Options") or {}
    mac = (given.get("Interface") or {}).get("MacAddress") or ""
    if not options.get("port"):
        raise Problem("the container needs a switch port: docker run --network name=NETWORK,driver-opt=port=NAME")
    wanted = wanted_by(options, mac)
    with chassis.connected() as host, attachments.reserved(host, options["port"], owner_of(given)) as port:
        made = host.plan(port.port, wanted)
        port.connect(
            made, {"docker_gateways": " ".join(subnet["gateway"] for subnet in made.subnets if subnet["gateway"])}
        )
    interface = {} if mac else {"MacAddress": made.mac}  # Docker refuses an answer to what it has set itself
    for subnet in made.subnets:
        interface.setdefault("AddressIPv6" if ":" in subnet["ipnet"] else "Address", subnet["ipnet"])
    return {"Interface": interface}


def join(given: Row) -> Row:
    """Return the name of the interface, under which Docker moves it into the container."""
    rows = attachments.interfaces(owner_of(given))
    if not rows:
        raise Problem("the interface of the container was removed from Open vSwitch; start the container again")
    ids = rows[0]["external_ids"]
    gateways = {
        "GatewayIPv6" if ":" in gateway else "Gateway": gateway for gateway in reversed(ids["docker_gateways"].split())
    }
    return {
        "InterfaceName": {"SrcName": attachments.peer_of(ids["iface-id"]), "DstPrefix": "eth"},
        "DisableGatewayService": True,
        **gateways,
    }


def operational_info(given: Row) -> Row:
    """The keys of the interface of an endpoint, such as its switch port."""
    rows = attachments.interfaces(owner_of(given))
    return {"Value": rows[0]["external_ids"] if rows else {}}


def delete_endpoint(given: Row) -> Row:
    """Remove the interface of a container."""
    attachments.disconnect(owner_of(given))
    return {}


def nothing(_given: Row) -> Row:
    """Answer a message that needs no action: OVN has the state of networks, and publishes no ports of the host."""
    return {}


ANSWERS: dict[str, Callable[[Row], Row]] = {
    "/Plugin.Activate": lambda _given: {"Implements": ["NetworkDriver"]},
    "/NetworkDriver.GetCapabilities": lambda _given: {"Scope": "local", "ConnectivityScope": "global"},
    "/NetworkDriver.CreateNetwork": create_network,
    "/NetworkDriver.DeleteNetwork": nothing,
    "/NetworkDriver.CreateEndpoint": create_endpoint,
    "/NetworkDriver.EndpointOperInfo": operational_info,
    "/NetworkDriver.DeleteEndpoint": delete_endpoint,
    "/NetworkDriver.Join": join,
    "/NetworkDriver.Leave": nothing,
    "/NetworkDriver.DiscoverNew": nothing,
    "/NetworkDriver.DiscoverDelete": nothing,
    "/NetworkDriver.ProgramExternalConnectivity": nothing,
    "/NetworkDriver.RevokeExternalConnectivity": nothing,
}


class Handler(BaseHTTPRequestHandler):
    """Answers one request of Docker."""

    def do_POST(self) -> None:
        """Answer in JSON. Docker shows the text of Err to its user."""
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        status = 200
        answer: Row = {}
        try:
            if self.path in ANSWERS:
                answer = ANSWERS[self.path](json.loads(body.strip() or b"{}"))
            else:
                status = 404
                answer = {"Err": f"{self.path}: unknown message"}
        except (Problem, OSError, ValueError, LookupError) as problem:
            answer = {"Err": WORDS.get(getattr(problem, "about", ""), "{}").format(problem)}
        content = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/vnd.docker.plugins.v1.2+json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, format: str, *args: Any) -> None:
        """Docker logs the errors."""


class Server(socketserver.ThreadingUnixStreamServer):
    """Answers requests to the socket that systemd passes, until there are none."""

    timeout = IDLE
    idle = False

    def __init__(self) -> None:
        super().__init__("", Handler, bind_and_activate=False)
        self.socket.close()
        self.socket = socket.socket(fileno=3)

    def handle_timeout(self) -> None:
        """Let the driver exit. systemd starts it again for the next request."""
        self.idle = threading.active_count() == 1


def main() -> None:
    """Answer requests until there are no more."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    with Server() as server:  # which waits for running answers at the end
        while not server.idle:
            server.handle_request()
