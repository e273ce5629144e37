# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kill each operation after some of its changing tasks. A second run must finish it, and the result survive a reboot.

LAB_SEED selects three tasks of each operation, and defaults to the date. LAB_POINTS replaces them, by `all` or by
numbers such as `4,7`.
"""

from __future__ import annotations

import os
import random
import time

import pytest
from ansible_collections.northbound.ovn.tests.support.lab_site import CENTRAL, LabSite, eventually
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from cryptography import x509

CHASSIS = ("h1", "h2")
OLD_KEYS = "/var/tmp/old-keys"
TAKE_OVER = "take_over -e ovn_take_over_confirm=true"


@pytest.fixture(name="site")
def _site():
    return LabSite("interrupted")


def points(count_tasks):
    chosen = os.environ.get("LAB_POINTS")
    if chosen and chosen != "all":
        return [int(point) for point in chosen.split(",")]
    numbers = range(1, count_tasks() + 1)
    seed = os.environ.get("LAB_SEED", time.strftime("%F"))
    print(f"{len(numbers)} changing tasks, LAB_SEED={seed}")
    return numbers if chosen else sorted(random.Random(seed).sample(numbers, 3))


def interrupt(site, arguments, prepare, affected, finish=lambda: None):
    """Count the changing tasks in one whole run, and then repeat it with interruptions."""

    def count_tasks():
        prepare()
        tasks = site.changing_tasks(arguments)
        finish()
        return len(tasks)

    for point in points(count_tasks):
        prepare()
        done = site.changing_tasks(arguments, stop_after=point)
        site.playbook(arguments)
        site.reboot(*affected)
        eventually(lambda: all(site.works(host, "ovn-nbctl --no-leader-only -t 2 --wait=sb sync") for host in CENTRAL))
        finish()
        if set(affected) & set(CHASSIS):
            attach_workloads(site)
        eventually(lambda: site.works("h1", "ip netns exec web-h1 ping -c 1 -W 1 10.1.0.12"))
        site.wait_until_healthy()
        print(f"POINT {len(done)} of {arguments}: {done[-1]}")


def attach_workloads(site):
    site.module("ovn_chassis", "vif", port="web-{{ inventory_hostname }}")


def test_deploy(site):
    def create_network():
        workloads = {"web-h1": {"address": "10.1.0.11"}, "web-h2": {"address": "10.1.0.12"}}
        site.module("c1", "network", name="shop", subnets={"web": {"cidr": "10.1.0.0/24"}}, workloads=workloads)

    site.reset_inventory()
    site.set_group("ovn_central", *CENTRAL)
    site.set_group("ovn_chassis", *CHASSIS)
    interrupt(site, "deploy", lambda: site.reinstall(*CENTRAL, *CHASSIS), CENTRAL + CHASSIS, create_network)


def test_replace_member(site):
    def has_the_ca_again():
        assert site.works("c1", "test -s /etc/ovn/pki/ca-key.pem")

    interrupt(site, "replace_member -e ovn_host=c1", lambda: site.reinstall("c1"), ["c1"], has_the_ca_again)


def keep_keys(site, host, port):
    """Copy the keys of a host to c2, as from an old disk."""
    archive = site.shell(host, "tar -C /etc/ovn/tls -ch key.pem cert.pem | base64 -w 0")
    site.shell("c2", f"mkdir -p {OLD_KEYS}; echo {archive} | base64 -d | tar -C {OLD_KEYS} -x")
    assert site.accepts("c2", "c3", OLD_KEYS, port)


def remove_c1_in_two_runs(site):
    eventually(lambda: "would change" in site.playbook("remove_member -e ovn_host=c1 --check", None))
    assert site.changing_tasks("remove_member -e ovn_host=c1", stop_after=1) == ["Remove dead servers"]
    assert "reject the previous certificates of c1" in site.playbook("remove_member -e ovn_host=c1")


def test_remove_member(site):
    """The first host is lost. Its name was locked out before, when its member was replaced."""
    keep_keys(site, "c1", 6641)
    site.power_off("c1")
    remove_c1_in_two_runs(site)
    assert not site.accepts("c2", "c3", OLD_KEYS, 6641)

    site.reinstall("c1")
    site.playbook("add_member -e ovn_host=c1")
    assert "declares c1 lost" in site.playbook("recover_quorum -e ovn_host=c1", 2)
    site.wait_until_healthy()


def test_remove_reinstalled_member(site):
    """The host responds, but shows nothing of its past. Its name was locked out before."""
    keep_keys(site, "c1", 6641)
    site.reinstall("c1")
    remove_c1_in_two_runs(site)
    assert not site.accepts("c2", "c3", OLD_KEYS, 6641)

    site.playbook("add_member -e ovn_host=c1")
    site.wait_until_healthy()


def test_remove_reinstalled_chassis(site):
    """No ovn-controller is left that could remove the rows of the chassis."""
    keep_keys(site, "h2", 6642)
    site.reinstall("h2")
    answer = site.playbook("remove_chassis -e ovn_host=h2 -e ovn_remove_chassis_ports=true")
    assert "h2: removed from the site" in answer
    assert "h2" not in site.shell("c2", "ovn-sbctl --no-leader-only --bare --columns=name list Chassis")
    assert not site.accepts("c2", "c3", OLD_KEYS, 6642)

    site.playbook("deploy")
    attach_workloads(site)
    # The userspace datapath of h1 keeps the old MAC address of h2 until h2 sends something.
    eventually(lambda: site.works("h2", "ip netns exec web-h2 ping -c 1 -W 1 10.1.0.11"))
    site.wait_until_healthy()


def authorities(site, host, file):
    """Return the serial numbers. The certificate that locks out a removed host keeps that of its CA."""
    certificates = x509.load_pem_x509_certificates(site.shell(host, f"cat {file}").encode())
    return tuple(certificate.serial_number for certificate in certificates)


def test_rotate_certificates(site):
    earlier = {authorities(site, "c1", "/etc/ovn/pki/ca.pem")}

    def all_have_one_new_ca():
        (copy,) = {authorities(site, host, "/etc/ovn/pki/ca.pem") for host in CENTRAL}
        assert {authorities(site, host, "/etc/ovn/tls/ca.pem") for host in CENTRAL + CHASSIS} == {copy}
        assert copy not in earlier
        earlier.add(copy)

    arguments = "rotate_certificates -e ovn_rotate_certificates_authority=true -e ovn_rotate_certificates_age=0"
    interrupt(site, arguments, lambda: None, CENTRAL + CHASSIS, all_have_one_new_ca)


def uses_tls(site):
    return "ssl:" in site.shell("h1", "ovs-vsctl get Open_vSwitch . external_ids:ovn-remote")


def set_tls(site, wanted):
    site.set_variables(ovn_tls=wanted, ovn_accept_warnings=[] if wanted else ["databases_without_tls"])


def test_convert(site):
    interrupt(site, "convert", lambda: set_tls(site, not uses_tls(site)), CENTRAL + CHASSIS)


def deploy_like_kolla(site):
    site.run(f"ansible-playbook {ROOT}/molecule/take_over/kolla.yml")
    for host in CENTRAL:
        site.shell(host, "rm -f /etc/ovn/taken-over.json")


def test_take_over(site):
    set_tls(site, False)
    site.playbook("convert")
    interrupt(site, TAKE_OVER, lambda: deploy_like_kolla(site), CENTRAL, lambda: site.playbook("deploy"))


def test_take_over_with_a_server_that_cannot_start(site):
    """The old daemons return, and no other host is touched while one of them is down."""
    drop_ins = "/run/systemd/system/ovn-ovsdb-server-sb.service.d"
    deploy_like_kolla(site)
    site.shell("c1", f"mkdir -p {drop_ins}")
    site.shell("c1", f"printf '[Service]\\nExecStartPre=/bin/false\\n' >{drop_ins}/outage.conf")
    assert "ovn-ovsdb-server-sb.service failed" in site.playbook(TAKE_OVER, 2)
    for daemon in ("nb_db", "sb_db", "northd"):
        assert site.works("c1", f"systemctl is-active kolla-ovn_{daemon}-container")
        assert site.works("c1", f"systemctl is-enabled kolla-ovn_{daemon}-container")
    eventually(lambda: site.works("c1", "ovn-nbctl --no-leader-only -t 2 --wait=sb sync"))
    site.shell("c1", f"rm -r {drop_ins}")

    databases = "kolla-ovn_nb_db-container kolla-ovn_sb_db-container"
    site.shell("c1", f"systemctl stop {databases}")
    assert "c1: OVN_Northbound is not running" in site.playbook(TAKE_OVER, 2)
    assert site.works("c2", "systemctl is-active kolla-ovn_nb_db-container")

    site.shell("c1", f"systemctl start {databases}")
    eventually(lambda: site.works("c1", "ovn-sbctl --no-leader-only -t 2 show"))
    site.playbook(TAKE_OVER)
    site.playbook("deploy")
    site.wait_until_healthy()
