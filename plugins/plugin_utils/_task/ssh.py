# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that run as root on a host that the controller reaches by ssh.

Only the user's options become arguments of ssh.
"""

from __future__ import annotations

import json
import shlex
import subprocess
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import ConnectFailed, InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Select
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.resolver import split_remotes
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.schema import Schema
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import printable

JUMP = "/usr/local/libexec/ovn/jump.py"
_AS_ROOT = 'test "$(id -u)" = 0 || exec sudo -n "$@"; exec "$@"'


def as_root(option: str, host: str, *command: str) -> list[str]:
    """Return the command of the controller. `host` has the arguments of ssh."""
    try:
        arguments = shlex.split(host)
    except ValueError as e:
        raise InvalidValue(f"{host!r} must be arguments of ssh, such as root@192.0.2.1: {e}", option=option) from e
    return ["ssh", "-T", "-o", "BatchMode=yes", *arguments, shlex.join(["sh", "-c", _AS_ROOT, "sh", *command])]


def proxy_arguments(option: str, host: str, port: str) -> str:
    """Return the arguments with which ssh connects from a switch port on a chassis."""
    command = shlex.join(as_root(option, host, JUMP, port)).replace("%", "%%")
    return shlex.join(["-o", f"ProxyCommand={command} %h %p"])


class RemoteNorthbound:
    """Reads the Northbound as a `Client` does, with ovsdb-client on a central host."""

    def __init__(self, host: str, remotes: list[str], timeout: int) -> None:
        servers, cluster_ids = split_remotes(",".join(remotes))
        if cluster_ids or len(servers) != 1 or not servers[0].startswith("unix:"):
            raise InvalidValue(
                f"with ssh, it must be one unix socket of this host, but is {', '.join(remotes)}",
                option="remotes",
                remedy="remove it, and unset OVN_NB_DB",
            )
        self._host = host
        self._remote = servers[0]
        self._timeout = timeout
        self.schema = Schema(json.dumps(self._run("get-schema", "OVN_Northbound")))

    def select(self, *selects: Select) -> list[list[dict[str, Any]]]:
        """Run selects in one transaction."""
        transaction = ["OVN_Northbound", *(select.operation() for select in selects)]
        results = self._run("query", json.dumps(transaction))[: len(selects)]
        if not all(result and "rows" in result for result in results):
            raise ConnectFailed(
                f"the Northbound refused to be read: {printable(json.dumps(results))[:300]}", option="ssh"
            )
        return [result["rows"] for result in results]

    def _run(self, action: str, argument: str) -> Any:
        command = as_root(
            "ssh",
            self._host,
            "ovsdb-client",
            "--no-leader-only",
            f"--timeout={self._timeout}",
            action,
            self._remote,
            argument,
        )
        problem = f"cannot read the Northbound on {self._host}"
        try:
            done = subprocess.run(
                command,
                stdin=subprocess.DEVNULL,
                capture_output=True,
                text=True,
                errors="replace",
                timeout=self._timeout,
                check=False,
            )
        except OSError as e:
            raise ConnectFailed(f"{problem}: {e.strerror}", option="ssh") from e
        except subprocess.TimeoutExpired as e:
            raise ConnectFailed(f"{problem}: no answer within {self._timeout} s", option="ssh") from e
        if done.returncode:
            remedy = "it must be a central host that accepts your key, for root or a user with sudo without a password"
            raise ConnectFailed(problem, option="ssh", remedy=f"{remedy}: {printable(' '.join(done.stderr.split()))}")
        try:
            return json.loads(done.stdout)
        except ValueError as e:
            raise ConnectFailed(
                f"{problem}: the answer is not JSON", option="ssh", remedy="check that the login prints nothing"
            ) from e
