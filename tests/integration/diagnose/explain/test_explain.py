# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook explain on a running site whose chassis are broken in one way at a time.

The databases do not show these causes.
"""

from __future__ import annotations

import shutil
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.integration.diagnose.explain.test_path_info import (
    MAPPINGS,
    NETWORK,
    OUTSIDE,
)
from ansible_collections.northbound.ovn.tests.support.guides.playbook_output import answer_of
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.playbooks import ROOT, run_playbooks
from ansible_collections.northbound.ovn.tests.support.process import run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program, suites
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl, ovn_trace
from ansible_collections.northbound.ovn.tests.support.traffic.underlay import Underlay

pytestmark = pytest.mark.slow
GATEWAYS = ("lrp-set-gateway-chassis edge-public gw2 10",)


@pytest.fixture(name="site", scope="module")
def _site() -> Iterator[Site]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    site = Site(directory, list(suites())[-1])
    nbctl(site, *NETWORK.strip().splitlines(), *GATEWAYS)
    for name in ("hv1", "hv2", "gw1", "gw2", "hv3"):
        site.add(name)
    underlay = Underlay(site)
    for name in ("gw1", "gw2"):
        bridge = ["add-br", "br-ex", "--", "add-port", "br-ex", "eth1", "--", "set", "Interface", "eth1", "type=dummy"]
        site.chassis[name].ovs.ctl(*bridge, "--", "set", "Open_vSwitch", ".", f"{MAPPINGS}=public:br-ex")
    for chassis, port in (("hv1", "web-1"), ("hv1", "web-2"), ("hv2", "db-1")):
        site.plug(chassis, port)
        site.until(port, "up", True)
    site.until("cr-edge-public", "chassis", site.uuid("gw1"))
    site.settle("hv")
    _write(site)
    yield site
    underlay.stop()
    site.stop()
    shutil.rmtree(directory)


def _write(site: Site) -> None:
    """Write the inventory, and the plays of the playbook with the sockets of the test."""
    local = {
        "ansible_connection": "local",
        "ansible_become": False,
        "ansible_python_interpreter": sys.executable,
        "ovn_tls": False,
    }
    # variables of the user, which are not part of the question
    local |= {"port": 22, "protocol": "ssh", "gateway": "192.0.2.1"}
    remotes = {
        "ovn_nb_remotes": site.nb.remotes,
        "ovn_sb_admin_remotes": site.sb.remotes,
        "ansible_remote_tmp": str(site.directory / "tmp"),
    }
    hosts = {name: {"directory": str(one.directory), "socket": one.ovs.unix} for name, one in site.chassis.items()}
    groups = {
        "ovn_central": {"hosts": {"c1": {"directory": str(site.directory), "ovn_address": "127.0.0.1"}}},
        "ovn_chassis": {"hosts": hosts},
    }
    (site.directory / "hosts.yml").write_text(yaml.safe_dump({**groups, "all": {"vars": {**local, **remotes}}}))
    plays = [play for play in yaml.safe_load((ROOT / "playbooks/explain.yml").read_text()) if "hosts" in play]
    for play in plays:
        play["vars_files"] = [str(ROOT / "playbooks" / file) for file in play["vars_files"]]
        play["environment"] = {
            "OVS_RUNDIR": "{{ directory }}",
            "OVN_RUNDIR": "{{ directory }}",
            "PATH": "{{ lookup('env', 'PATH') }}",
        }
    plays[0]["tasks"][2]["northbound.ovn.path_info"] |= {
        "executable": ovn_trace(site.release),
        "answer_by": "simulation",
    }
    for task in plays[1]["tasks"][:-1]:
        next(value for key, value in task.items() if key.startswith("northbound."))["db"] = "{{ socket }}"
    (site.directory / "play.yml").write_text(yaml.safe_dump(plays))


def explain(site: Site, to: str, *options: str, status: int = 0) -> str:
    """Return the output of the playbook. The interfaces of this site are no devices, so it sends no packets."""
    ((found, output),) = run_playbooks(
        site.directory, [["-ihosts.yml", "play.yml", "-eovn_explain_from=web-1", f"-eovn_explain_to={to}", *options]]
    )
    assert found == status, output
    assert "changed=0 " in output
    return output


@pytest.mark.nightly
def test_healthy(site: Site) -> None:
    output = explain(site, "db-1")
    assert "web-1 -> db-1, icmp: no cause found." in output, output
    assert len(output[output.index("PLAY [") :].splitlines()) <= 45, "the check of the inventory has five more"
    assert "Unknown  whether packets arrive, since none was sent" in output
    assert not any(f"[{name}]" in output for name in ("gw1", "gw2", "hv3")), "only chassis on the way are contacted"
    output = explain(site, OUTSIDE, "--check", "-eport=443", "-eovn_explain_fail=true", status=2)
    assert "tcp 443: no cause found." in answer_of(output), output
    assert "none was sent: check mode" in output
    assert not any(f"[{name}]" in output for name in ("hv2", "gw2", "hv3"))


def set_state(site: Site, chassis: str, interface: str, state: str) -> None:
    """Set an interface of a chassis `up` or `down`."""
    one = site.chassis[chassis]
    run(
        program("ovs-appctl"),
        "-t",
        one.directory / f"ovs-vswitchd.{one.vswitchd.pid}.ctl",
        "netdev-dummy/set-admin-state",
        interface,
        state,
    )
    wait_for(
        lambda: one.ovs.row("Interface", ["name", "==", interface])["admin_state"] == state, f"{interface} is {state}"
    )


def check(site: Site, to: str, *words: str) -> None:
    """Check the explanation."""
    output = explain(site, to)
    print(output)
    assert "does not connect" in output
    assert all(word in output for word in words), output


@pytest.mark.nightly
def test_physical_network_without_a_link(site: Site) -> None:
    set_state(site, "gw1", "eth1", "down")
    check(site, OUTSIDE, "Cause    gw1: Bridge br-ex: eth1 is down.")
    set_state(site, "gw1", "eth1", "up")


@pytest.mark.nightly
def test_interface_of_a_workload_that_is_down(site: Site) -> None:
    set_state(site, "hv2", "db-1", "down")
    check(site, "db-1", "Cause    hv2: The interface db-1 of db-1 does not work: it is down.")
    set_state(site, "hv2", "db-1", "up")


@pytest.mark.nightly
def test_workload_without_an_interface(site: Site) -> None:
    chassis = site.chassis["hv2"]
    chassis.controller.pause()
    chassis.ovs.ctl("del-port", "db-1")
    check(site, "db-1", "Cause    hv2: The port db-1 has no interface.")
    chassis.controller.resume()
    site.plug("hv2", "db-1")
    site.until("db-1", "up", True)


@pytest.mark.nightly
def test_tunnel_that_is_cut(site: Site) -> None:
    ovs = site.chassis["hv1"].ovs
    # to gw1
    name = next(
        row["name"] for row in ovs.rows("Interface") if "192.168.0.3" in str(row["options"]) and row["type"] == "geneve"
    )

    def wait(state: str) -> None:
        wait_for(
            lambda: f"['state', '{state}']" in str(ovs.row("Interface", ["name", "==", name])["bfd_status"]),
            f"BFD on {name} is {state}",
        )

    wait("up")
    ovs.ctl("del-port", "wire")
    wait("down")
    check(site, OUTSIDE, "gw1: No packets cross the tunnel to hv1.", "6081/udp")
    ovs.ctl(
        "add-port",
        "br-phys",
        "wire",
        "--",
        "set",
        "Interface",
        "wire",
        f"options:stream=unix:{site.directory}/underlay/hv1.wire",
    )
    wait("up")


@pytest.mark.nightly
def test_chassis_without_ovn_controller(site: Site) -> None:
    controller = site.chassis["hv2"].controller
    controller.kill()
    output = explain(site, "db-1")
    assert "no cause found, but with a fault." in output, output
    assert "Fault    hv2: ovn-controller is not running" in output
    controller.start()
    site.settle("hv")


@pytest.mark.nightly
def test_unreachable_hosts(site: Site) -> None:
    inventory = site.directory / "hosts.yml"
    before = inventory.read_text()
    hosts = yaml.safe_load(before)
    ssh = site.directory / "ssh"
    ssh.write_text("#!/bin/sh\nexit 255\n")  # as if the host did not answer
    ssh.chmod(0o755)
    hosts["ovn_chassis"]["hosts"]["hv2"] |= {"ansible_connection": "ssh", "ansible_ssh_executable": str(ssh)}
    hosts["ovn_central"]["hosts"] = {
        "c0": {"ansible_connection": "ssh", "ansible_ssh_executable": str(ssh), "directory": ""},
        **hosts["ovn_central"]["hosts"],
    }
    inventory.write_text(yaml.safe_dump(hosts))
    output = explain(site, "db-1")
    assert "Fault    hv2 is unreachable." in output, output
    inventory.write_text(before)


@pytest.mark.nightly
def test_frozen_host_is_named_and_awaited_once(site: Site) -> None:
    """hv2 has a container of the question, and is the first central host."""
    hosts = yaml.safe_load((site.directory / "hosts.yml").read_text())
    calls = site.directory / "calls"
    ssh = site.directory / "frozen-ssh"
    ssh.write_text(f"#!/bin/sh\necho >> {calls}\nexec tail --pid=$PPID -f /dev/null\n")
    ssh.chmod(0o755)
    frozen = {"ansible_connection": "ssh", "ansible_ssh_executable": str(ssh), "ovn_explain_timeout": 4}
    hosts["ovn_chassis"]["hosts"]["hv2"] |= frozen
    hosts["ovn_central"]["hosts"] = {"hv2": {"ovn_address": "127.0.0.1"}, **hosts["ovn_central"]["hosts"]}
    (site.directory / "frozen.yml").write_text(yaml.safe_dump(hosts, sort_keys=False))
    for to, words in (("db-1", "hv2 is unreachable."), ("hv2:box", "hv2 does not show its container box.")):
        calls.write_text("")
        ((status, output),) = run_playbooks(
            site.directory, [["-ifrozen.yml", "play.yml", "-efrom=web-1", f"-eto={to}"]]
        )
        assert status == 0, output
        assert words in answer_of(output), output
        assert "has not responded within the time limit" in answer_of(output)
        assert calls.read_text() == "\n"


@pytest.mark.nightly
def test_limit_without_a_chassis(site: Site) -> None:
    assert "the state of hv1, hv2, which this run does not include" in answer_of(explain(site, "db-1", "--limit=c1"))


def test_missing_name(site: Site) -> None:
    ((status, output),) = run_playbooks(site.directory, [["-ihosts.yml", "play.yml", "-efrom=web-1"]])
    assert status != 0
    assert "Name both hosts: -e ovn_explain_from=web-1 -e ovn_explain_to=198.51.100.7" in answer_of(output), output


def test_wrong_question_is_not_asked_again(site: Site) -> None:
    question = ["-ihosts.yml", "play.yml", "-efrom=service/shop/web", "-eto=db-1"]
    ((status, output),) = run_playbooks(site.directory, [question])
    assert status != 0
    assert "from: service/shop/web sends no packets" in answer_of(output), output
    assert "No central host can read the databases" not in output


def test_command_of_the_guide(site: Site) -> None:
    """The playbook as users call it. The databases show this cause, so it contacts no chassis."""
    ((status, output),) = run_playbooks(
        site.directory, [["-ihosts.yml", "northbound.ovn.explain", "-efrom=web-9", "-eto=198.51.100.7", "-eport=443"]]
    )
    assert status == 0, output
    assert "Cause    No port has the name or address web-9." in output
    assert not any(f"[{name}]" in output for name in site.chassis), output


@pytest.mark.nightly
def test_question_without_a_sender(site: Site) -> None:
    ((status, output),) = run_playbooks(site.directory, [["-ihosts.yml", "northbound.ovn.explain", "-eto=db-1"]])
    assert status == 0, output
    assert "Who can open a connection to db-1?" in output
    assert "Nobody else can." in output
    assert not any(f"[{name}]" in output for name in ("hv1", "hv2", "gw1"))
