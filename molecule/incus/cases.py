# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adopt the OVN of an Incus cluster with the commands that take_over prints, during traffic and with reboots."""

from __future__ import annotations

import os
import re
from contextlib import contextmanager

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.lab_site import LabSite, eventually, guide_block
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

CENTRAL = ("h1", "h2", "h3")
HOSTS = (*CENTRAL, "h4")
FILES = {"key": "/etc/ovn/site.server.key", "cert": "/etc/ovn/site.server.crt", "ca-cert": "/etc/ovn/site.ca.crt"}
GUIDE = "guides/adopt-a-deployment.md"
TRIAL = "-i hosts.yml -i take-over-trial.yml"
ADOPTED = "-i hosts.yml -i take-over.yml"


class IncusSite(LabSite):
    """The operator's inventory only says how to log in."""

    def environment(self):
        return {**os.environ, "ANSIBLE_INVENTORY": "hosts.yml", "ANSIBLE_FORCE_COLOR": "false"}

    def address(self, host):
        return f"{self.net}.0.2{host[1]}"

    def remotes(self, port, tls):
        pattern = "ssl:[{}]:{}" if tls else "tcp:{}:{}"
        return ",".join(pattern.format(self.address(host), port) for host in CENTRAL)

    def printed(self, playbook):
        """Return the arguments with which the answer of take_over runs a playbook."""
        return re.search(rf"northbound\.ovn\.({playbook} .*)", (self.directory / "answer").read_text())[1]

    def edit_inventory(self, old, new):
        file = self.directory / "take-over.yml"
        file.write_text(file.read_text().replace(old, new))


@pytest.fixture(name="site")
def _site():
    return IncusSite("incus")


def write_hosts(site):
    lab = yaml.safe_load((ROOT / "molecule/resources/inventory.yml").read_text())["lab"]["vars"]
    hosts = {host: {"ansible_host": f"{site.prefix}-{host}"} for host in HOSTS}
    hosts["h4"]["ovn_address"] = site.address("h4")  # the lab has no default route, which would supply it
    login = {name: value for name, value in lab.items() if name.startswith("ansible_")}
    (site.directory / "take-over.yml").unlink(missing_ok=True)
    (site.directory / "hosts.yml").write_text(yaml.safe_dump({"all": {"hosts": hosts, "vars": login}}))


def issue_certificates(site):
    new_key = "openssl req -newkey rsa:2048 -nodes"
    usage = "-addext keyUsage=critical,keyCertSign"
    site.run(f"{new_key} -x509 -days 3650 -subj '/CN=OVN CA for site' {usage} -keyout ca.key -out ca.crt")
    for host in HOSTS:
        site.run(f"{new_key} -subj '/CN=OVN certificate for {host}' -keyout host.key -out host.csr")
        site.run("openssl x509 -req -in host.csr -CA ca.crt -CAkey ca.key -days 3650 -out host.crt")
        for name, path in zip(("host.key", "host.crt", "ca.crt"), FILES.values()):
            site.shell(
                host, f"umask 077; mkdir -pm 755 /etc/ovn; echo '{(site.directory / name).read_text()}' > {path}"
            )


def start_central(site, host, tls):
    address = "[{}]" if tls else "{}"
    options = []
    for database, port in (("nb", 6641), ("sb", 6642)):
        options.append(f"--db-{database}-cluster-local-addr={address.format(site.address(host))}")
        options.append(f"--ovn-northd-{database}-db={site.remotes(port, tls)}")
        if host != "h1":
            options.append(f"--db-{database}-cluster-remote-addr={address.format(site.address('h1'))}")
        if not tls:
            options += [f"--db-{database}-addr={site.address(host)}", f"--db-{database}-create-insecure-remote=yes"]
    if tls:
        options += [f"--ovn-northd-ssl-{name}={path}" for name, path in FILES.items()]
    site.shell(host, f"echo 'OVN_CTL_OPTS=\"{' '.join(options)}\"' > /etc/default/ovn-central")
    site.shell(host, "systemctl enable --now ovn-central")
    eventually(lambda: site.works(host, "ovn-nbctl --no-leader-only -t 5 show; ovn-sbctl --no-leader-only -t 5 show"))
    if tls and host == "h1":
        for tool, port in (("ovn-nbctl", 6641), ("ovn-sbctl", 6642)):
            site.shell(host, f"{tool} set-ssl {' '.join(FILES.values())} -- set-connection pssl:{port}:[::]")


