# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The veth pair of each uplink.

Its end `port` is on the bridge of Open vSwitch; its end `device` is in a Linux bridge, or has the host's addresses.
"""

from __future__ import annotations

import contextlib
from abc import ABC, abstractmethod
from functools import partial
from typing import TypeVar

from ..devices import DEAF, disable_checksum_offload, set_sysctl, sysctl
from ..port_settings import Problem, Row
from .steps import MARK, Step, Steps, later, read_links, run

Kind = TypeVar("Kind", bound="Uplink")


class Uplink(ABC):
    """An item of uplinks.json. Each kind of uplink is a subclass, which `service.KINDS` lists."""

    KEY: str  # the key that only items of this kind have
    LABEL: str  # the kind in the alias of `device`

    def __init__(self, row: Row) -> None:
        self.network: str = row["network"]
        self.port: str = row["port"]
        self.device: str = row["device"]
        self.datapath: str = row["datapath"]
        self.mac: str = row["mac"]

    @classmethod
    def among(cls: type[Kind], uplinks: list[Uplink]) -> list[Kind]:
        """Return the uplinks of this kind."""
        return [uplink for uplink in uplinks if isinstance(uplink, cls)]

    @property
    def alias(self) -> str:
        """The description of `device`. A pair with another one is recreated, so that nothing of another kind stays."""
        return f"{MARK} {self.LABEL} {self.datapath} {self.port}"

    @abstractmethod
    def connect(self, links: dict[str, Row]) -> Steps:
        """Connect `device` to the physical network."""

    @abstractmethod
    def iptables_matches(self, links: dict[str, Row], version: int) -> list[str]:
        """Return the iptables matches for the packets of the uplink, in each direction."""

    def set_mtu(self, links: dict[str, Row], wanted: int) -> Steps:
        """Set the MTU of both ends."""
        mtu = min(wanted, links[self.device].get("max_mtu", wanted))
        for end in (self.device, self.port):
            if links[end]["mtu"] != mtu:
                change = later("ip", "link", "set", "dev", end, "mtu", str(mtu))
                yield Step(f"{end} does not have the MTU {mtu}", change, harmless=True)


def is_uplink(link: Row) -> bool:
    """Return whether this service has created an interface."""
    return bool(link.get("ifalias", "").startswith(MARK))


def pairs(uplinks: list[Uplink]) -> Steps:
    """Remove the pairs that no uplink needs, and create the missing ones."""
    links = read_links()
    wanted = {uplink.device: uplink.alias for uplink in uplinks}
    for name, link in links.items():
        if is_uplink(link) and link["ifalias"] != wanted.get(name):
            yield Step(
                f"{name} is left from an earlier uplink", partial(delete, link, name not in wanted), harmless=True
            )
    for uplink in uplinks:
        if links.get(uplink.device, {}).get("ifalias") != uplink.alias:
            yield Step(f"{uplink.device} does not exist", partial(create, uplink), uplink.network)


def delete(link: Row, with_port: bool) -> None:
    """Delete a pair."""
    if with_port:
        with contextlib.suppress(Problem):  # Open vSwitch may be stopped or removed
            run("ovs-vsctl", "--timeout=5", "--if-exists", "del-port", link["ifalias"].split()[-1])
    run("ip", "link", "delete", "dev", link["ifname"])


def create(uplink: Uplink) -> None:
    """Create a pair, which is still down."""
    device = uplink.device
    if read_links().get(device, {}).get("link") != uplink.port:  # or an interrupted run has created it
        peer = ["peer", "name", uplink.port]
        run("ip", "link", "add", "name", device, "address", uplink.mac, "type", "veth", *peer)
    if uplink.datapath == "netdev":  # it neither computes checksums nor splits large segments
        disable_checksum_offload(device)
        reopen(uplink.port)
    run("ip", "link", "set", "dev", device, "alias", uplink.alias)


def reopen(port: str) -> None:
    """Make the userspace datapath use a new device.

    It keeps reading from a deleted one of the same name until the type of the interface changes.
    """
    for value in ("none", ""):
        with contextlib.suppress(Problem):  # Open vSwitch may be stopped
            run("ovs-vsctl", "--timeout=5", "--if-exists", "set", "Interface", port, f'type="{value}"')


def connections(uplinks: list[Uplink]) -> Steps:
    """Connect the pairs, and set them up."""
    links = read_links()
    for uplink in uplinks:
        if uplink.device in links and uplink.port in links:
            for step in connection(uplink, links):
                yield step._replace(network=uplink.network)


def connection(uplink: Uplink, links: dict[str, Row]) -> Steps:
    """Connect one pair, and set it up."""
    yield from settings(uplink.port, DEAF)  # beside the userspace datapath, the host would receive its packets
    yield from uplink.connect(links)
    for name in (uplink.device, uplink.port):
        if "UP" not in links[name]["flags"]:
            yield Step(f"{name} is down", later("ip", "link", "set", "dev", name, "up"))


def settings(interface: str, wanted: dict[str, str]) -> Steps:
    """Set sysctls of an interface."""
    for pattern, value in wanted.items():
        name = pattern.format(interface)
        if sysctl(name) not in ("", value):
            yield Step(f"the sysctl net/{name} is not {value}", partial(set_sysctl, name, value), harmless=True)


def addresses(link: Row) -> list[str]:
    """Return the global addresses of an interface, with their prefix lengths."""
    return [f"{entry['local']}/{entry['prefixlen']}" for entry in link["addr_info"] if entry["scope"] == "global"]
