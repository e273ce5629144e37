# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples of the modules for clusters, run by ansible-playbook on the leader of a real cluster.

Addresses of the documentation are replaced by those of the test.
"""

from __future__ import annotations

import importlib
import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.database_host import DB, DatabaseHost, cluster
from ansible_collections.northbound.ovn.tests.support.playbooks import ansible
from ansible_collections.northbound.ovn.tests.support.process import run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import oldest_and_newest, program
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT, EVENT_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

OLD, NEW = oldest_and_newest("ovn-nb")
pytestmark = pytest.mark.nightly
NEWEST = json.loads(NEW.read_text())["version"]
MODULES = [
    "ovsdb_cluster_info",
    "ovsdb_election_timer",
    "ovsdb_backup",
    "ovsdb_backup_info",
    "ovsdb_schema",
    "ovsdb_cluster_member",
]


@pytest.fixture(name="hosts")
def _hosts(directory: Path) -> Iterator[list[DatabaseHost]]:
    hosts = cluster(directory, OLD, 4)
    yield hosts
    for host in hosts:
        host.stop()


def test_examples(hosts: list[DatabaseHost], directory: Path, ca: CertificateAuthority) -> None:
    leader, second, third, wiped = hosts
    identity = ca.identity("operator")
    # As in the examples, the fourth host has lost its file and joined again, and the third is lost.
    wiped.stop()
    wiped.file.unlink()
    run(program("ovsdb-tool"), "join-cluster", wiped.file, DB, wiped.raft, leader.raft)
    wiped.start()
    wait_for(lambda: "Status: cluster member" in wiped.status(), "the host has joined again")
    third.stop()
    defaults = {
        f"northbound.ovn.{name}": {"run_directory": str(leader.directory), **more}
        for name, more in {
            "ovsdb_cluster_info": {"schema": str(OLD)},
            "ovsdb_election_timer": {},
            "ovsdb_backup": {"directory": str(directory / "backups")},
            "ovsdb_schema": {"schema": str(NEW)},
            "ovsdb_cluster_member": {"data_directory": str(leader.directory)},
        }.items()
    }
    defaults["northbound.ovn.ovsdb_backup_info"] = {"directory": str(directory / "backups")}
    here = {
        "ssl:192.0.2.3:6643": third.raft,
        "ssl:192.0.2.1:6641": leader.remote,
        "ssl:192.0.2.2:6641": second.remote,
        "ssl:192.0.2.3:6641": third.remote,
        "/etc/ovn/tls/key.pem": str(identity.private_key),
        "/etc/ovn/tls/cert.pem": str(identity.certificate),
        "/etc/ovn/tls/ca.pem": str(identity.ca_cert),
        "dest: backups/": f"dest: {directory}/fetched/",
        # the leader reports the dead server, so the task fails, as the example explains
        "failed_when: all_members.problems | length > 0": (
            f"failed_when: all_members.problems | select('search', '{wiped.raft} is lost') | length != 1"
        ),
    }
    plays = []
    for name in MODULES:
        text = importlib.import_module(f"ansible_collections.northbound.ovn.plugins.modules.{name}").EXAMPLES
        for theirs, ours in here.items():
            text = text.replace(theirs, ours)
        tasks = yaml.safe_load(text)
        plays.append({"name": name, "hosts": "all", "gather_facts": False, "module_defaults": defaults, "tasks": tasks})
    (directory / "play.yml").write_text(yaml.safe_dump(plays, sort_keys=False))
    (directory / "hosts").write_text(f"leader ansible_connection=local ansible_python_interpreter={sys.executable}\n")
    environment = ansible(directory)
    command = [program("ansible-playbook"), "-i", "hosts", "play.yml"]
    done = subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert "WARNING" not in done.stdout + done.stderr
    # The examples have written one backup for both modules, with a copy; converted the schema; and removed the leader
    # and both dead servers.
    assert len(list((directory / "backups").glob("*.gz"))) == len(list((directory / "fetched").glob("*.gz"))) == 1
    assert (
        run(
            program("ovsdb-client"),
            f"--timeout={EVENT_TIMEOUT}",
            "--no-leader-only",
            "get-schema-version",
            f"unix:{second.socket}",
            DB,
        ).strip()
        == NEWEST
    )
    wait_for(lambda: second.status().count(" at tcp:") == 2, "two servers remain")
    assert wiped.sid[:4] in second.status().partition("Servers:")[2]
