# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options and the test of the `reachability` module, which the `apply` playbook also runs.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import closing
from functools import partial
from operator import itemgetter
from typing import Any, Optional

from ansible.module_utils.basic import AnsibleModule

from .._base.errors import InvalidValue
from .._base.text import and_more
from .._ovn.graph.names import INTERNET
from .._ovn.graph.ports import Network
from .._ovn.slice.finder import IslandFinder
from .._ovn.slice.island import Island
from .._ovn.southbound.unchecked_backends import never_started_backends
from .._verify.reachability.ends import SENDERS, SERVICES, Ends
from .._verify.reachability.expect import ALLOW, DENY, ONLY
from .._verify.reachability.islands import NamedIslands
from .._verify.reachability.outcomes import Tools
from .._verify.reachability.reachability import check
from .._verify.trace.program import checked_states
from .answer import ANSWER_SPEC, answer
from .lazy_sandbox import copy_as_proposed
from .module import has_change, has_no_site, southbound_queries
from .sandbox_change import EARLIER_SPEC, PlannedChange
from .sliced_site import SliceRequest

Numbered = Mapping[int, dict[str, Any]]  # expectations by their position in the option
LIST: dict[str, Any] = {"type": "list", "elements": "str"}
END: dict[str, Any] = {**dict.fromkeys(SENDERS, LIST), INTERNET: {"type": "bool"}}
EXPECTATION: dict[str, Any] = {
    "name": {"type": "str"},
    "expect": {"type": "str", "choices": [ALLOW, DENY, ONLY], "required": True},
    "from": {"type": "dict", "required": True, "options": END},
    "to": {"type": "dict", "required": True, "options": {**END, **dict.fromkeys(SERVICES, LIST)}},
    "packets": {"type": "str", "choices": ["one", "any"], "default": "one"},
    "protocol": {"type": "str", "choices": ["tcp", "udp", "sctp", "icmp", "ip"]},
    "destination_ports": {"type": "list", "elements": "raw"},
    "ip_version": {"type": "int", "choices": [4, 6]},
    "gateway": {"type": "str"},
    "source": {"type": "str"},
    "source_mac": {"type": "str"},
}
MATRIX: dict[str, Any] = {
    "expectations": {"type": "list", "elements": "dict", "required": True, "options": EXPECTATION},
    "network": {"type": "str"},
    "ct_state": {"type": "str", "default": "new"},
    "ecmp_member": {"type": "int", "default": 1},
    "junit": {"type": "path"},
    "warn_simulated": {"type": "bool", "default": True},
}
EXPECTATIONS_SPEC = {**ANSWER_SPEC, **MATRIX, **EARLIER_SPEC}


def verify_expectations(module: AnsibleModule, without: Collection[int] = ()) -> dict[str, Any]:
    """Return the result of the `reachability` module.

    :param without: the numbers of the expectations to skip.
    """
    params = module.params
    if _needs_own_flows(module):
        params["with"] = PlannedChange([])
    chosen = {number: entry for number, entry in enumerate(params["expectations"]) if number not in without}
    request = SliceRequest(partial(_named_islands, params, chosen))
    question = partial(_check_expectations, params, chosen)
    result = answer(module, question, _obstacle(params), request, copy_as_proposed)
    failures = [entry for entry in result["checks"] if not entry["passed"]]
    return {"changed": False, "total": len(result["checks"]), "failures": failures, **result}


def _needs_own_flows(module: AnsibleModule) -> bool:
    """Whether the flows of the site omit backends that have never started, and this host can compile others."""
    params = module.params
    is_of_site = not (has_change(params) or has_no_site(params) or params["archive"])
    if not is_of_site or not params["nb_remotes"] or not module.get_bin_path("ovn-northd"):
        return False
    with closing(southbound_queries(params)) as southbound:
        return bool(never_started_backends(southbound))


def spell_out(params: dict[str, Any]) -> None:
    """Replace the word internet by its dictionary."""
    given = params.get("expectations")
    entries = given if isinstance(given, list) else [given]
    for entry in entries:
        for end in ("from", "to"):
            if isinstance(entry, dict) and entry.get(end) == INTERNET:
                entry[end] = {INTERNET: True}


def _obstacle(params: dict[str, Any]) -> Optional[InvalidValue]:
    """Return why real packets cannot answer the expectations; `None` if they can."""
    for name, default in (("ct_state", "new"), ("ecmp_member", 1)):
        if params[name] != default:
            return InvalidValue(
                option=name,
                problem="packets always open new connections, and OVN selects the route",
                remedy=f"omit {name}, or set answer_by to simulation",
            )
    return None


def _named_islands(
    params: dict[str, Any], expectations: Numbered, finder: IslandFinder, given_network: Optional[str]
) -> set[Island]:
    """Return the parts of the site that the expectations name."""
    preferred = given_network if params["network"] is None else params["network"]
    return NamedIslands(finder, preferred).of(expectations)


def _check_expectations(params: dict[str, Any], expectations: Numbered, tools: Tools) -> dict[str, Any]:
    """Return the result of each packet, and why real packets have not answered for all of them."""
    (state,) = checked_states([params["ct_state"]])
    if params["network"] is not None:
        tools = tools._replace(network=params["network"])
    exclusive = {number: entry for number, entry in expectations.items() if entry["expect"] == ONLY}
    others = {number: entry for number, entry in expectations.items() if number not in exclusive}
    checks, left_out, complaints = check(tools, others, state, params["ecmp_member"])
    if exclusive:
        checks = sorted([*checks, *_check_exclusive(tools, exclusive)], key=itemgetter("expectation"))
    simulated = [entry for entry in checks if entry["simulated_because"]]
    because = None
    if simulated:
        because = f"{simulated[0]['title']}: {simulated[0]['simulated_because']}"
        if len(simulated) > 1:
            because += f" ({and_more(len(simulated) - 1)})"
    return {"checks": checks, "left_out": left_out, "complaints": complaints, "simulated_because": because}


def _check_exclusive(tools: Tools, expectations: Numbered) -> list[dict[str, Any]]:
    from .._verify.access.only import check_only

    ends = Ends(Network(tools.southbound, tools.northbound), tools.network)
    checks = []
    for number, entry in expectations.items():
        checks += check_only(ends, entry, number, tools.program.deadline)
    return checks
