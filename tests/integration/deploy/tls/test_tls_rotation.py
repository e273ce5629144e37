# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module internal_tls_rotation, step by step, with a real ovsdb-server that keeps running."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT, TASK_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority, Identity

# The server closes the connection after its alert, so a client can see either.
REJECTION = "do not trust each other: .*(alert unknown ca|Connection reset|Broken pipe|EOF occurred)"


@pytest.fixture(name="other")
def _other(directory: Path) -> CertificateAuthority:
    return CertificateAuthority(directory, "other")


@pytest.fixture(name="identity")
def _identity(ca: CertificateAuthority, directory: Path) -> Identity:
    """Return the TLS files of the server."""
    made, own = ca.identity("c1"), Identity(directory / "key.pem", directory / "cert.pem", directory / "ca.pem")
    for source, target in zip(vars(made).values(), vars(own).values()):
        shutil.copy2(source, target)
    return own


@pytest.fixture(name="endpoint")
def _endpoint(directory: Path, identity: Identity) -> Iterator[str]:
    port = free_port()
    server = Ovsdb(directory, schemas("ovn-nb")[0], port=port, identity=identity)
    yield f"ssl:127.0.0.1:{port}"
    server.stop()


def write_new_files(identity: Identity, new: Identity, *names: str) -> None:
    """Write new files beside those in use."""
    for name in names:
        shutil.copy2(getattr(new, name), f"{getattr(identity, name)}.new")


def run_step(identity: Identity, step: str, **how: Any) -> Result:
    """Run a step in check mode, for real, and a second time without a change."""
    predicted = run_module("internal_tls_rotation", {**identity.options(), "step": step}, check=True)
    done = run_module("internal_tls_rotation", {**identity.options(), "step": step})
    assert predicted == done
    assert run_module("internal_tls_rotation", {**identity.options(), "step": step})["changed"] is False
    return done


def problems(identity: Identity, timeout: int = TASK_TIMEOUT, **args: Any) -> list[str]:
    return list(run_module("tls_info", {**identity.options(), "timeout": timeout, **args})["problems"])


def accepted(identity: Identity, endpoint: str) -> bool:
    """Return whether the server accepts a certificate. Only a rejection in the TLS handshake counts as no."""
    found = problems(identity, peers=[endpoint])
    for problem in found:
        assert re.search(REJECTION, problem), problem
    return not found


def serves(identity: Identity, endpoint: str) -> bool:
    return not problems(identity, endpoints=[endpoint])


@pytest.mark.slow
def test_ca_is_replaced(
    identity: Identity, endpoint: str, ca: CertificateAuthority, other: CertificateAuthority
) -> None:
    old, new = ca.identity("h1"), other.identity("h1")
    # These clients trust both CAs, so that only the server can reject the connection.
    both_cas = identity.ca_cert.with_name("both-cas.pem")
    both_cas.write_text(old.ca_cert.read_text() + new.ca_cert.read_text())
    old_trusting_both = Identity(old.private_key, old.certificate, both_cas)
    new_trusting_both = Identity(new.private_key, new.certificate, both_cas)
    assert accepted(old, endpoint)
    assert not accepted(new_trusting_both, endpoint)

    write_new_files(identity, other.identity("c1"), "private_key", "certificate", "ca_cert")
    assert list(run_step(identity, "trust")["diff"]["after"]) == [str(identity.ca_cert)]
    assert accepted(old, endpoint)
    assert accepted(Identity(new.private_key, new.certificate, identity.ca_cert), endpoint)

    done = run_step(identity, "certificate")
    assert list(done["diff"]["after"]) == [str(identity.certificate), str(identity.private_key)]
    assert serves(identity, endpoint)
    assert accepted(Identity(old.private_key, old.certificate, identity.ca_cert), endpoint)

    assert list(run_step(identity, "distrust")["diff"]["after"]) == [str(identity.ca_cert)]
    assert serves(identity, endpoint)
    assert accepted(new, endpoint)
    assert not accepted(old_trusting_both, endpoint)
    assert Path(f"{identity.private_key}.old").stat().st_mode & 0o777 == 0o600
    assert not list(identity.ca_cert.parent.glob("*.new"))


@pytest.mark.slow
def test_rollback(identity: Identity, endpoint: str, ca: CertificateAuthority) -> None:
    before = identity.certificate.read_text()
    identity.private_key.chmod(0o640)
    write_new_files(identity, ca.identity("c1"), "private_key", "certificate")
    run_step(identity, "certificate")
    assert identity.private_key.stat().st_mode & 0o777 == 0o600
    for path in (identity.private_key, identity.certificate):
        Path(f"{path}.old").rename(f"{path}.new")
    Path(f"{identity.private_key}.new").chmod(0o600)
    run_step(identity, "certificate")
    assert identity.certificate.read_text() == before
    assert serves(identity, endpoint)


