# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check chassis and ports, from the Southbound."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.marks import ON_DEMAND
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.learned_routes import REMEDY
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.ports import is_reserved

from .hosts import shared
from .report import NAME, PROBLEM, WARNING, HealthReport

GATEWAYS = ("chassisredirect", "l3gateway")


def changes(report: HealthReport, answers: Mapping[str, Mapping[str, Any]], active: bool) -> None:
    """Report whether ovn-northd writes changes to the Southbound.

    :param answers: the results of the module sync, by host.
    :param active: an ovn-northd is active.
    """
    failures = [answer for answer in answers.values() if (answer.get("failure") or {}).get("code") == "timeout"]
    rejected = [answer["msg"] for answer in failures if answer["failure"]["table"] == "SB_Global"]
    if rejected:
        report.add(PROBLEM, "ovn-northd", f"{rejected[0].removeprefix('wait: ').rstrip('.')}.")
    elif any(answer.get("nb_cfg") is not None for answer in answers.values()):
        report.state.append("changes of the Northbound reach the Southbound")
    elif failures and active:
        report.add(
            WARNING,
            "ovn-northd",
            "ovn-northd has not applied a change within 30 seconds. Check its CPU usage and its log.",
        )
    else:
        reason = next((f": {answer['msg']}" for answer in answers.values() if answer.get("msg")), "")
        if any("nb_cfg" in answer for answer in answers.values()):
            reason = ", because check mode writes nothing"
        report.unknown.append(f"whether changes of the Northbound reach the Southbound was not tested{reason}")


def chassis(report: HealthReport, answer: Mapping[str, Any], names: Mapping[str, str], down: Collection[str]) -> None:
    """Compare the registered chassis with the inventory.

    :param answer: the result of chassis_info.
    :param names: the hosts of the inventory, by the name of their chassis.
    :param down: the hosts whose fault is reported already. The Southbound still has the last state of their chassis.
    """
    own = [one for one in answer["chassis"] if not (one["is_vtep"] or one["is_remote"])]
    registered = {one["name"] for one in own}
    for name, host in names.items():
        if name not in registered and host not in down:
            report.add(
                PROBLEM,
                "chassis",
                (
                    "the chassis is not registered in the Southbound. Start ovn-controller on the host, "
                    "and check it with controller_info."
                ),
                host,
            )
    for one in own:
        if one["name"] not in names:
            report.add(
                WARNING,
                "chassis",
                (
                    "the chassis is not in the inventory. If it is gone for good, "
                    f"run northbound.ovn.remove_chassis with ovn_host={NAME}."
                ),
                one["name"],
            )
        if one["late"] and names.get(one["name"]) not in down:
            text = (
                f"ovn-controller is behind: it has not installed configuration {answer['nb_cfg']} yet. "
                "Check the host, and /var/log/ovn/ovn-controller.log."
            )
            report.add(PROBLEM, "chassis", text, one["name"])
    for name in answer["stale"]:
        report.add(
            WARNING,
            "chassis",
            (
                "a stale row in Chassis_Private makes ovn-northd wait for this chassis. "
                f"Remove it with ovn-sbctl --no-leader-only destroy Chassis_Private {NAME}."
            ),
            name,
        )
    for hostname, several in shared({one["name"]: [one["hostname"]] for one in own}).items():
        report.add(
            WARNING,
            "chassis",
            f"{few(several)} have the same hostname, {hostname}. Use chassis names in options:requested-chassis.",
        )
    for ip, several in shared({one["name"]: {encap["ip"] for encap in one["encaps"]} for one in own}).items():
        report.add(PROBLEM, "chassis", f"{few(several)} have the same tunnel address, {ip}. Correct ovn-encap-ip.")
    current = [one for one in own if not one["late"] and names.get(one["name"]) not in down]
    report.state += [f"{len(current)} of {len(own)} chassis are up to date"] if current else []


def switches(report: HealthReport, chassis: Sequence[Mapping[str, Any]], hosts: Mapping[str, str]) -> None:
    """Report switches with hardware VTEPs that are not registered.

    :param hosts: the hosts that run ovn-controller-vtep, by the name of the switch.
    """
    for name in sorted(hosts.keys() - {one["name"] for one in chassis if one["is_vtep"]}):
        text = (
            f"the switch {name} is not registered in the Southbound. "
            "It must be the only Physical_Switch in its database; see ovn-controller-vtep.log."
        )
        report.add(PROBLEM, "chassis", text, hosts[name])


