# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Answer a question about a network by real packets if possible, and otherwise by a simulation.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from typing import TYPE_CHECKING, Any, Optional

from ansible.module_utils.basic import AnsibleModule

from .._base.diagnostic import Diagnostic
from .._base.errors import InvalidValue, TaskError
from .._verify.reachability.expect import Check
from .._verify.reachability.outcomes import Observe, Tools
from .._verify.reachability.rule import PACKETS, SIMULATION, Observation, is_unavailable
from .._verify.trace.program import Program, TracedServer
from .module import (
    SANDBOX_SPEC,
    SB_SPEC,
    TRACE_SPEC,
    has_change,
    has_no_site,
    southbound_queries,
    tls,
    traced_northbound,
)
from .sliced_site import SliceRequest, serve_slice
from .warning_module import warn

if TYPE_CHECKING:
    from .sandbox_site import PrepareSite

AUTO = "auto"
ANSWER_SPEC: dict[str, Any] = {
    **SB_SPEC,
    **TRACE_SPEC,
    **SANDBOX_SPEC,
    "answer_by": {"type": "str", "choices": [AUTO, PACKETS, SIMULATION], "default": AUTO},
    "without": {"type": "list", "elements": "str", "default": []},
}
_SHARE = 0.8  # of the time limit; the rest is for ovn-trace, if the sandbox is too slow


class _LazySandbox:
    """A sandbox that starts only when a question needs it.

    With `answer_by: auto`, the `reason` why there can be none is only noted. A sandbox that breaks is an error.
    """

    def __init__(
        self,
        module: AnsibleModule,
        stack: ExitStack,
        prepare_site: Optional[PrepareSite],
        request: Optional[SliceRequest],
    ) -> None:
        self._prepare_site = prepare_site
        self._request = request
        self._module = module
        self._stack = stack
        self.is_needed = module.params["answer_by"] == PACKETS or bool(module.params["without"])
        self._deadline = time.monotonic() + module.params["timeout"] * (1 if self.is_needed else _SHARE)
        self._send: Optional[Observe] = None
        self.remote = ""
        self.reason = ""
        self.network: Optional[str] = None  # the name of a network definition in the options
        self.was_asked = False

    def run(self) -> Optional[str]:
        """Run the sandbox, and return the remote of its databases; `None` if no packets can answer."""
        from .sandbox_site import run_sandbox  # other tasks start faster without this code

        with self._noted():
            self.remote, self._send, self.network = run_sandbox(
                self._module, self._stack, self._deadline, not self.is_needed, self._prepare_site, self._request
            )
            return self.remote
        return None

    def observe(self, checks: Sequence[Check]) -> list[list[Observation]]:
        """Send packets."""
        self.was_asked = True
        if not self._send and not self.reason:
            self.run()
        with self._noted():
            if self._send:
                return self._send(checks)
        return [[Observation(doubt=self.reason)] for dummy in checks]

    @contextmanager
    def _noted(self) -> Iterator[None]:
        try:
            yield
        except TaskError as e:
            if self.is_needed or not is_unavailable(e, self._deadline):
                raise
            self.reason = e.message


def _traced_server(params: dict[str, Any]) -> TracedServer:
    return TracedServer(tuple(params["remotes"]), tls(params), params["leader_only"])


def _tools(module: AnsibleModule, stack: ExitStack, sandbox: Optional[str]) -> Tools:
    """Return the databases and ovn-trace: for the site, or for the remote of a sandbox."""
    params: dict[str, Any] = module.params
    if sandbox:
        params = {**params, "remotes": [sandbox], "nb_remotes": [sandbox], "private_key": None}
    server = _traced_server(params)
    southbound = stack.enter_context(closing(southbound_queries(params)))
    northbound = traced_northbound(params)
    if northbound is not None:
        stack.enter_context(closing(northbound))
    return Tools(southbound, northbound, Program(module.run_command, params["executable"], server, southbound))


