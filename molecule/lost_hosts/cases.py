# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small site grows, loses each of its hosts, and is repaired with the commands that the playbooks print."""

from __future__ import annotations

import re
import shlex
import time
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.lab_blog import Blog
from ansible_collections.northbound.ovn.tests.support.lab_site import CENTRAL, LabSite, eventually
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

CHASSIS = ("h1", "h2", "h3")
FLOATING_IPS = {"h1": "203.0.113.21", "h2": "203.0.113.22"}
UPLINK = {"network": "public", "gateway": "203.0.113.254/24", "addresses": "203.0.113.10-203.0.113.99"}
SHOP = {
    "name": "shop",
    "uplink": UPLINK,
    "subnets": {"front": {"cidr": "10.10.1.0/24"}},
    "workloads": {
        "web-1": {"address": "10.10.1.11", "groups": ["web"], "floating_ip": FLOATING_IPS["h1"]},
        "web-2": {"address": "10.10.1.12", "groups": ["web"], "floating_ip": FLOATING_IPS["h2"]},
        "web-3": {"address": "10.10.1.13", "groups": ["web"]},
        "job-1": {"groups": ["jobs"]},
    },
    "security_groups": {
        "web": [{"direction": "ingress"}, {"direction": "egress"}],
        "jobs": [
            {"direction": "egress"},
            {"direction": "egress", "action": "reject", "to": "10.0.0.0/8", "except": {"workload": "web-2"}},
        ],
    },
}
POOL = {"subnet": "front", "port": 80, "to": {"workloads": ["web-1", "web-2"]}, "health_check": False}
CRM = {
    "name": "crm",
    "uplink": UPLINK,
    "subnets": {"services": {"cidr": "10.20.1.0/24"}},
    "workloads": {"api-1": {"groups": ["api"]}, "open-1": {"groups": []}},
    "load_balancers": {"api": {"address": "203.0.113.30", "port": 443, "to": {"group": "api"}, "health_check": False}},
    "security_groups": {
        "api": [{"direction": "ingress", "protocol": "tcp", "ports": [443], "from": {"group": "shop/web"}}]
    },
    "peers": {"shop": {"cidr": "10.10.0.0/16"}},
}
# The command that succeeds on some central host while the site still has a thing.
PROOFS = {
    "database": "ovn-nbctl --no-leader-only -t 5 set NB_Global . external_ids:probe=$RANDOM",
    "ovn-northd": "ovn-nbctl --no-leader-only -t 5 --wait=sb sync",
    "ca": "test -s /etc/ovn/pki/ca-key.pem",
    "backup": "ls /var/backups/ovn/OVN_Northbound-*.gz",
}
IS_SOUTHBOUND_LEADER = "ovn-appctl -t /run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound | grep -x 'Role: leader'"


@pytest.fixture(name="site")
def _site():
    return LabSite("lost_hosts")


def prepare_uplink(site, host):
    """The userspace datapath needs checksums, and podman has set an address of its own."""
    site.shell(host, "ip address flush dev ext0; python3 /opt/lab/checksums.py ext0")


def attach(site, host, ports=None):
    for port in ports or [f"web-{host[-1]}"]:
        site.module(host, "vif", port=port)


def has_traffic(site, address="10.10.1.12"):
    return site.works("h1", f"ip netns exec web-1 ping -c 1 -W 1 {address}")


def explain(site, sender, receiver, port):
    return site.playbook(f"explain -e 'ovn_explain_from={sender} ovn_explain_to={receiver} ovn_explain_port={port}'")


def metrics_of(site, host):
    program = shlex.quote((ROOT / "roles/ovn_metrics/files/ovn_metrics.py").read_text())
    return site.shell(host, f"python3 -c {program} --role=central /run/ovn.prom; cat /run/ovn.prom")


def broken_without(site, lost):
    broken = {thing for thing, proof in PROOFS.items() if not any(site.works(host, proof) for host in CENTRAL)}
    addresses = [address for host, address in FLOATING_IPS.items() if host != lost]
    if not all(site.works("r1", f"ping -c 1 -W 2 {address}") for address in addresses):
        broken.add("gateway")
    return broken


def power_off_each(site, hosts, attached):
    """Compare the effect with the prediction of `health`, and return the latter."""
    eventually(lambda: broken_without(site, None), set())
    risks = site.health()["risks"]
    predicted = {host: {risk["loses"] for risk in risks if risk["host"] == host} for host in hosts}
    for host in hosts:
        power_cycle(site, host, predicted[host], has_workload=host in attached)
    return predicted


