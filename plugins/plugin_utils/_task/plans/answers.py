# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the answers of all playbooks share: commands that a user can copy, and the report of a failed task."""

from __future__ import annotations

import os
import shlex
from collections.abc import Mapping, Sequence
from typing import Any

from ansible import constants, context
from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars_text
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Terminal, playbook

MOST_DETAILS = 10  # lines between the verdict and the next step, so that both are on the last screen

_FLAGS = {"ask_pass": "-k", "become_ask_pass": "-K", "ask_vault_pass": "--ask-vault-pass"}
# Each option with the setting that is its default.
_OPTIONS = {
    "inventory": ("-i", "DEFAULT_HOST_LIST"),
    "remote_user": ("-u", "DEFAULT_REMOTE_USER"),
    "private_key_file": ("--private-key", "DEFAULT_PRIVATE_KEY_FILE"),
    "connection_password_file": ("--connection-password-file", "CONNECTION_PASSWORD_FILE"),
    "become_method": ("--become-method", "DEFAULT_BECOME_METHOD"),
    "become_password_file": ("--become-password-file", "BECOME_PASSWORD_FILE"),
    "vault_ids": ("--vault-id", "DEFAULT_VAULT_IDENTITY_LIST"),
    "vault_password_files": ("--vault-password-file", "DEFAULT_VAULT_PASSWORD_FILE"),
}


def playbook_command(name: str, *arguments: str) -> str:
    """Return the command that runs a playbook of the collection with the inventory of this run."""
    return playbook(name, *arguments).line(Terminal(run_options=run_options()))


def host_option(hosts: list[str]) -> str:
    """Return the option that sets `ovn_host`, for a shell."""
    return extra_vars_text(ovn_host=",".join(hosts))


def ad_hoc_command(pattern: str, command: str) -> str:
    """Return the command that runs a program as root on some hosts of this run's inventory."""
    return shlex.join(["ansible", *run_options(), pattern, "--become", "-a", command])


def run_options() -> list[str]:
    """Return this run's inventory, login and vault options, unless Ansible's settings have them. None is a secret."""
    if "AWX_PRIVATE_DATA_DIR" in os.environ:  # the files of a job exist only in its container
        return []
    options = [option for name, option in _FLAGS.items() if context.CLIARGS.get(name)]
    for name, (option, setting) in _OPTIONS.items():
        values = _as_list(context.CLIARGS.get(name))
        if values != _as_list(getattr(constants, setting, None)):
            for value in values:
                options += [option, value.removeprefix(os.getcwd() + os.sep)]
    return options


def _as_list(value: Any) -> list[str]:
    return [value] if value and isinstance(value, str) else list(value or ())


def failure_lines(result: Mapping[str, Any]) -> list[str]:
    """Return why a task has failed, without its data."""
    items: Sequence[Any] = result.get("results") or ()
    failed_items = [item for item in items if isinstance(item, Mapping) and item.get("failed")]
    if failed_items:
        return list(dict.fromkeys(line for item in failed_items for line in failure_lines(item)))
    message = result.get("msg") or "The task gave no reason. Its result is above."
    lines = list(map(str, message)) if isinstance(message, list) else str(message).strip().splitlines()
    errors = result.get("stderr") or result.get("module_stderr") or ""
    return lines + [line for line in errors.strip().splitlines()[-3:] if line not in lines]


def stopped_lines(results: Mapping[str, Mapping[str, Any]], state: str = "", is_check: bool = False) -> list[str]:
    """Return each reason once, with the hosts that have failed for it.

    :param state: the state in which an operation leaves the site.
    """
    hosts_by_reason: dict[tuple[str, ...], list[str]] = {}
    for host, result in results.items():
        if result:
            hosts_by_reason.setdefault(tuple(failure_lines(result)), []).append(host)
    lines = []
    for reason, hosts in hosts_by_reason.items():
        lines += ["Stopped." if hosts == ["localhost"] else f"Stopped on {', '.join(hosts)}.", *reason]
    if not lines:
        lines.append("Stopped, because a host is unreachable. Its error is shown above.")
    if state:
        lines.append("Check mode changed nothing." if is_check else state)
        lines.append("Next: correct the cause, and run the same command again. It continues where this run stopped.")
    return lines


def arranged(verdict: str, details: Sequence[str], ending: Sequence[str]) -> list[str]:
    """Return the lines of an answer. Many details come before the verdict."""
    lines = "\n".join(details).splitlines()
    if len(lines) > MOST_DETAILS:
        return [*lines, "", verdict, *ending]
    return [verdict, *lines, *ending]
