# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The TLS files with which a server would restart. The scenario lifecycle has the real systemd."""

from __future__ import annotations

import subprocess
from dataclasses import replace

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.unit import tls_problem
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority


def problem(arguments):
    def run(command):
        if command[0] == "systemctl":
            return (
                0,
                (
                    f"ExecStart={{ path=/usr/sbin/ovsdb-server ; "
                    f"argv[]=/usr/sbin/ovsdb-server {' '.join(arguments)} ; ignore_errors=no }}"
                ),
                "",
            )
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        return done.returncode, done.stdout, done.stderr

    return tls_problem(run, "nb.service")


def test_files(tmp_path):
    authority = CertificateAuthority(tmp_path)
    own, expired = authority.identity("c1"), authority.identity("c2", days=0)
    assert problem(own.arguments()) == problem([]) == ""
    assert "cannot read" in problem(replace(own, certificate=tmp_path / "missing").arguments())
    assert "do not belong together" in problem(replace(own, private_key=expired.private_key).arguments())
    assert "contains no certificate" in problem(replace(own, ca_cert=own.private_key).arguments())
    wait_for(lambda: "has expired" in problem(expired.arguments()), "the certificate has expired")