def power_cycle(site, host, predicted, has_workload):
    site.power_off(host)
    if has_workload:
        has_noticed = "ovs-vsctl --bare --columns=name find Interface bfd_status:state=down | grep ."
        eventually(lambda: site.works("h2" if host == "h1" else "h1", has_noticed))
    eventually(lambda: broken_without(site, host), predicted, times=3)

    site.power_on(host)
    if host in FLOATING_IPS:
        prepare_uplink(site, host)
    if has_workload:
        attach(site, host)
    if host in CENTRAL:
        eventually(lambda: site.works(host, PROOFS["ovn-northd"]))
    eventually(lambda: broken_without(site, None), set(), times=3)


def test_new_site(site):
    for host in ("h1", "h2", "r1"):
        assert not re.search("default| via ", site.shell(host, "ip route; ip -6 route"))
        prepare_uplink(site, host)
    site.shell("r1", "ip address replace 203.0.113.254/24 dev ext0")
    site.reset_inventory()
    site.set_group("ovn_central", "c1")
    site.set_group("ovn_chassis", "h1", "h2")
    site.playbook("deploy")

    site.set_group("ovn_chassis", *CHASSIS)
    answer = site.playbook("health", status=2)
    assert "deploy --limit h3" in answer
    site.follow(answer)


def test_power_loss_detaches_all_workloads(site):
    site.module("c1", "network", **SHOP, wait="hv")
    attach(site, "h1", ["web-1", "job-1"])
    attach(site, "h2")
    site.power_off("h1", "h2")
    site.power_on("h1", "h2")
    prepare_uplink(site, "h1")
    prepare_uplink(site, "h2")
    site.wait_until_healthy()

    answer = site.playbook("health")
    assert "no workload is attached" in answer
    assert "job-1, web-1, web-2" in answer
    assert "MTU above" not in answer


def test_site_without_redundancy(site):
    """The third chassis has no workload, so the gateways have no BFD session with it."""
    attach(site, "h1")
    attach(site, "h2")
    assert "or that runs one of its workloads" in site.playbook("health")
    predicted = power_off_each(site, ["c1", *CHASSIS], attached=["h1", "h2"])
    assert predicted == {"c1": set(PROOFS), "h1": {"gateway"}, "h2": {"gateway"}, "h3": set()}


def test_only_central_host_is_reinstalled(site):
    site.module("c1", "network", **SHOP, wait="hv")
    attach(site, "h1")
    attach(site, "h2")
    site.playbook("backup")
    site.reinstall("c1")

    assert "northbound.ovn.restore" in site.playbook("health", status=2)
    answer = site.playbook("deploy", status=2)
    assert "The workloads on h1, h2 would lose their network." in answer
    assert "northbound.ovn.restore" in answer
    assert "-e ovn_restore_confirm=true" in site.playbook("restore", status=2)
    site.follow(site.playbook("restore -e ovn_restore_confirm=true", status=2))  # the CA is lost too
    answer = site.playbook("restore -e ovn_restore_confirm=true")
    assert has_traffic(site)
    site.follow(answer)

    # Old flows would carry the traffic even if the databases were empty.
    site.shell("h1", "systemctl stop ovn-controller; ovs-ofctl del-flows br-int; systemctl start ovn-controller")
    eventually(lambda: has_traffic(site))
    site.wait_until_healthy()


def test_fresh_start_after_lost_databases(site):
    site.shell("c1", "systemctl stop ovn-ovsdb-server-nb ovn-ovsdb-server-sb; rm -r /var/lib/ovn/*.db /var/backups/ovn")
    assert "-e ovn_databases_start_empty=true" in site.playbook("deploy --limit c1", status=2)
    assert has_traffic(site)

    site.playbook("deploy -e ovn_databases_start_empty=true")
    assert site.works("c1", PROOFS["backup"])
    assert not list(Path.home().glob(f".local/state/northbound.ovn/backups/{site.prefix}-c1-????????"))
    site.module("c1", "network", **SHOP, wait="hv")
    attach(site, "h1")
    attach(site, "h2")
    eventually(lambda: has_traffic(site))


def test_first_central_host_is_lost_with_the_only_ca(site):
    site.set_group("ovn_central", *CENTRAL)
    site.playbook("add_member -e ovn_host=c2,c3 -e ovn_pki_ca_copies=false")
    assert not site.works("c2", PROOFS["ca"])
    site.reinstall("c1")
    assert "No central host has the CA" in site.playbook("health", status=2)

    answer = site.playbook("replace_member -e ovn_host=c1", status=2)
    assert "Nothing was changed." in answer
    site.follow(answer)
    site.playbook("replace_member -e ovn_host=c1")
    assert has_traffic(site)
    site.wait_until_healthy()


