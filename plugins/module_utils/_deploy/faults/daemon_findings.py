# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the faults of the daemons of a chassis, of its registration in the Southbound, and of its flows. Pure."""

from __future__ import annotations

import socket
from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import NamedTuple, Optional

from ..._ovn.command import Command, on_host, playbook, sbctl
from ..._ovn.fault import Code, Fault, Stops
from ..ovs import liveness
from ..ovs.controller_status import Registration, configured_encaps, configured_hostname, integration_bridge
from ..ovs.finding import DEPLOY, Results
from .controller_state import ControllerState

_LOG = "/var/log/ovn/ovn-controller.log"
_NEW_CERTIFICATE = "If the certificate is valid, check the clocks. A deployment replaces a wrong or expired one."
_DEPLOY_AGAIN = "Deploy the host again."
_CHECK_PATH = "Check that the firewalls let this host reach the Southbound servers, and that these are running."


class Silence(NamedTuple):
    """What is wrong with a daemon that does not reply, without a period, and the remedy."""

    text: str
    remedy: str
    commands: tuple[Command, ...] = ()


def describe_silence(name: str, fault: str, unit: str = "") -> Silence:
    """Describe a fault of `liveness`.

    :param unit: that of systemd, if it does not have the name of the daemon.
    """
    unit = unit or name
    restart = f"restart it: systemctl restart {unit}"
    if fault == liveness.STOPPED:
        return Silence(f"{name} is not running", "Start it.", (on_host("systemctl", "start", unit),))
    if fault == liveness.SUSPENDED:
        return Silence(f"{name} is frozen", "Let it continue.", (on_host("systemctl", "kill", "--signal=CONT", unit),))
    if fault == liveness.FROZEN:
        remedy = f"If systemd has frozen its unit, run systemctl thaw {unit}. Otherwise {restart}"
        return Silence(f"{name} is frozen", remedy)
    remedy = f"Check the CPU load and its log. If it does not recover, {restart}"
    return Silence(f"{name} is too busy to respond", remedy)


def lacks_southbound(fault: Fault) -> bool:
    """Return whether a fault only says that the chassis cannot use the Southbound, whose servers can be the cause."""
    return fault.code in (Code.DAEMON_DISCONNECTED, Code.CERTIFICATE_REFUSED, Code.SOUTHBOUND_SILENT)


def forwards_packets(state: ControllerState) -> bool:
    """Return whether Open vSwitch runs, and has the flows of OVN."""
    return state.knows_interfaces and not _fault_of_flows(state)


def receives_changes(state: ControllerState) -> bool:
    """Return whether ovn-controller follows the Southbound."""
    return not state.ovsdb.fault and not _fault_of_controller(state)


def check(state: ControllerState) -> Results:
    """Yield the faults, the most fundamental first, and what is fine."""
    yield from _check_open_vswitch(state)
    of_controller = _fault_of_controller(state)
    of_flows = _fault_of_flows(state)
    if of_controller and of_flows:  # the flows are missing because of ovn-controller
        yield replace(of_controller, seen=f"{of_controller.seen} {of_flows.seen}", stops=Stops.PACKETS)
    elif of_controller:
        yield of_controller
    elif of_flows:
        yield of_flows
    if forwards_packets(state):
        yield "flows of OVN"
    if receives_changes(state):
        yield "Southbound connection"


def _check_open_vswitch(state: ControllerState) -> Results:
    if state.vswitchd.fault:
        yield _daemon_down("ovs-vswitchd", state.vswitchd, "forwards no new connections", Stops.PACKETS)
    else:
        yield "ovs-vswitchd"
    are_both_stopped = state.ovsdb.fault == state.vswitchd.fault == liveness.STOPPED
    if state.ovsdb.fault and not are_both_stopped:  # the unit of ovs-vswitchd starts both
        title = "The ovsdb-server of Open vSwitch"
        yield _daemon_down("ovsdb-server", state.ovsdb, "cannot connect new workloads", Stops.CHANGES, title)


def _daemon_down(daemon: str, reply: liveness.DaemonReply, effect: str, stops: Stops, title: str = "") -> Fault:
    silence = describe_silence(title or daemon, reply.fault, unit=daemon)
    text = f"{silence.text}, so the chassis {effect}."
    return Fault(
        Code.DAEMON_DOWN, text, reply.text, silence.remedy, stops=stops, daemon=daemon, commands=silence.commands
    )


