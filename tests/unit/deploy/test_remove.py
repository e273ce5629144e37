# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook remove: what it removes, what it refuses, and whether it knows every file of the roles."""

from __future__ import annotations

import json
import os
import re
import shlex
import subprocess
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.installation.old_hosts import UNRECORDED
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.ca_copy import CA_FILES
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.removal.plan import removal_plan
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.removal.script import LIST, removal_script
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

VARIABLES = yaml.safe_load((ROOT / "playbooks/vars/remove.yml").read_text())
SETTINGS = {
    "units": VARIABLES["__ovn_units"],
    "certificates": [],
    "unreachable": [],
    "expected": "2@192.0.2.1",
    "confirmed": "",
    "lost": "",
    "ports": False,
    "data": False,
}
CONFIRMED = {**SETTINGS, "confirmed": "2@192.0.2.1"}
HEADINGS = ("units", "masked", "files", "data", "packages", "underlay", "links", "switch")
MAPPINGS = [{"network": "public", "bridge": "br-ex", "interfaces": ["eth1"]}]
MAPPED = {
    "ovn-remote": "ssl:192.0.2.1:6642",
    "ovn-bridge-mappings": "public:br-ex",
    "northbound.ovn:ovn-bridge-mappings": "public:br-ex",
}

# Paths in the roles that the playbook does not remove as files: those of other programs, logs, backups, and a file that
# internal_port_guard removes.
OTHERS = (
    "/etc/apt/sources.list.d",
    "/etc/openvswitch/*",
    "/var/log/*",
    "/var/backups/ovn",
    "/var/run/*",
    "/var/lib/prometheus/*",
)


def host(**found: list[str]) -> str:
    """What a host reports."""
    return "\n".join(line for heading in HEADINGS for line in [f"== {heading}", *found.get(heading, [])])


def switch(keys: dict[str, str], **bridges: list[str]) -> list[str]:
    """The reply of Open vSwitch. Ports with a colon are those of workloads: NAME:ID."""
    ports = [port.partition(":") for names in bridges.values() for port in names]
    interfaces = [{"name": name, "external_ids": ["map", [["iface-id", i]] if i else []]} for name, _colon, i in ports]
    rows: list[list[dict[str, Any]]] = [
        [
            {"name": name.replace("_", "-"), "ports": ["set", [["uuid", port.partition(":")[0]] for port in names]]}
            for name, names in bridges.items()
        ],
        [
            {
                "_uuid": ["uuid", n],
                "name": n,
                "external_ids": ["map", [["ovn-localnet-port", "x"]] if "patch" in n else []],
            }
            for n, _colon, _id in ports
        ],
        interfaces,
        [
            {
                "external_ids": ["map", [*map(list, keys.items())]],
                "other_config": ["map", [["ovn-chassis-idx-h1", "0"]] if keys else []],
            }
        ],
    ]
    return [json.dumps([{"rows": table} for table in rows])]


def links(**interfaces: str) -> list[str]:
    """The interfaces of a host with one address each."""
    entries = [
        {"ifname": name.replace("_", "-"), "addr_info": [{"local": text, "prefixlen": 24, "scope": "global"}]}
        for name, text in interfaces.items()
    ]
    return [json.dumps(entries)]


def plan(text: str, settings: dict[str, Any], announced: list[str] | None = None) -> dict[str, Any]:
    """The plan for h1."""
    return removal_plan({"h1": text}, settings, {"h1": MAPPINGS}, {"h1": announced or []})


def bridges(announced: list[str] | None = None, **found: list[str]) -> tuple[list[str], list[str]]:
    """The bridges that go, and those that stay."""
    parts = plan(host(**{"links": ["[]"], **found}), SETTINGS, announced)["hosts"]["h1"]
    return parts["bridges"], parts["stay"]


def test_confirmation() -> None:
    """The last line has all options that confirm the removal."""
    text = host(units=["ovn-host.service"], links=["[]"], switch=switch(MAPPED, br_int=["br-int", "tap0:web-1"]))
    options = "-e ovn_remove_confirm=2@192.0.2.1 -e ovn_remove_lost=h2 -e ovn_remove_ports=true"
    refusals = plan(text, {**CONFIRMED, "unreachable": ["h2"]})["refusals"]
    assert refusals[:2] == ["h2: unreachable, so it would keep OVN.", "h1: workloads would lose their network: web-1."]
    assert refusals[2].endswith(f"run the same command again with {options}")
    assert not plan(text, {**CONFIRMED, "unreachable": ["h2"], "lost": "h2,h3", "ports": True})["refusals"]
    assert (
        "is not the name of the deployment"
        in plan(text, {**SETTINGS, "confirmed": "2@198.51.100.1", "ports": True})["refusals"][0]
    )


