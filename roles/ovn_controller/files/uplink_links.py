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

from uplink_steps import MARK, Problem, Row, Step, Steps, has_version, kind, later, read_links, run, set_sysctl, sysctl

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


def is_uplink(link: Row) -> bool:
    """Return whether this service has created an interface."""
    return bool(link.get("ifalias", "").startswith(MARK))


def pairs(uplinks: list[Row]) -> Steps:
    """Remove the pairs that no uplink needs, and create the missing ones."""
    links = read_links()
    wanted = {uplink["device"]: alias(uplink) for uplink in uplinks}
    for name, link in links.items():
        if is_uplink(link) and link["ifalias"] != wanted.get(name):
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
        peer = ["peer", "name", uplink["port"]]
        run("ip", "link", "add", "name", device, "address", uplink["mac"], "type", "veth", *peer)
    if uplink["datapath"] == "netdev":  # it neither computes checksums nor splits large segments
        off = array.array("B", struct.pack("II", ETHTOOL_STXCSUM, 0))
        with socket.socket() as any_socket:
            fcntl.ioctl(any_socket, SIOCETHTOOL, struct.pack("16sP24x", device.encode(), off.buffer_info()[0]))
        reopen(uplink["port"])
    run("ip", "link", "set", "dev", device, "alias", alias(uplink))


def reopen(port: str) -> None:
    """Make the userspace datapath use a new device.

    It keeps reading from a deleted one of the same name until the type of the interface changes.
    """
    for value in ("none", ""):
        with contextlib.suppress(Problem):  # Open vSwitch may be stopped
            run("ovs-vsctl", "--timeout=5", "--if-exists", "set", "Interface", port, f'type="{value}"')


def connections(uplinks: list[Row]) -> Steps:
    """Connect the pairs, and set them up."""
    links = read_links()
    for uplink in uplinks:
        if uplink["device"] in links and uplink["port"] in links:
            for step in connection(uplink, links):
                yield step._replace(network=uplink["network"])


def connection(uplink: Row, links: dict[str, Row]) -> Steps:
    """Connect one pair, and set it up."""
    yield from settings(uplink["port"], DEAF)
    if "host" in uplink:
        yield from routed(uplink, links)
    else:
        yield from bridged(uplink, links)
    for name in (uplink["device"], uplink["port"]):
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


def set_mtu(uplink: Row, links: dict[str, Row], wanted: int) -> Steps:
    """Set the MTU of both ends."""
    mtu = min(wanted, links[uplink["device"]].get("max_mtu", wanted))
    for end in (uplink["device"], uplink["port"]):
        if links[end]["mtu"] != mtu:
            change = later("ip", "link", "set", "dev", end, "mtu", str(mtu))
            yield Step(f"{end} does not have the MTU {mtu}", change, harmless=True)


def routed(uplink: Row, links: dict[str, Row]) -> Steps:
    """Give the host its addresses in the network."""
    device = uplink["device"]
    wanted = uplink["host"]["addresses"]
    present = addresses(links[device])
    # first, since disable_ipv6 removes addresses too
    for address in present:
        if address not in wanted:
            remove = later("ip", "address", "delete", address, "dev", device)
            yield Step(f"{device} has the address {address}", remove, harmless=True)
    disable_ipv6 = "0" if has_version(uplink, 6) else "1"
    yield from settings(device, {**ROUTER, "ipv6/conf/{}/disable_ipv6": disable_ipv6})
    # As large as the packets of workloads can be. The host then tells them what fits the way out.
    yield from set_mtu(uplink, links, largest_host_mtu(links))
    for address in wanted:
        if address not in present:
            add = later("ip", "address", "replace", address, "dev", device)
            yield Step(f"{device} lacks the address {address}", add)
    if "LOWER_UP" in links[device]["flags"]:
        yield from reachability(uplink, links[device])


def largest_host_mtu(links: dict[str, Row]) -> int:
    """Return the largest MTU of the host's other interfaces with an address, or at least 1500."""
    mtu = 1500
    for name, link in links.items():
        if name != "lo" and addresses(link) and not is_uplink(link):
            mtu = max(mtu, link["mtu"])
    return mtu


def reachability(uplink: Row, link: Row) -> Steps:
    """Check the link-local address and the routes of `device`, once it has a carrier."""
    device = uplink["device"]
    # without it, the host cannot ask for neighbors
    if has_version(uplink, 6) and not any(entry["local"].startswith("fe80:") for entry in link["addr_info"]):
        yield Step(f"{device} lacks a link-local address", later("ip", "address", "replace", LINK_LOCAL, "dev", device))
    present = addresses(link)
    for address in uplink["host"]["addresses"]:
        if address not in present:
            continue
        interface = ipaddress.ip_interface(address)
        yield from route(device, interface)
        # Routers may only fragment IPv4. The key is missing if a deploy has stopped between this program and its
        # configuration.
        if interface.version == 4 and "workload_mtu" in uplink:
            yield from route_mtu(device, interface, min(uplink["workload_mtu"], link["mtu"]))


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
    """Find what leads the replies for the network elsewhere, such as the rules of a VPN client or a Docker network."""
    network = address.network
    show = ("ip", "-json", f"-{address.version}", "route", "show", "table", "all", "root", str(network))
    for row in json.loads(run(*show) or "[]"):
        # no rule could correct these
        is_part = row["dst"] != str(network) and row.get("table", "main") in ("main", "local")
        if is_part and row.get("dev") != device:
            what = "address" if row.get("type") == "local" else "route"
            text = (
                f"the {what} {row['dst']} of {row.get('dev', 'the host')} takes a part of {network}, "
                "so routers get no replies there"
            )
            yield Step(text, None, remedy=f"Remove that {what}, or use another subnet.")
            return
    neighbor = network[2] if address.ip == network[1] else network[1]
    chosen = {}
    with contextlib.suppress(Problem):  # no route
        (chosen,) = json.loads(run("ip", "-json", "route", "get", "fibmatch", str(neighbor)))
    if chosen.get("dev") == device:
        return
    if run("ip", f"-{address.version}", "route", "show", "exact", str(network)).strip():
        yield misrouted(device, network, chosen)
    else:
        add = later("ip", "route", "add", str(network), "dev", device, "src", str(address.ip))
        yield Step(f"the route to {network} is missing", add)


