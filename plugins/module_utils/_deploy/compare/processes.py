# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the daemons of OVN on this host, also those that containers and snaps run."""

from __future__ import annotations

import json
import os
import posixpath
import pwd
import re
import stat
from collections.abc import Iterator
from contextlib import suppress
from typing import Any, NamedTuple, Optional

from ..._base.errors import TaskError
from ..._base.program.run import Run
from ..._base.untrusted_files import Process, open_file, read_file, read_process, read_text
from ..._ovn.tables.releases import version_in
from ..cluster.listeners import active_listeners
from ..ovs.json_rpc import ask, select

Row = dict[str, Any]

_RUN = {"ovsdb-server": "openvswitch", "ovs-vswitchd": "openvswitch", "ovn-northd": "ovn", "ovn-controller": "ovn"}
# The cgroup of a container that root has started. It has only slices above it, since users, services and guests choose
# the names below their own cgroups.
_CONTAINER = re.compile(
    r"^(?:0:|\d+:name=systemd):(?:/[^/\n]+\.slice)*/(?:libpod_parent/|[^/\n]+\.service/(?=libpod-payload))?(docker|libpod)(?:-payload)?[-/]([0-9a-f]{64})\b",
    re.MULTILINE,
)
_UNIT = re.compile(r"[\w:.\\@-]+\.service")
_TLS_OPTIONS = {
    "--private-key": "private_key",
    "--certificate": "certificate",
    "--ca-cert": "ca_cert",
    "--bootstrap-ca-cert": "ca_cert",
}
_MOUNTS = 1 << 26  # bytes: a host can have thousands of containers
_ENGINES = {"docker": "docker", "libpod": "podman"}
_DESCRIBE = '{{.Name}} {{index .Config.Labels "PODMAN_SYSTEMD_UNIT"}}'


class ProcessError(TaskError):
    """A daemon is running, but its files cannot be read."""

    code = "process_error"


def processes(run: Run) -> list[Row]:
    """Return the running daemons, with what is needed to replace them."""
    # Every user and every guest can give a process the name of a daemon.
    users = {0, os.geteuid()}
    with suppress(KeyError):  # Debian has no such user
        users.add(pwd.getpwnam("openvswitch").pw_uid)
    daemons: list[Row] = []
    for pid in _process_ids():
        daemons += _daemon(run, pid, users)
    return daemons


def _process_ids() -> list[int]:
    return sorted(int(name) for name in os.listdir("/proc") if name.isdecimal())


def _daemon(run: Run, pid: int, users: set[int]) -> Iterator[Row]:
    """Describe a process if it is a daemon of OVN."""
    with suppress(OSError):  # it has ended, or another user has given it an endless command line
        process = read_process(pid)
        program = os.path.basename(process.argv[0])  # a monitor process has another name
        if program in _RUN and process.uid in users:
            try:
                # Any user can start a program with the set-user-ID bit.
                if not os.stat(f"/proc/{pid}/exe").st_mode & stat.S_ISUID:
                    yield _describe(run, process, program)
            except (OSError, ValueError) as e:
                if read_process(pid) == process:
                    raise ProcessError(
                        f"{program} (process {pid}) cannot be examined: {e}. Run the task as root, or correct the file."
                    ) from e


def _describe(run: Run, process: Process, program: str) -> Row:
    """Return what is needed to replace a daemon."""
    directory = f"/proc/{process.pid}"
    control = _control(process, program)
    version = version_in(str(ask(f"{directory}/root{control}", "version")))
    remotes, databases = _configuration(process)
    files = []
    if program == "ovsdb-server":
        files = _database_files(process, databases)
    stored = _database(directory, files)
    socket = _socket(process.pid, remotes, control)
    listeners = None
    if stored["database"] in ("OVN_Northbound", "OVN_Southbound"):
        listeners = active_listeners(f"{directory}/root{control}", socket)
    return {
        "program": program,
        "pid": process.pid,
        "release": version or None,
        "remotes": remotes,
        "unit": process.unit or _unit(run, directory),
        "control": host_path(directory, control),
        "listeners": listeners,
        "tls_files": _tls_files(process, socket),
        **stored,
    }


