# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the faults of the daemons of a chassis, of its registration in the Southbound, and of its flows. Pure."""

from __future__ import annotations

from dataclasses import replace
from typing import Optional

from ..._ovn.fault import Code, Fault, Stops
from ..ovs import liveness
from ..ovs.controller_status import Status, configured_encaps, integration_bridge
from ..ovs.finding import DEPLOY, Results

FLOWS = "flows of OVN"  # among what was checked: the chassis forwards packets
_LOG = "/var/log/ovn/ovn-controller.log"
_NEW_CERTIFICATE = (
    f"Run {DEPLOY}, which replaces a wrong or expired certificate. If the certificate is valid, check the clocks."
)


def silent(name: str, fault: str, unit: str = "") -> tuple[str, str]:
    """Return what is wrong with a daemon that does not reply, and the remedy."""
    unit = unit or name
    return {
        liveness.STOPPED: (f"{name} is not running", f"Start it: systemctl start {unit}"),
        liveness.SUSPENDED: (f"{name} is frozen", f"Let it continue: systemctl kill --signal=CONT {unit}"),
        liveness.FROZEN: (
            f"{name} is frozen",
            (
                f"If systemd has frozen its unit, run systemctl thaw {unit}. Otherwise restart it: "
                f"systemctl restart {unit}"
            ),
        ),
        liveness.BUSY: (
            f"{name} is too busy to respond",
            f"Check the CPU load and its log. If it does not recover, restart it: systemctl restart {unit}",
        ),
    }[fault]


def lacks_southbound(fault: Fault, connection: Optional[str]) -> bool:
    """Return whether a fault only says that the chassis cannot use the Southbound, whose servers can be the cause.

    :param connection: the state that ovn-controller reports.
    """
    if fault.code is Code.CONTROLLER_OFF:
        return connection == "not connected"
    return fault.code in (Code.CERTIFICATE_REFUSED, Code.SOUTHBOUND_SILENT)


def check(status: Status) -> Results:
    """Yield the faults, the most fundamental first, and what is fine."""
    vswitchd, ovsdb, controller = (
        status["daemons"][name] for name in ("ovs-vswitchd", "ovsdb-server", "ovn-controller")
    )
    if vswitchd.fault:
        text, remedy = silent("ovs-vswitchd", vswitchd.fault)
        yield Fault(
            Code.VSWITCHD_OFF,
            f"{text}, so the chassis forwards no new connections.",
            vswitchd.text,
            remedy,
            stops=Stops.PACKETS,
        )
    else:
        yield "ovs-vswitchd"
    if ovsdb.fault and not ovsdb.fault == vswitchd.fault == liveness.STOPPED:  # the unit of ovs-vswitchd starts both
        text, remedy = silent("The ovsdb-server of Open vSwitch", ovsdb.fault, "ovsdb-server")
        yield Fault(
            Code.OVSDB_OFF,
            f"{text}, so the chassis cannot connect new workloads.",
            ovsdb.text,
            remedy,
            stops=Stops.CHANGES,
        )
    off = _controller(status) if controller.fault or not ovsdb.fault else None
    lost = None if vswitchd.fault or ovsdb.fault else _flows(status)
    if off and lost:
        yield replace(off, seen=f"{off.seen} {lost.seen}", stops=Stops.PACKETS)
    else:
        yield from filter(None, (lost, off))
    if not (vswitchd.fault or ovsdb.fault or lost):
        yield FLOWS
    if not (ovsdb.fault or off):
        yield "Southbound connection"


def _flows(status: Status) -> Optional[Fault]:
    bridge = integration_bridge(status["external_ids"])
    restart = "Restart ovn-controller, which installs all flows again: systemctl restart ovn-controller"
    if status["bridge_error"]:
        remedy = (
            f"Read the reason in /var/log/openvswitch/ovs-vswitchd.log, and check the datapath type. Then run {DEPLOY}."
        )
        return Fault(
            Code.NO_FLOWS,
            f"Open vSwitch does not run the bridge {bridge}.",
            f"{status['bridge_error']}.",
            remedy,
            stops=Stops.PACKETS,
        )
    # the key only acts from the start of the daemon
    if status["restore_wait"] and "revalidators:" not in status["daemons"]["ovs-vswitchd"].text:
        text = "ovs-vswitchd waits for its flows to be restored, so the chassis forwards no new connections."
        remedy = "Unless a restart is in progress, run: ovs-vsctl remove Open_vSwitch . other_config flow-restore-wait"
        return Fault(
            Code.VSWITCHD_OFF, text, "It has started with other_config:flow-restore-wait.", remedy, stops=Stops.PACKETS
        )
    if not status["flows"]:
        return Fault(
            Code.NO_FLOWS,
            f"Bridge {bridge} has no flows, so it drops all packets.",
            "Open vSwitch counts 0 flows.",
            restart,
            stops=Stops.PACKETS,
        )
    if status["without_flows"]:
        seen = f"Table 0 has no flow for {status['without_flows']} of its tunnels and workloads."
        return Fault(
            Code.NO_FLOWS, f"Bridge {bridge} has lost flows, so it drops packets.", seen, restart, stops=Stops.PACKETS
        )
    if not status["controllers"] and status["connection"] == "connected":
        return Fault(
            Code.NO_FLOWS,
            f"ovn-controller does not update the flows of {bridge}.",
            "Open vSwitch has no OpenFlow connection.",
            restart,
            stops=Stops.CHANGES,
        )
    return None


