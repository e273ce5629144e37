# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check the daemons, releases, certificates, clocks and disks of the hosts."""

from __future__ import annotations

import statistics
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.daemon_findings import silent

from .report import PROBLEM, WARNING, HealthReport

Answers = Mapping[str, Mapping[str, Any]]  # the results of a module, by host
_EFFECTS = {
    "ovn-northd": "changes to the Northbound have no effect",
    "ovn-ic": "this site exchanges no changes with other sites",
}


def daemons(
    report: HealthReport,
    answers: Answers,
    runs: Mapping[str, Collection[str]],
    checked: Collection[str],
    southbound: bool,
) -> None:
    """Whether the daemons run, and in which releases.

    :param runs: the hosts that run each daemon.
    :param checked: the hosts for which controller_info tells what is wrong with ovn-controller and ovs-vswitchd.
    :param southbound: whether clients can use the Southbound.
    """
    releases: dict[str, dict[str, list[str]]] = {"OVN": {}, "Open vSwitch": {}}
    for host, answer in answers.items():
        for name in (name for name, hosts in runs.items() if host in hosts):
            found = answer["daemons"][name]
            if not found["running"]:
                text, remedy = silent(name, found.get("fault", "stopped"))
                if name == "ovn-controller-vtep":  # it does not respond before it has been connected to both databases
                    text, remedy = (
                        f"{name} is not running, or has not reached its databases yet",
                        "Start it, or check its log.",
                    )
                if name in _EFFECTS and not any(
                    other["daemons"][name]["status"] == "active" for key, other in answers.items() if key in runs[name]
                ):
                    text += f", and no checked instance is active, so {_EFFECTS[name]}"
                if host not in checked or name not in ("ovn-controller", "ovs-vswitchd"):
                    report.add(PROBLEM, "daemons", f"{text}. {remedy}", host)
                continue
            if found["replaced"]:
                report.add(
                    WARNING,
                    "releases",
                    f"{name} still runs release {found['release']}, although a new one is installed. Restart it.",
                    host,
                )
            if name == "ovn-controller-vtep" and found["status"] == "not connected" and southbound:
                report.add(
                    PROBLEM,
                    "daemons",
                    f"{name} is not connected to the Southbound or to the switch. Check its log.",
                    host,
                )
            releases["Open vSwitch" if name == "ovs-vswitchd" else "OVN"].setdefault(found["release"], []).append(host)
        for unit, settings in answer.get("waiting", {}).items():
            text = (
                f"{unit} runs with {', '.join(settings['running'])}; "
                f"{', '.join(settings['configured'])} takes effect when it restarts."
            )
            report.add(WARNING, "daemons", text, host)
        if answer.get("unguarded"):
            text = (
                "the rules that keep chassis away from the databases were deleted or changed. "
                "Run systemctl restart northbound-ovn-guard."
            )
            report.add(PROBLEM, "firewalls", text, host)
        controller = answer["daemons"]["ovn-controller"]
        if (
            southbound
            and host in runs["ovn-controller"]
            and host not in checked
            and controller["running"]
            and controller["status"] != "connected"
        ):
            report.add(
                PROBLEM,
                "daemons",
                "ovn-controller is not connected to the Southbound. Check it with controller_info.",
                host,
            )
    for what, hosts in releases.items():
        if len(hosts) > 1:
            text = "; ".join(f"{release} on {few(dict.fromkeys(names))}" for release, names in sorted(hosts.items()))
            report.add(WARNING, "releases", f"several releases of {what} are running: {text}. Finish the upgrade.")
        elif hosts:
            report.state.append(f"{what} {next(iter(hosts))} on all checked hosts")


def instances(report: HealthReport, answers: Answers, name: str, hosts: Collection[str], served: bool) -> None:
    """Whether exactly one instance of ovn-northd or ovn-ic is active.

    :param hosts: the hosts that run the daemon.
    :param served: whether clients can use its databases.
    """
    states = {host: answers[host]["daemons"][name]["status"] for host in hosts if host in answers}
    active = [host for host, state in states.items() if state == "active"]
    if len(active) == 1:
        report.state += [f"{name} is active on {active[0]}"] if served else []
    elif active:
        report.add(
            PROBLEM, name, f"{name} is active on {' and '.join(active)}. Connect all instances to the same Southbound."
        )
    elif served and len(states) == len(hosts) and set(states.values()) == {"standby"}:
        report.add(
            PROBLEM,
            name,
            (
                f"No {name} is active, so {_EFFECTS[name]}. "
                f"Check its connections to the databases in /var/log/ovn/{name}.log."
            ),
        )
    for host, state in states.items():
        if state == "not connected" and served:
            remedy = "Check them, then run northbound.ovn.interconnect, which also accepts restored ones"
            report.add(PROBLEM, name, f"{name} is not connected to the interconnection databases. {remedy}.", host)
        elif state not in ("active", "standby", "not connected", None):
            report.add(PROBLEM, name, f"{name} is {state}. To end a pause, run ovn-appctl -t {name} resume.", host)
        elif served and active and (databases := answers[host]["daemons"][name].get("disconnected")):
            level, effect = (PROBLEM, _EFFECTS[name]) if state == "active" else (WARNING, "it cannot take over")
            report.add(
                level,
                name,
                f"{name} is not connected to {' and '.join(databases)}, so {effect}. Check /var/log/ovn/{name}.log.",
                host,
            )


