# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the hosts report about themselves, as classes. The modules document the fields."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.resolver import split_remotes
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.finding import from_finding
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.liveness import STOPPED
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.vlans import UplinkVlans
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.names import CHASSIS
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import HopReply
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Fault

from .task_results import Result


class DaemonState(NamedTuple):
    """A daemon in the `daemons` observation.

    :param fault: why it does not respond, unless it is running.
    """

    running: bool
    fault: str
    release: str
    replaced: bool
    status: Optional[str]
    disconnected: Sequence[str]

    @classmethod
    def parse(cls, daemon: Result) -> DaemonState:
        """Read an entry of `daemons`."""
        return cls(
            running=daemon["running"],
            fault=daemon.get("fault", STOPPED),
            release=daemon["release"] or "",
            replaced=daemon["replaced"],
            status=daemon["status"],
            disconnected=daemon.get("disconnected", ()),
        )

    @property
    def is_active(self) -> bool:
        """Whether this instance of ovn-northd or ovn-ic does the work."""
        return self.status == "active"


class WaitingSettings(NamedTuple):
    """Settings of a systemd unit that take effect when its daemon restarts."""

    unit: str
    running: Sequence[str]
    configured: Sequence[str]


class DaemonInfo(NamedTuple):
    """The `daemons` observation."""

    daemons: dict[str, DaemonState]
    waiting: list[WaitingSettings]
    unguarded: bool
    filter_refuses: str
    system_id: Optional[str]
    encap_ips: Sequence[str]
    clock: Optional[float]
    disk_free: Optional[int]

    @classmethod
    def parse(cls, result: Result) -> DaemonInfo:
        """Read the result."""
        waiting = []
        for unit, settings in result["waiting"].items():
            waiting.append(WaitingSettings(unit, settings["running"], settings["configured"]))
        return cls(
            daemons={name: DaemonState.parse(daemon) for name, daemon in result["daemons"].items()},
            waiting=waiting,
            unguarded=result["unguarded"],
            filter_refuses=result["filter_refuses"],
            system_id=result["system_id"],
            encap_ips=result["encap_ips"],
            clock=result["clock"],
            disk_free=result["disk_free"],
        )


class SigningCa(NamedTuple):
    """A CA certificate that has signed the certificate of a host."""

    common_name: str
    days_left: int


class CertificateState(NamedTuple):
    """The result of tls_info.

    :param problems: without their remedies, which are for people who issue certificates themselves.
    """

    problems: list[str]
    days_left: Optional[int]
    signers: list[SigningCa]
    authority: Optional[str]
    trusted: set[str]
    opens_northbound: bool

    @classmethod
    def parse(cls, result: Result) -> CertificateState:
        """Read the result."""
        signers = []
        for authority in result["authorities"]:
            if authority["fingerprint"] == result["authority"]:
                signers.append(SigningCa(authority["common_name"], authority["days_left"]))
        problems = [problem.partition(". ")[0].removesuffix(".") for problem in result["problems"]]
        trusted = {authority["fingerprint"] for authority in result["authorities"]}
        names = result.get("subject_alt_names", [])
        opens_northbound = bool(names) and f"DNS:{CHASSIS}" not in names
        return cls(problems, result["days_left"], signers, result["authority"], trusted, opens_northbound)


class ChassisMtu(NamedTuple):
    """`chassis.mtu` in the result of controller_info."""

    underlay: int
    encapsulation: int
    workloads: int
    largest: int
    too_large: Sequence[str]

    @classmethod
    def parse(cls, mtu: Result) -> ChassisMtu:
        """Read the values. Without workloads, the largest MTU is 0."""
        return cls(mtu["underlay"], mtu["encapsulation"], mtu["workloads"], mtu.get("largest") or 0, mtu["too_large"])