def _socket(pid: int, remotes: list[str], control: str) -> str:
    """Return a server's socket for clients. One that systemd has opened is not on the command line."""
    opened = f"{posixpath.dirname(control)}/db.sock"
    socket = next((_plain(remote[6:]) for remote in remotes if remote.startswith("punix:")), opened)
    return f"/proc/{pid}/root{socket}"


def _tls_files(process: Process, socket: str) -> dict[str, str]:
    """Return the paths of a daemon's key and certificates on this host, or nothing unless it has all three."""
    files = {}
    for option, name in _TLS_OPTIONS.items():
        for path in _option_values(process, option):
            if path.startswith("db:"):
                rows = select(socket, path[3:].partition(",")[0], "SSL")
                path = rows[0][name] if rows else ""
            if path:
                files[name] = host_path(f"/proc/{process.pid}", _absolute(process, path)) or ""
    return files if all(map(files.get, _TLS_OPTIONS.values())) else {}


def _option_values(process: Process, option: str) -> list[str]:
    """Return the values of a long option, given as `--option=value` or as `--option value`."""
    values = []
    for previous, word in zip(process.argv, process.argv[1:]):
        if previous == option:
            values.append(word)
        elif word.startswith(f"{option}="):
            values.append(word.removeprefix(f"{option}="))
    return values


def _absolute(process: Process, path: str) -> str:
    """Resolve a path against the working directory of a process."""
    if posixpath.isabs(path):
        return path
    return posixpath.normpath(posixpath.join(os.readlink(f"/proc/{process.pid}/cwd"), path))


def _run_directory(process: Process, project: str) -> str:
    """Return the directory in which `ovn` or `openvswitch` has its sockets."""
    variable = "OVN_RUNDIR" if project == "ovn" else "OVS_RUNDIR"
    return process.environment.get(variable) or f"/run/{project}"


def _database_directory(process: Process) -> str:
    """Return the directory in which ovsdb-server looks for its configuration file."""
    environment = process.environment
    return environment.get("OVS_DBDIR") or f"{environment.get('OVS_SYSCONFDIR', '/etc')}/openvswitch"


def _socket_path(process: Process, path: str) -> str:
    """Resolve the path of a unix socket against the Open vSwitch run directory, as all daemons do."""
    if posixpath.isabs(path):
        return path
    return _absolute(process, posixpath.join(_run_directory(process, "openvswitch"), path))


def _control(process: Process, program: str) -> str:
    """Return the control socket of a daemon, as the daemon itself sees it."""
    given = _option_values(process, "--unixctl")
    pids = re.search(r"^NSpid:.*\t(\d+)$", read_text(f"/proc/{process.pid}/status"), re.MULTILINE)
    name = given[-1] if given else f"{program}.{pids[1] if pids else ''}.ctl"
    return _plain(_socket_path(process, posixpath.join(_run_directory(process, _RUN[program]), name)))


def _configuration(process: Process) -> tuple[list[str], list[str]]:
    """Return the addresses and the databases of a server. They are on its command line, or in a configuration file."""
    given = _option_values(process, "--config-file")
    if given:
        path = _absolute(process, posixpath.join(_database_directory(process), given[-1]))
        configured = json.loads(read_file(path, root=f"/proc/{process.pid}/root"))
        remotes = list(configured.get("remotes", ()))
        databases = list(configured.get("databases", ()))
    else:
        remotes = _option_values(process, "--remote")
        databases = [word for word in process.argv[1:] if not word.startswith("-")]
    return [_absolute_remote(process, remote) for remote in remotes], databases


def _absolute_remote(process: Process, remote: str) -> str:
    method, _colon, path = remote.partition(":")
    if method in ("unix", "punix"):
        return f"{method}:{_socket_path(process, path)}"
    return remote


