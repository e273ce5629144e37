# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start and stop the daemons of a scratch site.

No process ID is stored. The kernel tells which process listens on a socket in the site's private directory.
"""

from __future__ import annotations

import os
import signal
import socket
import struct
import time
from collections.abc import Mapping
from contextlib import closing, suppress
from pathlib import Path
from typing import NamedTuple, Optional

from ..._base.errors import Conflict, InvalidValue, Timeout
from ..._base.ovsdb.client import Client, Select
from ..._base.program.daemons import Daemons, is_running
from ..._base.program.run import Run
from ..._base.time_limit import wait_until
from ..._base.untrusted_files import read_text
from ..._ovn.southbound.scratch import SCRATCH_MARK
from ..._ovn.southbound.wait import synchronise
from ..sandbox.site import QUIET
from .directory import ScratchDirectory

_NORTHD = "ovn-northd"
_PLAYBOOK = "playbook.pid"  # the process with which the daemons end; empty if they keep running
_CREDENTIALS = struct.Struct("3i")  # process, user and group
_PRIVATE = ("umask", "077")
_RESTART_AFTER_CRASH = "--monitor"  # as on a real site, since valid changes crash some releases of ovn-northd


class Database(NamedTuple):
    """A database, and the stem of its files. The names are those of OVN, so that OVN_RUNDIR finds the sockets."""

    name: str
    stem: str
    global_table: str
    external_ids: object


NORTHBOUND = Database("OVN_Northbound", "ovnnb_db", "NB_Global", ["map", []])
SOUTHBOUND = Database("OVN_Southbound", "ovnsb_db", "SB_Global", SCRATCH_MARK)
_DAEMONS = (NORTHBOUND.stem, SOUTHBOUND.stem, _NORTHD)


class ScratchSite:
    """The daemons in a directory.

    :param deadline: `time.monotonic()` until which they must have started or ended.
    """

    def __init__(self, directory: ScratchDirectory, deadline: float) -> None:
        self._directory = directory
        self._path = directory.path
        self._deadline = deadline

    def remote(self, database: Database) -> str:
        """Return the remote of a database."""
        return f"unix:{self._path}/{database.stem}.sock"

    def runs_for(self, playbook: Optional[int]) -> bool:
        """Whether all daemons run, and end with this process, or with `None` keep running.

        :raises Conflict: they will end with another process, which is still running.
        """
        if len(self._processes()) < len(_DAEMONS):
            return False
        stored = ""
        with suppress(FileNotFoundError):
            stored = read_text(str(self._path / _PLAYBOOK))
        if stored == str(playbook or ""):
            return True
        if stored and is_running(int(stored)) and int(stored) not in _ancestors():
            raise Conflict(
                f"{self._path} is in use by the playbook with the process ID {stored}",
                option="ovn_scratch_dir",
                remedy="wait until it has ended, or choose another directory",
            )
        return False

    def start(self, run: Run, programs: Mapping[str, str], schemas: Mapping[str, str], playbook: Optional[int]) -> None:
        """Start the daemons, and create the databases that are missing. If that fails, no daemon remains.

        :param schemas: the schema files, by the name of the database.
        :param playbook: the process with which the daemons end.
        """
        with Daemons(run, self._deadline, str(self._path)) as daemons:
            for database in (NORTHBOUND, SOUTHBOUND):
                self._serve(daemons, database, programs, schemas[database.name])
            remotes = [f"--ovnnb-db={self.remote(NORTHBOUND)}", f"--ovnsb-db={self.remote(SOUTHBOUND)}"]
            northd = [programs[_NORTHD], _RESTART_AFTER_CRASH, *self._options(_NORTHD), *remotes]
            pid = daemons.start(str(self._path), _PRIVATE, northd)
            daemons.connect(pid, f"{self._path}/{_NORTHD}.ctl").close()
            with closing(self._client(NORTHBOUND)) as northbound:
                synchronise(northbound, "sb", lambda: self._client(SOUTHBOUND))
            (self._path / _PLAYBOOK).write_text(str(playbook or ""))
            needed = [self._directory.mark]
            if playbook:
                needed.append(f"/proc/{playbook}")  # its executable is hidden from the daemons' user namespace
            daemons.detach(needed)

    def stop(self) -> None:
        """End the daemons, and the shell that leads their process group. The databases survive this."""
        processes = self._processes()
        for pid in processes:
            with suppress(ProcessLookupError):
                os.killpg(os.getpgid(pid), signal.SIGKILL)

        def have_ended() -> bool:
            return not any(map(is_running, processes)) and not self._processes()

        if not wait_until(have_ended, self._deadline, 0.01):
            raise Timeout(f"the daemons in {self._path} do not end", remedy="run the role again")

    def _serve(self, daemons: Daemons, database: Database, programs: Mapping[str, str], schema: str) -> None:
        file = self._path / f"{database.stem}.db"
        commands: list[list[str]] = []
        if not file.exists():
            new = f"{file}.new"
            commands += [["rm", "-f", new], [programs["ovsdb-tool"], "create", new, schema], ["mv", new, str(file)]]
        remote = self.remote(database)
        commands.append([programs["ovsdb-server"], *self._options(database.stem), f"--remote=p{remote}", str(file)])
        pid = daemons.start(str(self._path), _PRIVATE, *commands, name=database.stem)
        daemons.connect(pid, remote.removeprefix("unix:")).close()
        with closing(self._client(database)) as client:
            if not client.select(Select(database.global_table, (), ("_uuid",)))[0]:
                row = {"external_ids": database.external_ids}
                client.transact([{"op": "insert", "table": database.global_table, "row": row}])

    def _options(self, daemon: str) -> list[str]:
        return [*QUIET, f"--unixctl={self._path}/{daemon}.ctl"]

    def _client(self, database: Database) -> Client:
        return Client(database.name, [self.remote(database)], timeout=self._deadline - time.monotonic())

    def _processes(self) -> list[int]:
        if not self._directory.is_site:
            return []
        listeners = [_listener(self._path / f"{daemon}.ctl") for daemon in _DAEMONS]
        return [pid for pid in listeners if pid]


def check_is_ancestor(playbook: int) -> None:
    """Check that a process of the control node is on this machine."""
    if playbook not in _ancestors():
        raise InvalidValue(
            "false needs a local connection, because the daemons watch the ansible-playbook process",
            option="ovn_scratch_keep_running",
            remedy="set it to true, and remove the site with ovn_scratch_state: absent",
        )


def _ancestors() -> list[int]:
    ancestors = [os.getppid()]
    with suppress(OSError):
        while ancestors[-1] > 1:
            ancestors.append(int(read_text(f"/proc/{ancestors[-1]}/stat").rpartition(")")[2].split()[1]))
    return ancestors


def _listener(path: Path) -> Optional[int]:
    """Return the process that listens on a socket, even if it hangs. Links are not followed."""
    try:
        descriptor = os.open(path, os.O_PATH | os.O_NOFOLLOW)
    except FileNotFoundError:
        return None
    try:
        with socket.socket(socket.AF_UNIX) as client:
            client.setblocking(False)
            client.connect(f"/proc/self/fd/{descriptor}")  # the path itself can be too long
            credentials = client.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, _CREDENTIALS.size)
    except OSError:
        return None
    finally:
        os.close(descriptor)
    return int(_CREDENTIALS.unpack(credentials)[0])
