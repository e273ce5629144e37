# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the inventory plugins share: each row of a database becomes a host."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleParserError
from ansible.inventory.group import to_safe_group_name
from ansible.plugins.inventory import BaseInventoryPlugin, Cacheable, Constructable
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.key_text import may_be_password
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few_lines
from ansible_collections.northbound.ovn.plugins.module_utils._task.key_options import (
    HIDDEN,
    check_client_files,
    client_file,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.host_names import host_names, is_reserved, words
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import untrusted

Row = dict[str, Any]
SHOWN = 5  # problems with names that a warning lists; more become their number


class RowInventory(BaseInventoryPlugin, Constructable, Cacheable):
    """An inventory plugin. A subclass reads the rows and names the hosts."""

    GROUP = ""  # contains all hosts
    VARIABLE = ""  # has the row of a host

    def verify_file(self, path: str) -> bool:
        return bool(super().verify_file(path)) and path.endswith(("ovn.yml", "ovn.yaml"))

    def parse(self, inventory: Any, loader: Any, path: str, cache: bool = True) -> None:
        super().parse(inventory, loader, path, cache)
        self._read_options(path)
        self.inventory.add_group(self.GROUP)
        selected = _explained(path, lambda: self.select(self._rows(path, cache)))
        rows = {row["name"]: row for row in untrusted(selected)}
        problems = []
        wanted = {name: self.host(row) for name, row in rows.items()}
        for name, host, problem in host_names(wanted, self.inventory.groups):
            refusal = self.refusal(host, rows[name]) if host else ""
            if refusal:
                problem = f"{refusal}; it is ignored"
            elif host:
                chosen = host != name and host in self.inventory.hosts
                self.inventory.add_host(host, self.GROUP)
                self.inventory.set_variable(host, self.VARIABLE, rows[name])
                self.add_defaults(host, rows[name])
                problem = problem or self._connect(host, rows[name], chosen)
                self._construct(host, rows[name])
            if problem:
                problems.append(f"{name!r}: {problem}.")
        if problems:
            lines = few_lines(problems, SHOWN)
            self.display.warning(Diagnostic("inventory_host_problem", path, "\n".join(lines)).line)

    def host(self, row: Row) -> str:
        """Return the name of the host."""
        raise NotImplementedError

    def read(self) -> list[Row]:
        """Read the rows. Each has a `name`."""
        raise NotImplementedError

    def select(self, rows: list[Row]) -> list[Row]:
        """Return the rows that become hosts."""
        return rows

    def refusal(self, host: str, row: Row) -> str:
        """Return why a row cannot become this host, if there is a reason."""
        return ""

    def add_defaults(self, host: str, row: Row) -> None:
        """Give a host its groups and variables, before those of the user's options."""

    def _read_options(self, path: str) -> None:
        """Read the inventory file, and keep a key or password in the place of a path out of error messages."""
        written = self.loader.load_from_file(path, cache=False)
        if isinstance(written, Mapping):  # Ansible reports any other content
            try:
                check_client_files(written)
            except InvalidValue as e:
                raise AnsibleParserError(f"{path}: {e.message}") from None
        self._read_config_data(path)
        if may_be_password(client_file(written, "private_key")) and not os.path.exists(self.get_option("private_key")):
            self.set_option("private_key", HIDDEN)

    def _connect(self, host: str, row: Row, chosen: bool) -> str:
        """Set the connection of a host, and return why it does not come from the row.

        `chosen`: the host is one of another inventory source, and the writer of the row has chosen its name.
        """
        given = {name: text for name, text in (self.get_option("compose") or {}).items() if name.startswith("ansible_")}
        from_row = [name for name, text in given.items() if self.VARIABLE in str(text)]
        used = {name: text for name, text in given.items() if not (chosen and name in from_row)}
        self._set_composite_vars(used, {self.VARIABLE: words(row)} if used else {}, host, self.get_option("strict"))
        if chosen and from_row:
            return (
                f"another inventory source has the host {host!r}, which keeps its own {' and '.join(from_row)}. "
                "Set hostname: name to use those of the row"
            )
        address = str(self.inventory.get_host(host).vars.get("ansible_host"))
        if "ansible_host" in from_row and is_reserved(address):
            self.inventory.set_variable(host, "ansible_host", host)
            return f"{address} is an address of the control node; Ansible connects to {host!r}"
        return ""

    def _construct(self, host: str, row: Row) -> None:
        strict = self.get_option("strict")
        variables = {self.VARIABLE: row}
        compose = self.get_option("compose") or {}
        others = {name: text for name, text in compose.items() if not name.startswith("ansible_")}
        self._set_composite_vars(others, variables, host, strict)
        self._add_host_to_composed_groups(self.get_option("groups"), variables, host, strict)
        self._add_host_to_keyed_groups(self.get_option("keyed_groups"), variables, host, strict)

    def _sanitize_group_name(self, name: str) -> str:
        """Return the name of a group without characters of templates: Ansible evaluates the variable `group_names`."""
        return str(to_safe_group_name(re.sub(r"^#|[{}]", "_", name)))

    def _rows(self, path: str, cache: bool) -> list[Row]:
        """Return the rows, from the cache if the user enabled it."""
        key = self.get_cache_key(path)
        cached = self.get_option("cache")
        if cache and cached and key in self._cache:
            return list(self._cache[key])
        rows = self.read()
        if cached:
            self._cache[key] = rows
        return rows


def _explained(path: str, read: Callable[[], list[Row]]) -> list[Row]:
    """Call `read`, and name the inventory file in errors."""
    try:
        from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import TaskError

        try:
            return read()
        except TaskError as e:
            raise AnsibleParserError(f"{path}: {e.message}") from e
    except ImportError as e:
        raise AnsibleParserError(
            f"{path}: the Python of ansible-playbook needs the library ovs: pip install ovs ({e})"
        ) from e
