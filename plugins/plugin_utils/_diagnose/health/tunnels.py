# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check the tunnels between chassis, from the results of tunnel_test."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import FEW, few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.interface_findings import (
    OPEN_PORTS,
    wrong_address,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.finding import from_finding

from .report import PROBLEM, WARNING, HealthReport

Answers = Mapping[str, Mapping[str, Any]]  # the results of a module, by host
Pairs = dict[tuple[str, str], str]  # a text for each sending and receiving host
_CHANCE = 0.001  # below this probability, loss does not explain that no large packet arrived
_LOSS = "Check the interfaces, cables and switches between these hosts for errors and congestion: ip -s link."
_DELAY = (
    "Check the load of these hosts, and the queues and routes between them. If they are far apart, "
    "raise round_trip_ms in ovn_health_limits."
)
_SENDER = "The test has also failed on the sending host, so read /var/log/openvswitch/ovs-vswitchd.log there first."
_SIZE = (
    "Raise the MTU of the switches and routers between these hosts, "
    "or lower that of the underlay interfaces and the workloads."
)


def check(
    report: HealthReport,
    controllers: Answers,
    sent: Answers,
    read: Answers,
    names: Mapping[str, str],
    faulty: Collection[str],
) -> bool:
    """Report tunnels that drop all packets, some, or the large ones, and slow ones.

    Return whether large packets are dropped.

    :param names: the hosts of the inventory, by the name of their chassis.
    :param faulty: the hosts whose reported fault can also stop their tunnels.
    """
    cut = {
        host
        for host, answer in controllers.items()
        for one in answer["findings"]
        if one["code"] in ("no_link", "tunnel_address") and not one["network"]
    }
    senders = {name: host for name, host in names.items() if "sent" in sent.get(host, {}) and host not in cut}
    receivers = {name: host for name, host in senders.items() if read.get(host, {}).get("counted")}
    silent = {
        (senders[name], host): "" for host in receivers.values() for name in read[host]["silent"] if name in senders
    }
    lossy: dict[str, Pairs] = {PROBLEM: {}, WARNING: {}}
    large: Pairs = {}
    measured, sizes = 0, set()
    for own, host in receivers.items():
        for name, arrived in read[host]["arrived"].items():
            if (
                name not in senders
                or (pair := (senders[name], host)) in silent
                or not (count := sent[pair[0]]["sent"].get(own))
            ):
                continue
            measured += 1
            loss = 1 - min(arrived["small"] / count["small"], 1)
            # The userspace datapath sends packets in batches, and loses the rest of one if its own host refuses a
            # packet.
            if loss and any(source == pair[0] for source, _receiver in silent):
                report.unknown.append(
                    f"the loss from {pair[0]} to {host} was not measured, "
                    f"because another tunnel of {pair[0]} is blocked"
                )
                continue
            if severity := report.compare("loss_percent", round(100 * loss)):
                lossy[severity][pair] = f"{loss:.0%} ".replace("%", " %")
            limit = (controllers[host]["chassis"]["mtu"] or {}).get("workloads", 0)
            tested = {mtu: packets for mtu, packets in zip(sent[pair[0]]["mtus"], arrived["large"]) if mtu <= limit}
            sizes.update([max(tested)] if tested else [])
            if (dropped := [mtu for mtu, packets in tested.items() if not packets]) and loss ** count[
                "large"
            ] < _CHANCE:
                large[pair] = f"{min(dropped)} bytes "
    # Heavy loss can also take the few packets of a tunnel that is not measured. A faulty chassis may lack its end of a
    # tunnel.
    losing = {host for host, count in Counter(host for pair in lossy[PROBLEM] for host in pair).items() if count > 2}
    _silent(
        report, {pair: "" for pair in silent if not (losing.intersection(pair) or pair[0] in faulty)}, controllers, read
    )
    for severity, pairs in lossy.items():
        _add(report, severity, pairs, "tunnels lose packets: {}. " + _LOSS)
    _add(report, PROBLEM, large, "tunnels pass small packets, but drop those of full size: {}. " + _SIZE)
    _delays(report, read, receivers)
    _bfd(report, controllers, silent, names, {*faulty, *cut}, set(receivers.values()))

    untested = sorted(controllers.keys() - receivers.values())
    if untested and len(controllers) > 1:
        errors = [
            answer["msg"]
            for host in untested
            for answer in (sent.get(host, {}), read.get(host, {}))
            if answer.get("msg")
        ]
        report.unknown.append(f"the tunnels of {few(untested)} were not tested" + (f": {errors[0]}" if errors else ""))
    if measured and len(receivers) > 1 and not (silent or large or any(lossy.values())):
        size = f", also with {min(sizes)} bytes" if sizes else ""
        report.state.append(
            f"packets cross the tunnels between {len(receivers)} chassis; "
            f"{measured} directions were measured for loss{size}"
        )
    return bool(large)


