# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CA decides what is in a certificate: the module tls_certificate, and hosts that ask the role ovn_pki for another
name.
"""

from __future__ import annotations

import os
import subprocess
import sys
from importlib.metadata import version
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.ovn import late_chassis, northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, schemas
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT, EVENT_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority, Identity

LIMITS_NAMES = int(version("cryptography").partition(".")[0]) >= 43  # older releases sign any length


@pytest.fixture(name="issuer")
def _issuer(directory: Path) -> dict[str, str]:
    """Return the options for a CA."""
    CertificateAuthority(directory, "own")
    return {"ca_cert": str(directory / "own-cert.pem"), "ca_key": str(directory / "own-key.pem")}


def key_pair(path: Path, *kind: str) -> str:
    """Create a private key, and return the public one."""
    run("openssl", "genpkey", *(kind or ("-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256")), "-out", path)
    return str(run("openssl", "pkey", "-in", path, "-pubout"))


def described(certificate: Path) -> str:
    return str(run("openssl", "x509", "-in", certificate, "-noout", "-text", "-nameopt", "RFC2253"))


@pytest.mark.slow
def test_chassis_writes_only_its_own_row(directory: Path, issuer: dict[str, str]) -> None:
    """The Southbound compares the common name of the certificate with the name of the chassis."""
    owners: dict[str, Identity] = {}
    for name in ("c1", "h1", "h2"):
        owners[name] = Identity(directory / f"{name}-key.pem", directory / f"{name}.pem", Path(issuer["ca_cert"]))
        options = {
            **issuer,
            "public_key": key_pair(owners[name].private_key),
            "common_name": name,
            "subject_alt_names": [f"DNS:{name}", "IP:2001:DB8::1"],
        }
        owners[name].certificate.write_text(run_module("tls_certificate", options)["certificate"])
        assert (
            run_module(
                "tls_info",
                {**owners[name].options(), **{key: options[key] for key in ("common_name", "subject_alt_names")}},
            )["problems"]
            == []
        )
    nb = Ovsdb(directory, schemas("ovn-nb")[0])
    sb = Ovsdb(directory, schemas("ovn-sb")[0], own_rows=True)
    daemon = northd(directory, nb, sb)
    late_chassis(sb, "h2")
    port = free_port()
    files = [str(path) for path in vars(owners["c1"]).values()]
    run(
        program("ovn-sbctl"),
        f"--db={sb.unix}",
        "set-ssl",
        *files,
        "--",
        "set-connection",
        "role=ovn-controller",
        f"pssl:{port}:127.0.0.1",
    )
    written = {}
    for name in ("h1", "h2"):
        command = [
            program("ovn-sbctl"),
            *owners[name].arguments(),
            f"--db=ssl:127.0.0.1:{port}",
            f"--timeout={EVENT_TIMEOUT}",
            "set",
            "Chassis",
            "h2",
            "external_ids:by=me",
        ]
        written[name] = subprocess.run(command, capture_output=True, text=True, check=False).stderr
    assert "prohibit mutate operation on table" in written["h1"]
    assert written["h2"] == ""
    daemon.stop()
    sb.stop()
    nb.stop()


@pytest.mark.slow
def test_task_decides_the_contents(directory: Path, issuer: dict[str, str]) -> None:
    key = key_pair(directory / "key.pem", "-algorithm", "RSA")
    options = {
        **issuer,
        "public_key": key,
        "common_name": "awx, CN=c1/x",
        "organization": "OVN",
        "usages": ["client"],
        "days": 2,
    }
    (directory / "cert.pem").write_text(run_module("tls_certificate", options)["certificate"])
    text = described(directory / "cert.pem")
    assert "Subject: CN=awx\\, CN=c1/x,O=OVN" in text
    assert "CA:FALSE" in text
    assert "TLS Web Client Authentication\n" in text
    assert "Server" not in text


def connects(identity: Identity, port: int) -> bool:
    """Return whether ovn-nbctl can connect. Only a failure of TLS counts as no."""
    options = [*identity.arguments(), f"--db=ssl:127.0.0.1:{port}", f"--timeout={EVENT_TIMEOUT}"]
    done = subprocess.run([program("ovn-nbctl"), *options, "show"], capture_output=True, text=True, check=False)
    if done.returncode == 0:
        return True
    assert done.returncode == 1, done.stderr
    assert "|stream_ssl|" in done.stderr
    return False


@pytest.mark.slow
def test_certificate_of_a_chassis_cannot_pass_for_a_server(directory: Path, issuer: dict[str, str]) -> None:
    own = Identity(directory / "key.pem", directory / "cert.pem", Path(issuer["ca_cert"]))
    options = {**issuer, "public_key": key_pair(own.private_key), "common_name": "h1"}
    trusted = {}
    for usages in (["client"], ["server", "client"]):
        own.certificate.write_text(run_module("tls_certificate", {**options, "usages": usages})["certificate"])
        assert run_module("tls_info", own.options())["problems"] == []
        port = free_port()
        server = Ovsdb(directory, schemas("ovn-nb")[0], port=port, identity=own)
        trusted[len(usages)] = connects(own, port)
        assert trusted[len(usages)] is (
            run_module("tls_info", {**own.options(), "usages": ["server"]})["problems"] == []
        )
        server.stop()
    assert trusted == {1: False, 2: True}


@pytest.mark.slow
def test_northbound_refuses_chassis(directory: Path, issuer: dict[str, str]) -> None:
    """A server with the restricted CA certificate refuses only certificates of chassis, also while the CA is being
    replaced.
    """
    options = {**issuer, "path": str(directory / "restricted.pem")}
    assert run_module("internal_tls_restricted_ca", options, check=True)["changed"]
    assert not (directory / "restricted.pem").exists()
    first = run_module("internal_tls_restricted_ca", options)
    assert first["changed"]
    assert not run_module("internal_tls_restricted_ca", options)["changed"]
    CertificateAuthority(directory, "next")
    for name in ("cert", "key"):
        (directory / f"next-{name}.pem").rename(directory / f"own-{name}.pem.new")
    both = run_module("internal_tls_restricted_ca", options)
    assert both["certificates"].startswith(first["certificates"])
    assert both["certificates"].count("BEGIN") == 2
    assert (directory / "restricted.pem").read_text() == both["certificates"]

    owners: dict[str, Identity] = {}
    for name, ca, northbound in (("c1", "", True), ("h1", "", False), ("c2", ".new", True), ("h2", ".new", False)):
        own = owners[name] = Identity(directory / f"{name}-key.pem", directory / f"{name}.pem", Path(issuer["ca_cert"]))
        request = {
            "public_key": key_pair(own.private_key),
            "common_name": name,
            "northbound": northbound,
            "subject_alt_names": ["IP:127.0.0.1"],
        }
        own.certificate.write_text(
            run_module("tls_certificate", {**issuer, "ca_cert": f"{issuer['ca_cert']}{ca}", **request})["certificate"]
        )
        expected = (
            []
            if ca
            else [f"certificate {own.certificate} {'opens' if northbound else 'does not open'} the Northbound."]
        )
        assert ca or run_module("tls_info", {**own.options(), "northbound": not northbound})["problems"] == expected
    accepted = {}
    for ca_cert in (issuer["ca_cert"], options["path"]):
        port = free_port()
        server = Ovsdb(
            directory,
            schemas("ovn-nb")[0],
            port=port,
            identity=Identity(owners["c1"].private_key, owners["c1"].certificate, Path(ca_cert)),
        )
        accepted[ca_cert] = {name for name, own in owners.items() if connects(own, port)}
        server.stop()
    assert accepted == {issuer["ca_cert"]: {"c1", "h1"}, options["path"]: {"c1", "c2"}}


@pytest.mark.parametrize(
    ("wrong", "words"),
    [
        ({"public_key": "-----BEGIN CERTIFICATE REQUEST-----"}, "public_key is not a valid public key in PEM format"),
        *[({"common_name": "h" * 65}, "common_name, organization or days is not valid")] * LIMITS_NAMES,
        ({"days": 10**9}, "common_name, organization or days is not valid"),
        ({"subject_alt_names": ["h1"]}, "subject_alt_names: 'h1' is not valid. Write DNS:NAME"),
        ({"subject_alt_names": ["IP:192.0.2.300"]}, "subject_alt_names: 'IP:192.0.2.300' is not valid"),
        ({"ca_key": "/nowhere"}, "ca_key: /nowhere cannot be read, or does not belong to"),
        ({"ca_cert": "/nowhere"}, "The files of the CA cannot be read"),
    ],
)
def test_invalid_options(directory: Path, issuer: dict[str, str], wrong: dict[str, Any], words: str) -> None:
    options = {**issuer, "public_key": key_pair(directory / "key.pem"), "common_name": "h1", **wrong}
    assert words in run_module("tls_certificate", options, fails="invalid_value")["msg"]


def test_wrong_keys(directory: Path, issuer: dict[str, str]) -> None:
    weak = key_pair(directory / "weak.pem", "-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:1024")
    assert (
        "RSA key of at least 2048 bits"
        in run_module("tls_certificate", {**issuer, "public_key": weak, "common_name": "h1"}, fails="invalid_value")[
            "msg"
        ]
    )
    good = key_pair(directory / "key.pem")
    mixed = {**issuer, "ca_key": str(directory / "key.pem"), "public_key": good, "common_name": "h1"}
    assert "or does not belong to" in run_module("tls_certificate", mixed, fails="invalid_value")["msg"]


# The Python of a host that answers a task with a request for the name of another host, and for the rights of a CA.
ROGUE = """#!/bin/sh
case "$*" in
*openssl_csr_pipe*)
    openssl req -new -key {directory}/h1/private_key.pem.new -subj /CN=h2 \\
        -addext basicConstraints=critical,CA:TRUE -out {directory}/request
    exec {python} -c 'import json; print(json.dumps({{"changed": True, "csr": open("{directory}/request").read()}}))' ;;
