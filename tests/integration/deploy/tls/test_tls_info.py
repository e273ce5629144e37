# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module tls_info, with the certificate that a real ovsdb-server presents."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT, TASK_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority, Identity


@pytest.fixture(name="identity")
def _identity(ca: CertificateAuthority, directory: Path) -> Identity:
    """Return the TLS files of a server, which the test can replace."""
    made = ca.identity("c1")
    for path in (made.private_key, made.certificate):
        shutil.copy2(path, directory / path.name)
    return Identity(directory / made.private_key.name, directory / made.certificate.name, made.ca_cert)


@pytest.fixture(name="endpoint")
def _endpoint(directory: Path, identity: Identity) -> Iterator[str]:
    port = free_port()
    server = Ovsdb(directory, schemas("ovn-nb")[0], port=port, identity=identity)
    yield f"ssl:127.0.0.1:{port}"
    server.stop()


def problems(identity: Identity, **args: Any) -> list[str]:
    result = run_module("tls_info", {**identity.options(), "timeout": TASK_TIMEOUT, **args})
    assert result["changed"] is False
    return list(result["problems"])


@pytest.mark.slow
def test_server_presents_the_certificate(identity: Identity, endpoint: str) -> None:
    assert problems(identity, endpoints=[endpoint], common_name="c1") == []


@pytest.mark.slow
def test_renewed_certificate_is_loaded_after_a_touch_of_the_key(
    identity: Identity, endpoint: str, ca: CertificateAuthority
) -> None:
    assert problems(identity, endpoints=[endpoint]) == []
    renewed = ca.identity("c1")
    shutil.copy(renewed.certificate, identity.certificate)
    shutil.copy(renewed.private_key, identity.private_key)
    assert problems(identity, endpoints=[endpoint]) == []
    # the server does not detect a new certificate if the file of the key is unchanged
    stamp = identity.private_key.stat()
    again = ca.identity("c1")
    shutil.copy(again.certificate, identity.certificate)
    shutil.copy(again.private_key, identity.private_key)
    os.utime(identity.private_key, ns=(stamp.st_atime_ns, stamp.st_mtime_ns))
    (problem,) = problems(identity, endpoints=[endpoint], timeout=EXPIRING_TIMEOUT)
    assert "still uses an old certificate" in problem
    identity.private_key.touch()
    assert problems(identity, endpoints=[endpoint]) == []


@pytest.mark.slow
def test_no_server(identity: Identity) -> None:
    (problem,) = problems(identity, endpoints=[f"ssl:127.0.0.1:{free_port()}"], timeout=EXPIRING_TIMEOUT)
    assert "no TLS connection with" in problem
    assert "Connection refused" in problem


def test_no_endpoint(identity: Identity) -> None:
    assert problems(identity, endpoints=["c1"]) == ["'c1' is not a TLS endpoint. Use the format ssl:ADDRESS:PORT."]


def test_no_openssl(identity: Identity, monkeypatch: pytest.MonkeyPatch, directory: Path) -> None:
    monkeypatch.setattr("ansible.module_utils.basic.AnsibleModule.get_bin_path", lambda *dummy: None)
    assert problems(identity) == ["the command openssl is not installed."]
