# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The veth pair of each uplink.

Its end `port` is on the bridge of Open vSwitch; its end `device` is in a Linux bridge, or has the host's addresses.
"""

from __future__ import annotations

import array
import contextlib
import fcntl
import ipaddress
import json
import socket
import struct
from functools import partial

from uplink_steps import MARK, Problem, Row, Step, Steps, kind, later, read_links, run, set_sysctl, sysctl

SIOCETHTOOL, ETHTOOL_STXCSUM = 0x8946, 0x17
LINK_LOCAL = "fe80::fcff:ffff:feff:ffff/64"  # what the kernel derives from the MAC address of `device`
# Beside the userspace datapath, the host would receive the packets of `port` as well.
DEAF = {"ipv4/conf/{}/rp_filter": "1", "ipv4/conf/{}/arp_ignore": "8", "ipv6/conf/{}/disable_ipv6": "1"}
# Workloads must not change the routes of the host.
ROUTER = {
    "ipv6/conf/{}/accept_ra": "0",
    "ipv6/conf/{}/accept_redirects": "0",
    "ipv6/conf/{}/accept_dad": "0",
    "ipv4/conf/{}/accept_redirects": "0",
}
PORT_FLAGS = {
    "isolated": "off",
    "locked": "off",
    "learning": "on",
    "flood": "on",
    "mcast_flood": "on",
    "bcast_flood": "on",
}


def alias(uplink: Row) -> str:
    """Return the description of `device`.

    A pair with another one is recreated, so that nothing of the other kind stays.
    """
    return f"{MARK} {'host' if 'host' in uplink else 'bridge'} {uplink['datapath']} {uplink['port']}"


def pairs(uplinks: list[Row]) -> Steps:
    """Remove the pairs that no uplink needs, and create the missing ones."""
    links, wanted = read_links(), {uplink["device"]: alias(uplink) for uplink in uplinks}
    for name, link in links.items():
        if link.get("ifalias", "").startswith(MARK) and link["ifalias"] != wanted.get(name):
            yield Step(
                f"{name} is left from an earlier uplink", partial(delete, link, name not in wanted), harmless=True
            )
    for uplink in uplinks:
        if links.get(uplink["device"], {}).get("ifalias") != alias(uplink):
            yield Step(f"{uplink['device']} does not exist", partial(create, uplink), uplink["network"])


def delete(link: Row, with_port: bool) -> None:
    """Delete a pair."""
    if with_port:
        with contextlib.suppress(Problem):  # Open vSwitch may be stopped or removed
            run("ovs-vsctl", "--timeout=5", "--if-exists", "del-port", link["ifalias"].split()[-1])
    run("ip", "link", "delete", "dev", link["ifname"])


def create(uplink: Row) -> None:
    """Create a pair, which is still down."""
    device = uplink["device"]
    if read_links().get(device, {}).get("link") != uplink["port"]:  # or an interrupted run has created it
        run(
            "ip",
            "link",
            "add",
            "name",
            device,
            "address",
            uplink["mac"],
            "type",
            "veth",
            "peer",
            "name",
            uplink["port"],
        )
    if uplink["datapath"] == "netdev":  # it neither computes checksums nor splits large segments
        off = array.array("B", struct.pack("II", ETHTOOL_STXCSUM, 0))
        with socket.socket() as any_socket:
            fcntl.ioctl(any_socket, SIOCETHTOOL, struct.pack("16sP24x", device.encode(), off.buffer_info()[0]))
        reopen(uplink["port"])
    run("ip", "link", "set", "dev", device, "alias", alias(uplink))


def reopen(port: str) -> None:
    """Make the userspace datapath use a new device: it keeps reading from a deleted one of the same name until the type
    of the interface changes.
    """
    for value in ("none", ""):
        with contextlib.suppress(Problem):  # Open vSwitch may be stopped
            run("ovs-vsctl", "--timeout=5", "--if-exists", "set", "Interface", port, f'type="{value}"')


def connections(uplinks: list[Row]) -> Steps:
    """Connect the pairs, and set them up."""
    links = read_links()
    for uplink in uplinks:
        if uplink["device"] in links and uplink["port"] in links:
            steps = [*settings(uplink["port"], DEAF), *(routed if "host" in uplink else bridged)(uplink, links)]
            down = [name for name in (uplink["device"], uplink["port"]) if "UP" not in links[name]["flags"]]
            steps += [Step(f"{name} is down", later("ip", "link", "set", "dev", name, "up")) for name in down]
            yield from (step._replace(network=uplink["network"]) for step in steps)


def settings(interface: str, wanted: dict[str, str]) -> Steps:
    """Set sysctls of an interface."""
    for pattern, value in wanted.items():
        name = pattern.format(interface)
        if sysctl(name) not in ("", value):
            yield Step(f"the sysctl net/{name} is not {value}", partial(set_sysctl, name, value), harmless=True)


def addresses(link: Row) -> list[str]:
    """Return the global addresses of an interface, with their prefix lengths."""
    return [f"{one['local']}/{one['prefixlen']}" for one in link["addr_info"] if one["scope"] == "global"]


def set_mtu(uplink: Row, links: dict[str, Row], wanted: int) -> Steps:
    """Set the MTU of both ends."""
    mtu = min(wanted, links[uplink["device"]].get("max_mtu", wanted))
    for end in (end for end in (uplink["device"], uplink["port"]) if links[end]["mtu"] != mtu):
        yield Step(
            f"{end} does not have the MTU {mtu}", later("ip", "link", "set", "dev", end, "mtu", str(mtu)), harmless=True
        )


def routed(uplink: Row, links: dict[str, Row]) -> Steps:
    """Give the host its addresses in the network."""
    device, wanted = uplink["device"], uplink["host"]["addresses"]
    ipv6 = any(":" in address for address in wanted)
    present = addresses(links[device])
    # first, since disable_ipv6 removes addresses too
    for address in (address for address in present if address not in wanted):
        yield Step(
            f"{device} has the address {address}",
            later("ip", "address", "delete", address, "dev", device),
            harmless=True,
        )
    yield from settings(device, {**ROUTER, "ipv6/conf/{}/disable_ipv6": "0" if ipv6 else "1"})
    # As large as the packets of workloads can be. The host then tells them what fits the way out.
    others = [
        link
        for name, link in links.items()
        if name != "lo" and addresses(link) and not link.get("ifalias", "").startswith(MARK)
    ]
    yield from set_mtu(uplink, links, max([1500, *(link["mtu"] for link in others)]))
    for address in (address for address in wanted if address not in present):
        yield Step(f"{device} lacks the address {address}", later("ip", "address", "replace", address, "dev", device))
    if "LOWER_UP" not in links[device]["flags"]:
        return
    # without it, the host cannot ask for neighbors
    if ipv6 and not any(one["local"].startswith("fe80:") for one in links[device]["addr_info"]):
        yield Step(f"{device} lacks a link-local address", later("ip", "address", "replace", LINK_LOCAL, "dev", device))
    for address in (address for address in wanted if address in present):
        interface = ipaddress.ip_interface(address)
        yield from route(device, interface)
        # Routers may only fragment IPv4. The key is missing if a deploy has stopped between this program and its
        # configuration.
        if interface.version == 4 and "workload_mtu" in uplink:
            yield from route_mtu(device, interface, min(uplink["workload_mtu"], links[device]["mtu"]))


def route_mtu(device: str, address: ipaddress.IPv4Interface | ipaddress.IPv6Interface, mtu: int) -> Steps:
    """Let the host fragment what is too large for workloads.

    OVN cannot, and br_netfilter can join the sender's fragments into larger ones.
    """
    network = str(address.network)
    routes = json.loads(run("ip", "-json", "route", "show", "exact", network, "dev", device) or "[]")
    if routes and {"mtu": mtu} not in routes[0].get("metrics", []):
        change = later(
            "ip", "route", "change", network, "dev", device, "proto", "kernel", "src", str(address.ip), "mtu", str(mtu)
        )
        yield Step(f"the route to {network} does not have the MTU {mtu}", change, harmless=True)


def route(device: str, address: ipaddress.IPv4Interface | ipaddress.IPv6Interface) -> Steps:
    """Find what leads the replies for the network elsewhere, such as the rules of a VPN client, or a later network of
    Docker.
    """
    for row in json.loads(
        run("ip", "-json", f"-{address.version}", "route", "show", "table", "all", "root", str(address.network)) or "[]"
    ):
        # no rule could correct these
        is_part = row["dst"] != str(address.network) and row.get("table", "main") in ("main", "local")
        if is_part and row.get("dev") != device:
            what = "address" if row.get("type") == "local" else "route"
            text = (
                f"the {what} {row['dst']} of {row.get('dev', 'the host')} takes a part of {address.network}, "
                "so routers get no replies there"
            )
            yield Step(text, None, remedy=f"Remove that {what}, or use another subnet.")
            return
    other, found = address.network[2 if address.ip == address.network[1] else 1], {}
    with contextlib.suppress(Problem):  # no route
        (found,) = json.loads(run("ip", "-json", "route", "get", "fibmatch", str(other)))
    if found.get("dev") == device:
        return
    if not run("ip", f"-{address.version}", "route", "show", "exact", str(address.network)).strip():
        yield Step(
            f"the route to {address.network} is missing",
            later("ip", "route", "add", str(address.network), "dev", device, "src", str(address.ip)),
        )
        return
    # without a priority, later rules could come first
    rule = f"ip -{address.version} rule add priority 10 to {address.network} lookup main"
    remedy = (
        f"Add this routing rule at each start of the host: {rule}"
        if found.get("table", "main") != "main"
        else "Remove that route, or use another subnet."
    )
    instead = f", but by {found['dst']} to {found.get('dev', 'several interfaces')}" if found else ""
    yield Step(
        f"the host does not route {address.network} to {device}{instead}",
        None,
        remedy=remedy if found else "Check: ip rule; ip route show table all",
    )


def bridged(uplink: Row, links: dict[str, Row]) -> Steps:
    """Add `device` to the Linux bridge, which takes the smallest MTU of its ports."""
    device, name = uplink["device"], uplink["linux_bridge"]
    yield from settings(device, DEAF)
    if kind(links.get(name, {})) != "bridge":
        yield Step(
            f"the Linux bridge {name} does not exist",
            None,
            remedy="Create it in the network configuration of the host, or correct linux_bridge.",
        )
        return
    bridge, others = (
        links[name],
        [
            link
            for link in links.values()
            if link.get("master") == name and not link.get("ifalias", "").startswith(MARK)
        ],
    )
    yield from set_mtu(uplink, links, max(bridge["mtu"], min((link["mtu"] for link in others), default=0)))
    if links[device].get("master") != name:
        yield Step(
            f"{device} is not a port of the Linux bridge {name}",
            later("ip", "link", "set", "dev", device, "master", name),
        )
    if bridge["linkinfo"].get("info_data", {}).get("vlan_filtering"):
        yield from vlans(device)
    port = bridge_port(links[device])
    for flag, wanted in PORT_FLAGS.items():
        if port.get(flag) == (wanted == "off"):
            yield Step(
                f"{device} does not have {flag} {wanted}", later("bridge", "link", "set", "dev", device, flag, wanted)
            )
    # OVN joins no multicast groups, so a bridge that snoops would keep neighbor solicitations from it.
    if links[device].get("master") != name or port.get("multicast_router", 2) != 2:
        yield Step(
            f"{device} does not receive all multicast",
            later("ip", "link", "set", "dev", device, "type", "bridge_slave", "mcast_router", "2"),
        )
    if "UP" not in bridge["flags"]:
        yield Step(f"the Linux bridge {name} is down", None, remedy=f"Run: ip link set dev {name} up")
    else:
        yield from port_states(name, [links[device]])
        yield from way_out(name, [link for link in others if kind(link) != "dummy"], links)


def way_out(bridge: str, ports: list[Row], links: dict[str, Row]) -> Steps:
    """Check that the Linux bridge leads somewhere: to a cable or, without one, to a guest or to the host itself."""
    wires = [link for link in ports if kind(link) not in ("tun", "veth")]
    if not wires and any("LOWER_UP" in link["flags"] for link in ports):
        return
    # of a host that is a container; those of stopped guests disappear
    wires = wires or [link for link in ports if kind(link) == "veth"]
    if wires and not any("LOWER_UP" in link["flags"] for link in wires):
        name = wires[0]["ifname"]
        remedy = (
            "Check its cable and the port of the switch."
            if "UP" in wires[0]["flags"]
            else f"Run: ip link set dev {name} up"
        )
        yield Step(f"{name} of the Linux bridge {bridge} has no link", None, remedy=remedy)
    elif not wires and not addresses(links[bridge]) and not any(link.get("link") == bridge for link in links.values()):
        remedy = "Add the interface of the physical network to it, or start the guest that is its router."
        yield Step(f"the Linux bridge {bridge} has no address, and no other port with a link", None, remedy=remedy)
    yield from port_states(bridge, wires)


def bridge_port(link: Row) -> Row:
    """Return what its Linux bridge knows about an interface."""
    return dict(link.get("linkinfo", {}).get("info_slave_data", {}))


def port_states(bridge: str, ports: list[Row]) -> Steps:
    """Name a port if the Linux bridge forwards on none of those that have a link."""
    states = {
        link["ifname"]: bridge_port(link).get("state", "forwarding") for link in ports if link["operstate"] == "UP"
    }
    if states and "forwarding" not in states.values():
        name, state = min(states.items())
        enable = (
            f"BPDU guard or an administrator has disabled it. To enable it, run: ip link set dev {name} down; "
            f"ip link set dev {name} up"
        )
        wait = f"Wait for twice the forward delay of {bridge}, then check for a loop."
        yield Step(f"{name} has the spanning tree state {state}", None, remedy=enable if state == "disabled" else wait)


def vlans(device: str) -> Steps:
    """Let all VLANs pass a bridge that filters them, as for a virtual machine without a tag."""
    rows = [
        row
        for link in json.loads(run("bridge", "-json", "-compressvlans", "vlan", "show", "dev", device) or "[]")
        for row in link["vlans"]
    ]
    if sum(row.get("vlanEnd", row["vlan"]) - row["vlan"] + 1 for row in rows) < 4094:
        yield Step(f"{device} does not carry all VLANs", partial(add_vlans, device), harmless=True)


def add_vlans(device: str) -> None:
    """Add all VLANs but the untagged one."""
    links = read_links()
    untagged = links[links[device]["master"]]["linkinfo"]["info_data"].get("vlan_default_pvid", 1)
    for first, last in ((1, untagged - 1), (untagged + 1, 4094)):
        if first <= last:
            run("bridge", "vlan", "add", "dev", device, "vid", f"{first}-{last}" if first < last else str(first))