esac
exec {python} "$@"
"""

# The next CA takes over. The run is interrupted when it has replaced the key, another one issues a certificate, and the
# last one continues.
PLAY = """
- hosts: h1
  gather_facts: false
  roles: [northbound.ovn.ovn_pki]
  tasks:
    - include_role: {name: northbound.ovn.ovn_pki, tasks_from: ca}
      vars: {__ovn_pki_next: .new}
    - shell: cp -p ca.pem first.pem && ln ca-key.pem ca-key.pem.old && mv ca-key.pem.new ca-key.pem
      args: {chdir: "{{ ovn_pki_ca_directory }}"}
    - include_role: {name: northbound.ovn.ovn_pki, tasks_from: request}
      vars: {ovn_pki_certificate: "{{ ovn_pki_ca_directory }}/between"}
    - include_role: {name: northbound.ovn.ovn_pki, tasks_from: succeed}
"""


@pytest.mark.nightly
def test_host_cannot_choose_its_name_and_ca_survives_an_interrupted_replacement(directory: Path) -> None:
    rogue = directory / "python"
    rogue.write_text(ROGUE.format(python=sys.executable, directory=directory))
    rogue.chmod(0o755)
    own = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ovn_address": "127.0.0.1",
        "ovn_manage_packages": False,
    }
    own |= {f"ovn_tls_{name}": f"{directory}/h1/{name}.pem" for name in ("private_key", "certificate", "ca_cert")}
    hosts = {
        "ovn_central": {"hosts": {"c1": {}}},
        "ovn_chassis": {"hosts": {"h1": {"ansible_python_interpreter": str(rogue)}}},
    }
    inventory = {"all": {"vars": {**own, "ovn_pki_ca_directory": f"{directory}/pki"}, "children": hosts}}
    (directory / "hosts.yml").write_text(yaml.safe_dump(inventory))
    (directory / "play.yml").write_text(PLAY)
    paths = os.pathsep.join([str(ROOT / ".cache"), os.environ.get("ANSIBLE_COLLECTIONS_PATH", "")])
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": paths, "ANSIBLE_NOCOLOR": "true"}
    command = [program("ansible-playbook"), "-i", "hosts.yml", "play.yml"]
    done = subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr

    text = described(directory / "h1/certificate.pem")
    assert "Subject: CN=h1\n" in text
    assert "DNS:h1, IP Address:127.0.0.1" in text
    assert "CA:TRUE" not in text
    assert "TLS Web Client Authentication\n" in text, "h1 is only a chassis"
    pki = directory / "pki"
    assert run("openssl", "verify", "-CAfile", pki / "first.pem", pki / "between.new")
    assert {path.name for path in pki.glob("ca*")} == {
        "ca.pem",
        "ca-key.pem",
        "ca.pem.old",
        "ca-key.pem.old",
        "ca-without-chassis.pem",
    }
    for suffix in ("", ".old"):  # the key of either CA is found
        options = {
            "ca_cert": f"{pki}/ca.pem{suffix}",
            "ca_key": f"{pki}/ca-key.pem",
            "public_key": key_pair(directory / "key.pem"),
            "common_name": "h3",
        }
        (directory / "h3.pem").write_text(run_module("tls_certificate", options)["certificate"])
        assert run("openssl", "verify", "-CAfile", f"{pki}/ca.pem{suffix}", directory / "h3.pem")
