# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the addresses, gateways, MTU and DNS settings of a workload in the Southbound.

The module vif and the drivers of container platforms share this file. The role ovn_controller installs it in the
package ovn_chassis, so it imports only the standard library.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Callable, Mapping, Sequence

TYPE_CHECKING = False  # the import of typing would cost a driver a twentieth of its CPU time
if TYPE_CHECKING:
    from typing import Any, Union

    Value = Any
    Address = Union[ipaddress.IPv4Interface, ipaddress.IPv6Interface]
else:
    Value = object
Row = dict[str, Value]

MARK = "northbound.ovn:"  # the prefix of the keys in _ovn/marks.py
MTU = re.compile("[1-9][0-9]{2,4}")
TLS_OPTIONS = ("--private-key=", "--certificate=", "--ca-cert=")  # of ovn-controller


class Problem(Exception):
    """A reason that a platform shows to its user.

    `about` selects what a driver adds: port, used, chassis, mac, ip, gateway or controller.
    """

    def __init__(self, text: str, about: str = "") -> None:
        super().__init__(text)
        self.about = about


class Wanted:
    """Settings of a platform for a workload. Empty ones follow from the port, its switch and the underlay.

    `subnets` has networks with their gateways. `internal` means that the workload has no default route.
    """

    def __init__(
        self,
        mac: str = "",
        ips: Sequence[str] = (),
        subnets: Sequence[tuple[str, str | None]] = (),
        internal: bool = False,
        mtu: str = "",
    ) -> None:
        self.mac = mac
        self.ips = ips
        self.subnets = subnets
        self.internal = internal
        self.mtu = mtu


class Port:
    """A logical switch port with its address `entries`, and the addresses of the `routers` on its switch.

    Only the module network records the other fields.
    """

    subnets: Sequence[tuple[str, str | None]] = ()  # networks with their gateways
    mtu = ""
    dns: Sequence[str] = ()
    domains: Sequence[str] = ()

    def __init__(self, entries: Sequence[str] = (), routers: Sequence[Address] = ()) -> None:
        self.entries = entries
        self.routers = routers


def plain(value: Value) -> Value:
    """A value of a database as a dictionary, list or scalar."""
    kind, content = value if isinstance(value, list) else ("", value)
    return dict(content) if kind == "map" else content


def strings(value: Value) -> list[str]:
    """A set of strings, which is a scalar in a database if it has one element."""
    return value if isinstance(value, list) else [value]


def read_port(bindings: Callable[..., list[Row]], port: str) -> Port:
    """Read a logical switch port.

    `bindings` takes a condition and columns, and returns rows of Port_Binding with plain values.
    """
    found = bindings(["logical_port", "==", port], "mac", "datapath", "type", "external_ids")
    if not found or found[0]["type"]:
        raise Problem(f"no logical switch port for workloads is named {port}", "port")
    neighbors = bindings(["datapath", "==", ["uuid", found[0]["datapath"]]], "options", "type")
    peers = [
        row["options"]["peer"]
        for row in neighbors
        if row["type"] in ("patch", "l3gateway") and "peer" in row["options"]
    ]
    routers = []
    for peer in peers:
        for row in bindings(["logical_port", "==", peer], "mac"):
            for text in strings(row["mac"]):  # a MAC address, and the router's addresses with their prefix lengths
                routers += [ipaddress.ip_interface(word) for word in text.split()[1:]]
    try:
        return recorded(found[0]["external_ids"], Port(strings(found[0]["mac"]), routers))
    except ValueError as error:
        raise Problem(
            f"external_ids of the port {port}: {error}; run the task of northbound.ovn.network again, which writes them"
        ) from None


def recorded(ids: Mapping[str, str], port: Port) -> Port:
    """Add the settings in its external_ids to a port. They go into commands and files, so each one is checked."""
    addresses, gateways, mtu, dns, domains = (
        ids.get(MARK + key, "").split() for key in ("addresses", "gateways", "mtu", "dns", "domain")
    )
    for words, pattern, kind in ((mtu, MTU, "MTU"), (domains, r"[\w.-]+", "domain")):
        for word in words:
            if not re.fullmatch(pattern, word):
                raise ValueError(f"{word!r} is not a valid {kind}")
    hops = [ipaddress.ip_address(word) for word in gateways]
    networks = [ipaddress.ip_interface(word).network for word in addresses[1:]]
    port.subnets = [
        (str(network), next((str(hop) for hop in hops if hop.version == network.version), None)) for network in networks
    ]
    port.mtu = mtu[0] if mtu else ""
    port.dns = [str(ipaddress.ip_address(word)) for word in dns]
    port.domains = domains
    return port


def choose_addresses(entries: Sequence[str], wanted: Wanted) -> tuple[str, Sequence[str]]:
    """The MAC and IP addresses of a workload, from the addresses of its port and the settings of the platform."""
    if any("dynamic" in entry for entry in entries):
        raise Problem("the port has dynamic addresses, which only the Northbound contains; set fixed ones")
    mac, ips = _first_addresses(entries)
    if mac and wanted.mac and wanted.mac.lower() != mac:
        raise Problem(f"the port has {mac}, not {wanted.mac}", "mac")
    if ips and {ipaddress.ip_address(ip) for ip in wanted.ips} - {ipaddress.ip_address(ip) for ip in ips}:
        raise Problem(f"the port has {', '.join(ips)}, not {', '.join(wanted.ips)}", "ip")
    return mac or wanted.mac, ips or wanted.ips


def _first_addresses(entries: Sequence[str]) -> tuple[str, list[str]]:
    """The canonical MAC and IP addresses of the first entry that has any."""
    for entry in entries:
        if re.match(r"\s*([0-9a-fA-F]{1,2}:){5}", entry):
            mac, *words = entry.split()
            mac = ":".join(part.zfill(2) for part in mac.lower().split(":"))
            return mac, [str(ipaddress.ip_interface(word).ip) for word in words]  # OVN ignores a prefix length
    return "", []


def with_gateway(ip: str, wanted: Wanted, port: Port) -> Row:
    """An IP address with its prefix length and gateway, from the settings of the platform, or those of the port, or
    else from the routers of its switch.
    """
    address = ipaddress.ip_address(ip)
    for subnet, gateway in (*wanted.subnets, *port.subnets):
        if address in ipaddress.ip_network(subnet):
            return {"ipnet": f"{ip}/{subnet.split('/')[1]}", "gateway": None if wanted.internal else gateway}
    near = [router for router in port.routers if address in router.network]
    if not near or (len(near) > 1 and not wanted.internal):
        found = f"the routers {', '.join(str(router.ip) for router in near)} are" if near else "no router is"
        raise Problem(f"{found} in the network of {ip}", "gateway")
    return {"ipnet": f"{ip}/{near[0].network.prefixlen}", "gateway": None if wanted.internal else str(near[0].ip)}
