# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Test a host's certificate with running servers."""

from __future__ import annotations

import hashlib
import re
import socket
import ssl
import time
from collections.abc import Iterable
from functools import partial

from ..._base.errors import NameNotResolved
from ..._base.ovsdb.remotes import Server, servers_of
from ..._base.ovsdb.resolver import host_and_port, host_name_in
from ..._base.time_limit import wait_until
from .files import Files, certificates, fingerprint

# A server refuses a certificate only after the handshake, so its first reply shows that it accepted the certificate.
_ECHO = b'{"id": "echo", "method": "echo", "params": []}'
_ENDPOINT = re.compile(r"ssl:(.+):\d+")
PAUSE = 0.5  # seconds


class HandshakeRefused(Exception):
    """The server or this host does not trust the other's certificate."""


def served_fingerprint(files: Files, endpoint: str, timeout: float) -> str:
    """The SHA-256 fingerprint of the certificate that a server presents, after it has accepted this host's certificate.

    The addresses of a host name share the timeout, and the first one that accepts the certificate counts.

    :raises OSError: the server is unreachable, or its name does not resolve.
    :raises HandshakeRefused: the TLS connection failed.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False  # OVN's daemons check the CA of a certificate, not its names
    context.load_verify_locations(files.ca_cert)
    context.load_cert_chain(files.certificate, files.private_key)
    deadline = time.monotonic() + timeout
    try:
        servers = servers_of(endpoint, deadline)
    except NameNotResolved as error:
        raise OSError(error.message) from error
    refusals: list[Exception] = []
    failures: list[Exception] = []
    for tried, server in enumerate(servers):
        share = max(deadline - time.monotonic(), PAUSE) / (len(servers) - tried)
        try:
            return _handshake(context, server, share)
        except HandshakeRefused as error:
            refusals.append(error)
        except OSError as error:
            failures.append(error)
    raise (refusals or failures)[0]


def _handshake(context: ssl.SSLContext, server: Server, timeout: float) -> str:
    with socket.create_connection(host_and_port(server.numeric), timeout) as plain:
        try:
            with context.wrap_socket(plain, server_hostname=host_name_in(server.remote) or None) as secure:
                secure.sendall(_ECHO)
                if not secure.recv(1):
                    raise HandshakeRefused("the server closed the connection")
                return hashlib.sha256(secure.getpeercert(binary_form=True) or b"").hexdigest()
        except socket.timeout:
            raise  # silence says nothing about trust
        except OSError as error:
            raise HandshakeRefused(str(error)) from error


def check_own(files: Files, endpoints: Iterable[str], timeout: int) -> list[str]:
    """Wait until each server presents the certificate in the file. Return the problems."""
    wanted = fingerprint(certificates(files.certificate)[0])
    found = []
    for endpoint in endpoints:
        deadline = time.monotonic() + timeout
        compare = partial(_differs, files, endpoint, wanted, timeout)
        problem = wait_until(compare, deadline, PAUSE, lambda problem: problem is None)
        if problem:
            found.append(problem)
    return found


def check_peers(files: Files, endpoints: list[str], timeout: int) -> list[str]:
    """Find servers that refuse the certificate, or that ca_cert does not cover.

    Unreachable servers are a problem only if no other one responds.
    """
    found = []
    silent = []
    for endpoint in endpoints:
        try:
            served_fingerprint(files, endpoint, timeout)
        except HandshakeRefused as error:
            found.append(
                f"{endpoint} and this host do not trust each other: {error}. Compare the CA certificates on both hosts."
            )
        except OSError as error:
            silent.append(f"{endpoint} ({error})")
    if endpoints and len(silent) == len(endpoints):
        found.append(f"The certificate was not tested, because no server is reachable: {', '.join(silent)}.")
    return found


def malformed(endpoints: Iterable[str]) -> list[str]:
    """Report values that are not endpoints of TLS servers."""
    return [
        f"{endpoint!r} is not a TLS endpoint. Use the format ssl:ADDRESS:PORT."
        for endpoint in endpoints
        if not _ENDPOINT.fullmatch(endpoint)
    ]


def _differs(files: Files, endpoint: str, wanted: str, timeout: int) -> str | None:
    try:
        if served_fingerprint(files, endpoint, timeout) == wanted:
            return None
    except (OSError, HandshakeRefused) as error:
        return f"{endpoint}: no TLS connection with the files of this host: {error}."
    return (
        f"{endpoint} still uses an old certificate, not {files.certificate}. To make the server read it, "
        f"run touch {files.private_key}."
    )
