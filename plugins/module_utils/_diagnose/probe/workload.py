# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look into a workload that is a network namespace, such as a container, and connect from there.

A virtual machine allows neither.
"""

from __future__ import annotations

import errno
import json
import os
import socket
from collections.abc import Mapping
from contextlib import ExitStack, suppress
from typing import Any, NamedTuple, Optional

from ..._base.packets.formats import ECHO
from ..._base.packets.frames import ICMP, ICMPV6, IpPacket
from ..._base.packets.message import Phase
from ..._base.program.run import Run
from ..._deploy.vif.namespaces import inside, namespace_of, numbered
from .probe import ROLES, Probe

Row = dict[str, Any]
_PENDING = ("silent", "stalled")  # results of a connection that can still change
_OPEN, _SYN_SENT, _FIN_SENT = (1, 8), 2, 4  # states of TCP in Linux


class WorkloadNamespace(NamedTuple):
    """A network namespace, and its device for a logical port as `ip address` shows it."""

    namespace: str
    device: Row

    def describe(self, run: Run, probe: Probe, far: str, port: int) -> Row:
        """Return the configuration that decides about packets to and from another host.

        :param port: that of its service; 0 if it is the sender.
        """

        def read() -> Row:
            addresses = [
                f"{one['local']}/{one['prefixlen']}"
                for one in self.device["addr_info"]
                if not one.get("dadfailed") and one["scope"] == "global"
            ]
            own = [address.partition("/")[0] for address in addresses if (":" in address) is (":" in far)]
            route = _route(run, far)
            # With several devices, rules can choose the route by the address, which a server always has, and a client
            # can bind.
            bound = (
                [_route(run, far, "from", address) for address in own[:8]]
                if route["device"] != self.device["ifname"]
                else []
            )
            route = next((one for one in bound if one["device"] == self.device["ifname"]), route)
            neighbor = _ip(run, "neighbour", "show", "to", route["gateway"] or far, "dev", self.device["ifname"])
            return {
                "device": self.device["ifname"],
                "mac": self.device.get("address"),
                "up": "UP" in self.device["flags"],
                "mtu": self.device["mtu"],
                "addresses": addresses,
                "route": {**route, "mac": neighbor[0].get("lladdr") if neighbor else None},
                "listens": _listens(run, probe.protocol, port),
            }

        return inside(self.namespace, read)


def workload_of(run: Run, interface: Mapping[str, Any]) -> Optional[WorkloadNamespace]:
    """Return the workload behind an interface; `None` if it is not a namespace, or if its device only passes packets
    on, as to a bridge.
    """
    name = interface["name"]
    with suppress(OSError, LookupError):
        if interface["type"] == "internal":
            namespace = namespace_of(name, interface["mac_in_use"] or "")
            devices = [] if namespace is None else inside(namespace, lambda: _ip(run, "address", "show", "dev", name))
        else:
            link = _ip(run, "-details", "link", "show", "dev", name)[0]
            namespace = numbered(link["link_netnsid"]) if link["linkinfo"]["info_kind"] == "veth" else None
            everything = inside(namespace, lambda: _ip(run, "-details", "address", "show")) if namespace else []
            # as with KubeVirt and Kata
            has_machine = any(one.get("linkinfo", {}).get("info_data", {}).get("type") == "tap" for one in everything)
            devices = [] if has_machine else [one for one in everything if one["ifindex"] == link["link_index"]]
        return WorkloadNamespace(namespace or "", devices[0]) if devices and "master" not in devices[0] else None
    return None


def _ip(run: Run, *arguments: str) -> list[Row]:
    code, out, _error = run(["ip", "-json", *arguments])
    return [] if code else [one for one in json.loads(out or "[]") if one]


def _route(run: Run, far: str, *more: str) -> Row:
    code, out, error = run(["ip", "-json", "route", "get", far, *more])
    route = {} if code else json.loads(out)[0]
    found = {
        "device": route.get("dev"),
        "gateway": route.get("gateway"),
        "source": more[1] if more else route.get("prefsrc"),
    }
    return {**found, "error": error.strip().rpartition(": ")[2] if code else None}


def _listens(run: Run, protocol: str, port: int) -> Optional[list[str]]:
    """Return the addresses on which a service listens; `None` if that is unknown."""
    code, out, _error = (
        run(["ss", "-Hln", f"--{protocol}", f"sport = :{port}"]) if port and protocol in ("tcp", "udp") else (1, "", "")
    )
    return None if code else sorted({line.split()[3].rpartition(":")[0].strip("[]") for line in out.splitlines()})


class WorkloadConnections(ExitStack):
    """Connections that a workload opens itself, through its routes and its firewall.

    :param source: the address from which it sends.
    """

    def __init__(self, workload: WorkloadNamespace, probe: Probe, source: str) -> None:
        super().__init__()
        self._results: dict[int, str] = {}
        self._waiting: dict[int, socket.socket] = {}
        self._probe = probe
        for index in ROLES["own"]:
            inside(workload.namespace, lambda: self._open(index, source))  # noqa: B023 - it is called at once

    def _open(self, index: int, source: str) -> None:
        probe, is_ipv6 = self._probe, ":" in source
        kinds = {
            "tcp": (socket.SOCK_STREAM, 0),
            "udp": (socket.SOCK_DGRAM, 0),
            "icmp": (socket.SOCK_RAW, ICMPV6 if is_ipv6 else ICMP),
        }
        try:
            opened = self.enter_context(
                socket.socket(socket.AF_INET6 if is_ipv6 else socket.AF_INET, *kinds[probe.protocol])
            )
            opened.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            opened.setblocking(False)
            opened.bind((source, probe.ports[index]))
        except OSError:
            return  # the workload uses this port
        try:
            with suppress(BlockingIOError):
                opened.connect((probe.destination, probe.destination_port))
            if probe.protocol != "tcp":
                opened.send(IpPacket.parse(probe.packet(index).pack()).payload[8 if probe.protocol == "udp" else 0 :])
            self._waiting[index] = opened
        except OSError as e:
            self._results[index] = str(e.strerror)

    def results(self) -> dict[int, str]:
        """Return what has become of each: `answered`, `refused`, `silent`, `stalled` after the handshake, or the
        error.
        """
        for index, opened in list(self._waiting.items()):
            self._results[index] = self._result(index, opened)
            if self._results[index] not in _PENDING:
                del self._waiting[index]
        return self._results

    def is_done(self) -> bool:
        """Return whether no result can change."""
        self.results()
        return not self._waiting

    def _result(self, index: int, opened: socket.socket) -> str:
        is_tcp = self._probe.protocol == "tcp"
        # Read the state first: a refusal between the two calls would otherwise look like a connection that has ended
        # normally.
        state = opened.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 1)[0] if is_tcp else None
        error = opened.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
        if error:  # a server can reset a connection that it has accepted
            return {errno.ECONNREFUSED: "refused", errno.ECONNRESET: "answered", errno.EPIPE: "answered"}.get(
                error
            ) or os.strerror(error)
        if is_tcp:
            if state in _OPEN:  # the acknowledgment of its end shows that later packets pass, too
                with suppress(OSError):  # the server has been faster
                    opened.shutdown(socket.SHUT_WR)
            return "silent" if state == _SYN_SENT else "stalled" if state in (*_OPEN, _FIN_SENT) else "answered"
        request = self._probe.packet(index).payload
        with suppress(OSError):
            while True:  # a raw socket receives the replies to all pings, and errors that quote the request
                data = opened.recv(2000)[-len(request) :]
                if self._probe.protocol == "udp" or (data[4:] == request[4:] and ECHO.get(data[0]) == Phase.REPLY):
                    return "answered"
        return "silent"