def misrouted(device: str, network: ipaddress.IPv4Network | ipaddress.IPv6Network, chosen: Row) -> Step:
    """Describe that the kernel chooses another route to the network, or none."""
    text = f"the host does not route {network} to {device}"
    if not chosen:
        return Step(text, None, remedy="Check: ip rule; ip route show table all")
    text += f", but by {chosen['dst']} to {chosen.get('dev', 'several interfaces')}"
    if chosen.get("table", "main") == "main":
        return Step(text, None, remedy="Remove that route, or use another subnet.")
    # without a priority, later rules could come first
    rule = f"ip -{network.version} rule add priority 10 to {network} lookup main"
    return Step(text, None, remedy=f"Add this routing rule at each start of the host: {rule}")


def bridged(uplink: Row, links: dict[str, Row]) -> Steps:
    """Add `device` to the Linux bridge, which takes the smallest MTU of its ports."""
    device = uplink["device"]
    name = uplink["linux_bridge"]
    yield from settings(device, DEAF)
    if kind(links.get(name, {})) != "bridge":
        remedy = "Create it in the network configuration of the host, or correct linux_bridge."
        yield Step(f"the Linux bridge {name} does not exist", None, remedy=remedy)
        return
    bridge = links[name]
    others = [link for link in links.values() if link.get("master") == name and not is_uplink(link)]
    smallest_mtu = min((link["mtu"] for link in others), default=0)
    yield from set_mtu(uplink, links, max(bridge["mtu"], smallest_mtu))
    yield from membership(device, name, links)
    if "UP" not in bridge["flags"]:
        yield Step(f"the Linux bridge {name} is down", None, remedy=f"Run: ip link set dev {name} up")
    else:
        yield from port_states(name, [links[device]])
        yield from way_out(name, [link for link in others if kind(link) != "dummy"], links)


def membership(device: str, bridge: str, links: dict[str, Row]) -> Steps:
    """Make an interface a port of a Linux bridge that gets all VLANs and all multicast."""
    is_member = links[device].get("master") == bridge
    if not is_member:
        join = later("ip", "link", "set", "dev", device, "master", bridge)
        yield Step(f"{device} is not a port of the Linux bridge {bridge}", join)
    if links[bridge]["linkinfo"].get("info_data", {}).get("vlan_filtering"):
        yield from vlans(device)
    port = bridge_port(links[device])
    for flag, wanted in PORT_FLAGS.items():
        if port.get(flag) == (wanted == "off"):
            change = later("bridge", "link", "set", "dev", device, flag, wanted)
            yield Step(f"{device} does not have {flag} {wanted}", change)
    # OVN joins no multicast groups, so a bridge that snoops would keep neighbor solicitations from it.
    if not is_member or port.get("multicast_router", 2) != 2:
        change = later("ip", "link", "set", "dev", device, "type", "bridge_slave", "mcast_router", "2")
        yield Step(f"{device} does not receive all multicast", change)


def way_out(bridge: str, ports: list[Row], links: dict[str, Row]) -> Steps:
    """Check that the Linux bridge leads somewhere: to a cable or, without one, to a guest or to the host itself."""
    wires = [link for link in ports if kind(link) not in ("tun", "veth")]
    if not wires:
        if any_carrier(ports):
            return
        # of a host that is a container; those of stopped guests disappear
        wires = [link for link in ports if kind(link) == "veth"]
    if wires:
        if not any_carrier(wires):
            yield no_carrier(bridge, wires[0])
        yield from port_states(bridge, wires)
    elif not addresses(links[bridge]) and not any(link.get("link") == bridge for link in links.values()):
        remedy = "Add the interface of the physical network to it, or start the guest that is its router."
        yield Step(f"the Linux bridge {bridge} has no address, and no other port with a link", None, remedy=remedy)


def any_carrier(links: list[Row]) -> bool:
    """Return whether one of the interfaces has a link."""
    return any("LOWER_UP" in link["flags"] for link in links)


def no_carrier(bridge: str, link: Row) -> Step:
    """Describe a port of a Linux bridge that has no link."""
    name = link["ifname"]
    text = f"{name} of the Linux bridge {bridge} has no link"
    if "UP" in link["flags"]:
        return Step(text, None, remedy="Check its cable and the port of the switch.")
    return Step(text, None, remedy=f"Run: ip link set dev {name} up")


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
    count = 0
    for link in json.loads(run("bridge", "-json", "-compressvlans", "vlan", "show", "dev", device) or "[]"):
        for row in link["vlans"]:
            count += row.get("vlanEnd", row["vlan"]) - row["vlan"] + 1
    if count < 4094:
        yield Step(f"{device} does not carry all VLANs", partial(add_vlans, device), harmless=True)


def add_vlans(device: str) -> None:
    """Add all VLANs but the untagged one."""
    links = read_links()
    untagged = links[links[device]["master"]]["linkinfo"]["info_data"].get("vlan_default_pvid", 1)
    for first, last in ((1, untagged - 1), (untagged + 1, 4094)):
        if first <= last:
            run("bridge", "vlan", "add", "dev", device, "vid", f"{first}-{last}" if first < last else str(first))
