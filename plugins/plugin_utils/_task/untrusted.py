# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts of databases and hosts, which Ansible must never evaluate as templates."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import wraps
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import TaskError
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import printable

try:
    # Since ansible-core 2.19, which has this function, only texts of playbooks are templates.
    from ansible.template import trust_as_template as _trust_as_template  # noqa: F401
except ImportError:
    from ansible.utils.unsafe_proxy import wrap_var as _mark
else:

    def _mark(value: Any) -> Any:
        return value


def untrusted(value: Any) -> Any:
    """Return the value, marked so that Ansible does not evaluate its texts."""
    return _mark(value)


def make_printable(value: Any) -> Any:
    """Return the value with texts that a terminal can show. Ansible prints task names, loops and messages unchanged."""
    if isinstance(value, Mapping):
        return {make_printable(key): make_printable(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [make_printable(item) for item in value]
    return printable(value) if isinstance(value, str) else value


def returns_text(function: Callable[..., Any]) -> Callable[..., Any]:
    """Mark the results of a filter: texts of hosts lose their own mark when the filter composes new ones."""

    @wraps(function)
    def marked(*args: Any, **options: Any) -> Any:
        try:
            return untrusted(function(*args, **options))
        except TaskError as e:
            raise AnsibleFilterError(e.message) from None

    return marked