def start_chassis(site, host, tls):
    if tls:
        options = " ".join(f"--ovn-controller-ssl-{name}={path}" for name, path in FILES.items())
        site.shell(host, f"echo 'OVN_CTL_OPTS=\"{options}\"' > /etc/default/ovn-host")
    settings = {
        "ovn-remote": site.remotes(6642, tls),
        "ovn-encap-type": "geneve",
        "ovn-encap-ip": f"{site.net}.1.2{host[1]}",
        "ovn-bridge-datapath-type": "netdev",
    }
    for key, value in settings.items():
        site.shell(host, f"ovs-vsctl set Open_vSwitch . 'external_ids:{key}=\"{value}\"'")
    site.shell(host, "systemctl enable --now ovn-host")


def start_incus(site, tls):
    site.shell("h4", (ROOT / "molecule/neutron/files/small_image.sh").read_text())
    site.shell("h4", "systemctl enable --now incus.socket incus-startup")
    settings = f"network.ovn.northbound_connection={site.remotes(6641, tls)}"
    if tls:
        for name, path in zip(("client_key", "client_cert", "ca_cert"), FILES.values()):
            settings += f' network.ovn.{name}="$(cat {path})"'
    site.shell(
        "h4",
        f"""
        incus config set {settings}
        incus network create web --type=ovn network=none ipv4.address=10.20.0.1/24 ipv6.address=none
        incus storage create web dir
        incus image import /root/small.tar.gz --alias small
        incus launch small web-1 --network web --storage web --config boot.autostart=true
        """,
    )


def attach_peer(site):
    """Put a namespace on h2 into the network of Incus, so that the container's packets cross a tunnel."""
    site.shell(
        "h2",
        """
        switch=$(ovn-nbctl --no-leader-only ls-list | grep -o 'incus-net[0-9]*-ls-int')
        ovn-nbctl --no-leader-only --may-exist lsp-add $switch peer
        ovn-nbctl --no-leader-only lsp-set-addresses peer '02:00:00:00:00:99 10.20.0.99'
        ip netns add peer
        ip link add peer type veth peer name eth0 netns peer address 02:00:00:00:00:99
        ip link set peer up; ip -n peer link set eth0 up; ip -n peer address add 10.20.0.99/24 dev eth0
        ovs-vsctl --if-exists del-port peer -- add-port br-int peer -- set Interface peer external_ids:iface-id=peer
        """,
    )
    eventually(lambda: site.works("h4", "incus exec web-1 -- ping -c 1 -W 1 10.20.0.99"), times=3)


def build(site, tls):
    write_hosts(site)
    site.reinstall(*HOSTS)
    if tls:
        issue_certificates(site)
    for host in CENTRAL:
        start_central(site, host, tls)
    for host in HOSTS:
        start_chassis(site, host, tls)
    start_incus(site, tls)
    attach_peer(site)


def incus_writes(site):
    name = os.urandom(4).hex()
    if not site.works("h4", f"timeout 20 incus network set web dns.search={name}"):
        return False
    return site.works("h1", f"ovn-nbctl --no-leader-only list DHCP_Options | grep {name}")


@contextmanager
def without_lost_pings(site):
    site.shell("h2", "ip netns exec peer ping -n -i 0.2 -w 3600 10.20.0.2 > /root/pings 2>&1 &")
    try:
        yield
    finally:
        output = site.shell("h2", "pkill -INT -x ping; pidwait -x ping || :; cat /root/pings")
    sent = int(re.search(r"(\d+) packets transmitted", output)[1])
    answered = set(map(int, re.findall(r"icmp_seq=(\d+) ttl", output)))
    print(f"PINGS {len(answered)} of {sent}")
    assert set(range(1, sent)) - answered == set()  # the last one may be under way


def survives_a_reboot(site):
    site.reboot(*HOSTS)
    eventually(lambda: all(site.works(host, "ovn-nbctl --no-leader-only -t 5 --wait=hv sync") for host in CENTRAL))
    attach_peer(site)
    eventually(lambda: incus_writes(site))


