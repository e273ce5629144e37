# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""examples/ovn-kubernetes with the real connection plugin.

A script in place of kubectl runs the commands beside a real Northbound and Southbound.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.playbooks import ansible
from ansible_collections.northbound.ovn.tests.support.programs import CACHE, ROOT, suites
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

pytestmark = pytest.mark.slow
PODS = {
    "items": [
        {
            "metadata": {"name": "ovnkube-node-x7k2p", "namespace": "openshift-ovn-kubernetes"},
            "spec": {"nodeName": "node-1"},
        }
    ]
}
KUBECTL = """#!/bin/sh
case "$*" in
    "get pods --namespace openshift-ovn-kubernetes --selector app=ovnkube-node --output json")
        cat "${0%/*}/pods.json" ;;
    "-n openshift-ovn-kubernetes exec -i ovnkube-node-x7k2p -c nbdb -- /bin/sh -c "*)
        for command; do :; done
        exec /bin/sh -c "$(printf %s "$command" | sed "s#/usr/bin/python3#$PYTHON#g")" ;; # the image has the libraries
    *) echo "unexpected: $*" >&2; exit 1 ;;
esac
"""


@pytest.fixture(name="node")
def _node(directory: Path) -> Iterator[Site]:
    """The databases of a node with two pods, of which one has no interface."""
    site = Site(directory, list(suites())[-1])
    site.add("node-1")
    site.nb.ctl("ls-add", "node-1")
    for number, pod in enumerate(("shop_web-0", "shop_db-0"), 5):
        site.nb.ctl(
            "lsp-add", "node-1", pod, "--", "lsp-set-addresses", pod, f"0a:58:0a:f4:00:0{number} 10.244.0.{number}"
        )
    site.plug("node-1", "shop_web-0")
    site.until("shop_web-0", "up", True)
    yield site
    site.stop()


def test_example(node: Site, tmp_path: Path) -> None:
    (tmp_path / "pods.json").write_text(json.dumps(PODS))
    kubectl = tmp_path / "kubectl"
    kubectl.write_text(KUBECTL)
    kubectl.chmod(0o755)
    environment = {
        **ansible(tmp_path),
        "ANSIBLE_COLLECTIONS_PATH": f"{ROOT / '.cache'}:{CACHE / 'collections'}",
        "PATH": f"{tmp_path}:{Path(ovn_trace(node.release)).parent}:{os.environ['PATH']}",
        "PYTHON": sys.executable,
        "OVN_NB_DB": node.nb.unix,
        "OVN_SB_DB": node.sb.unix,
    }
    command = [
        "ansible-playbook",
        ROOT / "examples/ovn-kubernetes/read.yml",
        "-e",
        "sender=shop_web-0",
        "-e",
        "receiver=shop_db-0",
    ]
    with node.unchanged():
        done = subprocess.run(
            command, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
        )
    assert done.returncode == 0, done.stdout + done.stderr
    assert "shop_db-0" in done.stdout
    assert "flowchart" in done.stdout
