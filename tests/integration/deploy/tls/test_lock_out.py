# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CA is extended, and locks out removed hosts. A running ovsdb-server is the judge."""

from __future__ import annotations

import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.files import Files
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.handshake import (
    HandshakeRefused,
    served_fingerprint,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.tls.lock_out import lock_out_plan, lock_out_report
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.tls.other_sites import interconnect_trust
from ansible_collections.northbound.ovn.tests.support.process import LEASH, run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec


def certify(name: str, key: Any, signer: tuple[str, Any], age: int, lifetime: int, path_length: int | None) -> bytes:
    """Return a CA certificate. The signer is a name with its key."""
    subject, issuer = (x509.Name.from_rfc4514_string(f"CN={text}") for text in (name, signer[0]))
    begin = datetime.now(UTC) - timedelta(days=age, hours=1)
    end = begin + timedelta(days=lifetime, hours=1)
    builder = x509.CertificateBuilder(issuer, subject, key.public_key(), x509.random_serial_number(), begin, end)
    builder = builder.add_extension(x509.BasicConstraints(ca=True, path_length=path_length), True)
    builder = builder.add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), False)
    builder = builder.add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(signer[1].public_key()), False)
    return builder.sign(signer[1], hashes.SHA256()).public_bytes(serialization.Encoding.PEM)


class Site:
    """A CA directory, and the certificates that it has issued.

    :param kind: `own` for the role's CA, or an imported `root` or `intermediate`.
    """

    def __init__(self, directory: Path, kind: str = "own", age: int = 0, lifetime: int = 3650) -> None:
        self.directory = directory
        self.ca = {"ca_cert": str(directory / "ca.pem"), "ca_key": str(directory / "ca-key.pem")}
        self.trusted = directory / "trusted.pem"
        key = ec.generate_private_key(ec.SECP384R1())
        if kind == "intermediate":
            root = ("root", ec.generate_private_key(ec.SECP384R1()))
            pem = certify("CA", key, root, age, lifetime, 0) + certify(*root, root, age, lifetime, None)
        else:
            pem = certify("CA", key, ("CA", key), age, lifetime, 0 if kind == "own" else None)
        form = (serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8)
        (directory / "ca-key.pem").write_bytes(key.private_bytes(*form, serialization.NoEncryption()))
        (directory / "ca.pem").write_bytes(pem)
        (directory / "first.pem").write_bytes(pem)
        self.trusted.write_bytes(pem)

    def issue(self, label: str, common_name: str, **options: Any) -> Files:
        """Return the files of a host that keeps the first certificate of the CA."""
        key, certificate = self.directory / f"{label}-key.pem", self.directory / f"{label}.pem"
        run("openssl", "genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256", "-out", key)
        request = {"public_key": run("openssl", "pkey", "-in", key, "-pubout"), "common_name": common_name}
        certificate.write_text(run_module("tls_certificate", {**self.ca, **request, **options})["certificate"])
        return Files(str(key), str(certificate), str(self.directory / "first.pem"))

    def update(self, **options: Any) -> dict[str, Any]:
        """Update the CA and the trusted file, as the role does."""
        options |= {**self.ca, "path": str(self.directory / "ca-without-chassis.pem")}
        result = run_module("internal_tls_restricted_ca", options)
        content = result["authorities"][0]["trusted"]
        run_module(
            "internal_tls_rotation", {"step": "refresh", "ca_cert": str(self.trusted), "ca_cert_content": content}
        )
        return result


@contextmanager
def server(files: Files, ca_cert: Path) -> Iterator[str]:
    """Run a server without databases, and yield its endpoint."""
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        port = unused.getsockname()[1]

    def listens() -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    command = [*LEASH, program("ovsdb-server"), "--no-dbs", "--unixctl=none", f"--remote=pssl:{port}:127.0.0.1"]
    command += ["-p", files.private_key, "-c", files.certificate, "-C", str(ca_cert)]
    with subprocess.Popen(command, stderr=subprocess.DEVNULL) as process:
        try:
            wait_for(listens, "the server listens")
            yield f"ssl:127.0.0.1:{port}"
        finally:
            process.kill()