def _off(text: str, seen: str, remedy: str) -> Fault:
    return Fault(Code.CONTROLLER_OFF, text, seen, remedy, stops=Stops.CHANGES)


def _controller(status: Status) -> Optional[Fault]:
    answer, error = status["daemons"]["ovn-controller"], status["southbound_error"]
    if answer.fault:
        text, remedy = silent("ovn-controller", answer.fault)
        return _off(f"{text}, so the chassis receives no changes.", answer.text, remedy)
    registration = _registration(status) if "registered" in status else None
    if status["paused"] and not registration:
        return _off(
            "ovn-controller is paused, so the chassis receives no changes.",
            "Its debug/status is paused.",
            "Run: ovn-appctl -t ovn-controller debug/resume",
        )
    if status["connection"] != "connected":
        return _disconnected(status)
    if status["refused"]:
        text = (
            "TLS with the Southbound fails because of a certificate, "
            "so ovn-controller cannot connect again when its connection ends."
        )
        return Fault(Code.CERTIFICATE_REFUSED, text, f"{error}.", _NEW_CERTIFICATE, stops=Stops.CHANGES)
    if error:
        text = "The Southbound does not answer this host, although ovn-controller reports a connection."
        return Fault(
            Code.SOUTHBOUND_SILENT,
            text,
            f"{error}.",
            "Check the Southbound servers with the playbook northbound.ovn.health.",
            stops=Stops.CHANGES,
        )
    return registration


def _disconnected(status: Status) -> Fault:
    remote, error = status["external_ids"].get("ovn-remote"), status["southbound_error"]
    text = (
        f"ovn-controller is not connected to the Southbound ({remote or 'no ovn-remote'}), "
        "so the chassis receives no changes."
    )
    if not remote:
        return _off(text, "Open vSwitch has no external_ids:ovn-remote.", f"Run {DEPLOY}.")
    for row in status["ssl"] if "ssl:" in remote else ():
        seen = (
            f"It uses {row['private_key']}, {row['certificate']} and {row['ca_cert']}, "
            "since the Open vSwitch table SSL has these files."
        )
        remedy = f"Check the address and {_LOG}. If the files are wrong, remove them there: ovs-vsctl del-ssl"
        return _off(text, f"{seen} {error}." if error else seen, remedy)
    if status["refused"]:
        return _off(text, f"TLS fails because of a certificate: {error}.", _NEW_CERTIFICATE)
    if error:
        remedy = (
            "Check the Southbound servers with the playbook northbound.ovn.health, and the firewalls. "
            f"If the address is wrong, run {DEPLOY}."
        )
        return _off(text, f"A test connection fails too: {error}.", remedy)
    return _off(text, f"It reports: {status['connection']}.", f"Read the reason in {_LOG}.")


def _registration(status: Status) -> Optional[Fault]:
    keys = status["external_ids"]
    name, wanted = keys.get("system-id", ""), configured_encaps(keys)
    others = sorted({(row["ip"], row["chassis_name"]) for row in status["encaps_by_ip"] if row["chassis_name"] != name})
    taken = " ".join(f"The address {ip} is registered by chassis {other}." for ip, other in others)
    free = (
        "Give each host its own tunnel address. If the other chassis is gone, "
        "run the playbook northbound.ovn.remove_chassis."
    )
    if not status["registered"]:
        text = f"The Southbound has no chassis {name}, although ovn-controller is connected."
        if not wanted:
            return _off(text, "ovn-encap-type and ovn-encap-ip are not both set.", f"Run {DEPLOY}.")
        remedy = (
            f"Read the reason in {_LOG}. With role-based access control, "
            f"the CN of this host's certificate must be {name}; {DEPLOY} sets both."
        )
        return _off(text, taken or "No other chassis has its tunnel address.", free if taken else remedy)
    hostname = keys.get(f"hostname-{name}", keys.get("hostname"))
    renamed = hostname and hostname != status["hostname"]
    addresses = sorted({row["ip"] for row in status["encaps"]})
    if renamed and not any(one["ip"] in addresses for one in wanted):
        seen = (
            f"The Southbound has the chassis {name} on the host {status['hostname']}, "
            f"with the address {', '.join(addresses)}."
        )
        remedy = (
            "Give the host its name of the inventory, and restart ovn-controller: ovs-vsctl set Open_vSwitch . "
            "external_ids:system-id=NAME"
        )
        return _off(f"ovn-controller uses the system-id {name}, which another host has.", seen, remedy)
    if renamed:  # the role ovn_controller recognizes this command
        return _off(
            (
                f"The Southbound has the hostname {status['hostname']} for chassis {name}, "
                f"but external_ids:hostname is {hostname}."
            ),
            (
                "With role-based access control, ovn-controller may not change it, "
                "and the Southbound rejects all its writes."
            ),
            f"Run {DEPLOY}, or on a central host: ovn-sbctl --no-leader-only set Chassis {name} hostname={hostname}",
        )
    missing = [
        f"{one['type']} {one['ip']}"
        for one in wanted
        if not any(row["type"] == one["type"] and row["ip"] == one["ip"] for row in status["encaps"])
    ]
    if missing:
        remedy = free if taken else f"This OVN release may not support the tunnel type. Read the reason in {_LOG}."
        return _off(
            f"Chassis {name} is registered without {', '.join(missing)}.",
            taken or "Open vSwitch has this tunnel endpoint.",
            remedy,
        )
    return None