def _database_files(process: Process, names: list[str]) -> list[str]:
    """Return the paths that can be the databases of a server, in the order of its configuration."""
    open_files = _open_files(process)
    # A relative name refers to the directory in which the server has started.
    has_changed_directory = "--detach" in process.argv and "--no-chdir" not in process.argv
    files = []
    for name in names:
        if has_changed_directory and not posixpath.isabs(name):
            files += [path for path in open_files if posixpath.basename(path) == posixpath.basename(name)]
        else:
            files.append(_absolute(process, name))
    return files + open_files  # the default database has no name on the command line


def _open_files(process: Process) -> list[str]:
    targets = []
    for descriptor in os.listdir(f"/proc/{process.pid}/fd"):
        with suppress(FileNotFoundError):  # the process has closed it
            targets.append(os.readlink(f"/proc/{process.pid}/fd/{descriptor}"))
    return sorted(filter(posixpath.isabs, targets))


def _database(directory: str, files: list[str]) -> Row:
    """Return the name of the first database of a server, its file, and its Raft address."""
    for path in files:
        try:
            with open_file(path, f"{directory}/root") as file:
                if file.readline(200).startswith(b"OVSDB "):
                    begin = json.loads(file.readline())  # in a member of a cluster, it can have all rows
                    return {
                        "database": begin["name"],
                        "file": host_path(directory, path),
                        "address": begin.get("local_address"),
                    }
        except PermissionError:
            raise
        except OSError:
            continue  # it is the value of an option, such as a socket
    return {"database": None, "file": None, "address": None}


def controller_keys(daemons: list[Row]) -> dict[str, str]:
    """Return the configuration of ovn-controller, if one of the daemons serves the database of Open vSwitch."""
    for row in daemons:
        if row["database"] == "Open_vSwitch":
            socket = _socket(row["pid"], row["remotes"], row["control"] or "")
            rows = select(socket, "Open_vSwitch", "Open_vSwitch")  # a new database has no row yet
            return dict(rows[0]["external_ids"][1]) if rows else {}
    return {}


def _plain(path: str) -> str:
    """Return a path without the link /var/run, which would lead out of a container."""
    return path.replace("/var/run/", "/run/", 1) if path.startswith("/var/run/") else path


def host_path(directory: str, path: str) -> Optional[str]:
    """Return the path of a process' file on this host, or `None` if the file disappears with its container."""
    mounts = [mount for mount in _mounts(f"{directory}/mountinfo") if _below(path, mount.point)]
    if not mounts:
        return None
    mount = max(mounts, key=lambda candidate: len(candidate.point))
    on_device = os.path.join(mount.root, os.path.relpath(path, mount.point))
    for host_mount in _mounts("/proc/self/mountinfo"):
        if host_mount.device == mount.device and _below(on_device, host_mount.root):
            on_host = os.path.normpath(os.path.join(host_mount.point, os.path.relpath(on_device, host_mount.root)))
            with suppress(OSError):
                if os.path.samefile(on_host, f"{directory}/root{path}") and (on_host == path or mount.point != "/"):
                    return os.path.realpath(on_host)
    return None


class _Mount(NamedTuple):
    device: str
    root: str  # the mounted directory of the device
    point: str


def _mounts(path: str) -> Iterator[_Mount]:
    for line in read_file(path, _MOUNTS).decode(errors="replace").split("\n")[:-1]:
        device, root, point = line.split(" ")[2:5]
        yield _Mount(device, root, point)


def _below(path: str, directory: str) -> bool:
    return os.path.commonpath([os.path.normpath(path), directory]) == directory


def _unit(run: Run, directory: str) -> Optional[str]:
    """Return the unit of systemd that starts the container of a process."""
    container = _CONTAINER.search(read_text(f"{directory}/cgroup"))
    if not container:
        return None
    _code, out, _error = run([_ENGINES[container[1]], "inspect", "--format", _DESCRIBE, container[2]])
    name, _space, label = out.strip().lstrip("/").partition(" ")
    # podman labels containers of its own units, and kolla-ansible names its units after them.
    candidates = [unit for unit in (label, f"kolla-{name}-container.service") if _UNIT.fullmatch(unit)]
    return next((unit for unit in candidates if run(["systemctl", "cat", unit])[0] == 0), None)
