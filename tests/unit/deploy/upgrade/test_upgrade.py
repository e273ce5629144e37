# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The upgrade plan: which releases can be skipped, the order of the hosts, and the reasons to refuse an upgrade."""

from __future__ import annotations

from itertools import product
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.apt import offered, read_consequences
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.manager import choose
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.upgrade.plan import HELD, PIN
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.upgrade.reports import upgrade_plan
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.upgrade.upgrades import BARRIERS, can_roll

RELEASES = [
    f"{year}.{month}"
    for year, month in product(range(20, 29), ("03", "06", "09", "12"))
    if year < 24 or month in ("03", "09")
]
# For each release, those to which ovn-controller can be upgraded before the databases.
ROLLING = {
    "22.03": {"22.06", "22.09", "22.12", "23.03", "23.06", "23.09", "23.12", "24.03"},
    "22.06": {"24.03"},
    "22.09": {"24.03"},
    "22.12": {"24.03"},
    "23.03": {"24.03"},
    "23.06": {"24.03"},
    "23.09": {"24.03"},
    "23.12": {"24.03"},
    "24.03": {"24.09", "25.03", "25.09", "26.03"},
    "24.09": {"26.03"},
    "25.03": {"26.03"},
    "25.09": {"26.03"},
    "26.03": {"26.09", "27.03", "27.09", "28.03"},
    "26.09": {"28.03"},
    "27.03": {"28.03"},
    "27.09": {"28.03"},
    "28.03": {"28.09"},
}


@pytest.mark.parametrize("old", RELEASES)
def test_every_pair_of_releases(old: str) -> None:
    assert {new for new in RELEASES if can_roll(old, new)} == ROLLING.get(old, set()) | {old}


def test_point_releases_need_no_order() -> None:
    assert can_roll("25.03.0", "25.03.2")
    assert can_roll("25.03.1", "26.03.0")


@pytest.mark.parametrize(
    ("concerns", "before", "after"),
    [("stt", "25.03.3", "25.09.0"), ("ic", "22.09.1", "22.12.0"), ("raft", "2.14.9", "2.15.0")],
)
def test_barriers(concerns: str, before: str, after: str) -> None:
    barrier = next(barrier for barrier in BARRIERS if barrier.concerns == concerns)
    assert barrier.stands_between(before, after)
    assert not barrier.stands_between(before, before)
    assert not barrier.stands_between(after, after)


# the release of Open vSwitch for each release of OVN
SWITCH = {"23.03.1": "3.1.0", "25.03.0": "3.5.0", "26.03.1": "4.0.0"}
OLD, NEW, NEWEST = SWITCH


def releases(installed: str, offer: str, running: str = "", central: bool = False, **said: Any) -> dict[str, Any]:
    """Return the result of internal_release_info for a host that runs the installed release or an older one."""
    running = running or installed
    names = ("ovnnb_db", "ovnsb_db", "ovn-northd") if central else ("ovn-controller", "ovs-vswitchd", "ovsdb-server")
    sources = {
        "ovn-common": ("ovn", installed, offer),
        "openvswitch-common": ("openvswitch", SWITCH[installed], SWITCH[offer]),
    }
    usual = {"complete": True, "held": False}
    return {
        "manager": "apt",
        "packages": [
            {
                "name": name,
                "successor": name,
                "source": source,
                "installed": f"{has}-1",
                "offered": f"{gets}-1",
                "versions": [f"{gets}-1"],
                **usual,
            }
            for name, (source, has, gets) in sources.items()
        ],
        "daemons": {
            name: {"release": running if name.startswith("ovn-") else SWITCH[running], "replaced": running != installed}
            for name in names
        },
        "removed": ["libssl3"],
        "needed": 1 << 20,
        "free": 1 << 30,
        "unheld": [],
        **said,
    }


def cluster(
    name: str,
    *,
    model: str = "clustered",
    alive: tuple[str, ...] = ("c1", "c2", "c3"),
    behind: bool = False,
    **said: Any,
) -> list[dict[str, Any]]:
    """Return the result of ovsdb_cluster_info for a member."""
    servers = [
        {"sid": host, "address": f"ssl:{host}:6643", "self": host == name, "alive": host in alive, "silent_ms": None}
        for host in ("c1", "c2", "c3")
    ]
    status = {
        "address": f"ssl:{name}:6643",
        "quorate": len(alive) > 1,
        "servers": servers,
        "role": "leader" if name == "c1" else "follower",
    }
    schema = {"needs_conversion": behind, "version": "7.0.0", "wanted": "7.11.0", "file": "ovn-nb.ovsschema"}
    standing = {
        "running": True,
        "model": model,
        "role": status["role"],
        "storage": "ok",
        "schema": schema,
        "status": status if model == "clustered" else None,
    }
    return [{"item": "OVN_Northbound", "problems": [], "cluster": {**standing, **said}}]


