# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module path_info on clusters that lose their members."""

from __future__ import annotations

import shlex
import signal
import time
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Chassis, northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Rpc
from ansible_collections.northbound.ovn.tests.support.process import run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program, schemas
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT, EXPIRING_TIMEOUT

NETWORK = """
ls-add web
-- lsp-add web web-1 -- lsp-set-addresses web-1 "02:00:00:00:00:01 10.1.0.11"
-- lsp-add web web-2 -- lsp-set-addresses web-2 "02:00:00:00:00:02 10.1.0.12"
-- lb-add www 10.1.0.12:80 10.1.0.11:8080,10.1.0.12:8080 -- ls-lb-add web www
-- --name=no-ssh acl-add web to-lport 100 "tcp.dst == 22" drop
"""


def has_quorum(cluster: Cluster) -> bool:
    """Whether the first member is connected to its cluster."""
    with Rpc(cluster.members[0].socket) as rpc:
        return bool(rpc.select("_Server", "Database", ["name", "==", cluster.database])[0]["connected"])


@pytest.mark.nightly
def test_members_fail(directory: Path) -> None:
    with ExitStack() as stack:
        clusters = []
        for name in ("ovn-nb", "ovn-sb"):
            (directory / name).mkdir()
            clusters.append(Cluster(directory / name, schemas(name)[0]))
            stack.callback(clusters[-1].stop)
        nb, sb = clusters
        daemon = northd(directory, nb, sb)
        stack.callback(daemon.stop)
        nbctl = [program("ovn-nbctl"), f"--db={nb.unix}", f"--timeout={EVENT_TIMEOUT}"]
        chassis = Chassis(directory, sb, "hv1")
        stack.callback(chassis.stop)
        run(*nbctl, "--wait=hv", *shlex.split(NETWORK))
        for port in ("web-1", "web-2"):
            chassis.ovs.ctl("add-port", "br-int", port, "--", "set", "Interface", port, f"external_ids:iface-id={port}")
        wait_for(lambda: [row["up"] for row in sb.rows("Port_Binding")] == [True, True], "the ports are up")
        daemon.stop()
        run(*nbctl, "set", "NB_Global", ".", "nb_cfg=9")

        def ask(port: int, fails: str = "", **options: Any) -> dict[str, Any]:
            question = {
                "from": "web-1",
                "to": "web-2",
                "destination_port": port,
                "without_quorum": True,
                "timeout": 120,
            }
            return run_module(
                "path_info", {"remotes": sb.remotes, "nb_remotes": nb.remotes, **question, **options}, fails=fails
            )

        for cluster in clusters:
            cluster.members[2].daemon.pause()
            stack.callback(cluster.members[2].daemon.resume)
        assert [fault["code"] for fault in ask(80, answer_by="simulation")["faults"]] == ["northd_late"]
        for cluster in clusters:
            cluster.members[1].daemon.stop(signal.SIGKILL)
        wait_for(lambda: not any(map(has_quorum, clusters)), "both clusters have lost their quorum")
        for port, cause in ((80, None), (22, "acl")):
            began = time.monotonic()
            result = ask(port)
            assert time.monotonic() - began < 60, "it does not wait for the frozen members"
            assert (result["cause"] and result["cause"]["code"], [fault["code"] for fault in result["faults"]]) == (
                cause,
                ["no_quorum"],
            )
            assert "recover_quorum" in result["faults"][0]["remedy"]
            assert result["answered_by"] == "simulation"
        ask(80, fails="no suitable server", without_quorum=False, timeout=EXPIRING_TIMEOUT)
        ask(80, fails="cannot connect", remotes=[sb.members[1].remote])