@pytest.mark.slow
def test_new_certificate_for_the_same_key(identity: Identity, endpoint: str, ca: CertificateAuthority) -> None:
    """The server loads the certificate, although its file may be older than that of the key."""
    new = ca.identity("c1")
    shutil.copy2(new.private_key, identity.private_key)
    write_new_files(identity, new, "certificate")
    os.utime(f"{identity.certificate}.new", (0, 0))
    assert list(run_step(identity, "certificate")["diff"]["after"]) == [
        str(identity.certificate),
        str(identity.private_key),
    ]
    assert serves(identity, endpoint)


@pytest.mark.slow
def test_certificate_replaced_in_place(identity: Identity, endpoint: str, ca: CertificateAuthority) -> None:
    new = ca.identity("c1")
    shutil.copy(new.private_key, identity.private_key)
    assert accepted(ca.identity("h1"), endpoint)  # the server has read the files, and rejected the new pair
    shutil.copy(new.certificate, identity.certificate)
    (problem,) = problems(identity, endpoints=[endpoint], timeout=EXPIRING_TIMEOUT)
    assert "still uses an old certificate" in problem
    assert list(run_step(identity, "certificate")["diff"]["after"]) == [str(identity.private_key)]
    assert serves(identity, endpoint)


@pytest.mark.slow
def test_interruption_between_certificate_and_key(identity: Identity, endpoint: str, ca: CertificateAuthority) -> None:
    write_new_files(identity, ca.identity("c1"), "private_key", "certificate")
    os.replace(f"{identity.certificate}.new", identity.certificate)
    assert list(run_step(identity, "certificate")["diff"]["after"]) == [str(identity.private_key)]
    assert serves(identity, endpoint)


@pytest.mark.parametrize(
    ("step", "names", "says"),
    [
        ("certificate", ["certificate"], "does not belong to the certificate"),
        ("certificate", ["private_key", "certificate"], "is not trusted by the CA certificate"),
        ("distrust", ["ca_cert"], "is not trusted by the CA certificate"),
    ],
)
@pytest.mark.slow
def test_invalid_steps_are_rejected(
    identity: Identity, other: CertificateAuthority, ca: CertificateAuthority, step: str, names: list[str], says: str
) -> None:
    write_new_files(identity, (ca if len(names) == 1 and step == "certificate" else other).identity("c1"), *names)
    before = {path: path.read_text() for path in identity.ca_cert.parent.glob("*.pem*")}
    failure = run_module("internal_tls_rotation", {**identity.options(), "step": step}, fails="invalid_value")
    assert failure["msg"].startswith("Nothing was changed.")
    assert says in failure["msg"]
    assert {path: path.read_text() for path in identity.ca_cert.parent.glob("*.pem*")} == before


@pytest.mark.parametrize("step", ["trust", "distrust"])
@pytest.mark.parametrize("content", ["abc", "!!!!", "\u00e9"])
@pytest.mark.slow
def test_malformed_ca_certificate_is_rejected(identity: Identity, step: str, content: str) -> None:
    """With one in their file, daemons would accept no connection at all."""
    before = identity.ca_cert.read_text()
    new = Path(f"{identity.ca_cert}.new")
    new.write_text(f"-----BEGIN CERTIFICATE-----\n{content}\n-----END CERTIFICATE-----\n")
    failure = run_module("internal_tls_rotation", {**identity.options(), "step": step}, fails="invalid_value")
    assert failure["msg"].startswith(f"Nothing was changed. CA certificate {new} cannot be read as PEM")
    assert identity.ca_cert.read_text() == before


def install_options(identity: Identity, new: Identity) -> dict[str, str]:
    contents = {"certificate_content": new.certificate.read_text(), "ca_cert_content": new.ca_cert.read_text()}
    return {**identity.options(), **contents, "step": "install"}


@pytest.mark.slow
def test_install_replaces_writable_files(identity: Identity, endpoint: str, ca: CertificateAuthority) -> None:
    paths = list(vars(identity).values())
    for path in paths:
        path.chmod(0o666)
    new = ca.identity("renewed")
    write_new_files(identity, new, "private_key")
    predicted = run_module("internal_tls_rotation", install_options(identity, new), check=True)
    assert [path.stat().st_mode & 0o777 for path in paths] == [0o666] * 3
    assert run_module("internal_tls_rotation", install_options(identity, new)) == predicted
    assert [path.stat().st_mode & 0o777 for path in paths] == [0o600, 0o644, 0o644]
    assert not os.path.exists(f"{identity.private_key}.old")
    wanted = {"common_name": "renewed", "writers": ["root"], "endpoints": [endpoint], "timeout": TASK_TIMEOUT}
    assert run_module("tls_info", {**identity.options(), **wanted})["problems"] == []


def test_install_refuses_the_certificate_of_another_key(identity: Identity, other: CertificateAuthority) -> None:
    before = [path.read_text() for path in vars(identity).values()]
    refused = run_module(
        "internal_tls_rotation", install_options(identity, other.identity("c1")), fails="invalid_value"
    )
    assert f"does not belong to the certificate for {identity.certificate}" in refused["msg"]
    assert [path.read_text() for path in vars(identity).values()] == before
