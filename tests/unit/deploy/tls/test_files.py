# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The problems that tls_info finds in keys, certificates and CAs."""

from __future__ import annotations

import grp
import os
import pwd
import stat
import subprocess
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.files import (
    Files,
    check_access,
    check_identity,
    check_writers,
    inspect,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.rotation import accepts_current


def openssl(*arguments: str, given: str = "") -> str:
    return subprocess.run(["openssl", *arguments], input=given, capture_output=True, text=True, check=True).stdout


def run(command: list[str], data: str | None = None) -> tuple[int, str, str]:
    done = subprocess.run(command, capture_output=True, text=True, check=False, input=data or "")
    return done.returncode, done.stdout, done.stderr


def key(path: Path) -> Path:
    path.write_text(openssl("ecparam", "-name", "prime256v1", "-genkey", "-noout"))
    path.chmod(0o600)
    return path


def new_ca(directory: Path, name: str) -> Path:
    made = directory / f"{name}.pem"
    made.write_text(
        openssl(
            "req", "-x509", "-new", "-key", str(key(directory / f"{name}-key.pem")), "-subj", "/CN=ca", "-days", "99"
        )
    )
    return made


@pytest.fixture(name="files")
def _files(tmp_path: Path) -> Files:
    ca = new_ca(tmp_path, "ca")
    made = Files(str(key(tmp_path / "key.pem")), str(tmp_path / "cert.pem"), str(ca))
    extensions = tmp_path / "extensions"
    extensions.write_text("subjectAltName=DNS:c1,IP:2001:db8::1\n")
    request = openssl("req", "-new", "-key", made.private_key, "-subj", "/CN=c1")
    certificate = openssl(
        "x509",
        "-req",
        "-CA",
        str(ca),
        "-CAkey",
        str(tmp_path / "ca-key.pem"),
        "-CAcreateserial",
        "-days",
        "9",
        "-extfile",
        str(extensions),
        given=request,
    )
    Path(made.certificate).write_text(certificate)
    return made


def problems_of(files: Files, authority_text: str | None = None, days: int = 0) -> str:
    inspect(run, files, authority_text, days)
    assert len(files.problems) == 1, files.problems
    return files.problems[0]


def test_valid_files(files: Files) -> None:
    inspect(run, files, Path(files.ca_cert).read_text(), 8)
    check_identity(files, "c1", ["DNS:c1", "IP:2001:DB8:0::1"])
    assert files.problems == []
    assert files.common_name == "c1"
    assert files.subject_alt_names == ["DNS:c1", "IP:2001:db8::1"]
    assert (files.days_old, files.days_left) == (0, 8)
    (authority_found,) = files.authorities
    assert files.authority == authority_found["fingerprint"]
    assert (authority_found["common_name"], authority_found["days_left"]) == ("ca", 98)


def test_certificate_of_another_host(files: Files) -> None:
    inspect(run, files, None, 0)
    check_identity(files, "c2", ["IP:192.0.2.9"])
    assert "has the common name 'c1', but this host's ovn_system_id is 'c2'" in files.problems[0]
    assert "lacks the subject alternative names IP:192.0.2.9" in files.problems[1]


def test_certificate_expires_soon(files: Files) -> None:
    assert "expires within 30 days" in problems_of(files, days=30)


def test_wrong_ca(files: Files, tmp_path: Path) -> None:
    files.ca_cert = str(new_ca(tmp_path, "other"))
    assert "is not trusted by the CA certificate" in problems_of(files)


def test_intermediate_ca(files: Files, tmp_path: Path) -> None:
    """OVN's daemons do not send intermediate certificates, so every host needs them in its CA file."""
    extensions = tmp_path / "extensions"
    extensions.write_text("basicConstraints=critical,CA:TRUE\n")
    between, root = tmp_path / "between.pem", Path(files.ca_cert)
    request = openssl("req", "-new", "-key", str(key(tmp_path / "between-key.pem")), "-subj", "/CN=between")
    signed = ("x509", "-req", "-CAcreateserial", "-days", "9", "-CA")
    between.write_text(
        openssl(*signed, str(root), "-CAkey", str(tmp_path / "ca-key.pem"), "-extfile", str(extensions), given=request)
    )
    request = openssl("req", "-new", "-key", files.private_key, "-subj", "/CN=c1")
    certificate = openssl(*signed, str(between), "-CAkey", str(tmp_path / "between-key.pem"), given=request)
    Path(files.certificate).write_text(certificate + between.read_text())
    assert "no intermediate certificates" in problems_of(files)
    files.problems.clear()
    root.write_text(root.read_text() + between.read_text())
    inspect(run, files, None, 0)
    assert files.problems == []


def test_changed_ca(files: Files, tmp_path: Path) -> None:
    assert "lacks the current certificate of the CA" in problems_of(files, new_ca(tmp_path, "other").read_text())


def test_key_of_another_certificate(files: Files, tmp_path: Path) -> None:
    files.private_key = str(key(tmp_path / "other-key.pem"))
    assert "does not belong to the certificate" in problems_of(files)


def test_readable_key(files: Files) -> None:
    Path(files.private_key).chmod(0o640)
    assert "has mode 0640" in problems_of(files)


def test_key_of_the_group_of_daemons(files: Files, monkeypatch: pytest.MonkeyPatch) -> None:
    """Only a group other than the administrator's own may read the key, and only read it."""
    path = Path(files.private_key)
    check_access(files, "daemons")
    assert f"chmod o+x {path.parent} && " in files.problems[0]
    assert f"groupadd -rf daemons && chgrp daemons {path} && chmod 0640 {path}." in files.problems.pop()
    monkeypatch.setattr(os, "getegid", lambda: path.stat().st_gid + 1)
    path.chmod(0o640)
    check_access(files, path.owner())
    inspect(run, files)
    assert files.problems == []
    path.chmod(0o660)
    assert "has mode 0660" in problems_of(files)


def test_encrypted_key(files: Files) -> None:
    encrypted = openssl("pkey", "-in", files.private_key, "-aes256", "-passout", "pass:secret")
    Path(files.private_key).write_text(encrypted)
    assert "cannot be read without a passphrase" in problems_of(files)


def test_invalid_files(files: Files) -> None:
    Path(files.certificate).write_text("nothing\n")
    assert "cannot be read as PEM" in problems_of(files)


def test_missing_files(files: Files) -> None:
    Path(files.certificate).unlink()
    assert problems_of(files) == f"certificate {files.certificate} does not exist."


def test_replaced_ca_that_is_still_trusted(files: Files, tmp_path: Path) -> None:
    current, old = Path(files.ca_cert).read_text(), new_ca(tmp_path, "old").read_text()
    Path(files.ca_cert).write_text(current + old)
    inspect(run, files, current)
    assert files.problems == []  # the operator may have added it
    Path(f"{files.ca_cert}.new").write_text(current)
    assert problems_of(files, current) == f"CA certificate {files.ca_cert} still contains a CA that has been replaced."


def test_new_ca_accepts_the_certificate_that_it_replaces(files: Files, tmp_path: Path) -> None:
    assert not accepts_current(run, files)
    Path(f"{files.certificate}.new").write_text("any")
    assert accepts_current(run, files)
    Path(f"{files.ca_cert}.new").write_text(new_ca(tmp_path, "new").read_text())
    assert not accepts_current(run, files)


@pytest.mark.parametrize("name", ["private_key", "certificate", "ca_cert"])
@pytest.mark.parametrize(
    ("owner", "group", "mode", "is_safe"),
    [
        ("root", "root", 0o644, True),
        ("root", "root", 0o664, True),
        ("daemon", "daemon", 0o664, True),
        ("root", "bin", 0o640, True),
        ("root", "bin", 0o660, False),
        ("root", "root", 0o646, False),
        ("bin", "root", 0o444, False),
    ],
)
def test_writers(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, *, name: str, owner: str, group: str, mode: int, is_safe: bool
) -> None:
    """Only root could give a file to another user, so the test replaces its status."""
    files = Files(str(tmp_path / "key"), str(tmp_path / "cert"), str(tmp_path / "ca"))
    path = getattr(files, name)
    status = os.stat_result(
        (stat.S_IFREG | mode, 0, 0, 1, pwd.getpwnam(owner).pw_uid, grp.getgrnam(group).gr_gid, 0, 0, 0, 0)
    )
    real_stat = os.stat

    def read_status(file: str, **options: Any) -> os.stat_result:
        return status if file == path else real_stat(file, **options)

    monkeypatch.setattr(os, "stat", read_status)
    check_writers(files, ["daemon", "no-such-user"])
    assert [path in problem for problem in files.problems] == ([] if is_safe else [True])