def accepted(endpoint: str, clients: dict[str, Files]) -> set[str]:
    """Return the clients that the server answers."""
    names = set()
    for name, files in clients.items():
        try:
            served_fingerprint(files, endpoint, EVENT_TIMEOUT)
        except HandshakeRefused:
            continue
        names.add(name)
    return names


@pytest.mark.parametrize("kind", ["own", pytest.param("intermediate", marks=pytest.mark.nightly)])
def test_running_server_rejects_removed_host_and_accepts_its_successor(directory: Path, kind: str) -> None:
    site = Site(directory, kind)
    c1 = site.issue("c1", "c1")
    clients = {
        "old": site.issue("old", "H2", northbound=False),
        "ipsec": site.issue("ipsec", "H2", organization="OVN"),
        "other": site.issue("other", "H20"),
    }
    with server(c1, site.trusted) as endpoint:
        assert accepted(endpoint, clients) == {"old", "ipsec", "other"}
        site.update(removed={"h2": 1})
        clients["new"] = site.issue("new", "H2")
        assert accepted(endpoint, clients) == {"other", "new"}

        assert site.update(days=7300)["changed"] is (kind == "own")
        assert accepted(endpoint, clients) == {"other", "new"}

        site.update(removed={"h2": 2})
        assert not site.update(days=7300, removed={"h2": 1})["changed"]
        assert accepted(endpoint, clients) == {"other"}
    with server(c1, directory / "ca-without-chassis.pem") as endpoint:
        assert accepted(endpoint, clients) == {"other"}

    restricted = (directory / "ca-without-chassis.pem").read_text()
    first = (directory / "first.pem").read_text().partition("\n-----BEGIN")[0]
    assert interconnect_trust(restricted, [first]) == restricted


@pytest.mark.parametrize(
    ("kind", "age", "lifetime", "is_extended"),
    [
        ("own", 0, 3650, True),
        ("own", 4800, 7300, False),
        ("own", 4900, 7300, True),
        ("own", 7400, 7300, True),
        ("root", 3000, 3650, False),
    ],
)
def test_extension(directory: Path, kind: str, age: int, lifetime: int, is_extended: bool) -> None:
    site = Site(directory, kind, age, lifetime)
    site.update(days=7300)
    end = x509.load_pem_x509_certificate(site.trusted.read_bytes()).not_valid_after_utc
    assert (end - datetime.now(UTC)).days + 1 == (7300 if is_extended else lifetime - age)


@pytest.mark.parametrize(
    ("age", "lifetime", "problem"),
    [(2400, 3650, ""), (2500, 3650, "last third"), (0, 365, "issued for 365 days instead of 3650")],
)
def test_renewal(directory: Path, age: int, lifetime: int, problem: str) -> None:
    Site(directory, age=age, lifetime=lifetime)
    (directory / "ca-key.pem").chmod(0o600)
    own = str(directory / "ca.pem")  # a self-signed certificate
    files = {"private_key": str(directory / "ca-key.pem"), "certificate": own, "ca_cert": own}
    problems = run_module("tls_info", {**files, "lifetime": 3650})["problems"]
    assert len(problems) == bool(problem)
    assert problem in "".join(problems)


@pytest.mark.parametrize(
    ("host", "removed", "has_left", "entries"),
    [
        pytest.param("h1", {}, True, {"hv1": 1}, id="never locked out"),
        pytest.param("h1", {"hv1": 1}, True, {"hv1": 1}, id="second run"),
        pytest.param("h1", {"hv1": 1}, False, {"hv1": 2}, id="name may have been used again"),
        pytest.param("gone", {}, False, {"gone": 1}, id="not in the inventory"),
        pytest.param("HV1", {}, False, {}, id="name of a remaining host"),
    ],
)
def test_plan(host: str, removed: dict[str, int], has_left: bool, entries: dict[str, int]) -> None:
    hostvars = {"c1": {}, "h1": {"ovn_system_id": "hv1"}}
    assert lock_out_plan([host], hostvars, {"ovn_central": ["c1"], "ovn_chassis": ["h1"]}, removed, has_left) == entries


def test_server_that_was_not_updated_is_named() -> None:
    updates = [{"item": {"host": "c1"}}, {"item": {"host": "c2"}, "unreachable": True}]
    [warning] = lock_out_report(["h1"], "authority", True, ["h1"], updates)["warnings"]
    assert "not locked out yet on c2" in warning.message
