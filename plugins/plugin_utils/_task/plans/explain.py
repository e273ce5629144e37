# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check the question of the playbook explain, and answer it."""

from __future__ import annotations

import secrets
from collections.abc import Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.probe import MOST
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.answer import explained

from .explain_tasks import Row, chassis_on_path

_RANGES = {"port": (1, 65535), "count": (1, MOST), "watch": (0, 600)}
_PROTOCOLS = ("tcp", "udp", "sctp", "icmp")


def explain_question(question: Row) -> dict[str, Any]:
    """Check the variables, and return the number by which all chassis recognize the test packets."""
    refusals = (
        []
        if question["from"] and question["to"]
        else ["Name both hosts: -e ovn_explain_from=web-1 -e ovn_explain_to=198.51.100.7"]
    )
    for name, (least, most) in _RANGES.items():
        text = str(question[name])
        if text and not (text.isdecimal() and least <= int(text) <= most):
            refusals.append(f"ovn_explain_{name}: must be a number between {least} and {most}, not {text}.")
    protocol = question["protocol"]
    if protocol and protocol not in _PROTOCOLS:
        refusals.append(f"ovn_explain_protocol: must be one of {', '.join(_PROTOCOLS)}, not {protocol}.")
    elif protocol and (protocol == "icmp") is bool(question["port"]):
        refusals.append(
            f"ovn_explain_port: the protocol {protocol} "
            f"{'has no port; leave it out' if question['port'] else 'needs a port; set one'}."
        )
    return {"refusals": refusals, "number": secrets.randbits(31)}


def explanation(path: Row, hosts: Sequence[str], hostvars: Row, without_packets: str = "") -> dict[str, Any]:
    """Return the result of path_info with what the chassis have reported.

    :param without_packets: why no packets were to be sent.
    """
    reported: dict[str, dict[str, Row]] = {"controller": {}, "listening": {}, "sent": {}, "observed": {}}
    for host, chassis in chassis_on_path(path, hosts, hostvars).items():
        for part, results in reported.items():
            result = hostvars[host].get(f"__ovn_explain_{part}")
            results.update({chassis["name"]: result} if result and not result.get("skipped") else {})
    return explained(
        path,
        reported["controller"],
        {**reported["listening"], **reported["observed"], **reported["sent"]},
        without_packets,
    )
