# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait until no packet is in transit. A packet that has not arrived by then was dropped, however slow the daemons are.

Packets travel through sockets between the child processes of the test: switches, ovn-controller, the databases in which
it stores MAC bindings, and guests. A write to a socket wakes its reader at once. So if all these processes sleep at the
same moment, none of them holds a packet. The barrier does not wait for timers, such as that of a retransmission.
"""

from __future__ import annotations

import os
import re
import signal
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

from ansible_collections.northbound.ovn.tests.support.process import Daemon, running_daemons, wait_for
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc

_IDLE = ("S", "Z")  # sleeping or ended. A paused thread is not idle: packets can wait for it.
_STATUS = re.compile(r"^(Name|State|voluntary_ctxt_switches):\t(\S*)", re.MULTILINE)
_PINCTRL_CONNECTED = re.compile(r"\|rconn\(ovn_pinctrl\d+\)\|.*: connected$", re.MULTILINE)


class _Thread(NamedTuple):
    """A thread of a child process.

    :param sleeps: how often it has gone to sleep.
    """

    pid: int
    name: str
    state: str
    sleeps: int


def drain() -> None:
    """Wait until each switch has replied, and all packets have arrived or were dropped."""
    _ask_switches("version")
    try:
        wait_for(_is_idle, "all child processes are idle")
    except TimeoutError as error:
        busy = [thread for thread in _threads_below(os.getpid()) if thread.state not in _IDLE]
        raise TimeoutError(f"{error}; busy: {busy}") from None


def wait_for_flows() -> None:
    """Wait until the next packet meets the flows for the current content of the databases."""
    for controller in _named("ovn-controller"):
        # Until this thread has its own connection, the switch drops the packets for ovn-controller.
        wait_for(lambda log=controller.output: _PINCTRL_CONNECTED.search(log.read_text()), "pinctrl is connected")
    drain()
    _ask_switches("revalidator/purge")  # the datapath caches earlier flows until a timer expires


def attempt(*argv: str, env: dict[str, str] | None = None) -> str:
    """Run a client that may get no reply, and return its output. If it still waits after `drain`, kill it."""
    with subprocess.Popen(
        argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, env=env, start_new_session=True
    ) as client:
        try:
            drain()
        finally:
            os.killpg(client.pid, signal.SIGKILL)
        output, _errors = client.communicate()
    assert client.returncode not in (126, 127), f"cannot run {argv}"
    return output


def _named(name: str) -> list[Daemon]:
    return [daemon for daemon in running_daemons() if daemon.name == name]


def _ask_switches(command: str) -> None:
    for switch in _named("ovs-vswitchd"):
        path = switch.output.with_name(f"ovs-vswitchd.{switch.pid}.ctl")
        wait_for(path.exists, "the switch has its control socket")
        with Rpc(path) as rpc:
            rpc.call(command)


def _is_idle() -> bool:
    """Return whether all threads have slept at one moment.

    One pass is not enough: a packet can move from a thread that it has not read yet to one that it has read.
    """
    threads = []
    for thread in _threads_below(os.getpid()):
        if thread.state not in _IDLE:
            return False
        threads.append(thread)
    return threads == list(_threads_below(os.getpid()))


def _threads_below(pid: int) -> Iterator[_Thread]:
    """Return the threads of all descendants of a process."""
    for children in _read_for_each_thread(pid, "children"):
        for child in map(int, children.split()):
            yield from _threads_of(child)
            yield from _threads_below(child)


def _threads_of(pid: int) -> Iterator[_Thread]:
    for status in _read_for_each_thread(pid, "status"):
        fields = dict(_STATUS.findall(status))
        yield _Thread(pid, fields["Name"], fields["State"], int(fields["voluntary_ctxt_switches"]))


def _read_for_each_thread(pid: int, file: str) -> Iterator[str]:
    """Return a file of /proc for each thread of a process, except for those that end in the meantime."""
    threads = []
    with suppress(FileNotFoundError, ProcessLookupError):
        threads = os.listdir(f"/proc/{pid}/task")
    for thread in threads:
        with suppress(FileNotFoundError, ProcessLookupError), open(f"/proc/{pid}/task/{thread}/{file}", "rb") as stream:
            yield stream.read().decode(errors="replace")
