# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands in docs/integrations/connect-other-programs.md test the connection of a program to both databases."""

from __future__ import annotations

import re
from contextlib import ExitStack
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovn import northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, schemas
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority


@pytest.mark.slow
def test_commands(directory: Path, ca: CertificateAuthority) -> None:
    (commands,) = re.findall(
        r"^```sh\n(tls=.*?)^```",
        (ROOT / "docs/integrations/connect-other-programs.md").read_text(),
        re.MULTILINE | re.DOTALL,
    )
    program = ca.identity("controller1")
    places = {
        "/etc/ovn/tls/key.pem": str(program.private_key),
        "/etc/ovn/tls/cert.pem": str(program.certificate),
        "/etc/ovn/tls/ca.pem": str(program.ca_cert),
    }
    with ExitStack() as running:
        nb, sb = (
            Ovsdb(directory, schemas(name)[0], port=free_port(), identity=ca.identity("central1"))
            for name in ("ovn-nb", "ovn-sb")
        )
        running.callback(nb.stop)
        running.callback(sb.stop)
        running.callback(northd(directory, nb, sb).stop)
        running.callback(IsolatedChassis(directory, sb, "hv1").stop)
        for port, server in ((6641, nb), (16642, sb)):
            places |= {f"ssl:10.0.0.{number}:{port}": server.remotes[0] for number in (1, 2, 3)}
        for place, own in places.items():
            assert place in commands
            commands = commands.replace(place, own)
        assert "Chassis hv1" in run("sh", "-ec", commands)
        assert nb.row("NB_Global")["hv_cfg"] == 1