def test_redundant_site(site):
    attach(site, "h3")
    site.playbook("deploy")
    site.playbook("backup -e ovn_backup_copy=ovn_central")
    assert "Nothing was changed." in site.playbook("deploy")
    assert not any(site.works(host, PROOFS["ca"]) for host in CHASSIS)

    assert "can lose any one host" in site.playbook("health")
    assert not any(power_off_each(site, CENTRAL + CHASSIS, attached=CHASSIS).values())


def test_service_scales_and_is_updated(site):
    """Before OVN 26.09, a new backend is in the flows for a part of the task that adds it."""
    blog = Blog(site)
    blog.define("app-1", "app-2")
    blog.start("app-1", "app-2")
    with blog.customers() as visits:
        began = time.time()
        blog.define("app-1", "app-2", "app-3")
        ended = time.time()
        blog.start("app-3")
        blog.update()
        site.module("c1", "backend", network="blog", workload="app-3", state="drained")
        blog.wait_until_idle("app-3")
        blog.define("app-1", "app-2")
    assert visits.servers == {"app-1", "app-2", "app-3"}
    too_early = [visit for visit in visits.lost if began < visit["start"] < ended and not visit["server"]]
    assert visits.lost == too_early
    site.module("h3", "vif", port="app-3", state="absent")


def test_service_outlasts_faults_of_the_control_plane(site):
    blog = Blog(site)
    blog.define("app-1", "app-2", "app-3")
    blog.start("app-3")
    southbound = "tcp dport 6642 drop"
    with blog.customers() as visits:
        site.shell("h3", f"nft 'table ip cut {{ chain out {{ type filter hook output priority 0; {southbound}; }}; }}'")
        blog.serve_for_a_while()
        site.shell("h3", "nft delete table ip cut; pkill -STOP -x ovn-controller")
        blog.serve_for_a_while()
        site.shell("h3", "pkill -CONT -x ovn-controller")
        leader = next(host for host in CENTRAL if site.works(host, IS_SOUTHBOUND_LEADER))
        site.shell(leader, "nft 'table ip cut { chain in { type filter hook input priority 0; iif mgmt0 drop; }; }'")
        eventually(lambda: any(site.works(host, IS_SOUTHBOUND_LEADER) for host in set(CENTRAL) - {leader}))
        blog.serve_for_a_while()
        site.shell(leader, "nft delete table ip cut")
        eventually(lambda: all(site.works(host, PROOFS["ovn-northd"]) for host in CENTRAL))
        for host in CENTRAL:
            site.shell(host, "systemctl stop ovn-watcher")
        blog.serve_for_a_while()
    assert visits.lost == []
    assert set(blog.states().values()) == {"online"}

    report = site.health()
    assert {risk["host"] for risk in report["risks"] if risk["loses"] == "backends"} == set(CHASSIS)
    assert "ovn-watcher is not running" in str(report["warnings"])
    assert 'ovn_daemon_up{daemon="ovn-watcher"} 0' in metrics_of(site, "c1")
    site.playbook("deploy")
    assert 'ovn_daemon_up{daemon="ovn-watcher"} 1' in metrics_of(site, "c1")
    assert site.shell("c1", "ps -o user= -p $(systemctl show --value -p MainPID ovn-watcher)").strip() == "nobody"
    assert "can lose any one host" in site.playbook("health")


def test_service_loses_all_tunnels(site):
    """All backends look dead, and none may be taken out."""
    blog = Blog(site)
    for host in CHASSIS:
        site.shell(host, "ip link set phy0 down")
    has_tunnel = "ovs-vsctl --bare --columns=name find Interface bfd_status:state=up | grep ."
    eventually(lambda: any(site.works(host, has_tunnel) for host in CHASSIS), False)
    statuses = "ovn-sbctl --no-leader-only --bare --columns=status list Service_Monitor"
    eventually(lambda: set(site.shell("c1", statuses).split()), {"online"}, times=10)

    for host in CHASSIS:
        site.shell(host, "ip link set phy0 up")
    eventually(lambda: set(blog.states().values()), {"online"}, times=3)
    with blog.customers() as visits:
        pass
    assert visits.servers == {"app-1", "app-2", "app-3"}
    assert visits.lost == []


