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
import subprocess
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, NamedTuple

Row = dict[str, Any]
STATE = "/run/ovn-uplinks"  # what the service has changed since the host started
MARK = "northbound.ovn uplink"  # on its links and rules
PATH = "/usr/sbin:/usr/bin:/sbin:/bin"


class Problem(Exception):
    """A command failed."""


class Step(NamedTuple):
    """A difference, and the function that ends it. Without a function, the administrator must act as `remedy` says."""

    text: str
    action: Callable[[], object] | None
    network: str = ""  # the physical network that lacks something; empty for all that go through the host
    remedy: str = ""
    harmless: bool = False  # whether the packets of workloads still pass


Steps = Iterator[Step]


def run(*command: str, text: str | None = None) -> str:
    """Run a command with `text` as its input, and return its output."""
    try:
        done = subprocess.run(
            command, input=text, capture_output=True, text=True, timeout=30, check=True, env={"PATH": PATH}
        )
    except subprocess.CalledProcessError as error:
        raise Problem(f"{' '.join(command)}: {error.stderr.strip()}") from None
    except (OSError, subprocess.TimeoutExpired) as error:
        raise Problem(f"{' '.join(command)}: {error}") from None
    return done.stdout


def later(*command: str) -> Callable[[], str]:
    """Return a function that runs the command."""
    return partial(run, *command)


def through_host(uplinks: list[Row]) -> list[Row]:
    """Return the uplinks through the host, without those into a Linux bridge."""
    return [uplink for uplink in uplinks if "host" in uplink]


def has_version(uplink: Row, version: int) -> bool:
    """Return whether an uplink goes through the host, and has an address of this IP version."""
    addresses = uplink.get("host", {}).get("addresses", ())
    return any((":" in address) == (version == 6) for address in addresses)


def read_links() -> dict[str, Row]:
    """Return the interfaces with their addresses, by name."""
    return {link["ifname"]: link for link in json.loads(run("ip", "-json", "-details", "address", "show"))}


def kind(link: Row) -> str:
    """Return the kind of an interface, such as bridge or veth; empty for hardware."""
    return str(link.get("linkinfo", {}).get("info_kind", ""))


def sysctl(name: str) -> str:
    """Return a setting below /proc/sys/net; empty if the kernel does not have it."""
    with contextlib.suppress(FileNotFoundError), open(f"/proc/sys/net/{name}", encoding="ascii") as file:
        return file.read().strip()
    return ""


def set_sysctl(name: str, value: str) -> None:
    """Change a setting below /proc/sys/net. Its interface may be gone."""
    with contextlib.suppress(FileNotFoundError), open(f"/proc/sys/net/{name}", "w", encoding="ascii") as file:
        file.write(value)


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