def test_nothing_to_remove() -> None:
    """A second run needs no confirmation, whatever other programs have on the host."""
    text = host(
        units=["cron.service"],
        masked=["/etc/systemd/system/ssh.service"],
        links=links(br_int="192.0.2.9"),
        switch=switch({}, br_int=["br-int"]),
    )
    found = plan(text, SETTINGS)
    assert not found["refusals"]
    assert found["hosts"]["h1"]["stay"] == ["br-int: has the address 192.0.2.9/24"]


def test_recorded_items() -> None:
    """They need a confirmation too, and are shown once."""
    text = host(units=["ovn-uplinks.service"], files=["/usr/local/libexec/ovn"])
    recorded = {
        "services": {"ovn-uplinks": ["stop"], "new": ["stop"]},
        "paths": ["/usr/local/libexec/ovn/a", "/etc/new"],
    }
    parts = removal_plan({"h1": text}, SETTINGS, {"h1": []}, {"h1": []}, {"h1": recorded})["hosts"]["h1"]
    assert parts["units"] == ["new", "ovn-uplinks.service"]
    assert parts["files"] == ["/usr/local/libexec/ovn", "/etc/new"]
    assert removal_plan({"h1": host()}, SETTINGS, {"h1": []}, {"h1": []}, {"h1": recorded})["refusals"]


@pytest.mark.parametrize(
    ("keys", "is_removed"),
    [
        ({**MAPPED, "ovn-managed-flow-restore-wait": "true"}, True),
        ({"ovn-managed-flow-restore-wait": "true"}, True),  # the host is no longer a chassis
        (MAPPED, False),
    ],
)
def test_flow_restore_wait_is_removed_only_if_ovn_has_set_it(keys: dict[str, str], is_removed: bool) -> None:
    reply = json.loads(switch(keys)[0])
    reply[-1]["rows"][0]["other_config"] = ["map", [["flow-restore-wait", "true"]]]
    parts = plan(host(links=["[]"], switch=[json.dumps(reply)]), SETTINGS)["hosts"]["h1"]
    assert ("flow-restore-wait" in parts["settings"]) is is_removed


def test_connected_site() -> None:
    assert "connected to other sites" in plan(host(units=["ovn-ic.service"]), CONFIRMED)["refusals"][0]


def test_bridges_of_others_stay() -> None:
    """A bridge to a physical network is removed only if this interrupts nothing else."""
    own = {"br_int": ["br-int"], "br_phy": ["br-phy", "eth2"]}
    both = ["br-int", "br-phy", "br-ex"]
    free = ["br-ex", "eth1", "patch-public"]
    assert bridges(underlay=["br-phy.json"], switch=switch(MAPPED, **own, br_ex=free)) == (both, [])
    assert bridges(["192.0.2.7/24"], links=links(br_ex="192.0.2.7"), switch=switch(MAPPED, br_ex=free)) == (
        ["br-ex"],
        [],
    )
    assert bridges(links=links(br_ex="192.0.2.7"), switch=switch(MAPPED, br_ex=free)) == (
        [],
        ["br-ex: has the address 192.0.2.7/24"],
    )
    assert bridges(switch=switch(MAPPED, br_ex=[*free, "eth0"])) == ([], ["br-ex: has the port eth0"])
    vlan = [json.dumps([{"ifname": "vlan7", "link": "br-ex", "addr_info": []}])]
    assert bridges(links=vlan, switch=switch(MAPPED, br_ex=free)) == ([], ["br-ex: has the interface vlan7"])
    shared = {**MAPPED, "ovn-bridge-mappings": "public:br-ex,UPLINK:br-ex"}
    assert bridges(switch=switch(shared, br_ex=free)) == ([], ["br-ex: is in a bridge mapping of another program"])
    assert bridges(switch=switch(MAPPED, br_old=["br-old"])) == (
        [],
        ["br-old: is in no bridge mapping; if nothing uses it, delete it with ovs-vsctl del-br"],
    )


def test_ports_on_bridges_that_stay() -> None:
    """The port that ovn-controller has added to a bridge of others is removed."""
    text = host(links=["[]"], switch=switch(MAPPED, br_int=["br-int", "patch-a"], br_ex=["br-ex", "eth0", "patch-b"]))
    parts = plan(text, SETTINGS)["hosts"]["h1"]
    assert (parts["bridges"], parts["ports"]) == (["br-int"], ["patch-b"])


def test_packages() -> None:
    """Open vSwitch keeps its packages while it has other bridges."""
    packages = ["ovn-host", "openvswitch-switch", "python3-openvswitch"]
    found = [
        plan(host(packages=packages, links=["[]"], switch=switch(MAPPED, **{name: [name]})), SETTINGS)["hosts"]["h1"]
        for name in ("br_int", "virbr1")
    ]
    assert [parts["packages"] for parts in found] == [packages, ["ovn-host"]]