def test_service_has_a_host_without_tunnels(site):
    """The host overrules the watcher, so only a drain helps."""
    blog = Blog(site)
    site.shell("h3", "ip link set phy0 down")
    eventually(lambda: "app-3 is on h3, which the other chassis cannot reach" in str(site.health()["problems"]))
    site.playbook("drain_chassis -e ovn_host=h3 -e ovn_drain_chassis_backends=true")
    with blog.customers() as visits:
        pass
    assert visits.servers == {"app-1", "app-2"}
    assert visits.lost == []

    site.shell("h3", "ip link set phy0 up")
    site.playbook("undrain_chassis -e ovn_host=h3")
    eventually(lambda: set(blog.states().values()), {"online"}, times=3)


@pytest.mark.parametrize("role", ["hypervisor", "gateway"])
def test_service_loses_a_host(site, role):
    blog = Blog(site)
    host = "h3" if role == "hypervisor" else blog.gateway()
    backend = f"app-{host[-1]}"
    with blog.customers() as visits:
        site.power_off(host)
        eventually(lambda: blog.states()[backend], "unreachable")
        blog.serve_for_a_while()
    assert visits.lost
    assert visits.seconds_of_loss <= 5

    if role == "hypervisor":
        answer = site.playbook("explain -e 'ovn_explain_from=app-1 ovn_explain_to=blog/www ovn_explain_port=80'", None)
        assert "app-3 is on h3, which the other chassis cannot reach" in " ".join(answer.split())
        assert "app-3" in site.playbook("drain_chassis -e ovn_host=h3 -e ovn_drain_chassis_backends=true")
        assert blog.states()[backend] == "drained"
        site.playbook("undrain_chassis -e ovn_host=h3")
    site.power_on(host)
    if host in FLOATING_IPS:
        prepare_uplink(site, host)
    attach(site, host)
    blog.start(backend)


def test_service_is_removed(site):
    for host in CHASSIS:
        site.shell(host, "systemctl stop blog")
        site.module(host, "vif", port=f"app-{host[-1]}", state="absent")
    site.module("c1", "network", name="blog", state="absent")
    eventually(lambda: "sentinel" in site.shell("c1", "ovn-nbctl --no-leader-only ls-list"), False)


def test_first_central_host_is_lost_with_copies(site):
    ca = site.shell("c1", "cat /etc/ovn/pki/ca.pem")
    site.power_off("c1")
    site.shell("h3", "rm /etc/ovn/tls/cert.pem")
    site.playbook("deploy --limit h3")

    site.reinstall("c1")
    assert "Remove dead servers" in site.changing_tasks("replace_member -e ovn_host=c1", stop_after=1)
    answer = site.playbook("health", status=2)
    assert "quorum" not in answer
    assert answer.count("Run  ") == 1
    site.follow(answer)
    assert site.shell("c1", "cat /etc/ovn/pki/ca.pem") == ca
    site.wait_until_healthy()


def test_lost_members_return_with_their_old_files(site):
    assert site.accepts("h1", "c2")
    assert site.accepts("c2", "c1")
    site.power_off("c2", "c3")
    eventually(lambda: site.works("c1", PROOFS["database"]), False)
    answer = site.playbook("recover_quorum -e ovn_host=c2,c3")
    assert "reject the previous certificates of c2, c3" in answer

    site.power_on("c2", "c3")
    eventually(lambda: site.accepts("c3", "c2"))
    assert site.accepts("h1", "c1")
    assert not site.accepts("h1", "c2")
    assert not site.accepts("c2", "c1")
    assert has_traffic(site)

    site.reinstall("c2", "c3")
    site.playbook("deploy")
    assert site.accepts("h1", "c2")
    site.wait_until_healthy()


def test_tunnel_address_returns_to_the_card(site):
    address = f"{site.net}.1.22/24"
    site.shell("h2", f"ip address add {address} dev phy0; ip address del {address} dev br-phy")
    eventually(lambda: has_traffic(site), False)
    assert re.search("Cause .*h2: The tunnel address is on phy0", explain(site, "web-1", "web-2", 80))
    site.playbook("deploy --limit h2")
    eventually(lambda: has_traffic(site))


def test_outside_machine_has_a_floating_ip(site):
    site.shell(
        "r1",
        "ip netns add other; ip link add link ext0 name other netns other type macvlan; "
        f"ip -n other link set other up; ip -n other address add {FLOATING_IPS['h1']}/24 dev other",
    )
    answer = site.playbook("health", status=2)
    site.shell("r1", "ip netns delete other")
    assert f"also answers for {FLOATING_IPS['h1']}" in answer