class Deployment:
    """Three central hosts and two chassis with the same release, for which another release is available."""

    def __init__(self, old: str, new: str) -> None:
        self.releases = {
            name: releases(old, new, central=name.startswith("c")) for name in ("c1", "c2", "c3", "h1", "h2")
        }
        self.clusters = {name: cluster(name) for name in ("c1", "c2", "c3")}
        self.keys = {name: {"system-id": name, "ovn-encap-type": "geneve"} for name in ("h1", "h2")}

    def plan(self, **options: Any) -> dict[str, Any]:
        return upgrade_plan(self.releases, self.clusters, self.keys, **options)

    def refusals(self) -> str:
        found = self.plan()
        assert found["procedure"] == "none"
        assert found["refusals"]
        return "\n".join(found["refusals"])


def order(found: dict[str, Any]) -> tuple[Any, ...]:
    assert not found["refusals"]
    return tuple(found[key] for key in ("procedure", "pin", "first", "central", "last"))


CENTRAL, CHASSIS = ["c2", "c3", "c1"], ["h1", "h2"]  # the leader is last


def test_chassis_are_first_if_they_support_the_old_databases() -> None:
    found = Deployment(NEW, NEWEST).plan()
    assert order(found) == ("rolling", [], CHASSIS, CENTRAL, [])
    assert found["text"] == f"From OVN {NEW} to {NEWEST}, rolling: chassis h1, h2, then central c2, c3, c1."


def test_chassis_are_pinned_and_last_otherwise() -> None:
    found = Deployment(OLD, NEW).plan()
    assert order(found) == ("fail-safe", CHASSIS, [], CENTRAL, CHASSIS)
    assert (
        found["text"]
        == f"From OVN {OLD} to {NEW}, fail-safe: pin h1, h2, then central c2, c3, c1, then chassis h1, h2."
    )


def test_lifted_hold_is_restored() -> None:
    site = Deployment(NEW, NEW)
    site.releases["h2"]["unheld"] = ["ovn-host"]
    assert order(site.plan()) == ("rolling", [], ["h2"], [], [])


def test_nothing_to_do() -> None:
    found = Deployment(NEW, NEW).plan()
    assert order(found) == ("none", [], [], [], [])
    assert found["text"] == f"All hosts run OVN {NEW}."


def test_pinned_chassis_are_last() -> None:
    """If a pinned ovn-controller were upgraded first, it would make no changes until ovn-northd has the same
    release.
    """
    site = Deployment(NEW, NEWEST)
    site.keys["h1"][f"{PIN}-h1"] = "true"
    assert order(site.plan()) == ("fail-safe", ["h2"], [], CENTRAL, CHASSIS)
    site = Deployment(NEW, NEW)
    site.keys["h1"][PIN] = "true"
    assert order(site.plan())[0] == "none"


def test_interrupted_rolling_upgrade_continues() -> None:
    site = Deployment(NEW, NEWEST)
    site.releases["h1"] = releases(NEWEST, NEWEST)
    assert order(site.plan()) == ("rolling", [], ["h2"], CENTRAL, [])
    site.releases["h2"] = releases(NEWEST, NEWEST, running=NEW)  # installed, not yet restarted
    assert order(site.plan()) == ("rolling", [], ["h2"], CENTRAL, [])
    del site.releases["h2"]["daemons"]["ovn-controller"]  # the package has stopped it
    assert order(site.plan()) == ("rolling", [], ["h2"], CENTRAL, [])
    site.releases["h2"] = releases(NEWEST, NEWEST)
    site.releases["c1"] = releases(NEWEST, NEWEST, central=True)
    assert order(site.plan()) == ("rolling", [], [], CENTRAL, [])
    for name in CENTRAL:
        site.releases[name] = releases(NEWEST, NEWEST, central=True)
        site.clusters[name] = cluster(name, behind=True)
    assert order(site.plan()) == ("rolling", [], [], CENTRAL, [])


def test_interrupted_fail_safe_upgrade_continues_and_removes_the_pins() -> None:
    site = Deployment(OLD, NEW)
    site.keys["h1"].update({PIN: "true", HELD: PIN})
    assert order(site.plan()) == ("fail-safe", ["h2"], [], CENTRAL, CHASSIS)
    site.keys["h2"].update({PIN: "true", HELD: PIN})
    for name in CENTRAL:
        site.releases[name] = releases(NEW, NEW, central=True)
    assert order(site.plan()) == ("rolling", [], CHASSIS, [], [])
    for name in CHASSIS:
        site.releases[name] = releases(NEW, NEW)
    assert order(site.plan()) == ("rolling", [], CHASSIS, [], [])
    for name in CHASSIS:
        del site.keys[name][PIN], site.keys[name][HELD]
    assert order(site.plan())[0] == "none"


