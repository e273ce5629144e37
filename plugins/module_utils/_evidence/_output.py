# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the output of a program within a time and a size. `run_command` of Ansible has no such limits, and a daemon in trouble can exceed both."""

from __future__ import annotations

import os
import selectors
import shutil
import signal
import time
from collections.abc import Sequence
from contextlib import ExitStack

from .._ovsdb._errors import OvsdbError, Timeout

_REASON = 300  # characters


def output(command: Sequence[str], seconds: int, most: int) -> bytes:
    """Return the output of a command. If it has more than `most` bytes, the result is a part that is larger as well.

    :raises OvsdbError: the command has failed.
    """
    program = shutil.which(command[0], path=f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/sbin")
    if not program:
        raise OvsdbError(f"{command[0]} is not installed")
    with ExitStack() as stack:
        (out, its_out), (errors, its_errors) = os.pipe(), os.pipe()
        stack.callback(os.close, out)
        stack.callback(os.close, errors)
        streams = [(os.POSIX_SPAWN_DUP2, its_out, 1), (os.POSIX_SPAWN_DUP2, its_errors, 2)]
        try:
            pid = os.posix_spawn(program, list(command), os.environ, file_actions=streams)
        except OSError as e:
            raise OvsdbError(f"{command[0]} cannot be started: {e.strerror}") from e
        finally:
            os.close(its_out)
            os.close(its_errors)
        texts = {out: bytearray(), errors: bytearray()}
        is_complete = _read(texts, seconds, most)
    if is_complete and not os.waitpid(pid, 0)[1]:
        return bytes(texts[out])
    if is_complete:
        lines = [line for line in texts[errors].decode(errors="replace").splitlines() if line.strip()]
        raise OvsdbError((lines or [f"{command[0]} has failed"])[-1].rpartition("|")[2][:_REASON])
    os.kill(pid, signal.SIGKILL)  # without a wait, since a broken disk can keep it alive
    if len(texts[out]) > most:
        return bytes(texts[out])
    raise Timeout(f"{command[0]} got no response in {seconds} seconds")


def _read(texts: dict[int, bytearray], seconds: int, most: int) -> bool:
    """Read pipes until a limit is reached, and return whether all have ended."""
    end = time.monotonic() + seconds
    with selectors.PollSelector() as waiting:
        for descriptor in texts:
            waiting.register(descriptor, selectors.EVENT_READ)
        while waiting.get_map() and time.monotonic() < end and max(map(len, texts.values())) <= most:
            for key, dummy in waiting.select(end - time.monotonic()):
                data = os.read(key.fd, 1 << 16)
                texts[key.fd] += data
                if not data:
                    waiting.unregister(key.fd)
        return not waiting.get_map()