def _fault_of_flows(state: ControllerState) -> Optional[Fault]:
    if not state.knows_interfaces:
        return None
    bridge = integration_bridge(state.local.external_ids)
    if state.flows.error:
        text = f"Open vSwitch does not run the bridge {bridge}."
        remedy = (
            f"Read the reason in /var/log/openvswitch/ovs-vswitchd.log, and check the datapath type. Then run {DEPLOY}."
        )
        return Fault(Code.NO_FLOWS, text, f"{state.flows.error}.", remedy, stops=Stops.PACKETS)
    # the key only acts from the start of the daemon
    if state.local.restore_wait and "revalidators:" not in state.vswitchd.text:
        text = "ovs-vswitchd waits for its flows to be restored, so the chassis forwards no new connections."
        seen = "It has started with other_config:flow-restore-wait."
        remedy = "Unless a restart is in progress, remove this key."
        command = on_host("ovs-vsctl", "remove", "Open_vSwitch", ".", "other_config", "flow-restore-wait")
        return Fault(
            Code.DAEMON_PAUSED, text, seen, remedy, stops=Stops.PACKETS, daemon="ovs-vswitchd", commands=(command,)
        )
    if not state.flows.total:
        text = f"Bridge {bridge} has no flows, so it drops all packets."
        return _lost_flows(text, "Open vSwitch counts 0 flows.", Stops.PACKETS)
    if state.flows.ports_without:
        text = f"Bridge {bridge} has lost flows, so it drops packets."
        seen = f"Table 0 has no flow for {state.flows.ports_without} of its tunnels and workloads."
        return _lost_flows(text, seen, Stops.PACKETS)
    if state.is_connected and not state.openflow_connections:
        text = f"ovn-controller does not update the flows of {bridge}."
        return _lost_flows(text, "Open vSwitch has no OpenFlow connection.", Stops.CHANGES)
    return None


def _lost_flows(text: str, seen: str, stops: Stops) -> Fault:
    remedy = "Restart ovn-controller, which installs all flows again."
    restart = on_host("systemctl", "restart", "ovn-controller")
    return Fault(Code.NO_FLOWS, text, seen, remedy, stops=stops, commands=(restart,))


def _controller_fault(code: Code, text: str, seen: str, remedy: str, *commands: Command) -> Fault:
    return Fault(code, text, seen, remedy, stops=Stops.CHANGES, daemon="ovn-controller", commands=commands)


_paused = partial(_controller_fault, Code.DAEMON_PAUSED)
_not_connected = partial(_controller_fault, Code.DAEMON_DISCONNECTED)
_not_registered = partial(_controller_fault, Code.CHASSIS_NOT_REGISTERED)


def _fault_of_controller(state: ControllerState) -> Optional[Fault]:
    southbound = state.southbound
    if state.controller.fault:
        return _daemon_down("ovn-controller", state.controller, "receives no changes", Stops.CHANGES)
    if state.ovsdb.fault:  # its configuration is unknown
        return None
    if southbound.registration and (fault := _fault_of_registration(state.local.external_ids, southbound.registration)):
        return fault
    if state.paused:
        text = "ovn-controller is paused, so the chassis receives no changes."
        resume = on_host("ovn-appctl", "-t", "ovn-controller", "debug/resume")
        return _paused(text, "Its debug/status is paused.", "Let it continue.", resume)
    if not state.is_connected:
        return _disconnected(state)
    if southbound.refused:
        text = (
            "TLS with the Southbound fails because of a certificate, "
            "so ovn-controller cannot connect again when its connection ends."
        )
        return Fault(
            Code.CERTIFICATE_REFUSED,
            text,
            f"{southbound.error}.",
            _NEW_CERTIFICATE,
            stops=Stops.CHANGES,
            commands=(playbook("deploy"),),
        )
    if southbound.error:
        text = "The Southbound does not answer this host, although ovn-controller reports a connection."
        return Fault(Code.SOUTHBOUND_SILENT, text, f"{southbound.error}.", _CHECK_PATH, stops=Stops.CHANGES)
    return None


def _disconnected(state: ControllerState) -> Fault:
    """Return the fault of an ovn-controller without a connection, with the most likely reason."""
    remote = state.local.external_ids.get("ovn-remote")
    error = state.southbound.error
    files = state.local.ssl
    text = (
        f"ovn-controller is not connected to the Southbound ({remote or 'no ovn-remote'}), "
        "so the chassis receives no changes."
    )
    if not remote:
        return _not_connected(text, "Open vSwitch has no external_ids:ovn-remote.", _DEPLOY_AGAIN, playbook("deploy"))
    if files and "ssl:" in remote:
        seen = (
            f"It uses {files['private_key']}, {files['certificate']} and {files['ca_cert']}, "
            "since the Open vSwitch table SSL has these files."
        )
        if error:
            seen += f" {error}."
        remedy = f"Check the address and {_LOG}. If the files are wrong, remove them there: ovs-vsctl del-ssl"
        return _not_connected(text, seen, remedy)
    if state.southbound.refused:
        return _not_connected(
            text, f"TLS fails because of a certificate: {error}.", _NEW_CERTIFICATE, playbook("deploy")
        )
    if error:
        remedy = f"{_CHECK_PATH} If the address is wrong, run {DEPLOY}."
        return _not_connected(text, f"A test connection fails too: {error}.", remedy)
    return _not_connected(text, f"It reports: {state.controller.text}.", f"Read the reason in {_LOG}.")