def test_open_vswitch_may_be_upgraded_later() -> None:
    site = Deployment(NEW, NEW)
    site.releases["h1"]["daemons"]["ovs-vswitchd"]["replaced"] = True
    later = site.plan(restart_switch=False)
    assert order(later)[0] == "none"
    assert later["text"] == f"All hosts run OVN {NEW}. Restart these to use their new release: ovs-vswitchd on h1."
    assert order(site.plan()) == ("rolling", [], ["h1"], [], [])


def test_unsuitable_hosts_are_rejected() -> None:
    site = Deployment(NEW, NEWEST)
    site.releases["h2"] = releases(NEW, NEW)
    assert f"different releases of OVN: {NEWEST} on c1, c2, c3, h1; {NEW} on h2" in site.refusals()

    site = Deployment(NEW, NEWEST)
    for host in site.releases.values():
        host["packages"][0]["offered"] = None
    assert (
        f"c1, c2, c3, h1, h2: the package sources do not have this release of OVN, only {NEWEST}-1." in site.refusals()
    )

    site = Deployment(NEW, OLD)
    assert f"h1: OVN {NEW} is installed, and {OLD} is older" in site.refusals()

    site = Deployment(NEW, NEWEST)
    site.releases["h1"]["removed"] = ["libssl3", "nova-compute"]
    assert "h1: apt would remove nova-compute." in site.refusals()

    site = Deployment(NEW, NEWEST)
    site.releases["h1"]["packages"][0]["held"] = True
    assert "h1: packages on hold: ovn-common. To allow the upgrade, run apt-mark unhold ovn-common." in site.refusals()

    site = Deployment(NEW, NEWEST)
    site.releases["c1"]["free"] = 1 << 19
    assert "c1: the upgrade needs 1 MiB of disk space, but only 0 MiB are free" in site.refusals()

    site = Deployment(NEW, NEWEST)
    site.releases["h1"]["packages"] = []
    assert "h1: OVN is not installed" in site.refusals()


def test_stt_is_rejected_only_beyond_its_last_release() -> None:
    site = Deployment(NEW, NEWEST)
    site.keys["h2"]["ovn-encap-type"] = "geneve,stt"
    assert site.refusals().startswith("h2: newer releases of OVN have no STT tunnels")
    site.releases = Deployment(OLD, NEW).releases
    assert order(site.plan())[0] == "fail-safe"


def test_unhealthy_clusters_are_rejected() -> None:
    site = Deployment(NEW, NEWEST)
    site.clusters["c1"] = cluster("c1", alive=("c1", "c2"))
    assert "c1: OVN_Northbound: the server c3 at ssl:c3:6643 does not respond" in site.refusals()

    site = Deployment(NEW, NEWEST)
    site.clusters["c1"][0]["cluster"]["status"]["servers"][2]["alive"] = None  # it has just been restarted
    assert order(site.plan())[0] == "rolling"

    site = Deployment(NEW, NEWEST)
    site.clusters["c2"] = [
        {
            "item": "OVN_Northbound",
            "problems": ["the server does not respond"],
            "cluster": {"running": False, "status": None},
        }
    ]
    assert "c2: the server does not respond" in site.refusals()

    site = Deployment(NEW, NEWEST)
    del site.clusters["c3"]
    assert "a server c3 at ssl:c3:6643, which is on no host of the group ovn_central" in site.refusals()


def test_standalone_database_has_no_cluster() -> None:
    site = Deployment(NEW, NEWEST)
    site.clusters = {"c1": cluster("c1", model="standalone")}
    assert order(site.plan()) == ("rolling", [], CHASSIS, ["c1"], [])


def test_active_server_is_last() -> None:
    site = Deployment(NEW, NEWEST)
    states = {"c1": "active", "c2": "replicating"}
    site.clusters = {
        name: cluster(name, model="standalone", role=None, replication=state) for name, state in states.items()
    }
    assert order(site.plan()) == ("rolling", [], CHASSIS, ["c2", "c1"], [])


def enterprise_linux(old: str, new: str) -> Deployment:
    """Return a deployment whose packages have the release in their names. Its package sources have all releases."""
    site = Deployment(old, new)
    for host in site.releases.values():
        host.update(manager="dnf", removed=[])
        for package in host["packages"]:
            names = [package["source"] + package[key].rsplit(".", 1)[0] for key in ("installed", "offered")]
            known = SWITCH if package["source"] == "ovn" else SWITCH.values()
            package.update(
                name=names[0],
                successor=names[1],
                versions=[f"{version}-{build}" for version in known for build in (1, 2)],
            )
    return site