def answer(
    module: AnsibleModule,
    question: Callable[[Tools], dict[str, Any]],
    obstacle: Optional[InvalidValue] = None,
    request: Optional[SliceRequest] = None,
    prepare_site: Optional[PrepareSite] = None,
) -> dict[str, Any]:
    """Return the result of a question for a module with `ANSWER_SPEC`, and on what it rests.

    :param question: can return `answered_by` and `simulated_because` itself, if a sandbox could not answer each packet.
    :param obstacle: why only a simulation can answer. It is raised if the task requires real packets.
    :param request: what the question needs of the site; by default all.
    :param prepare_site: for a module with `SANDBOX_SPEC`; by default, a sandbox shows the site as it is.
    """
    params = module.params
    _check_options(params, obstacle)
    with ExitStack() as stack:
        if params["archive"] is not None:
            from .sandbox_site import serve_archive

            serve_archive(module, stack)
        site_server = _traced_server(params)
        if request:
            serve_slice(module, stack, request)
        sandbox = None
        if params["answer_by"] != SIMULATION and not obstacle:
            sandbox = _LazySandbox(module, stack, prepare_site, request)
        if has_change(params) or has_no_site(params) or params["without"]:
            tools = _tools_for_sandbox(module, stack, sandbox, prepare_site, request)
        else:
            tools = _tools_for_site(module, stack, sandbox)._replace(site_server=site_server)
        knows_learned = bool(params["placement"]) or not has_no_site(params)
        result = question(tools._replace(knows_learned=knows_learned))

    if sandbox and sandbox.was_asked:
        return _answered_with_sandbox(module, result, sandbox.reason)
    because = obstacle.message if obstacle and params["answer_by"] == AUTO else None
    return {**result, "answered_by": SIMULATION, "simulated_because": because}


def _check_options(params: dict[str, Any], obstacle: Optional[InvalidValue]) -> None:
    if params["without"] and params["answer_by"] == SIMULATION:
        raise InvalidValue(
            "a simulation has no chassis that can fail", option="without", remedy="set answer_by to packets"
        )
    if obstacle and (params["without"] or params["answer_by"] == PACKETS):
        raise obstacle


def _tools_for_site(module: AnsibleModule, stack: ExitStack, sandbox: Optional[_LazySandbox]) -> Tools:
    """Return the tools that trace in the databases of the site. The sandbox only starts when packets are sent."""
    tools = _tools(module, stack, None)
    if not sandbox:
        return tools
    return tools._replace(observe=sandbox.observe, of_sandbox=lambda: _tools(module, stack, sandbox.remote))


def _tools_for_sandbox(
    module: AnsibleModule,
    stack: ExitStack,
    sandbox: Optional[_LazySandbox],
    prepare_site: Optional[PrepareSite],
    request: Optional[SliceRequest],
) -> Tools:
    """Return the tools for a network that no site has as it is: a running sandbox, or else a compiled one."""
    if sandbox and sandbox.run():
        return _tools(module, stack, sandbox.remote)._replace(
            network=sandbox.network, observe=sandbox.observe, is_sandbox=True
        )
    from .sandbox_site import compile_sandbox

    remote, network = compile_sandbox(module, stack, prepare_site, request)
    return _tools(module, stack, remote)._replace(network=network, observe=sandbox.observe if sandbox else None)


def _answered_with_sandbox(module: AnsibleModule, result: dict[str, Any], why_no_sandbox: str) -> dict[str, Any]:
    """Add to a result whether real packets have answered, and warn if they have not."""
    result = {"answered_by": PACKETS, **result}
    if why_no_sandbox:
        result.update(answered_by=SIMULATION, simulated_because=why_no_sandbox)
    because = result.setdefault("simulated_because", None)
    if because and module.params.get("warn_simulated", True):
        message = f"ovn-trace has answered instead of real packets, so lost replies are not detected: {because}"
        warn(module, [Diagnostic("simulated", "", message)])
    return result