def has_wrong_hostname(state: ControllerState) -> bool:
    """Return whether the Southbound has the chassis of this host, but with another hostname."""
    keys = state.local.external_ids
    registration = state.southbound.registration
    if not registration or not registration.exists:
        return False
    return _hostnames_differ(keys, registration) and _has_own_address(keys, registration)


def _hostnames_differ(keys: Mapping[str, str], registration: Registration) -> bool:
    hostname = configured_hostname(keys)
    return bool(hostname) and hostname != registration.hostname


def _has_own_address(keys: Mapping[str, str], registration: Registration) -> bool:
    """Return whether the registered chassis has a tunnel address of this host."""
    registered = {encap.ip for encap in registration.encaps}
    return any(encap.ip in registered for encap in configured_encaps(keys))


def _fault_of_registration(keys: Mapping[str, str], registration: Registration) -> Optional[Fault]:
    if not registration.exists:
        return _unregistered(keys, registration)
    if not _hostnames_differ(keys, registration):
        return _missing_endpoints(keys, registration)
    if _has_own_address(keys, registration):
        return _wrong_hostname(keys, registration)
    return _system_id_of_another_host(keys, registration)


def _address_is_taken(text: str, registration: Registration) -> Fault:
    seen = [f"The address {rival.ip} is registered by chassis {rival.chassis}." for rival in registration.rivals]
    remedy = (
        "Give each host its own tunnel address. If that chassis is this very host, set the system-id back. "
        "Only if its host no longer exists, run the northbound.ovn.remove_chassis playbook."
    )
    return _not_registered(text, " ".join(seen), remedy)


def _system_id_has_changed(name: str, earlier: str) -> Fault:
    return _not_registered(
        f"The system-id of this host has changed from {earlier} to {name}, so the chassis receives no changes.",
        f"The Southbound has the chassis {earlier} with the hostname and the tunnel address of this host.",
        "Set it back, also in /etc/openvswitch/system-id.conf if it has changed there.",
        on_host("systemctl", "stop", "ovn-controller"),
        on_host("ovs-vsctl", "set", "Open_vSwitch", ".", f"external_ids:system-id={earlier}"),
        on_host("systemctl", "start", "ovn-controller"),
    )


def _unregistered(keys: Mapping[str, str], registration: Registration) -> Fault:
    name = keys.get("system-id", "")
    text = f"The Southbound has no chassis {name}, although ovn-controller is connected."
    if not configured_encaps(keys):
        return _not_registered(
            text, "ovn-encap-type and ovn-encap-ip are not both set.", _DEPLOY_AGAIN, playbook("deploy")
        )
    hostname = configured_hostname(keys) or socket.gethostname()
    for rival in registration.rivals:
        if rival.hostname == hostname:
            return _system_id_has_changed(name, rival.chassis)
    if registration.rivals:
        return _address_is_taken(text, registration)
    remedy = (
        f"Read the reason in {_LOG}. With role-based access control, "
        f"the CN of this host's certificate must be {name}; {DEPLOY} sets both."
    )
    return _not_registered(text, "No other chassis has its tunnel address.", remedy)


def _missing_endpoints(keys: Mapping[str, str], registration: Registration) -> Optional[Fault]:
    missing = [f"{encap.type} {encap.ip}" for encap in configured_encaps(keys) if encap not in registration.encaps]
    if not missing:
        return None
    text = f"Chassis {keys.get('system-id', '')} is registered without {', '.join(missing)}."
    if registration.rivals:
        return _address_is_taken(text, registration)
    remedy = f"This OVN release may not support the tunnel type. Read the reason in {_LOG}."
    return _not_registered(text, "Open vSwitch has this tunnel endpoint.", remedy)


def _wrong_hostname(keys: Mapping[str, str], registration: Registration) -> Fault:
    name = keys.get("system-id", "")
    hostname = configured_hostname(keys)
    text = (
        f"The Southbound has the hostname {registration.hostname} for chassis {name}, "
        f"but external_ids:hostname is {hostname}."
    )
    seen = (
        "With role-based access control, ovn-controller may not change it, and the Southbound rejects all its writes."
    )
    command = sbctl("set", "Chassis", name, f"hostname={hostname}")
    return _not_registered(text, seen, "Correct it in the Southbound.", command)


def _system_id_of_another_host(keys: Mapping[str, str], registration: Registration) -> Fault:
    name = keys.get("system-id", "")
    addresses = sorted({encap.ip for encap in registration.encaps})
    seen = (
        f"The Southbound has the chassis {name} on the host {registration.hostname}, "
        f"with the address {', '.join(addresses)}."
    )
    remedy = (
        "Give the host its name of the inventory, and restart ovn-controller: ovs-vsctl set Open_vSwitch . "
        "external_ids:system-id=NAME"
    )
    return _not_registered(f"ovn-controller uses the system-id {name}, which another host has.", seen, remedy)
