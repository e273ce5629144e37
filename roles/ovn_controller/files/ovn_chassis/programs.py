# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run other programs. The import of subprocess would cost a driver as much CPU time as two of them."""

from __future__ import annotations

import contextlib
import io
import os
import select
import time
from collections.abc import Iterator, Mapping, Sequence

from .port_settings import Problem

SIGKILL = 9  # saves the import of signal


def run(*command: str, given: str = "", environment: Mapping[str, str] | None = None, seconds: float = 600) -> str:
    """Run a command with `given` as its input, and return its output. Raise a Problem if it fails or takes too long."""
    with _Process(command, environment or os.environ) as process:
        output, errors = process.communicate(given.encode(), seconds)
        status = process.wait()
    if status:
        reason = errors.strip() or f"exit status {status}"
        raise Problem(f"{process.name}: {reason}")
    return output


@contextlib.contextmanager
def following(*command: str) -> Iterator[io.FileIO]:
    """Run a command until the end of the block, and return the pipe with its output."""
    with _Process(command, os.environ) as process:
        process.errors.close()  # a full pipe would block the program, which inherits that Python ignores SIGPIPE
        yield process.output


def _find(program: str, environment: Mapping[str, str]) -> str:
    for directory in (*os.get_exec_path(environment), "/usr/sbin", "/sbin"):  # some platforms leave these out
        path = os.path.join(directory, program)
        if os.access(path, os.X_OK):
            return path
    raise Problem(f"{program}: not found; install it")


def _pipe() -> tuple[io.FileIO, io.FileIO]:
    reading, writing = os.pipe()
    return io.FileIO(reading, "r"), io.FileIO(writing, "w")


class _Process:
    """A child process with three pipes. It does not outlast its `with` block."""

    def __init__(self, command: Sequence[str], environment: Mapping[str, str]) -> None:
        self.name = " ".join(command)
        self._has_ended = False
        path = _find(command[0], environment)
        stdin, self.input = _pipe()
        self.output, stdout = _pipe()
        self.errors, stderr = _pipe()
        actions = [(os.POSIX_SPAWN_DUP2, end.fileno(), number) for number, end in enumerate((stdin, stdout, stderr))]
        with stdin, stdout, stderr:
            try:
                self._pid = os.posix_spawn(path, list(command), environment, file_actions=actions)
            except OSError as error:
                self._close()
                raise Problem(f"{self.name}: {error.strerror}") from None

    def __enter__(self) -> _Process:
        return self

    def __exit__(self, *_exception: object) -> None:
        self._close()
        if not self._has_ended:
            os.kill(self._pid, SIGKILL)
            self.wait()

    def wait(self) -> int:
        """Return the exit status."""
        self._has_ended = True
        return os.waitstatus_to_exitcode(os.waitpid(self._pid, 0)[1])

    def communicate(self, given: bytes, seconds: float) -> tuple[str, str]:
        """Write the input, and read the output and the errors to their ends."""
        deadline = time.monotonic() + seconds
        output = bytearray()
        errors = bytearray()
        reading = {self.output.fileno(): output, self.errors.fileno(): errors}
        pipes = select.poll()
        pipes.register(self.input, select.POLLOUT)
        pipes.register(self.output, select.POLLIN)
        pipes.register(self.errors, select.POLLIN)
        while reading:
            remaining = deadline - time.monotonic()
            if remaining <= 0:
                raise Problem(f"{self.name}: timed out after {seconds} seconds")
            for pipe, _event in pipes.poll(remaining * 1000):
                if pipe not in reading:
                    given = self._write(given)
                    if not given:
                        pipes.unregister(pipe)
                        self.input.close()
                elif chunk := os.read(pipe, 1 << 16):
                    reading[pipe].extend(chunk)
                else:
                    pipes.unregister(pipe)
                    del reading[pipe]
        return output.decode(errors="replace"), errors.decode(errors="replace")

    def _write(self, given: bytes) -> bytes:
        """Write as much as a ready pipe takes without blocking, and return the rest."""
        try:
            written = self.input.write(given[: select.PIPE_BUF])
        except BrokenPipeError:  # the exit status tells why the program reads no more
            return b""
        return given[written:]

    def _close(self) -> None:
        for pipe in (self.input, self.output, self.errors):
            pipe.close()