def test_packages_with_new_names_have_the_same_order() -> None:
    assert order(enterprise_linux(NEW, NEWEST).plan()) == ("rolling", [], CHASSIS, CENTRAL, [])
    assert order(enterprise_linux(OLD, NEW).plan()) == ("fail-safe", CHASSIS, [], CENTRAL, CHASSIS)


def test_newer_release_than_that_of_the_inventory_is_named() -> None:
    assert (
        enterprise_linux(NEW, NEW).plan()["text"]
        == f"All hosts run OVN {NEW}. The package sources also have {NEWEST}; ovn_release selects the release."
    )
    assert enterprise_linux(NEWEST, NEWEST).plan()["text"] == f"All hosts run OVN {NEWEST}."


def test_package_that_only_changes_its_name_is_replaced() -> None:
    site = enterprise_linux(NEW, NEW)
    site.releases["h2"]["packages"][0]["name"] = "ovn"
    assert order(site.plan()) == ("rolling", [], ["h2"], [], [])


@pytest.mark.parametrize(
    ("number", "change", "refusal"),
    [
        (0, {"held": True}, "h1: dnf excludes ovn26.03. To allow"),
        (
            0,
            {"offered": None},
            f"h1: the package sources do not have this release of OVN, only {OLD}, {NEW}, {NEWEST}.",
        ),
        (
            1,
            {"offered": None},
            "h1: the package sources do not have openvswitch4.0. Add a source, change ovn_openvswitch_release",
        ),
        (0, {"offered": f"{NEW}-1"}, "Give all hosts the same sources and ovn_release"),
        (
            1,
            {"offered": "3.1.0-1"},
            (
                "h1: Open vSwitch 3.5.0 is installed, and 3.1.0 is older. A downgrade is not possible. "
                "Set ovn_openvswitch_release"
            ),
        ),
    ],
)
def test_obstacles_of_dnf_are_rejected(number: int, change: dict[str, Any], refusal: str) -> None:
    site = enterprise_linux(NEW, NEWEST)
    site.releases["h1"]["packages"][number].update(change)
    assert refusal in site.refusals()


def test_dnf_may_not_remove_libraries() -> None:
    site = enterprise_linux(NEW, NEWEST)
    site.releases["h1"]["removed"] = ["libvirt"]
    assert "h1: dnf would remove libvirt" in site.refusals()


POLICY = """\
ovn-host:
  Installed: 23.03.1-1~deb12u2
  Candidate: 25.03.0-1
  Version table:
     25.03.0-1 500
        500 http://deb.debian.org/debian trixie/main amd64 Packages
 *** 23.03.1-1~deb12u2 100
        100 /var/lib/dpkg/status
gone:
  Installed: (none)
  Candidate: (none)
  Version table:
     1:2.0-1 -1
        500 http://deb.debian.org/debian trixie/main amd64 Packages
"""


def test_releases_offered_by_apt() -> None:
    assert offered(POLICY) == {
        "ovn-host": ("25.03.0-1", ["25.03.0-1", "23.03.1-1~deb12u2"]),
        "gone": (None, ["1:2.0-1"]),
    }


@pytest.mark.parametrize(
    ("wanted", "chosen"),
    [
        ("25.03", "25.03.1-1"),
        ("25.03.0", "25.03.0-1"),
        ("25.03.0-1", "25.03.0-1"),
        ("24.0", None),
        ("24.03", "1:24.03.2-0ubuntu1"),
        ("2", None),
    ],
)
def test_choose(wanted: str, chosen: str | None) -> None:
    assert choose(["25.03.1-1", "25.03.0-1", "1:24.03.2-0ubuntu1"], wanted) == chosen


ANSWER = """\
The following packages will be REMOVED:
  libdb5.3 libhogweed6
  libssl3*
The following packages will be upgraded:
  ovn-common ovn-host
24 upgraded, 13 newly installed, 5 to remove and 128 not upgraded.
Need to get 512 kB/29.1 MB of archives.
After this operation, 1,035 kB of additional disk space will be used.
'http://deb.debian.org/debian/pool/main/o/ovn/ovn-host_25.03.0-1_amd64.deb' ovn-host_25.03.0-1_amd64.deb 512000 SHA256:0
"""


def test_consequences() -> None:
    assert read_consequences(ANSWER) == (["libdb5.3", "libhogweed6", "libssl3"], 29_100_000 + 1_035_000)
    assert read_consequences("After this operation, 12.3 MB disk space will be freed.\n") == ([], 0)