def try_before_adopting(site):
    answer = site.playbook("take_over")
    (site.directory / "answer").write_text(answer)
    site.follow(answer)
    site.edit_inventory("all:", "# reviewed\nall:")
    assert "was kept" in site.playbook("take_over")
    assert (site.directory / "take-over.yml").read_text().startswith("# reviewed")
    report = site.playbook(site.printed("health"), 2)  # Raft uses plain TCP in both layouts
    assert re.findall(r"PROBLEM .*\[(\w+)\]", report) == ["databases_without_tls"]
    assert "unknown" not in site.playbook(f"overview {TRIAL}")
    site.playbook(f"explain {TRIAL} -e 'ovn_explain_from=peer ovn_explain_to=10.20.0.2 ovn_explain_fail=true'")
    site.playbook(f"backup {TRIAL}")
    assert "ovn_take_over_trial" in site.playbook(f"deploy {TRIAL}", 2)


def assert_tls_with_rbac(site):
    for host in CENTRAL:
        assert "tcp:" not in site.shell(host, "ovn-appctl -t /run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound")
    files = "-p /etc/ovn/tls/key.pem -c /etc/ovn/tls/cert.pem -C /etc/ovn/tls/ca.pem"
    write = f"ovn-sbctl --db={site.remotes(6642, tls=True)} {files} set SB_Global . external_ids:a=b"
    assert "permission error" in site.shell("h4", f"! {write} 2>&1")
    site.playbook(f"health {ADOPTED}")


def test_tls_layout_as_of_incus_deploy(site):
    build(site, tls=True)


def test_tls_trial(site):
    try_before_adopting(site)


def test_tls_is_not_lost_by_mistake(site):
    assert "serve their clients with TLS" in site.playbook(f"deploy {ADOPTED} -e ovn_tls=false", 2)
    assert "ovn_pki_import_ca_key" in site.playbook(f"convert {ADOPTED}", 2)
    assert "does not belong" in site.playbook(f"convert {ADOPTED} -e ovn_pki_import_ca_key=host.key", 2)
    assert not site.works("h1", "test -e /etc/ovn/pki")


def test_tls_adoption_keeps_the_settings_of_incus(site):
    for host in HOSTS:
        site.shell(host, guide_block(GUIDE, "Prepare the hosts", "sh"))
    preview = site.printed("convert").replace("CA_KEY_FILE", "ca.key")
    site.playbook(preview)
    with without_lost_pings(site):
        site.playbook(preview.replace("--check", ""))
    eventually(lambda: incus_writes(site))
    survives_a_reboot(site)
    assert_tls_with_rbac(site)


def test_tls_with_the_port_guard(site):
    site.edit_inventory("ovn_firewall_refuse: nobody", "")
    with without_lost_pings(site):
        site.playbook(f"deploy {ADOPTED}")
    survives_a_reboot(site)


def test_tls_go_back(site):
    for host in HOSTS:
        site.shell(host, guide_block(GUIDE, "Roll back the Incus adoption", "sh"))
    survives_a_reboot(site)
    assert site.works("h1", "pgrep -f 'ovn-controller.*site[.]server'")


def test_tcp_layout_as_in_the_guide_of_incus(site):
    build(site, tls=False)


def test_tcp_trial(site):
    try_before_adopting(site)


def test_tcp_adoption(site):
    site.playbook(site.printed("deploy"))
    with without_lost_pings(site):
        site.playbook(site.printed("deploy").replace("--check", ""))
    eventually(lambda: incus_writes(site))
    survives_a_reboot(site)


def test_tcp_conversion(site):
    site.edit_inventory("ovn_tls: false", "ovn_tls: true")
    assert "Incus and Neutron cannot connect" in site.playbook(site.printed("convert"))
    with without_lost_pings(site):
        site.playbook(site.printed("convert").replace("--check", ""))
        site.shell("h4", guide_block(GUIDE, "Switch Incus to TLS", "sh").replace("10.0.0.", f"{site.net}.0.2"))
    eventually(lambda: incus_writes(site))
    survives_a_reboot(site)
    assert_tls_with_rbac(site)
