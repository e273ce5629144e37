# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Go through the lists of the roles on deployed hosts. The last test removes OVN."""

from __future__ import annotations

import json
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest

SCENARIO = Path(__file__).parent
ROOT = SCENARIO.parents[1]
HOSTS = ("c1", "h1")
NEVER_REMOVED = {"c1": [], "h1": ["/etc/openvswitch/system-id.conf"]}  # and so in no record
WRITTEN_BY_A_TASK = "/usr/local/lib/ovn-uplinks/uplinks.json"
# Each command damages the path $p, or fails if this damage does not exist for its type.
DAMAGES = {
    "content": 'if [ -L "$p" ]; then ln -sfn /nowhere "$p"; else [ -f "$p" ] && echo "# changed" >>"$p"; fi',
    "mode": '[ ! -L "$p" ] && chmod 777 "$p"',
    "owner": 'chown --no-dereference nobody "$p"',
    "deletion": 'rm -rf "$p"',
}


def shell(host, script):
    command = ["podman", "exec", f"ovn-lists-{host}", "sh", "-c", script]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


def playbook(name, *options, collections=None, status=0):
    environment = {**os.environ, "ANSIBLE_FORCE_COLOR": "false"}
    if collections:
        environment["ANSIBLE_COLLECTIONS_PATH"] = f"{collections}:{os.environ['OVN_CACHE']}/collections"
    inventories = [f"--inventory={directory}/inventory.yml" for directory in (SCENARIO.parent / "resources", SCENARIO)]
    command = ["ansible-playbook", f"northbound.ovn.{name}", *inventories, *options]
    done = subprocess.run(command, capture_output=True, text=True, env=environment, check=False)
    assert done.returncode == status, done.stdout + done.stderr
    return done.stdout


def recorded(host, key):
    items = set()
    for path in shell(host, "ls /var/lib/northbound-ovn/*.json").split():
        for part in json.loads(shell(host, f"cat {path}"))["parts"].values():
            items.update(part[key])
    return sorted(items)


def for_each(host, paths, command):
    return shell(host, f"for p in {shlex.join(paths)}; do {command}; done; true").splitlines()


def state(host, paths):
    return for_each(host, paths, 'stat -c "%N %a %U:%G" "$p" 2>&1; [ ! -f "$p" ] || sha256sum "$p"')


def invocations(host):
    """The ID of the current run of each unit."""
    return {unit: shell(host, f"systemctl show -P InvocationID {unit}") for unit in recorded(host, "units")}


def restarted(host, before):
    return {unit for unit, invocation in invocations(host).items() if invocation != before[unit]}


def assert_quiet(**how):
    output = playbook("deploy", **how)
    assert not re.search(r"changed=[1-9]|^  [ch]1: ", output, re.MULTILINE), output


def test_second_run_is_quiet():
    assert_quiet()


def test_drivers_can_be_executed():
    assert "api_version" in shell("h1", "/usr/local/libexec/netavark/ovn info")
    assert "supportedVersions" in shell("h1", "echo {} | CNI_COMMAND=VERSION /opt/cni/bin/northbound-ovn")


@pytest.mark.parametrize("damage", DAMAGES)
def test_damage(damage):
    paths = {host: recorded(host, "paths") + NEVER_REMOVED[host] for host in HOSTS}
    before = {host: state(host, paths[host]) for host in HOSTS}
    running = {host: invocations(host) for host in HOSTS}
    damaged = {host: for_each(host, paths[host], f'{DAMAGES[damage]} && echo "$p"') for host in HOSTS}
    assert len(damaged["c1"]) >= 10
    assert len(damaged["h1"]) >= 40

    unrepaired = {host: state(host, paths[host]) for host in HOSTS}
    output = playbook("deploy", "--check", "--diff")
    for host in HOSTS:
        assert state(host, paths[host]) == unrepaired[host]
        for path in damaged[host]:
            assert f"{host}: {path} " in output or f"before: {path}\n" in output, output
            assert path == WRITTEN_BY_A_TASK or f"after: {path}\n" in output, output

    playbook("deploy")
    for host in HOSTS:
        assert state(host, paths[host]) == before[host]
        if damage in ("mode", "owner"):
            assert restarted(host, running[host]) == set()
    assert_quiet()


def test_only_outdated_units_restart():
    """These are the hosts after a run that has stopped between writing and restarting."""
    running = {host: invocations(host) for host in HOSTS}
    shell("c1", "cd /etc/systemd/system; touch ovn-northd.service.d/*.conf ovn-ovsdb-server-nb.service.d/*.conf")
    shell("h1", "touch /usr/local/lib/ovn-uplinks/uplinks.py /etc/default/ovn-host")
    output = playbook("deploy")
    assert "h1: the running ovn-uplinks is older than /usr/local/lib/ovn-uplinks/uplinks.py" in output
    assert "c1: systemd has not loaded the files of ovn-northd" in output
    # The watcher ends with its connection, and systemd starts it again.
    assert restarted("c1", running["c1"]) == {"ovn-northd", "ovn-ovsdb-server-nb", "ovn-watcher"}
    assert restarted("h1", running["h1"]) == {"ovn-uplinks", "ovn-controller", "ovn-libvirt"}  # the last is PartOf
    assert_quiet()


