# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: diagram
short_description: Draw a network
version_added: 1.0.0
description:
  - Draws a network from a document. Pass a document for M(northbound.ovn.topology) to draw a network before it exists,
    or an export from M(northbound.ovn.topology_info) to draw the live network.
  - To draw a network definition, pass the RV(northbound.ovn.network#module:document) result of
    M(northbound.ovn.network), which is also returned in check mode. The filter refuses the definition itself.
  - Shows routers with their routes and NAT rules, switches, ports and physical networks. The lines to a router are
    labeled with its networks and gateway chassis.
  - Each router and switch shows its load balancers, including those of its groups. Load balancers that no router or
    switch in the document uses are listed separately.
  - If there are many routes, rules, load-balanced addresses or ports, the diagram shows only their number.
  - A top-level key that is not a table causes a warning, or an error if the input has no switches or routers.
author: The northbound.ovn authors (@northbound-ovn)
positional: format
options:
  _input:
    description: The document.
    type: dict
    required: true
  format:
    description: V(mermaid) for Markdown in GitHub and GitLab, V(dot) for Graphviz.
    type: str
    choices: [mermaid, dot]
    default: mermaid
  ports:
    description: V(names) shows each port with its addresses, V(count) only their number. V(auto) shows up to 20 ports
      of a switch by name.
    type: str
    choices: [auto, names, count]
    default: auto
  direction:
    description: V(TB) draws from top to bottom, V(LR) from left to right.
    type: str
    choices: [TB, LR]
    default: TB
  labels:
    description: V(names) shows the names in OVN, which contain UUIDs with OpenStack. V(neutron) shows the Neutron names
      of networks, routers and ports.
    type: str
    choices: [names, neutron]
    default: names
  trace:
    description: Result of M(northbound.ovn.trace_info). The packet's path is green. The router or switch that drops the
      packet is red and is labeled with the rule.
    type: dict
  reachability:
    description: Result of M(northbound.ovn.reachability). Red arrows labeled C(refused) show the packets that do not
      pass between named ports.
    type: dict
seealso:
  - module: northbound.ovn.topology_info
"""

EXAMPLES = r"""
- name: Export the network
  northbound.ovn.topology_info:
  register: network

- name: Write the diagram as a Markdown page
  ansible.builtin.copy:
    dest: "{{ playbook_dir }}/network.md"
    content: |
      ```mermaid
      {{ network.document | northbound.ovn.diagram }}```
    mode: "0644"
  delegate_to: localhost

- name: Write the diagram for Graphviz (dot -Tsvg network.dot > network.svg)
  ansible.builtin.copy:
    dest: "{{ playbook_dir }}/network.dot"
    content: "{{ network.document | northbound.ovn.diagram('dot', ports='count') }}"
    mode: "0644"
  delegate_to: localhost

- name: Trace a packet
  northbound.ovn.trace_info:
    from: web-1
    to: db-1
    protocol: tcp
    destination_port: 22
  register: packet

- name: Show the packet's path
  ansible.builtin.debug:
    msg: "{{ network.document | northbound.ovn.diagram(trace=packet) }}"
"""

RETURN = r"""
_value:
  description: The source code of the diagram.
  type: str
"""

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text

CHOICES = {
    "format": ("mermaid", "dot"),
    "ports": ("auto", "names", "count"),
    "direction": ("TB", "LR"),
    "labels": ("names", "neutron"),
}
NEUTRON = {"switch": "neutron:network_name", "router": "neutron:router_name", "port": "neutron:port_name"}


def diagram(
    document: Any,
    format: str = "mermaid",  # noqa: A002 (the option's name)
    ports: str = "auto",
    direction: str = "TB",
    trace: Any = None,
    reachability: Any = None,
    labels: str = "names",
) -> str:
    """The text of a picture."""
    from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.graph import graph
    from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.mermaid import mermaid
    from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.picture.dot import dot
    from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.picture.packets import (
        show_path,
        show_refusals,
    )

    for (option, choices), value in zip(CHOICES.items(), (format, ports, direction, labels)):
        if value not in choices:
            raise AnsibleFilterError(
                f"northbound.ovn.diagram: {option}: {value!r} must be one of {', '.join(choices)}."
            )
    if isinstance(document, Mapping):
        _check_keys(document)
    try:
        picture = graph(document, {"names": True, "count": False}.get(ports), NEUTRON if labels == "neutron" else {})
    except (AttributeError, KeyError, TypeError, ValueError) as e:
        raise AnsibleFilterError(
            f"northbound.ovn.diagram: the input is not a valid document ({type(e).__name__}: {e}). "
            "northbound.ovn.topology with --check shows what is wrong."
        ) from e
    for option, result, show in (("trace", trace, show_path), ("reachability", reachability, show_refusals)):
        try:
            if result is not None:
                show(picture, result)
        except (AttributeError, KeyError, TypeError) as e:
            raise AnsibleFilterError(
                f"northbound.ovn.diagram: {option}: must be the result of the northbound.ovn.{option} module."
            ) from e
    if format == "dot":
        return dot(picture, direction)
    return mermaid(picture, direction)


def _check_keys(document: Mapping[Any, Any]) -> None:
    """Report the keys that are not tables, since the diagram omits them."""
    from ansible.utils.display import Display
    from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
    from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few, printable
    from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import ROOTS
    from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.nodes import BACKUP

    unknown = [printable(str(key)) for key in document if key not in ROOTS and key != BACKUP]
    if not unknown:
        return
    problem = f"these keys are not tables: {few(unknown)}"
    if "logical_switches" in document or "logical_routers" in document:
        warning = Diagnostic("input_not_supported", "northbound.ovn.diagram", f"{problem}. The diagram omits them.")
        Display().warning(warning.line)
        return
    raise AnsibleFilterError(
        f"northbound.ovn.diagram: the input has no logical_switches or logical_routers, and {problem}. "
        "To draw a module's result, pass its document key. To draw a network definition, "
        "run northbound.ovn.network with it (check mode is enough), and pass the document key of that result."
    )


class FilterModule:
    """Registers the filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"diagram": returns_text(diagram)}
