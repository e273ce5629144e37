# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook rotate_certificates replaces a CA with all certificates that it has signed, also those that a host has
beside its own.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.process import LEASH, run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, schemas
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

pytestmark = pytest.mark.slow
FILES = {"private_key": "key", "certificate": "cert", "ca_cert": "ca"}
OWNERS = {"c1": "c1", "h1": "h1", "v1": "v1", "vtep": "ps0"}  # directories, and the names in their certificates

# The servers of c1 have the ports and sockets of a deployment, so they need a network and a /run of their own. The
# thief has a copy of the files of c1.
SITE = """
ip link set lo up && mount -t tmpfs none /run && mkdir /run/ovn && ln -s ovnnb_db.ctl /run/ovn/ovnsb_db.ctl
$SERVER --unixctl=/run/ovn/ovnnb_db.ctl --private-key=c1/key.pem --certificate=c1/cert.pem --ca-cert=c1/ca.pem \
    --remote=pssl:6641:127.0.0.1 --remote=pssl:6642:127.0.0.1 --remote=pssl:16642:127.0.0.1 nb.db sb.db 2> log &
$THIEF $PLAYBOOK -i hosts.yml northbound.ovn.rotate_certificates "$@"
status=$?
kill $!
exit $status
"""
THIEF = """
import json, socket, ssl, subprocess, sys, time
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT

def ask(connection):
    try:
        connection.sendall(b'{"id": 1, "method": "echo", "params": []}')
        return bool(connection.recv(1000))
    except (ConnectionError, ssl.SSLError):  # a timeout is not a rejection
        return False

def connect(port):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.load_cert_chain("leaked-cert.pem", "leaked-key.pem")
    return context.wrap_socket(socket.create_connection(("127.0.0.1", port), timeout=EVENT_TIMEOUT))

def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0

ports = (6641, 6642, 16642)
wait_for(lambda: all(map(listens, ports)), "the server listens")
held = [connect(port) for port in ports]
before = answers = [ask(one) for one in held]
playbook = subprocess.Popen(sys.argv[1:])
while playbook.poll() is None:  # servers close silent connections
    answers = [answer and ask(one) for answer, one in zip(answers, held)]
    time.sleep(1)
answers = [answer and ask(one) for answer, one in zip(answers, held)]
found = {"before": before, "held": answers, "new": [ask(connect(port)) for port in ports]}
open("thief.json", "w").write(json.dumps(found))
sys.exit(playbook.returncode)
"""


@pytest.mark.nightly
@pytest.mark.parametrize("leaked", [False, True])
def test_ca_is_replaced_everywhere(directory: Path, leaked: bool) -> None:
    old = CertificateAuthority(directory, "old")
    for owner, name in OWNERS.items():
        (directory / owner).mkdir()
        for file, path in zip(("key.pem", "cert.pem", "ca.pem"), vars(old.identity(name)).values(), strict=True):
            shutil.copy2(path, directory / owner / file)
    for part in ("key", "cert"):
        shutil.copy2(directory / f"c1/{part}.pem", directory / f"leaked-{part}.pem")
    (directory / "thief.py").write_text(THIEF)
    pki = directory / "pki"
    pki.mkdir()
    shutil.copy2(directory / "old-key.pem", pki / "ca-key.pem")
    shutil.copy2(old.certificate, pki / "ca.pem")
    for name in ("nb", "sb"):
        run(program("ovsdb-tool"), "create", directory / f"{name}.db", schemas(f"ovn-{name}")[0])

    own = {
        "ansible_connection": "local",
        "ansible_become": False,
        "ansible_python_interpreter": sys.executable,
        "ovn_manage_packages": False,
    }
    own |= {
        "ovn_address": "127.0.0.1",
        "ovn_databases_mode": "standalone",
        "ovn_pki_ca_directory": str(pki),
        "ovn_pki_renew_days": 0,
    }
    own |= {f"ovn_tls_{name}": f"{directory}/{{{{ inventory_hostname }}}}/{file}.pem" for name, file in FILES.items()}
    switch = {
        "ovn_vtep_switch": "ps0",
        "ovn_vtep_private_key": f"{directory}/vtep/key.pem",
        "ovn_vtep_certificate": f"{directory}/vtep/cert.pem",
    }
    groups = {
        "ovn_central": {"hosts": {"c1": {}}},
        "ovn_chassis": {"hosts": {"h1": {}}},
        "ovn_vtep": {"hosts": {"v1": switch}},
    }
    (directory / "hosts.yml").write_text(yaml.safe_dump({"all": {"vars": own, "children": groups}}))
    paths = os.pathsep.join([str(ROOT / ".cache"), os.environ.get("ANSIBLE_COLLECTIONS_PATH", "")])
    python_path = os.pathsep.join([str(ROOT / ".cache"), os.environ.get("PYTHONPATH", "")])
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": paths, "ANSIBLE_NOCOLOR": "true"}
    environment |= {
        "SERVER": " ".join([*LEASH, program("ovsdb-server")]),
        "PLAYBOOK": program("ansible-playbook"),
        "THIEF": f"env PYTHONPATH={python_path} {sys.executable} thief.py",
    }
    options = (
        ["ovn_rotate_certificates_leaked=true"]
        if leaked
        else ["ovn_rotate_certificates_authority=true", "ovn_rotate_certificates_age=0"]
    )
    namespaces = ["unshare", "--user", "--map-root-user", "--net", "--mount"]
    command = [*namespaces, *LEASH, "sh", "-c", SITE, "sh", *(f"-e{option}" for option in options)]
    done = subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr

    assert ("No host of this run accepts a certificate of the old CA" in done.stdout) == leaked
    # A rotation closes no connection, unless a key has leaked.
    assert json.loads((directory / "thief.json").read_text()) == {
        "before": [True] * 3,
        "held": [not leaked] * 3,
        "new": [False] * 3,
    }

    assert (pki / "ca.pem").read_text() != old.certificate.read_text()
    for owner, name in OWNERS.items():
        assert run("openssl", "verify", "-CAfile", pki / "ca.pem", directory / owner / "cert.pem")
        assert (
            run("openssl", "x509", "-in", directory / owner / "cert.pem", "-noout", "-subject", "-nameopt", "RFC2253")
            == f"subject=CN={name}\n"
        )
    assert not (directory / "vtep/key.pem.old").exists()
    assert {(directory / owner / "ca.pem").read_text().strip() for owner in ("c1", "h1", "v1")} == {
        (pki / "ca.pem").read_text().strip()
    }
