# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Events of an OVN deployment for ansible-rulebook."""

from __future__ import annotations

import asyncio
import re
import sys
import time
from contextlib import closing
from pathlib import Path
from typing import Any

DOCUMENTATION = r"""
short_description: Events of an OVN deployment
description:
  - Reads the Southbound regularly, and sends an event when something needs an operator's attention. O(remotes) and the
    other options of the connection are those of M(northbound.ovn.chassis_info), with the same environment variables.
  - C(chassis_late) has a C(chassis) that has not installed the latest changes.
  - C(chassis_gone) has a C(chassis) that has left the Southbound.
  - C(gateway_moved) has a gateway C(port) that moved C(from) a chassis C(to) another one.
  - C(port_down) has a C(port) of a workload that is not up.
  - C(bfd_down) has the C(port) and the C(peer) of a BFD session that is down.
  - C(disconnected) has a C(message). The source continues, and reconnects.
  - Ansible evaluates variables of a rule's action as templates, and C(ovn_host) as a pattern. So braces become C(_) in
    all texts, and in names of chassis also every character except letters, digits, C(_), C(.) and C(-).
options:
  interval:
    description: Seconds between two reads.
    type: int
    default: 5
  patience:
    description: Seconds that a chassis must be late, or that a port or BFD session must be down, before its event is
      sent.
    type: int
    default: 60
"""

EXAMPLES = r"""
- northbound.ovn.ovsdb:
    remotes: ["ssl:192.0.2.1:16642", "ssl:192.0.2.2:16642", "ssl:192.0.2.3:16642"]
    private_key: key.pem
    certificate: cert.pem
    ca_cert: ca.pem
"""

# ansible-rulebook loads this file by its path, and does not know collections.
sys.path.append(str(Path(__file__).absolute().parents[7]))


async def main(queue: asyncio.Queue[dict[str, str]], args: dict[str, Any]) -> None:
    """Send events until ansible-rulebook ends."""
    from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
    from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue, TaskError
    from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb import known_servers
    from ansible_collections.northbound.ovn.plugins.module_utils._base.text import printable
    from ansible_collections.northbound.ovn.plugins.module_utils._task.key_options import (
        HIDDEN,
        check_client_files,
        is_unknown_word,
    )
    from ansible_collections.northbound.ovn.plugins.module_utils._task.module import SB_SPEC, southbound_queries
    from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.events import SouthboundState, Watch, read
    from ansible_collections.northbound.ovn.plugins.plugin_utils._task.host_names import host_name

    try:
        check_client_files(args)
    except InvalidValue as e:
        raise ValueError(f"northbound.ovn.ovsdb: {e.message}") from None
    spec = {**SB_SPEC, "interval": {"type": "int", "default": 5}, "patience": {"type": "int", "default": 60}}
    checked = ArgumentSpecValidator(spec).validate(args)
    if checked.error_messages:
        raise ValueError(f"northbound.ovn.ovsdb: {'; '.join(checked.error_messages)}")
    options = checked.validated_parameters
    if is_unknown_word(options["private_key"]):
        options["private_key"] = HIDDEN

    def state() -> SouthboundState:
        known_servers.forget()  # report a stopped server at once, instead of waiting for it
        with closing(southbound_queries(options)) as southbound:
            return read(southbound)

    def harmless(key: str, text: str) -> str:
        """Return a value of an event that is neither a template nor a pattern of several hosts."""
        if key in ("chassis", "from", "to"):
            return host_name(text)
        return printable(re.sub("[{}]", "_", text))

    watch = Watch(options["patience"])
    reachable = True
    while True:
        try:
            events = list(watch.events(await asyncio.to_thread(state), time.monotonic()))
            reachable = True
        except InvalidValue as e:
            raise ValueError(f"northbound.ovn.ovsdb: {e.message}") from e
        except TaskError as e:
            events = [{"type": "disconnected", "message": e.message}] if reachable else []
            reachable = False
        for event in events:
            await queue.put({key: harmless(key, text) for key, text in event.items()})
        await asyncio.sleep(options["interval"])
