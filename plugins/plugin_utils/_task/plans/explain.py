# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check the question of the playbook explain, and answer it."""

from __future__ import annotations

import secrets
from collections.abc import Mapping, Sequence
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.probe import MOST
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.answer import explained

from .explain_tasks import Row, chassis_on_path

_RANGES = {"port": (1, 65535), "count": (1, MOST), "watch": (0, 600)}
_PROTOCOLS = ("tcp", "udp", "sctp", "icmp")


def explain_question(question: Row) -> dict[str, Any]:
    """Check the variables, and return what all chassis need: the sender, and the number of the test packets."""
    refusals = []
    if not question["from"] or not question["to"]:
        refusals.append("Name both hosts: -e ovn_explain_from=web-1 -e ovn_explain_to=198.51.100.7")
    for name, (least, most) in _RANGES.items():
        text = str(question[name])
        if text and not (text.isdecimal() and least <= int(text) <= most):
            refusals.append(f"ovn_explain_{name}: must be a number between {least} and {most}, not {text}.")
    refusal = _wrong_protocol(question["protocol"], has_port=bool(question["port"]))
    if refusal:
        refusals.append(refusal)
    return {"refusals": refusals, "sender": question["from"], "number": secrets.randbits(31)}


def _wrong_protocol(protocol: str, has_port: bool) -> Optional[str]:
    if not protocol:
        return None
    if protocol not in _PROTOCOLS:
        return f"ovn_explain_protocol: must be one of {', '.join(_PROTOCOLS)}, not {protocol}."
    if protocol == "icmp" and has_port:
        return "ovn_explain_port: the protocol icmp has no port; leave it out."
    if protocol != "icmp" and not has_port:
        return f"ovn_explain_port: the protocol {protocol} needs a port; set one."
    return None


def explanation(path: Row, hosts: Sequence[str], hostvars: Row, without_packets: str = "") -> dict[str, Any]:
    """Return the result of path_info with what the chassis have reported.

    :param without_packets: why no packets were to be sent.
    """
    variables = {chassis: hostvars[host] for host, chassis in chassis_on_path(path, hosts, hostvars).items()}
    checks = _registered(variables, "__ovn_explain_controller")
    tests = {
        **_registered(variables, "__ovn_explain_listening"),  # it only stays if the chassis has not reported
        **_registered(variables, "__ovn_explain_observed"),
        **_registered(variables, "__ovn_explain_sent"),
    }
    return explained(path, checks, tests, without_packets)


def _registered(variables: Mapping[str, Row], name: str) -> dict[str, Row]:
    """Return the results of a task by chassis, without the chassis that have skipped it."""
    results = {}
    for chassis, of_host in variables.items():
        result = of_host.get(name)
        if result and not result.get("skipped"):
            results[chassis] = result
    return results