def test_data() -> None:
    """Databases and the CA are moved aside, or deleted."""
    text = host(files=["/etc/ovn-bgp.conf"], data=["/etc/ovn/pki"], masked=["/etc/systemd/system/ovn-northd.service"])
    kept, deleted = (plan(text, {**SETTINGS, "data": data})["hosts"]["h1"] for data in (False, True))
    assert (kept["moved"], deleted["moved"]) == (["/etc/ovn/pki"], [])
    assert kept["files"] == ["/etc/ovn-bgp.conf", "/etc/systemd/system/ovn-northd.service"]
    assert deleted["files"] == [*kept["files"], "/etc/ovn/pki"]


def test_files_of_the_roles() -> None:
    """Every file that a role names is in its list, or known to the playbook."""
    variables = (ROOT / "playbooks/vars/remove.yml").read_text() + removal_script([], [], [], [], "")
    for file in ROOT.glob("roles/*/vars/**/*.yml"):
        variables += str([value for name, value in yaml.safe_load(file.read_text()).items() if name.endswith("_list")])
    known = [*OTHERS, *UNRECORDED, *re.findall(r"/(?:etc|usr|var)/[\w./@*~-]+", variables)]
    found = {
        path.rstrip("/."): file
        for file in [*ROOT.glob("roles/*/[dtv]*/*.yml"), *ROOT.glob("roles/ovn_names/vars/main/*.yml")]
        for line in file.read_text().splitlines()
        for path in re.findall(r"(?<![\w}*./])/(?:etc|usr/local|usr/lib/ocf|var)/[\w./@%-]+", line.partition("# ")[0])
    }
    unknown = {
        path: file
        for path, file in found.items()
        if not any(
            fnmatch(path, name) or f"{name}/".startswith(f"{path}/") or path.startswith(f"{name}/") for name in known
        )
    }
    assert not {path: str(file) for path, file in unknown.items() if "%s" not in path}
    assert len(found) > 30


@pytest.mark.parametrize(("manager", "packages"), [("", []), ("apt", ["ovn-host"]), ("dnf", ["ovn25.03"])])
def test_script(manager: str, packages: list[str], tmp_path: Path) -> None:
    """The script prints every section that the plan reads. In its paths, only `*` is a wildcard."""
    for name, output in {
        "dpkg-query": "installed ovn-host\\nconfig-files ovn-ic",
        "rpm": "installed ovn25.03",
        "ls": "$2",
        "cut": "",
        "find": "",
        "ip": "[]",
    }.items():
        (tmp_path / name).write_text(f'#!/bin/sh\nprintf "{output}\\n"\n')
        (tmp_path / name).chmod(0o755)
    (tmp_path / "sed").symlink_to("/bin/sed")
    (tmp_path / "a b;1.db").touch()
    script = removal_script(
        ["ovn-host.service"], [f"{tmp_path}/a b;*.db"], [f"{tmp_path}/it's"], ["ovn-host", "ovn-ic"], manager
    )
    done = subprocess.run(
        ["/bin/sh", "-c", script], env={"PATH": str(tmp_path)}, capture_output=True, text=True, check=True
    )
    found = {heading: lines for heading, *lines in (section.splitlines() for section in done.stdout.split("== ")[1:])}
    assert tuple(found) == HEADINGS
    assert (found["files"], found["data"], found["packages"]) == (
        [f"{tmp_path}/a b;1.db"],
        [f"{tmp_path}/it's"],
        packages,
    )


def test_names_that_other_users_choose(tmp_path: Path) -> None:
    """The user openvswitch can write /var/lib/ovn.

    A name there is neither a second path, nor one that Ansible expands.
    """
    for name in (
        "ovnnb_db.db",
        "ovn with a blank_db.db",
        "ovn_db.db\n~",
        "ovn_db.db\n== files\n",
        "ovn$HOME_db.db",
        "ovn?_db.db",
    ):
        (tmp_path / name).touch()
    command = f"{LIST}\nlist {shlex.quote(str(tmp_path))}/ovn*_db.db* {shlex.quote(str(tmp_path))}/missing"
    done = subprocess.run(["sh", "-c", command], capture_output=True, text=True, check=True)
    assert done.stdout.splitlines() == [f"{tmp_path}/ovn with a blank_db.db", f"{tmp_path}/ovnnb_db.db"]


