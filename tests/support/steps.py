# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test a module with a table of steps: each step runs in check mode, for real, and a second time."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import groupby
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.releases import older
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_accepting, run_module, warning_codes

_SIMPLE = re.compile(r"(l[sr]p?-add|lsp-set-(type|addresses|options)) [^{@]*")


@dataclass(frozen=True)
class Step:
    """Module arguments, and the command lines of OVN's own tool that have the same effect on the twin database.

    In a command, `{NAT}` stands for the uuid of the only row in that table, and `{NAT type=snat}` for that of the only
    row of this type. `row` has values that the returned row must have.
    """

    args: dict[str, Any]
    same_as: str | tuple[str, ...] = ()
    changed: bool = True
    row: dict[str, Any] = field(default_factory=dict)


class Bench:
    """A database for modules, and a twin for OVN's own tool."""

    def __init__(self, db: Ovsdb, twin: Ovsdb) -> None:
        self.db = db
        self.twin = twin

    def has(self, release: str) -> bool:
        """Return whether the server has the features of an OVN release."""
        return not older(self.db.database, release, self.db.schema["version"])

    def module(self, name: str, args: dict[str, Any], **how: Any) -> Result:
        """Run a module on the database."""
        return run_module(name, {"remotes": self.db.remotes, **args}, **how)

    def accepting(self, name: str, args: dict[str, Any], **how: Any) -> list[str]:
        """Run a module on the database with `run_accepting`, and return the texts of its warnings."""
        return run_accepting(name, {"remotes": self.db.remotes, **args}, **how)[1]

    def export(self) -> dict[str, Any]:
        """Export the database, which may have rows that the modules would refuse to create."""
        result = self.module("topology_info", {}, warnings=True)
        assert set(warning_codes(result)) <= {"export_not_recreatable"}
        return dict(result["document"])

    def refused(
        self, name: str, args: dict[str, Any], *words: str, code: str | None = None, check: bool = True
    ) -> Result:
        """Run a module that must fail with these words in its message, and write nothing.

        It must also fail in check mode, unless only the server detects the error (`check=False`), or an earlier task
        may create the missing row.
        """
        assert words or code, "name the expected failure"
        stamp = self.db.stamp()
        for mode in (True, False) if check else (False,):
            result = self.module(name, args, check=mode, fails=None, warnings=mode or code == "stopped")
            assert self.db.stamp() == stamp, f"{name} failed, but changed the database"
            if mode and "an earlier task creates it" in str(result.get("warnings")):
                continue
            assert result.get("failed"), result
            for word in words:
                assert word in result["msg"], f"{word!r} is not in {result['msg']!r}"
            if code is not None:
                assert result["failure"]["code"] == code, result
            assert "Traceback" not in result["msg"]
        return result

    def both(self, *commands: str) -> None:
        """Run commands of OVN's own tool on both databases."""
        for server in (self.db, self.twin):
            ctl(server, _joined(commands))

    def run(self, name: str, steps: Iterable[Step]) -> Result:
        """Run the steps, and return the last result."""
        result: Result = {}
        for number, step in enumerate(steps, 1):
            result = self._step(f"{name}, step {number} {step.args}", name, step)
        return result

    def _step(self, what: str, name: str, step: Step) -> Result:
        stamp, before = self.db.stamp(), self.db.tables()
        predicted = self.module(name, step.args, check=True)
        assert self.db.stamp() == stamp, f"{what}: check mode changed the database"
        assert predicted["changed"] is step.changed, (
            f"{what}: check mode says changed={predicted['changed']}: {predicted}"
        )

        done = self.module(name, step.args)
        assert done["changed"] is step.changed, f"{what}: {done}"
        assert done["diff"] == predicted["diff"], (
            f"{what}: check mode predicted\n{predicted['diff']}\nbut the result is\n{done['diff']}"
        )
        assert done["row"] == predicted["row"], (
            f"{what}: check mode predicted {predicted['row']}, but the result is {done['row']}"
        )
        assert (done["diff"]["before"] != done["diff"]["after"]) is step.changed, f"{what}: {done['diff']}"
        if not step.changed:
            assert self.db.stamp() == stamp, f"{what}: reports no change, but changed the database"
        for column, value in step.row.items():
            assert done["row"][column] == value, f"{what}: {column} is {done['row'][column]!r}, not {value!r}"

        stamp = self.db.stamp()
        for check in (True, False):
            again = self.module(name, step.args, check=check)
            assert again["changed"] is False, f"{what}: the second run changes the row: {again['diff']}"
            assert again["diff"]["before"] == again["diff"]["after"], f"{what}: {again['diff']}"
            assert again["row"] == done["row"], f"{what}: {again} after {done}"
            assert self.db.stamp() == stamp, f"{what}: the second run changed the database"

        ctl(self.twin, [step.same_as] if isinstance(step.same_as, str) else step.same_as)
        if step.same_as:
            assert self.db.canonical() == self.twin.canonical(), (
                f"{what}: the result differs from that of {step.same_as}"
            )
        assert step.changed is (self.db.tables() != before), f"{what}: changed={step.changed} is wrong"
        return done


def _joined(commands: Iterable[str]) -> Iterator[str]:
    """Join neighboring commands that only create switches, routers and ports, since each process takes time."""
    for is_simple, group in groupby(commands, key=lambda command: bool(_SIMPLE.fullmatch(command))):
        if is_simple:
            yield " -- ".join(group)
        else:
            yield from group


def ctl(server: Ovsdb, commands: Iterable[str]) -> None:
    """Run command lines of the database's own tool one after another."""

    def uuid(match: re.Match[str]) -> str:
        table, _space, condition = match[1].partition(" ")
        column, _equals, value = condition.partition("=")
        (row,) = [row for row in server.rows(table) if not condition or str(row[column]) == value]
        return str(row["_uuid"][1])

    for command in commands:
        server.ctl(*shlex.split(re.sub(r"\{([A-Z][^}]*)\}", uuid, command)))
