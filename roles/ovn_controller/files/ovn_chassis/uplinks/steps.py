# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the parts of the service ovn-uplinks share.

Each part compares the host with the uplinks, and yields a step for each difference.
"""

from __future__ import annotations

import contextlib
import json
import os
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, NamedTuple

from .. import programs
from ..port_settings import Row

STATE = "/run/ovn-uplinks"  # what the service has changed since the host started
MARK = "northbound.ovn uplink"  # on its links and rules
PATH = "/usr/sbin:/usr/bin:/sbin:/bin"


class Step(NamedTuple):
    """A difference, and the function that ends it. Without a function, the administrator must act as `remedy` says."""

    text: str
    action: Callable[[], object] | None
    network: str = ""  # the physical network that lacks something; empty for all that go through the host
    remedy: str = ""
    harmless: bool = False  # whether the packets of workloads still pass


Steps = Iterator[Step]


def run(*command: str, given: str = "") -> str:
    """Run a command of the system, with the same result for the service and for any caller of `check`."""
    return programs.run(*command, given=given, environment={"PATH": PATH}, seconds=30)


def later(*command: str) -> Callable[[], str]:
    """Return a function that runs the command."""
    return partial(run, *command)


def read_links() -> dict[str, Row]:
    """Return the interfaces with their addresses, by name."""
    return {link["ifname"]: link for link in json.loads(run("ip", "-json", "-details", "address", "show"))}


def kind(link: Row) -> str:
    """Return the kind of an interface, such as bridge or veth; empty for hardware."""
    return str(link.get("linkinfo", {}).get("info_kind", ""))


def recall(name: str, default: Any) -> Any:
    """Return what `remember` has stored."""
    with contextlib.suppress(FileNotFoundError), open(f"{STATE}/{name}", encoding="utf-8") as file:
        return json.load(file)
    return default


def remember(name: str, value: Any) -> None:
    """Store a value until the host restarts."""
    with open(f"{STATE}/{name}.new", "w", encoding="utf-8") as file:
        json.dump(value, file)
    os.replace(f"{STATE}/{name}.new", f"{STATE}/{name}")
