# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The import of another system's CA."""

from __future__ import annotations

import subprocess
import sys
import textwrap
from datetime import datetime, timedelta, timezone

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.northbound.ovn.tests.support.hostile import CORES, play
from ansible_collections.northbound.ovn.tests.support.programs import CACHE
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

PEM = serialization.Encoding.PEM
CA = x509.BasicConstraints(ca=True, path_length=None)
SIGNS_CERTIFICATES = x509.KeyUsage(False, False, False, False, False, True, False, False, False)
SIGNS_DATA = x509.KeyUsage(True, False, False, False, False, False, False, False, False)


class Issued:
    """A key and its certificate, which is valid between two days, counted from today."""

    def __init__(self, name="old", extensions=(CA,), days=(-1, 900), issuer=None):
        self.private = ec.generate_private_key(ec.SECP256R1())
        self.name = x509.Name.from_rfc4514_string(f"CN={name}")
        issuer = issuer or self
        begin, end = (datetime.now(timezone.utc) + timedelta(days=day) for day in days)
        builder = x509.CertificateBuilder(issuer.name, self.name, self.private.public_key(), 1, begin, end)
        for extension in extensions:
            builder = builder.add_extension(extension, critical=True)
        self.certificate = builder.sign(issuer.private, hashes.SHA256()).public_bytes(PEM).decode()
        self.key = self.key_with(serialization.NoEncryption())

    def key_with(self, encryption):
        return self.private.private_bytes(PEM, serialization.PrivateFormat.PKCS8, encryption).decode()


def store(directory, certificate, key, **expected):
    (directory / "ca.crt").write_text(certificate)
    paths = {"directory": "pki", "foreign_ca_cert": "ca.crt", "certificate": "none.pem", "ca_cert": "none.pem"}
    options = {option: str(directory / name) for option, name in paths.items()}
    return run_module("internal_tls_ca_copy", {**options, "foreign_ca_key": key, "valid_days": 30}, **expected)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"extensions": [x509.BasicConstraints(ca=False, path_length=None)]}, "is not a CA certificate"),
        ({"extensions": [], "issuer": Issued("root")}, "is not a CA certificate"),
        ({"extensions": [CA, SIGNS_DATA]}, "is not a CA certificate"),
        ({"days": (2, 900)}, "is not valid yet"),
        ({"days": (-9, -1)}, "expired on"),
        ({"days": (-9, 20)}, "expires within 30 days"),
        ({"issuer": Issued("root")}, "append the valid certificates of all CAs above it"),
    ],
)
def test_unsuitable_certificate_is_not_stored(directory, options, message):
    ca = Issued(**options)
    store(directory, ca.certificate, ca.key, fails=message, check=True)
    store(directory, ca.certificate, ca.key, fails=message)
    assert not (directory / "pki").exists()


def test_unsuitable_files_are_not_stored(directory):
    ca = Issued()
    store(directory, ca.certificate, Issued().key, fails="does not belong")
    store(directory, ca.certificate, ca.key_with(serialization.BestAvailableEncryption(b"x")), fails="passphrase")
    store(directory, ca.certificate, ca.key.replace("\n", " "), fails="with its line breaks")
    store(directory, ca.key, ca.key, fails="contains no certificate")
    store(directory, ca.certificate.replace("MII", "AAA", 1), ca.key, fails="malformed certificate")
    assert not (directory / "pki").exists()


@pytest.mark.parametrize(
    "extensions", [pytest.param([CA], id="ovs-pki"), pytest.param([CA, SIGNS_CERTIFICATES], id="incus-deploy")]
)
def test_certificate_and_key_are_stored_separately(directory, extensions):
    ca = Issued(extensions=extensions)
    both = f"Certificate:\n    Data:\n{ca.key}{ca.certificate}"  # ovs-pki writes a description first
    assert store(directory, both, both)["ca"]["current"]
    assert (directory / "pki/ca.pem").read_text() == ca.certificate
    assert (directory / "pki/ca-key.pem").read_text() == ca.key
    assert (directory / "pki/ca-key.pem").stat().st_mode & 0o777 == 0o600


