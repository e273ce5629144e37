# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Workarounds that depend on ansible-core's internals, or on its release.

tests/integration/task/test_ansible_internals.py runs each of them on unpatched releases.
"""

from __future__ import annotations

import contextvars
import signal
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from types import FrameType
from typing import Any, Optional

from ansible import template as templating
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.action import ActionBase
from ansible.utils.vars import load_extra_vars

HAS_TRUSTED_TEMPLATES = hasattr(templating, "trust_as_template")  # since ansible-core 2.19


def extra_variables() -> Mapping[str, Any]:
    """Return the variables of `-e`. Ansible has read them before."""
    return dict(load_extra_vars(DataLoader()))


def decrypted_file(loader: DataLoader, path: str) -> bytes:
    """Return the content of a file, which Ansible Vault may have encrypted. The public method writes it to disk."""
    return bytes(loader._get_file_contents(path)[0])


def play_id(action: ActionBase) -> str:
    """Return a string that is the same on all hosts of a play, and differs between runs."""
    return str(action._task.get_play()._uuid)


def play_strategy(action: ActionBase) -> str:
    """Return the name of the play's strategy, without its collection."""
    return str(action._task.get_play().strategy).rpartition(".")[2]


def render_template(action: ActionBase, text: str, variables: Mapping[str, Any], directories: Sequence[str]) -> str:
    """Render a trusted template. The `template` lookup would copy all variables deeply, for each host."""
    available = {"ansible_managed": "Ansible managed", **action._templar.available_variables, **variables}
    templar = action._templar.copy_with_new_env(searchpath=directories, available_variables=available)
    if HAS_TRUSTED_TEMPLATES:
        rendered = templar.template(templating.trust_as_template(text), escape_backslashes=False)
    else:
        rendered = templar.do_template(text, escape_backslashes=False)
    return "" if rendered is None else str(rendered)


def run_action(action: ActionBase, name: str, options: Mapping[str, Any], variables: dict[str, Any]) -> dict[str, Any]:
    """Run another action on the same host, without the play's module defaults."""
    task = action._task.copy()
    task.args = dict(options)
    task.module_defaults = []
    if task.delegate_to in variables["groups"]["all"]:
        # With ansible-core 2.16, `package` fails for an inventory name that a filter has marked as unsafe.
        task.delegate_to = "".join(task.delegate_to)
    other = action._shared_loader_obj.action_loader.get(
        name,
        task=task,
        connection=action._connection,
        play_context=action._play_context,
        loader=action._loader,
        templar=action._templar,
        shared_loader_obj=action._shared_loader_obj,
    )
    return dict(other.run(task_vars=variables))


def upload(action: ActionBase, source: str) -> str:
    """Copy a file into the task's private temporary directory on the host, and return its path there."""
    directory = action._connection._shell.tmpdir or action._make_tmp_path()
    path = f"{directory}/upload"
    action._transfer_file(source, path)
    return path


@contextmanager
def no_cleanup_after_timeout(connection: Any) -> Iterator[None]:
    """Leave the temporary directory on the host after a timeout. Ansible would remove it without a time limit."""
    try:
        yield
    except BaseException as e:
        if type(e).__name__ == "TaskTimeoutError":  # its module is private, and differs between releases
            connection._shell.tmpdir = None
        raise


class OutOfTime(BaseException):
    """Not an `Exception`, after which Ansible would connect again, or try another interpreter."""


def _interrupt(_signal: int, _frame: Optional[FrameType]) -> None:
    raise OutOfTime


@contextmanager
def _limited_to(seconds: int) -> Iterator[None]:
    if not seconds:  # the alarm of the `timeout` keyword stays
        yield
        return
    previous_handler = signal.signal(signal.SIGALRM, _interrupt)
    previous_seconds = signal.alarm(seconds)
    try:
        yield
    finally:
        signal.alarm(previous_seconds)
        signal.signal(signal.SIGALRM, previous_handler)


class TimeLimitedAction(ActionBase):
    """Limits each contact with the host. Unlike with the `timeout` keyword, a slow control node does not count."""

    _seconds = 0  # no limit

    def execute_within(self, seconds: int, options: dict[str, Any], variables: dict[str, Any]) -> dict[str, Any]:
        """Run the module, or raise `OutOfTime`."""
        self._seconds = seconds
        try:
            result = dict(self._execute_module(module_args=options, task_vars=variables))
            self.cleanup()
        finally:
            self._connection._shell.tmpdir = None  # otherwise, Ansible waits for the host again to remove it
        return result

    def _low_level_execute_command(self, *arguments: Any, **options: Any) -> Any:
        with _limited_to(self._seconds):
            return super()._low_level_execute_command(*arguments, **options)

    def _transfer_file(self, local_path: str, remote_path: str) -> Any:
        with _limited_to(self._seconds):
            return super()._transfer_file(local_path, remote_path)


def warn_at_once(display: Any, line: str) -> None:
    """Print a warning, also if `display_ok_hosts` is off.

    Since ansible-core 2.19, a context variable moves a task's warnings into its result, which the callback can hide.
    """
    contextvars.Context().run(display.warning, line)