class ChassisState(NamedTuple):
    """The result of controller_info, plus the logical ports that are `attached` and their `down_links`."""

    faults: list[Fault]
    remotes: Sequence[str]
    forwards: bool
    offloads: bool
    # Tunnels
    tunnel_addresses: list[str]
    missing_addresses: Sequence[str]
    has_tunnels: bool
    encrypted: bool
    bfd_peers: Sequence[str]
    bfd_down: Sequence[str]
    mtu: Optional[ChassisMtu]
    # Physical networks
    no_link: Sequence[str]
    no_lacp: Sequence[str]
    cut_off: Sequence[str]
    dropping: Sequence[str]
    vlans: UplinkVlans
    forwarded: Mapping[str, Sequence[str]]
    shadowed: Sequence[str]
    uplinks_stopped: bool
    # Workloads
    unclaimed: Mapping[str, str]
    attached: Sequence[str]
    down_links: list[Fault]

    @classmethod
    def parse(cls, result: Result) -> ChassisState:
        """Read the result."""
        chassis = result["chassis"]
        return cls(
            faults=[from_finding(finding) for finding in result["findings"]],
            remotes=split_remotes(chassis.get("external_ids", {}).get("ovn-remote", ""))[0],
            forwards=chassis.get("forwards", False),
            offloads=result.get("offloads", False),
            tunnel_addresses=[encap["ip"] for encap in chassis["encaps"]],
            missing_addresses=chassis["missing_addresses"],
            has_tunnels=bool(chassis["peers"]),
            encrypted=chassis["encrypted"],
            bfd_peers=chassis.get("bfd_peers", ()),
            bfd_down=chassis.get("bfd_down", ()),
            mtu=ChassisMtu.parse(chassis["mtu"]) if chassis["mtu"] else None,
            no_link=chassis["no_link"],
            no_lacp=chassis.get("no_lacp", ()),
            cut_off=chassis["cut_off"],
            dropping=chassis["dropping"],
            vlans=UplinkVlans.parse(chassis),
            forwarded=chassis.get("forwarded", {}),
            shadowed=chassis.get("shadowed", ()),
            uplinks_stopped=chassis.get("uplinks_stopped", False),
            unclaimed=chassis["unclaimed"],
            attached=result.get("attached", ()),
            down_links=[from_finding(finding) for finding in result.get("down_links", ())],
        )


def parse_hop_replies(result: Result) -> dict[str, HopReply]:
    """Return what the next hops have answered to a gateway, by the key of the query."""
    return {key: HopReply(**reply) for key, reply in result["replies"].items()}


class BgpSession(NamedTuple):
    """A session in the result of bgp_info."""

    neighbor: str
    established: bool
    reason: str
    announced: Sequence[str]


class KernelRoutes(NamedTuple):
    """A routing table of the kernel into which OVN advertises addresses."""

    table: str
    prefixes: Sequence[str]
    is_read: bool


class VniState(NamedTuple):
    """A network that EVPN connects to the fabric."""

    vni: int
    down: Sequence[str]
    tunnels: Sequence[str]
    flooded: Sequence[str]
    announced: Sequence[str]


class SpeakerState(NamedTuple):
    """The result of bgp_info. FRR does EVPN and has `vnis`; BIRD announces the routes in `tables`."""

    running: bool
    uses_evpn: bool
    sessions: list[BgpSession]
    tables: list[KernelRoutes]
    vnis: list[VniState]

    @classmethod
    def parse(cls, result: Result) -> SpeakerState:
        """Read the result."""
        speaker = cls(result["running"], uses_evpn="vnis" in result, sessions=[], tables=[], vnis=[])
        for session in result["sessions"]:
            announced = session.get("announced", ())
            speaker.sessions.append(
                BgpSession(session["neighbor"], session["established"], session["reason"], announced)
            )
        for number, table in result.get("tables", {}).items():
            speaker.tables.append(KernelRoutes(number, table["prefixes"], table["read"]))
        for vni in result.get("vnis", ()):
            speaker.vnis.append(VniState(vni["vni"], vni["down"], vni["tunnels"], vni["flooded"], vni["announced"]))
        return speaker

    @property
    def has_session(self) -> bool:
        """Whether routes are exchanged with any neighbor."""
        return any(session.established for session in self.sessions)


class KubernetesService(NamedTuple):
    """What systemd shows of ovn-kubernetes or ovn-kubernetes-node.

    :param status: the line for `systemctl status`. It begins with the state. That of an active controller is
        `active: 3 pods, 0 refused objects`, and after a semicolon what is missing.
    :param is_stuck: whether it is running, but failing or waiting.
    :param figures: the part of the status between the state and the semicolon.
    """

    running: bool
    status: str
    is_stuck: bool
    is_active: bool
    figures: str
    has_refused_objects: bool
    missing: str

    @classmethod
    def parse(cls, result: Result) -> KubernetesService:
        """Read the properties of the unit."""
        running = result["status"].get("SubState") == "running"
        status = result["status"].get("StatusText", "") if running else ""
        summary, _semicolon, missing = status.partition("; ")
        return cls(
            running=running,
            status=status,
            is_stuck=status.startswith(("failing", "waiting")),
            is_active=status.startswith("active"),
            figures=summary.removeprefix("active"),
            has_refused_objects=" 0 refused" not in summary,
            missing=missing,
        )
