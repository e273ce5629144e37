# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CA travels between hosts, which have their files in separate directories."""

from __future__ import annotations

import subprocess

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.tls.ca_copies import ca_copies
from ansible_collections.northbound.ovn.tests.support.runner import run_module


def _issue(key, certificate):
    key.parent.mkdir(parents=True, exist_ok=True)
    request = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    subprocess.run(
        [*request, "-subj", "/CN=test", "-keyout", key, "-out", certificate], check=True, capture_output=True
    )


def _host(path):
    _issue(path / "key.pem", path / "cert.pem")
    files = {"directory": "pki", "private_key": "key.pem", "certificate": "cert.pem", "ca_cert": "cert.pem"}
    return {option: str(path / name) for option, name in files.items()}


def test_only_the_recipient_gets_the_key(directory):
    source, recipient, other = (_host(directory / name) for name in "abc")
    _issue(directory / "a/pki/ca-key.pem", directory / "a/pki/ca.pem")
    key = (directory / "a/pki/ca-key.pem").read_text()
    exported = run_module(
        "internal_tls_ca_copy", {**source, "recipient": run_module("internal_tls_ca_copy", recipient)["certificate"]}
    )
    assert key.splitlines()[1] not in str(exported)

    run_module("internal_tls_ca_copy", {**other, "content": exported["content"]}, fails="openssl cms -decrypt failed")
    assert not (directory / "c/pki").exists()

    recipient["content"] = exported["content"]
    assert run_module("internal_tls_ca_copy", recipient, check=True)["changed"]
    assert not (directory / "b/pki").exists()
    assert run_module("internal_tls_ca_copy", recipient)["ca"] == exported["ca"]
    assert not run_module("internal_tls_ca_copy", recipient)["changed"]
    assert (directory / "b/pki").stat().st_mode & 0o777 == 0o700
    assert (directory / "b/pki/ca-key.pem").stat().st_mode & 0o777 == 0o600


def test_copy_repairs_a_damaged_key(directory):
    source, recipient = (_host(directory / name) for name in "ab")
    _issue(directory / "a/pki/ca-key.pem", directory / "a/pki/ca.pem")
    damaged = directory / "b/pki"
    damaged.mkdir()
    (damaged / "ca-key.pem").touch()
    certificate = run_module("internal_tls_ca_copy", recipient)["certificate"]
    content = run_module("internal_tls_ca_copy", {**source, "recipient": certificate})["content"]
    run_module("internal_tls_ca_copy", {**recipient, "content": content})

    files = {"path": "ca-without-chassis.pem", "ca_cert": "ca.pem", "ca_key": "ca-key.pem"}
    paths = {option: str(damaged / name) for option, name in files.items()}
    assert len(run_module("internal_tls_restricted_ca", paths)["authorities"]) == 1


@pytest.mark.parametrize("key_type", ["ec -pkeyopt ec_paramgen_curve:P-256", "rsa:2048"])
def test_copy_needs_no_sha1_and_copies_with_default_options_open(directory, key_type):
    def openssl(arguments, data=None):
        command = ["openssl", *arguments.split()]
        return subprocess.run(command, cwd=directory, input=data, capture_output=True, text=True, check=True).stdout

    source, recipient = (_host(directory / name) for name in "ab")
    _issue(directory / "a/pki/ca-key.pem", directory / "a/pki/ca.pem")
    openssl(f"req -x509 -newkey {key_type} -nodes -subj /CN=b -keyout b/key.pem -out b/cert.pem")
    exported = run_module("internal_tls_ca_copy", {**source, "recipient": (directory / "b/cert.pem").read_text()})
    structure = openssl("cms -inform PEM -cmsout -print", exported["content"])
    assert "sha256" in structure
    assert "sha1" not in structure
    assert run_module("internal_tls_ca_copy", {**recipient, "content": exported["content"]})["ca"] == exported["ca"]

    files = openssl("cms -decrypt -binary -inform PEM -inkey b/key.pem", exported["content"])
    with_defaults = openssl("cms -encrypt -binary -aes256 -outform PEM b/cert.pem", files)
    options = {**recipient, "directory": str(directory / "other"), "content": with_defaults}
    assert run_module("internal_tls_ca_copy", options)["ca"] == exported["ca"]


def test_certificate_without_its_key_is_no_ca(directory):
    _issue(directory / "pki/ca-key.pem", directory / "pki/ca.pem")
    assert run_module("internal_tls_ca_copy", _host(directory))["ca"]["current"]
    _issue(directory / "pki/ca-key.pem", directory / "other.pem")
    assert not run_module("internal_tls_ca_copy", _host(directory))["ca"]["current"]


@pytest.mark.parametrize(
    ("hosts", "source", "outdated"),
    [
        pytest.param("A/A A/A A/A", 0, [], id="equal copies"),
        pytest.param("/ A/A A/A", 1, [0], id="reinstalled"),
        pytest.param("down A/A A/A", 1, [], id="unreachable"),
        pytest.param("A/A B/B B/B", 1, [0], id="missed a rotation"),
        pytest.param("A/A AB/A A/A", 1, [0, 2], id="rotation has begun"),
        pytest.param("AB/AB B/AB AB/AB", 1, [0, 2], id="rotation is ending"),
        pytest.param("A/A X/X", 0, [1], id="host from another site"),
        pytest.param("down A/B /B", 0, [], id="only an old copy is left"),
    ],
)
def test_source(hosts, source, outdated):
    """Each host is written as STORED/TRUSTED, with one letter for each CA."""
    results = []
    for number, host in enumerate(hosts.split()):
        stored, is_up, trusted = host.partition("/")
        ca = {"current": stored[:1], "next": stored[1:], "expires": 0, "removed": {}}
        result = {"ca": ca, "trusted": list(trusted), "certificate": "PEM"}
        results.append({"item": number, **(result if is_up else {})})
    copies = ca_copies(results, 0)
    assert (copies["source"], list(copies["outdated"])) == (source, outdated)


@pytest.mark.parametrize("change", [{"expires": 2}, {"removed": {"h1": 1}}])
def test_host_that_missed_a_change_is_not_the_source(change):
    ca = {"current": "A", "next": "", "expires": 1, "removed": {}}
    stale = {"item": "c1", "ca": ca, "trusted": ["A"], "certificate": "PEM"}
    copies = ca_copies([stale, {**stale, "item": "c2", "ca": {**ca, **change}}], "c1")
    assert (copies["source"], copies["outdated"]) == ("c2", ["c1"])


def test_removals_of_all_copies_count():
    results = []
    for host, removed in (("c1", {"h1": 2}), ("c2", {"h1": 1, "h2": 1})):
        ca = {"current": "A", "next": "", "expires": 1, "removed": removed}
        results.append({"item": host, "ca": ca, "trusted": ["A"], "certificate": "PEM"})
    assert ca_copies(results, "c1")["removed"] == {"h1": 2, "h2": 1}