def _delays(report: HealthReport, read: Answers, hosts: Mapping[str, str]) -> None:
    """Report slow tunnels, or else the slowest one.

    Both ends measure the same round trip, so the shorter time counts.
    """
    times: dict[tuple[str, str], int] = {}
    for host in hosts.values():
        for name, time in read[host].get("round_trip_ms", {}).items():
            if name in hosts:
                pair = min(host, hosts[name]), max(host, hosts[name])
                times[pair] = min(time, times.get(pair, time))
    for severity in (PROBLEM, WARNING):
        slow = {
            pair: f"{time} ms " for pair, time in times.items() if report.compare("round_trip_ms", time) == severity
        }
        _add(report, severity, slow, "tunnels have a long round-trip time: {}. " + _DELAY)
    if times and not report.compare("round_trip_ms", longest := max(times.values())):
        report.state.append(f"the round-trip time of the measured tunnels is at most {max(longest, 1)} ms")


def _silent(report: HealthReport, pairs: Pairs, controllers: Answers, read: Answers) -> None:
    failed = {pair: "" for pair in pairs if read.get(pair[0], {}).get("msg")}
    _add(report, PROBLEM, failed, "no packet crosses the tunnels {}. " + _SENDER)
    pairs = {pair: "" for pair in pairs if pair not in failed}
    involved = Counter(host for pair in sorted(pairs) for host in pair)
    unaddressed = {host for host in involved if controllers[host]["chassis"]["missing_addresses"]}
    for host in sorted(unaddressed):
        report.add(PROBLEM, "tunnels", wrong_address(controllers[host]["chassis"]["missing_addresses"]).message, host)
    remedy = OPEN_PORTS
    if any(answer["chassis"]["encrypted"] for answer in controllers.values()):
        remedy += " For IPsec, open 500/udp and 4500/udp, and look at the output of: ipsec status."
    addresses = dict.fromkeys(
        f"{host} has {one['ip']}"
        for host, _count in involved.most_common()
        for one in controllers[host]["chassis"]["encaps"]
    )
    remedy += (
        " If they are open, check the tunnel addresses of both ends, and the routes between them: "
        f"{few(addresses) or 'the addresses are unknown'}."
    )
    remedy += " northbound.ovn.deploy --check names an address that differs from the inventory."
    _add(
        report,
        PROBLEM,
        {pair: "" for pair in pairs if not unaddressed.intersection(pair)},
        "no packet crosses the tunnels {}. " + remedy,
    )


def _add(report: HealthReport, severity: str, pairs: Pairs, text: str) -> None:
    """Report each pair at the end that has more bad tunnels, so that one bad host is one finding."""
    ends, sources = Counter(host for pair in pairs for host in pair), Counter(source for source, _receiver in pairs)
    by_host: dict[str, list[str]] = {}
    for (source, receiver), detail in sorted(pairs.items()):
        host = min(source, receiver, key=lambda one: (-ends[one], -sources[one], one))
        by_host.setdefault(host, []).append(f"{detail}from {source} to {receiver}")
    common = text.replace("{}", few(one for own in by_host.values() for one in own), 1) if len(by_host) > FEW else ""
    for host, own in by_host.items():
        report.add(severity, "tunnels", common or text.replace("{}", few(own), 1), host)


def _bfd(
    report: HealthReport,
    controllers: Answers,
    silent: Pairs,
    names: Mapping[str, str],
    faulty: Collection[str],
    tested: set[str],
) -> None:
    """Report the tunnels that a chassis itself finds down, unless the reason is already known.

    :param tested: the hosts that have sent and counted test packets.
    """
    reported = {frozenset(pair) for pair in silent}
    for host, answer in controllers.items():
        for one in (one for one in answer["findings"] if one["code"] == "tunnel_down"):
            other = names.get(one["peer"], one["peer"])
            if other not in faulty and (pair := frozenset((host, other))) not in reported:
                reported.add(pair)
                if pair <= tested and one["seen"].startswith("BFD"):
                    remedy = "If this lasts, compare the BFD state on both chassis: ovs-appctl bfd/show"
                    text = (
                        f"test packets cross the tunnel to {other}, but OVN treats it as down, "
                        f"which affects gateways. {one['seen']} {remedy}"
                    )
                    report.add(WARNING, "tunnels", text, host)
                else:
                    report.add(PROBLEM, "tunnels", from_finding(one).message, host)