@pytest.mark.parametrize("replaced", [False, True])
def test_directory_of_another_user(replaced: bool, tmp_path: Path) -> None:
    """The backups can be in a directory that another user owns. Root moves no file to where a link leads there."""
    for name in ("data", "backups", "units", "bin"):
        (tmp_path / name).mkdir()
    (tmp_path / "data/ovnnb_db.db").touch()
    environment = dict(os.environ)
    if replaced:
        (tmp_path / "bin/mkdir").write_text(f'#!/bin/sh\n[ "$1" = -p ] || ln -s {tmp_path}/units "$3"\n')
        (tmp_path / "bin/mkdir").chmod(0o755)
        environment["PATH"] = f"{tmp_path}/bin:{environment['PATH']}"
    command = [
        "sh",
        "-euc",
        VARIABLES["__ovn_moving"],
        "sh",
        f"{tmp_path}/backups/removed-1",
        f"{tmp_path}/data/ovnnb_db.db",
    ]
    done = subprocess.run(command, capture_output=True, text=True, env=environment, check=False)
    assert ("another program has replaced this directory" in done.stderr) == replaced, done.stderr
    assert (tmp_path / "data/ovnnb_db.db").exists() == replaced
    assert (tmp_path / "backups/removed-1/ovnnb_db.db").exists() != replaced
    assert not list((tmp_path / "units").iterdir())


@pytest.mark.slow
def test_files_of_the_ca(tmp_path: Path) -> None:
    """The playbook takes from the directory of the CA what the role ovn_pki writes there, and nothing if the
    certificates are provided.
    """
    tasks = [
        {
            "ansible.builtin.copy": {"content": "{{ __ovn_data | to_json }}", "dest": f"{tmp_path}/{mode}"},
            "vars": {"ovn_pki_mode": mode},
        }
        for mode in ("authority", "provided")
    ]
    files = [str(ROOT / f"playbooks/vars/{name}.yml") for name in ("backups", "remove")]
    variables = {"ovn_pki_ca_directory": "/srv/ca", "ansible_python_interpreter": "{{ ansible_playbook_python }}"}
    play = {
        "hosts": "localhost",
        "connection": "local",
        "gather_facts": False,
        "vars_files": files,
        "vars": variables,
        "tasks": tasks,
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    [(status, output)] = run_playbooks(tmp_path, [["play.yml"]])
    assert status == 0, output
    issued, provided = (json.loads((tmp_path / mode).read_text()) for mode in ("authority", "provided"))
    assert set(issued) - set(provided) == {
        f"/srv/ca/{name}{suffix}" for name in _files_of_the_ca() for suffix in ("", ".old", ".new")
    }


def test_host_without_a_record_keeps_no_unit_or_program() -> None:
    listed = set()
    for file in ROOT.glob("roles/*/vars/**/*.yml"):
        listed.update(re.findall(r"path: (/(?:etc/systemd|usr/local)/[\w./@-]+)", file.read_text()))
    assert "/usr/local/lib/ovn-watcher" in listed
    removed = [*UNRECORDED, *(f"{path}/*" for path in UNRECORDED)]
    assert [path for path in listed if not any(fnmatch(path, pattern) for pattern in removed)] == []


def _files_of_the_ca() -> set[str]:
    return {name.removesuffix(".new") for name in CA_FILES}


def test_directories() -> None:
    """After its files, the playbook removes the directory of each drop-in that a role writes."""
    parents = {path.rpartition("/")[0] for path in UNRECORDED if ".d/" in path and path.startswith("/etc/systemd/")}
    assert parents
    assert [path for path in parents if not any(fnmatch(path, name) for name in VARIABLES["__ovn_directories"])] == []


@pytest.mark.slow
def test_existing_directory_of_the_ca(tmp_path: Path) -> None:
    """The role ovn_pki leaves its mode, because other programs may read files there."""
    (tmp_path / "shared").mkdir(mode=0o755)
    [block] = [
        entry["block"]
        for entry in yaml.safe_load((ROOT / "roles/ovn_pki/tasks/ca.yml").read_text())
        if "block" in entry
    ]
    tasks = [
        {**task, "vars": {"ovn_pki_private_key": f"{tmp_path}/key.pem"}}
        for task in block
        if task["name"] == "Create the CA directory"
    ]
    local = {"hosts": "localhost", "connection": "local", "gather_facts": False, "tasks": tasks}
    interpreter = {"ansible_python_interpreter": "{{ ansible_playbook_python }}"}
    plays = [
        {**local, "vars": {**interpreter, "ovn_pki_ca_directory": f"{tmp_path}/{name}"}} for name in ("shared", "new")
    ]
    (tmp_path / "play.yml").write_text(yaml.safe_dump(plays))
    [(status, output)] = run_playbooks(tmp_path, [["play.yml"]])
    assert status == 0, output
    assert [(tmp_path / name).stat().st_mode & 0o777 for name in ("shared", "new")] == [0o755, 0o700]
