# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: overview
short_description: Show a network as one page
version_added: 1.0.0
description:
  - Turns the result of M(northbound.ovn.network_info) into a page with a diagram, subnets, workloads, floating IPs,
    load balancers, gateway chassis and rules.
  - Names from the database are never interpreted as markup, in any format. The same input always produces the same
    page.
author: The northbound.ovn authors (@northbound-ovn)
positional: format
options:
  _input:
    description: The result of M(northbound.ovn.network_info).
    type: dict
    required: true
  format:
    description:
      - V(html) is a single file that needs no server and loads no external resources.
      - V(markdown) includes a Mermaid diagram, which GitHub and GitLab render.
      - V(text) produces tables for a terminal, without the diagram and the rules.
    type: str
    choices: [html, markdown, text]
    default: html
  title:
    description: Title of the page. By default, the name of the network.
    type: str
seealso:
  - module: northbound.ovn.network_info
"""

EXAMPLES = r"""
- name: Read all networks
  northbound.ovn.network_info:
  register: site

- name: Write the page, with the date in its title
  ansible.builtin.copy:
    dest: "{{ playbook_dir }}/network.html"
    content: "{{ site | northbound.ovn.overview('html', title='Berlin, ' ~ now(fmt='%F')) }}"
    mode: "0600"
  delegate_to: localhost
"""

RETURN = r"""
_value:
  description: The page as a string.
  type: str
"""

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text


def overview(result: Any, format: str = "html", title: Any = "") -> str:
    """The text of a page."""
    from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.overview import html, markdown, tables, text

    formats = {"html": html.html, "markdown": markdown.markdown, "text": text.text}
    if not isinstance(format, str) or format not in formats:
        raise AnsibleFilterError(f"northbound.ovn.overview: format: {format!r} must be one of {', '.join(formats)}.")
    try:
        return formats[format](tables.Overview(result, str(title or "")))
    except (AttributeError, KeyError, TypeError) as e:
        raise AnsibleFilterError(
            "northbound.ovn.overview: the input must be the result of the northbound.ovn.network_info module."
        ) from e


class FilterModule:
    """Registers the filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"overview": returns_text(overview)}
