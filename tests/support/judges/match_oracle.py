# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask OVN's own parser about a match expression: ovn-trace, with a Southbound of the test.

The daemon of ovn-trace reads a microflow with the parser for the matches of logical flows, and returns its error
message. That takes a fraction of a millisecond. The slower way uses a logical flow and a run of ovn-trace for each
expression, and confirms the results.
"""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, answers
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import CACHE, program_of, suites
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT, EVENT_TIMEOUT

# The names to which expressions can refer: address sets, and port groups with their ports.
ADDRESS_SETS = {
    "v4": ["10.0.0.1", "10.0.1.0/24"],
    "v6": ["2001:db8::1", "2001:db8:1::/64"],
    "macs": ["02:00:00:00:00:01"],
    "none": [],
}
PORT_GROUPS = {"pg": ["p", "q"], "empty_pg": []}
PORTS = ("p", "q")
_DATAPATH = "v"
_CONTRADICTION = "error parsing flow: Constraints are contradictory."
# errors about a microflow whose expression is valid
_SOUND = (_CONTRADICTION, "error parsing flow: Constraints are ambiguous")
_COMPLAINTS = ("error parsing flow: ", "failed to parse flow expression")
_INVALID = ("parsing expression failed", "match annotation failed")


@dataclass(frozen=True)
class Verdict:
    """The result of OVN's parser.

    :param complaint: the error message; empty if the expression is valid.
    :param contradictory: the expression is valid, but no packet can match it.
    """

    complaint: str
    contradictory: bool = False

    @property
    def valid(self) -> bool:
        """Whether OVN accepts the expression."""
        return not self.complaint


class Oracle:
    """The ovn-trace of one release."""

    def __init__(self, directory: Path, release: str) -> None:
        self.release = release
        self.daemon_failures: list[str] = []
        self._suite = suites()[release]
        self._directory = directory
        self._sb = Ovsdb(directory, CACHE / "schemas" / self._suite / "ovn-sb.ovsschema", suite=self._suite)
        self._control = directory / f"trace-{self._suite}.ctl"
        self._pidfile = directory / f"trace-{self._suite}.pid"
        self._fill()
        self._rpc = self._start()

    def verdict(self, text: str) -> Verdict:
        """Return the daemon's result. If the daemon crashes or takes too long, use a logical flow instead."""
        try:
            answer = str(self._rpc.call("trace", _DATAPATH, text))
        except (ConnectionError, TimeoutError):
            self.daemon_failures.append(text)
            self._kill()
            self._rpc = self._start()
            return self.logical_flow(text)
        if answer.startswith(_COMPLAINTS) and not answer.startswith(_SOUND):
            return Verdict(answer.strip())
        return Verdict("", answer.startswith(_CONTRADICTION))

    def logical_flow(self, text: str) -> Verdict:
        """Return the result of a run of ovn-trace that reads the expression from a logical flow."""
        where = {"op": "select", "table": "Datapath_Binding", "where": []}
        datapath = self._sb.transact(where)[0]["rows"][0]["_uuid"]
        ids = ["map", [["stage-name", "s"], ["source", "x:1"]]]
        row = {
            "logical_datapath": datapath,
            "pipeline": "ingress",
            "table_id": 0,
            "priority": 1,
            "match": text,
            "actions": "drop;",
            "external_ids": ids,
        }
        self._sb.transact({"op": "insert", "table": "Logical_Flow", "row": row})
        output = self._trace(_DATAPATH, 'inport == "p" && eth.src == 00:00:00:00:00:01').stderr
        # the expression could crash the next daemon
        self._sb.transact({"op": "delete", "table": "Logical_Flow", "where": []})
        return Verdict(output.strip() if any(words in output for words in _INVALID) else "")

    def stop(self) -> None:
        """Stop the daemon and the database."""
        self._kill()
        self._sb.stop()

    def _kill(self) -> None:
        self._rpc.close()
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            os.kill(int(self._pidfile.read_text()), signal.SIGKILL)
        for left in (self._pidfile, self._control):
            left.unlink(missing_ok=True)

    def _fill(self) -> None:
        ids = [["logical-switch", "00000000-0000-0000-0000-000000000001"], ["name", _DATAPATH]]
        datapath = {"tunnel_key": 1, "external_ids": ["map", ids]}
        ports = [
            {
                "op": "insert",
                "table": "Port_Binding",
                "row": {"datapath": ["named-uuid", "dp"], "logical_port": name, "tunnel_key": key},
            }
            for key, name in enumerate(PORTS, 1)
        ]
        sets = [
            {"op": "insert", "table": "Address_Set", "row": {"name": n, "addresses": ["set", list(a)]}}
            for n, a in ADDRESS_SETS.items()
        ]
        # ovn-northd prefixes the name of a group with the key of its datapath; the daemon searches for the name with
        # prefix 0, and without one
        groups = [
            {"op": "insert", "table": "Port_Group", "row": {"name": f"{prefix}{name}", "ports": ["set", list(ports)]}}
            for name, ports in PORT_GROUPS.items()
            for prefix in ("", "0_", "1_")
        ]
        self._sb.transact(
            {"op": "insert", "table": "Datapath_Binding", "uuid-name": "dp", "row": datapath}, *ports, *sets, *groups
        )

    def _start(self) -> Rpc:
        self._trace("--detach", f"--unixctl={self._control}", f"--pidfile={self._pidfile}", "--no-chdir")
        wait_for(lambda: answers(self._control), "ovn-trace is ready")
        # an error message may contain an incomplete UTF-8 character
        return Rpc(self._control, timeout=EVENT_TIMEOUT, errors="replace")

    def _trace(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        environment = {**os.environ, "OVN_RUNDIR": str(self._directory), "OVS_RUNDIR": str(self._directory)}
        argv = [program_of(self._suite, "ovn-trace"), f"--db={self._sb.unix}", *arguments]
        return subprocess.run(
            argv,
            env=environment,
            capture_output=True,
            text=True,
            errors="replace",
            timeout=COMMAND_TIMEOUT,
            check=False,
        )
