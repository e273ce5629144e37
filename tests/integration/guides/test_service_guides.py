# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tasks in deploy-an-application.md and respond-to-an-incident.md. The scenario lost_hosts runs the update."""

import json
import socket
import struct
import sys

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.services import dns_question
from ansible_collections.northbound.ovn.tests.support.guides.network_guides import networks_of, tasks_of
from ansible_collections.northbound.ovn.tests.support.lab_site import guide_block
from ansible_collections.northbound.ovn.tests.support.network_databases import DUAL_UPLINK, add_site
from ansible_collections.northbound.ovn.tests.support.ovsdb import free_port
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.pools import PoolSite
from ansible_collections.northbound.ovn.tests.support.process import Daemon, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT

PAGE = "guides/deploy-an-application.md"
BLOG = networks_of(f"docs/{PAGE}")["blog"]


@pytest.fixture(name="site")
def _site(directory):
    site = PoolSite(directory, max(suites()))
    add_site(site.sb)
    yield site
    site.stop()


def resolve(port, name):
    """Return the IPv4 address of a name; `None` if the server has none."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
        client.settimeout(EVENT_TIMEOUT)
        question = dns_question(name)[:-4] + struct.pack("!HH", 1, 1)  # only for the type A
        client.sendto(struct.pack("!6H", 1, 0x100, 1, 0, 0, 0) + question, ("127.0.0.1", port))
        reply = client.recv(512)
    return socket.inet_ntoa(reply[-4:]) if reply[7] else None


def publish(site, hosts):
    (play,) = yaml.safe_load(guide_block(PAGE, "Publish the names", "yaml").replace("/etc/dnsmasq.hosts", str(hosts)))
    remotes = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes}
    play.update(become=False, module_defaults={"northbound.ovn.network_info": remotes})
    host = f"c1 ansible_connection=local ansible_python_interpreter={sys.executable}"
    (site.directory / "hosts.ini").write_text(f"[ovn_central]\n{host}\n[dns_servers]\nc1\n")
    (site.directory / "publish.yml").write_text(json.dumps([play]))
    ((status, output),) = run_playbooks(site.directory, [["-i", "hosts.ini", "publish.yml"]])
    assert status == 0, output


@pytest.mark.slow
def test_dnsmasq_gets_new_names_and_loses_old_ones(site, directory):
    hosts = directory / "hosts"
    hosts.mkdir()
    port = free_port()
    options = [f"--port={port}", f"--hostsdir={hosts}", "--listen-address=127.0.0.1", "--bind-interfaces"]
    options += ["--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--local=/internal/"]
    server = Daemon(["/usr/sbin/dnsmasq", *options], directory, "dnsmasq", lambda: True)
    wait_for(lambda: "started" in server.log(), "dnsmasq listens")

    admin = {"admin": {"groups": ["app"], "floating_ip": "192.0.2.20"}}
    network = site.task("network", **{**BLOG, "workloads": {**BLOG["workloads"], **admin}})
    publish(site, hosts)
    wait_for(lambda: resolve(port, "admin.blog.internal") == "192.0.2.20", "the name is published")
    assert resolve(port, "www.blog.internal") == network["load_balancers"]["www"]["address"]
    assert resolve(port, "app-1.blog.internal") is None

    site.task("network", **BLOG)
    publish(site, hosts)
    wait_for(lambda: resolve(port, "admin.blog.internal") is None, "the name is gone")
    wait_for(lambda: resolve(port, "www.blog.internal"), "the other name is still there")
    server.stop()


def test_views(site):
    subnets = {"main": {"cidr": ["10.5.0.0/24", "fd00:5::/64"]}, "old": {"cidr": "10.6.0.0/24"}}
    workloads = {
        "app-1": {"subnet": "main", "groups": ["app"], "address": ["10.5.0.11", "fd00:5::11"], "names": ["api"]},
        "ssh": {"subnet": "old", "groups": [], "address": "10.6.0.11", "forward": {2222: 22}},
    }
    workloads["app-1"]["floating_ip"] = ["192.0.2.20", "2001:db8::20"]
    balancers = {"inside": {"port": 80, "subnet": "old", "address": "10.6.0.80", "to": {"workloads": ["ssh"]}}}
    changes = {"uplink": DUAL_UPLINK, "subnets": subnets, "workloads": workloads, "load_balancers": balancers}
    network = site.task("network", **{**BLOG, **changes})
    site.nb.ctl("set", "DNS", site.nb.row("DNS")["_uuid"][1], 'records:"a.b\\nscript=x"=10.0.0.1', 'records:c.d="x;y"')

    views = site.task("network_info", network="blog")["dns"]
    internal, public = ({" ".join(record.values()) for record in views[view]} for view in ("internal", "public"))
    assert public == {
        "app-1.blog.internal A 192.0.2.20",
        "app-1.blog.internal AAAA 2001:db8::20",
        "api.blog.internal A 192.0.2.20",
        "api.blog.internal AAAA 2001:db8::20",
        f"ssh.blog.internal A {network['uplink']['addresses'][0]}",
    }
    assert {record for record in internal if "ip6.arpa" not in record} == {
        "app-1.blog.internal A 10.5.0.11",
        "app-1.blog.internal AAAA fd00:5::11",
        "api.blog.internal A 10.5.0.11",
        "api.blog.internal AAAA fd00:5::11",
        "ssh.blog.internal A 10.6.0.11",
        "inside.blog.internal A 10.6.0.80",
        "11.0.5.10.in-addr.arpa PTR app-1.blog.internal.",
        "11.0.6.10.in-addr.arpa PTR ssh.blog.internal.",
    }


def test_tasks_of_an_incident(site):
    site.task("network", **{**BLOG, "workloads": {**BLOG["workloads"], "app-3": {"groups": ["app"]}}})
    site.start("app-1", "app-2", "app-3")
    for task in tasks_of("docs/guides/respond-to-an-incident.md"):
        ((module, options),) = [(key, value) for key, value in task.items() if key != "name"]
        assert site.task(module.removeprefix("northbound.ovn."), **options)["changed"]
    site.settle()
    (balancer,) = site.task("network_info")["load_balancers"]
    assert [backend["state"] for backend in balancer["backends"]] == ["drained", "offline", "online"]