def test_lost_ingress_filter():
    """The service would restore the filter itself, so it is frozen."""
    has_filter = "tc filter show dev web-1 ingress | grep -q ."
    shell("h1", "ip link add web-1 up type veth")
    shell("h1", "ovs-vsctl add-port br-int web-1 -- set Interface web-1 external_ids:iface-id=web-1")
    shell("h1", f"timeout 120 sh -c 'until {has_filter}; do sleep 0.2; done'")
    shell("h1", "systemctl kill --signal=STOP ovn-ingress-filter; tc qdisc delete dev web-1 clsact")
    assert "h1: The ingress filter is missing on web-1" in playbook("deploy", "--limit=h1")
    shell("h1", has_filter)


def test_flow_restore_wait_is_cleared():
    """The test sets the keys that ovn-controller 26.03.1 sets on a gateway chassis."""
    keys = "other_config:flow-restore-wait=true external_ids:ovn-managed-flow-restore-wait=true"
    shell("h1", f"systemctl stop ovn-controller ovs-vswitchd; ovs-vsctl --no-wait set Open_vSwitch . {keys}")
    shell("h1", "systemctl start ovs-vswitchd && ! ovs-vsctl list Open_vSwitch | grep flow-restore-wait")
    playbook("deploy", "--limit=h1")


def test_changed_role(tmp_path):
    """A new task runs, again after an interruption, and again with another variable. So does the part of the guide."""
    copy = tmp_path / "ansible_collections/northbound/ovn"
    shutil.copytree(ROOT, copy, symlinks=True, ignore=shutil.ignore_patterns(".*", "tests"))
    role = copy / "roles/ovn_controller"
    task = "test ! -e /run/interrupt && echo {{ ovn_controller_word | default('ran') }} >>/run/new-task"
    with (role / "tasks/main.yml").open("a") as tasks:
        tasks.write(f"- ansible.builtin.shell: {task}\n")

    def runs(*options, status=0):
        playbook("deploy", "--limit=h1", *options, collections=tmp_path, status=status)
        return shell("h1", "cat /run/new-task; : >/run/new-task").split()

    assert runs() == ["ran"]
    assert runs() == []
    shell("h1", "touch /run/interrupt; rm /usr/local/libexec/netavark/ovn")
    assert runs(status=2) == []
    shell("h1", "rm /run/interrupt; test -L /usr/local/libexec/netavark/ovn")
    assert runs() == ["ran"]
    assert runs("--extra-vars=ovn_controller_word=again") == ["again"]

    part = (
        (ROOT / "docs/development/change-a-role.md")
        .read_text()
        .split("```")[1]
        .removeprefix("yaml")
        .replace("\n", "\n    ")
    )
    variables = role / "vars/main.yml"
    variables.write_text(variables.read_text().replace("  parts:", f"  parts:{part}", 1))
    (role / "files/ovn-watchdog").write_text("#!/bin/sh\nexec sleep 3600\n")
    unit = "[Service]\nExecStart=/usr/local/sbin/ovn-watchdog\nRestart=always\nRestartSec=60\n"
    unit += "[Install]\nWantedBy=multi-user.target\n"
    (role / "templates/ovn-watchdog.service.j2").write_text(unit)
    runs("--extra-vars=ovn_controller_watchdog=true")
    shell("h1", "systemctl is-active ovn-watchdog && systemctl is-enabled ovn-watchdog")

    (role / "files/ovn-watchdog").write_text("#!/bin/sh\nexit 1\n")
    output = playbook("deploy", "--limit=h1", "-eovn_controller_watchdog=true", collections=tmp_path, status=2)
    assert "ovn-watchdog has failed" in output


def test_remove():
    """It also takes the watchdog, which only the record of the host knows."""
    paths = {host: recorded(host, "paths") + recorded(host, "leftovers") for host in HOSTS}
    units = {host: recorded(host, "units") for host in HOSTS}
    playbook("remove", "--extra-vars=ovn_remove_confirm=2@10.219.0.11 ovn_remove_ports=true")
    for host in HOSTS:
        assert for_each(host, [*paths[host], "/var/lib/northbound-ovn"], 'ls -d "$p" 2>/dev/null') == []
        assert for_each(host, units[host], 'systemctl --quiet is-active "$p" && echo "$p"') == []
        assert shell(host, "find /etc/systemd/system -xtype l -name '*ovn*'") == ""