def ports(
    report: HealthReport,
    down: Sequence[Mapping[str, Any]],
    known: Collection[str],
    faulty: Collection[str],
    unclaimed: Mapping[str, Mapping[str, str]],
) -> None:
    """Report enabled ports that do not work.

    :param down: the ports that port_binding_info found unbound or not up.
    :param known: the ports that are disabled, or whose fault is reported already.
    :param faulty: the chassis whose fault is reported already.
    :param unclaimed: by host, the iface-id of each interface that is not connected.
    """
    similar = {
        key.lower(): (host, interface, given)
        for host, own in unclaimed.items()
        for interface, given in own.items()
        for key in (interface, given.strip())
    }
    for port in down:
        name = port["logical_port"]
        places = (
            [port["chassis"]]
            if port.get("chassis")
            else [one["name"] for one in port.get("ha_chassis", ())] or port.get("requested_chassis", ())
        )
        if (
            name in known
            or (ON_DEMAND in port["external_ids"] and not port.get("chassis"))
            or (places and all(place in faulty for place in places))
        ):
            continue
        # remote ports belong to another site
        if port["reasons"] and port["type"] != "remote" and not is_reserved(port):
            # the same reason of many ports is one finding
            text = port["reasons"][0].replace(f"iface-id={name}", f"iface-id={NAME}")
            host, interface, given = similar.get(name.lower(), ("", "", name))
            if given != name and not port.get("chassis"):
                text = (
                    f'No chassis has claimed it, and the interface {interface} on {host} has the iface-id "{given}". '
                    f"If it is meant, set iface-id={name}."
                )
            report.add(PROBLEM if port["type"] in GATEWAYS else WARNING, "ports", text, name)


def backends(report: HealthReport, down: Sequence[Mapping[str, Any]], unchecked: Sequence[Mapping[str, Any]]) -> None:
    """Report backends that have never started.

    Before OVN 26.09 their load balancers use them, because only a backend's own chassis checks it.

    :param down: the ports that port_binding_info found unbound or not up.
    :param unchecked: the rows of Service_Monitor without a status.
    """
    monitored = {monitor["logical_port"] for monitor in unchecked}
    text = (
        "a load balancer sends connections to this backend, which has never started, and they time out. Start it, "
        "or remove it from the load balancer."
    )
    for port in down:
        if port["logical_port"] in monitored and not port.get("chassis"):
            report.add(WARNING, "ports", text, port["logical_port"])


def routers(report: HealthReport, learning: Sequence[str]) -> None:
    """Report routers that are to learn routes, in a release whose access control prevents it."""
    for name in learning:
        text = (
            "the router learns no routes: with role-based access control, "
            f"this release does not let chassis write them. To correct this, {REMEDY}."
        )
        report.add(WARNING, "routers", text, name)


def networks(report: HealthReport, chassis: Sequence[Mapping[str, Any]], localnet: Sequence[Mapping[str, Any]]) -> None:
    """Report ports of physical networks that no chassis has."""
    known = {network for one in chassis for network in one["bridge_mappings"]}
    for port in localnet if chassis else ():
        network = port["options"].get("network_name", "")
        if network not in known:
            text = (
                f'no chassis has the physical network "{network}", so the port connects nothing. '
                "Correct options:network_name, or the bridge mappings."
            )
            report.add(WARNING, "ports", text, port["name"])


def gateways(report: HealthReport, chassis: Sequence[Mapping[str, Any]], needed: Mapping[str, Sequence[str]]) -> None:
    """Report gateway chassis that lack a physical network. If all lack it, only the active one is reported.

    :param needed: the physical networks of each gateway port.
    """
    known = {network for one in chassis for network in one["bridge_mappings"]}
    for one in chassis:
        for port in one["gateway_ports"]:
            wanted = {network for network in needed.get(port["port"], ()) if port["active"] or network in known}
            if wanted and wanted.isdisjoint(one["bridge_mappings"]):
                level, role = (PROBLEM, "active") if port["active"] else (WARNING, "standby")
                text = (
                    f"its {role} chassis {one['name']} lacks the physical network {' or '.join(sorted(wanted))}. "
                    "Add it to the bridge mappings there."
                )
                report.add(level, "ports", text, port["port"])
