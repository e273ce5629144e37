# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Answer a question about a network by real packets if possible, and otherwise by a simulation.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from typing import Any, NamedTuple, Optional

from ansible.module_utils.basic import AnsibleModule

from ._module import COPY_SPEC, SB_SPEC, SOUTHBOUND, TRACE_SPEC, tls, traced_northbound
from ._ovsdb._client import Client, Select
from ._ovsdb._errors import InvalidValue, OvsdbError
from ._questions._expect import Check
from ._questions._reachability import Observation, Observe
from ._trace._program import Program, Server
from ._trace._reader import Reader

AUTO, PACKETS, SIMULATION = "auto", "packets", "simulation"
ANSWER_SPEC: dict[str, Any] = {
    **SB_SPEC,
    **TRACE_SPEC,
    **COPY_SPEC,
    "answer_by": {"type": "str", "choices": [AUTO, PACKETS, SIMULATION], "default": AUTO},
    "without": {"type": "list", "elements": "str", "default": []},
}
_MANY = 2000  # ports; the copy of a larger network needs minutes and gigabytes
_PORTS = Select("Logical_Switch_Port", (), ("_uuid",))


class Tools(NamedTuple):
    """What answers a question. C<observe> sends packets, and returns nothing if that is impossible; C<None> for a simulation."""

    southbound: Reader
    northbound: Optional[Client]
    program: Program
    observe: Optional[Observe]


class _Copy:
    """A copy of the network. With C<answer_by=auto>, what prevents packets in it is only noted as the C<reason> to do without."""

    def __init__(self, module: AnsibleModule, stack: ExitStack, obstacle: str) -> None:
        self._module, self._stack, self._obstacle = module, stack, obstacle
        self._is_needed = module.params["answer_by"] == PACKETS or bool(module.params["without"])
        self._send: Optional[Observe] = None
        self.reason: Optional[str] = None
        self.has_answered = False

    def run(self) -> Optional[str]:
        """Run the copy, and return the remote of its databases; C<None> if no packets can answer."""
        from ._copied_network import run_copy  # other tasks start faster without this code

        with self._noted():
            self._check()
            remote, self._send = run_copy(self._module, self._stack, self._module.params["timeout"] / (1 if self._is_needed else 2))
            return remote
        return None

    def observe(self, checks: list[Check]) -> list[Observation]:
        """Send packets."""
        if not self._send and not self.reason:
            self.run()
        with self._noted():
            seen = self._send(checks) if self._send else []
            self.has_answered = bool(seen)
            return seen
        return []

    @contextmanager
    def _noted(self) -> Iterator[None]:
        try:
            yield
        except OvsdbError as e:
            if self._is_needed:
                raise
            self.reason = e.message

    def _check(self) -> None:
        """Refuse a question that packets cannot answer, or only after a long time."""
        if self._obstacle:
            raise InvalidValue(self._obstacle)
        northbound = None if self._module.params["src"] else traced_northbound(self._module.params)
        if northbound and not self._is_needed:
            with closing(northbound):
                ports = len(northbound.select(_PORTS)[0])
            if ports > _MANY:
                raise InvalidValue(f"a copy of a network with {ports} ports needs much time and memory; set answer_by to packets, and raise timeout")


def answer(module: AnsibleModule, question: Callable[[Tools], dict[str, Any]], obstacle: str = "") -> dict[str, Any]:
    """Return the result of a question for a module with C<ANSWER_SPEC>, and on what it rests.

    :param obstacle: why packets cannot answer the question; empty if they can.
    """
    params = module.params
    if params["without"] and params["answer_by"] == SIMULATION:
        raise InvalidValue("without: a simulation has no chassis that can fail; set answer_by to packets")
    with ExitStack() as stack:
        copy = _Copy(module, stack, obstacle) if params["answer_by"] != SIMULATION else None
        if params["src"] or params["with"] or params["without"]:
            from ._copied_network import compile_copy

            remote = (copy.run() if copy else None) or compile_copy(module, stack)
            params = {**params, "remotes": [remote], "nb_remotes": [remote], "private_key": None}
        server = Server(tuple(params["remotes"]), tls(params), params["leader_only"])
        southbound = stack.enter_context(closing(Reader(SOUTHBOUND, params["remotes"], tls(params), params["timeout"], params["leader_only"])))
        northbound = traced_northbound(params)
        if northbound is not None:
            stack.enter_context(closing(northbound))
        program = Program(module.run_command, params["executable"], server, southbound)
        result = question(Tools(southbound, northbound, program, copy.observe if copy else None))
        return {**result, "answered_by": PACKETS if copy and copy.has_answered else SIMULATION, "simulated_because": copy.reason if copy else None}