def certificates(report: HealthReport, answers: Answers) -> None:
    """Whether certificates and their CAs are valid for long enough."""
    ends: dict[str, int] = {}
    for host, answer in answers.items():
        if answer["problems"]:
            expired = any(
                one["days_left"] < 0 and one["fingerprint"] == answer["authority"] for one in answer["authorities"]
            )
            remedy = (
                "northbound.ovn.rotate_certificates with a new CA"
                if expired
                else "northbound.ovn.deploy, which replaces the certificate"
            )
            # without the remedies for people who issue them
            text = "; ".join(text.partition(". ")[0].removesuffix(".") for text in answer["problems"])
            report.add(
                PROBLEM,
                "certificates",
                f"{text}. New TLS connections of this host can fail. Run {remedy}.",
                host,
                cause=True,
            )
        if answer["days_left"] is None:
            continue
        ends.update({} if answer["problems"] else {host: answer["days_left"]})
        severity = report.compare("certificate_days", answer["days_left"])
        if severity and not answer["problems"]:
            report.add(
                severity,
                "certificates",
                (
                    f"the certificate expires in {answer['days_left']} days. "
                    "Run northbound.ovn.deploy or northbound.ovn.rotate_certificates."
                ),
                host,
            )
        for authority in answer["authorities"]:
            severity = report.compare("authority_days", authority["days_left"])
            if severity and authority["fingerprint"] == answer["authority"]:
                text = (
                    f"The CA '{authority['common_name']}' expires in {authority['days_left']} days, "
                    "and with it all certificates. Replace it with northbound.ovn.rotate_certificates."
                )
                report.add(severity, "certificates", text)
    if ends:
        first = min(ends, key=lambda host: ends[host])
        report.state.append(f"the next certificate expires in {ends[first]} days, on {first}")


def clocks(report: HealthReport, answers: Answers) -> None:
    """Whether a clock differs from the median of all clocks."""
    ahead = {host: answer["clock"] for host, answer in answers.items() if answer["clock"] is not None}
    usual = statistics.median(ahead.values()) if ahead else 0
    for host, seconds in ahead.items():
        severity = report.compare("clock_seconds", abs(seconds - usual))
        if severity:
            report.add(
                severity,
                "clocks",
                (
                    f"the clock differs from the other hosts by {round(seconds - usual):+d} s. "
                    "Check its time synchronization."
                ),
                host,
                cause=True,
            )


def disks(report: HealthReport, free: Mapping[str, int]) -> None:
    """Whether the disks of the databases have enough free space.

    :param free: in percent, by host.
    """
    for host, percent in free.items():
        if severity := report.compare("disk_percent", percent):
            text = (
                f"only {percent} % of the disk with /var/lib/ovn is free. Free disk space: "
                "a full disk stops the databases, and can damage their files."
            )
            report.add(severity, "disks", text, host, cause=True)


def identities(report: HealthReport, answers: Answers) -> set[str]:
    """Report and return the hosts that use the same chassis name or tunnel address.

    The Southbound then has only one of them.
    """
    found = set()
    for what, column in (("system-id", "system_id"), ("ovn-encap-ip", "encap_ips")):
        own = {host: answer[column] for host, answer in answers.items() if answer[column]}
        for value, hosts in shared(
            {host: [values] if isinstance(values, str) else values for host, values in own.items()}
        ).items():
            report.add(
                PROBLEM,
                "chassis",
                (
                    f"{few(hosts)} have the same {what}, {value}, so the Southbound has only one of them. "
                    "Give each host its own."
                ),
            )
            found.update(hosts)
    return found


def shared(values: Mapping[str, Iterable[str]]) -> dict[str, list[str]]:
    """The values with more than one owner, and their owners."""
    owners: dict[str, list[str]] = {}
    for owner, own in values.items():
        for value in own:
            owners.setdefault(value, []).append(owner)
    return {value: names for value, names in owners.items() if len(names) > 1}