def test_causes_between_networks(site):
    workloads = {**SHOP["workloads"], "vpn": {"routes": ["172.16.0.0/16"], "groups": []}}
    shop = {**SHOP, "workloads": workloads, "load_balancers": {"pool": POOL}}
    site.module("c1", "network", **shop, peers={"crm": {"cidr": "10.20.0.0/16"}})
    site.module("c1", "network", **CRM, wait="hv")
    attach(site, "h1", ["job-1", "api-1"])
    attach(site, "h2", ["vpn", "open-1"])
    assert re.search("Cause .*no transit to its routes", explain(site, "open-1", "172.16.0.5", 80))
    assert not site.works("h1", "ip netns exec web-1 timeout 5 bash -c '</dev/tcp/203.0.113.30/443'")
    assert "is the address of web-1 after NAT" in explain(site, "web-1", "203.0.113.30", 443)
    assert "add {workload: web-1} to except" in explain(site, "job-1", "shop/pool", 80)


def test_route_sends_the_reply_to_the_uplink(site):
    ping = "ip netns exec open-1 ping -c 1 -W 1 10.10.1.11"
    route = "--policy=src-ip lr-route-add shop 10.10.1.0/24 203.0.113.254"
    site.shell("c2", f"ovn-nbctl --no-leader-only --wait=hv --may-exist {route}")
    eventually(lambda: site.works("h2", ping), False)
    answer = explain(site, "open-1", "web-1", 80)
    assert re.search("Cause .*route.* sends the reply to the uplink", answer)
    site.follow(answer)
    eventually(lambda: site.works("h2", ping))


def test_capture_on_a_lost_chassis(site):
    site.power_off("h3")
    assert "h3 has the port, but does not respond" in site.playbook("capture -e ovn_capture_port=web-3", status=4)
    assert "ovn_remove_chassis_age" in site.playbook("remove_chassis -e ovn_host=h3", status=2)
    site.power_on("h3")
    attach(site, "h3")


def test_rename_a_chassis(site):
    host = {"ansible_host": f"{site.prefix}-h3", "ovn_address": f"{site.net}.0.23"}
    site.set_group("ovn_chassis", "h1", "h2", hv3=host)
    assert "set ovn_system_id: h3" in site.playbook("deploy --limit hv3", status=2)

    site.set_group("ovn_chassis", "h1", "h2", hv3={**host, "ovn_system_id": "h3"})
    site.shell("h3", "hostname hv3")
    site.playbook("deploy")
    assert has_traffic(site, "10.10.1.13")
    site.wait_until_healthy()

    site.playbook("remove_chassis -e ovn_host=hv3 -e ovn_remove_chassis_ports=true")
    site.set_group("ovn_chassis", "h1", "h2", hv3=host)
    site.playbook("deploy")
    attach(site, "hv3", ["web-3"])
    eventually(lambda: has_traffic(site, "10.10.1.13"))


def test_rename_a_central_host_and_readdress_a_chassis(site):
    site.set_group(
        "ovn_central", "c1", "c2", db3={"ansible_host": f"{site.prefix}-c3", "ovn_address": f"{site.net}.0.13"}
    )
    address = f"{site.net}.0.123"
    site.shell("h3", f"ip address flush dev mgmt0; ip address add {address}/24 dev mgmt0")
    site.set_group("ovn_chassis", "h1", "h2", hv3={"ansible_host": f"{site.prefix}-h3", "ovn_address": address})
    site.playbook("deploy")
    assert has_traffic(site, "10.10.1.13")
    site.wait_until_healthy()


def test_hidden_single_points_of_failure(site):
    cut = f"ip saddr {site.net}.0.13 tcp %s 6643 reject with tcp reset"
    chain = f"chain input {{ type filter hook input priority -99; {cut % 'sport'}; {cut % 'dport'}; }}"
    site.shell("c1", f"nft 'table ip cut {{ {chain}; }}'; systemctl restart --no-block ovn-ovsdb-server-nb")
    site.shell("h2", f"ovs-vsctl set Open_vSwitch . external_ids:ovn-remote=ssl:{site.net}.0.11:6642")
    site.playbook("backup -e ovn_backup_copy=ovn_central")
    for host in ("c1", "c2"):
        site.shell(host, "truncate -s 100 /var/backups/ovn/*.gz")

    expected = {("c2", "database"), ("c1", "chassis"), ("db3", "backup")}
    eventually(lambda: expected - {(risk["host"], risk["loses"]) for risk in site.health()["risks"]}, set())
    site.shell("c1", "nft delete table ip cut")
    site.power_off("c1")
    assert "Nothing was restarted" in site.playbook("rolling_restart", status=2)