def test_intermediate_ca_keeps_its_chain(directory):
    root = Issued("root")
    ca = Issued(issuer=root)
    store(directory, ca.certificate + root.certificate, ca.key)
    assert (directory / "pki/ca.pem").read_text() == ca.certificate + root.certificate


def test_version_1_root_can_protect_the_northbound(directory):
    def openssl(arguments):
        command = ["openssl", *arguments.split()]
        done = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=True)
        return done.stdout, done.stderr

    ca = Issued()
    (directory / "ca.key").write_text(ca.key)
    (directory / "host.crt").write_text(Issued("host", extensions=[], issuer=ca).certificate)
    (directory / "empty.cnf").write_text("[req]\ndistinguished_name = req\n")
    # Before OpenSSL 3.2, which added the option, a certificate without extensions has version 1.
    option = "-x509v1" if "-x509v1" in "".join(openssl("req -help")) else ""
    version_1, _errors = openssl(f"req -x509 {option} -config empty.cnf -key ca.key -subj /CN=old -days 900")
    assert x509.load_pem_x509_certificate(version_1.encode()).version is x509.Version.v1
    store(directory, version_1, ca.key)
    paths = {"path": "closed.pem", "ca_cert": "pki/ca.pem", "ca_key": "pki/ca-key.pem"}
    run_module("internal_tls_restricted_ca", {option: str(directory / name) for option, name in paths.items()})
    assert openssl("verify -purpose sslclient -CAfile closed.pem host.crt") == ("host.crt: OK\n", "")


@pytest.mark.nightly
@pytest.mark.parametrize("core", CORES)
@pytest.mark.parametrize("form", ["path", "text", "vaulted text", "spaces", "word", "swapped"])
def test_role_never_prints_the_key(directory, core, form):
    ca = Issued()
    secret = ca.key.splitlines()[1]
    (directory / "ca.crt").write_text(ca.certificate)
    (directory / "ca.key").write_text(ca.key)
    (directory / "collections").symlink_to(CACHE / "collections")  # for community.crypto
    (directory / "password").write_text("password")
    keys = {"path": "ca.key", "spaces": ca.key.replace("\n", " "), "word": secret[:40]}
    variables = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ovn_address": "127.0.0.1",
        "ovn_manage_packages": False,
        "ovn_pki_ca_directory": f"{directory}/pki",
        "ovn_pki_import_ca_cert": ca.key if form == "swapped" else f"{directory}/ca.crt",
    }
    for name in ("private_key", "certificate", "ca_cert"):
        variables[f"ovn_tls_{name}"] = f"{directory}/tls/{name}.pem"
    key = yaml.safe_dump(keys.get(form, ca.key), default_style='"')
    if form == "vaulted text":
        encrypted = VaultLib().encrypt(ca.key, VaultSecret(b"password")).decode()
        key = "!vault |\n" + textwrap.indent(encrypted, "  ")
    (directory / "key.yml").write_text(f"ovn_pki_import_ca_key: {key}")
    (directory / "hosts.yml").write_text(yaml.safe_dump({"ovn_central": {"hosts": {"c1": variables}}}))
    site = {"hosts": "all", "gather_facts": False, "roles": ["northbound.ovn.ovn_pki"]}
    (directory / "site.yml").write_text(yaml.safe_dump([site]))

    done = play(core, directory, "-vvv", "-ihosts.yml", "-e@key.yml", "--vault-password-file=password", "site.yml")

    output = done.stdout + done.stderr
    assert secret[:40] not in output
    if form in ("path", "text", "vaulted text"):
        assert done.returncode == 0, output[-3000:]
        assert (directory / "pki/ca-key.pem").read_text() == ca.key
    else:
        assert done.returncode != 0
        assert "must be the path of" in output or "with its line breaks" in output, output
        assert not (directory / "pki").exists()
