# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory plugins, as ansible-inventory uses them, on real databases with TLS."""

from __future__ import annotations

import importlib
import json
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.fakes.resolver import by_name
from ansible_collections.northbound.ovn.tests.support.hostile import CORES, Trap, play
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.programs import program, schemas
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT, EXPIRING_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

PLUGINS = "ansible_collections.northbound.ovn.plugins.inventory"


@pytest.fixture(name="southbound")
def _southbound(directory: Path, ca: CertificateAuthority) -> Iterator[Ovsdb]:
    server = Ovsdb(directory, schemas("ovn-sb")[0], port=free_port(), identity=ca.identity("server"))
    server.ctl("chassis-add", "hv1", "geneve", "192.0.2.1")
    server.ctl("chassis-add", "hv2", "geneve,vxlan", "192.0.2.2")
    server.ctl("chassis-add", "tor", "vxlan", "192.0.2.3")
    server.ctl(
        "set",
        "Chassis",
        "hv1",
        "hostname=one.example.net",
        "other_config:ovn-bridge-mappings=public:br-ex",
        "other_config:datapath-type=system",
    )
    server.ctl(
        "set",
        "Chassis",
        "hv2",
        "hostname=two.example.net",
        "other_config:datapath-type=netdev",
        "other_config:ovn-cms-options=enable-chassis-as-gw",
    )
    server.ctl("set", "Chassis", "tor", "other_config:is-vtep=true")
    yield server
    server.stop()


def options(server: Ovsdb, ca: CertificateAuthority, plugin: str = "chassis") -> dict[str, Any]:
    """The example of the documentation with the remotes and files of the test.

    The first remote is dead, and the second has a host name.
    """
    example = yaml.safe_load(importlib.import_module(f"{PLUGINS}.{plugin}").EXAMPLES)
    identity = ca.identity("operator")
    files = {
        "private_key": str(identity.private_key),
        "certificate": str(identity.certificate),
        "ca_cert": str(identity.ca_cert),
    }
    return {**example, "remotes": [f"ssl:127.0.0.1:{free_port()}", by_name(server.remotes[0], "localhost")], **files}


def inventory(
    directory: Path, given: dict[str, Any], *others: Path, fails: str = "", warns: str = ""
) -> dict[str, Any]:
    path = directory / "chassis.ovn.yml"
    path.write_text(yaml.safe_dump(given))
    environment = {**os.environ, "ANSIBLE_INVENTORY_UNPARSED_FAILED": "true"}
    command = [program("ansible-inventory"), *(f"-i{source}" for source in (*others, path)), "--list"]
    done = subprocess.run(
        command, capture_output=True, text=True, env=environment, check=False, timeout=COMMAND_TIMEOUT
    )
    assert (done.returncode != 0) is bool(fails), done.stderr
    assert fails + warns in " ".join(done.stderr.split()), done.stderr
    # ansible-inventory marks the texts of a plugin, which are never templates.
    return json.loads(done.stdout, object_hook=lambda value: value.get("__ansible_unsafe", value)) if not fails else {}


@pytest.mark.slow
def test_groups_and_variables(directory: Path, southbound: Ovsdb, ca: CertificateAuthority) -> None:
    found = inventory(directory, options(southbound, ca))
    groups = {name: sorted(group["hosts"]) for name, group in found.items() if group.get("hosts")}
    one, two = "one.example.net", "two.example.net"
    assert groups == {
        "ovn_chassis": [one, two],
        "encap_geneve": [one, two],
        "encap_vxlan": [two],
        "physnet_public": [one],
        "datapath_system": [one],
        "datapath_netdev": [two],
        "gateways": [two],
    }
    variables = found["_meta"]["hostvars"][one]
    assert (variables["ansible_host"], variables["ovn_chassis"]["name"]) == ("192.0.2.1", "hv1")


@pytest.mark.slow
def test_names_and_other_chassis(directory: Path, southbound: Ovsdb, ca: CertificateAuthority) -> None:
    found = inventory(directory, {**options(southbound, ca), "hostname": "name", "include": ["vtep"]})
    assert sorted(found["ovn_chassis"]["hosts"]) == ["hv1", "hv2", "tor"]


@pytest.mark.slow
def test_duplicate_hostnames(directory: Path, southbound: Ovsdb, ca: CertificateAuthority) -> None:
    southbound.ctl("set", "Chassis", "hv2", "hostname=one.example.net")
    found = inventory(
        directory,
        options(southbound, ca),
        warns="'hv2': 'one.example.net' is also the name of another row; its host is 'hv2'.",
    )
    assert sorted(found["ovn_chassis"]["hosts"]) == ["hv1", "hv2"]


@pytest.mark.slow
def test_hostname_of_another_source(directory: Path, southbound: Ovsdb, ca: CertificateAuthority) -> None:
    """A chassis cannot receive the connections to another host."""
    static = directory / "static"
    static.write_text("db.example.net\n")
    southbound.ctl("set", "Chassis", "hv2", "hostname=db.example.net")
    says = "'hv2': another inventory source has the host 'db.example.net', which keeps its own ansible_host."
    found = inventory(directory, options(southbound, ca), static, warns=says)
    assert "ansible_host" not in found["_meta"]["hostvars"]["db.example.net"]


@pytest.mark.slow
def test_cache(directory: Path, southbound: Ovsdb, ca: CertificateAuthority) -> None:
    cached = {
        **options(southbound, ca),
        "cache": True,
        "cache_plugin": "ansible.builtin.jsonfile",
        "cache_connection": str(directory / "cache"),
    }
    first = inventory(directory, cached)
    southbound.stop()
    assert inventory(directory, cached) == first


@pytest.mark.slow
def test_refusals(directory: Path, southbound: Ovsdb, ca: CertificateAuthority) -> None:
    given = options(southbound, ca)
    inventory(directory, {**given, "remotes": ["127.0.0.1:6642"]}, fails="remotes: ")
    southbound.stop()
    inventory(directory, {**given, "timeout": EXPIRING_TIMEOUT}, fails="chassis.ovn.yml: ")


@pytest.mark.slow
def test_workloads(directory: Path, ca: CertificateAuthority) -> None:
    server = Ovsdb(directory, schemas("ovn-nb")[0], port=free_port(), identity=ca.identity("server"))
    add = [["ls-add", "web"], ["set", "Logical_Switch", "web", "external_ids:neutron\\:network_name=shop"]]
    add += [["lsp-add", "web", "web-1"], ["lsp-set-addresses", "web-1", "02:00:00:00:00:01 10.1.0.11/24 fd00::11"]]
    add += [["lsp-add", "web", "5c1f"], ["lsp-set-addresses", "5c1f", "02:00:00:00:00:02 127.0.0.1"]]
    add += [["set", "Logical_Switch_Port", "5c1f", "external_ids:neutron\\:port_name=db"]]
    add += [["lsp-add", "web", "uplink"], ["lsp-set-type", "uplink", "localnet"], ["pg-add", "servers", "web-1"]]
    server.ctl(*(word for command in add for word in ("--", *command)))
    found = inventory(directory, {**options(server, ca, "workloads"), "hostname": "neutron:port_name"})
    groups = {name: sorted(group["hosts"]) for name, group in found.items() if group.get("hosts")}
    assert groups == {"ovn_workloads": ["db", "web-1"], "switch_web": ["db", "web-1"], "group_servers": ["web-1"]}
    hosts = found["_meta"]["hostvars"]
    assert hosts["web-1"]["ansible_host"] == "10.1.0.11"
    assert hosts["db"]["ansible_host"] == "db", "a port cannot send Ansible to the controller"
    assert hosts["web-1"]["ovn_port"] == {
        "name": "web-1",
        "switch": "web",
        "switch_external_ids": {"neutron:network_name": "shop"},
        "macs": ["02:00:00:00:00:01"],
        "ips": ["10.1.0.11", "fd00::11"],
        "up": False,
        "enabled": True,
        "port_groups": ["servers"],
        "options": {},
        "external_ids": {},
    }
    server.stop()


PLAY = """
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.set_fact:
        stored: "{{ [ovn_chassis | default(''), ovn_port | default('')] }}"
        told: "Groups {{ groups }}, {{ group_names }} of {{ inventory_hostname_short }}"
    - ansible.builtin.debug:
        msg: ["{{ stored }}", "{{ told }}", "{{ hostvars[inventory_hostname] }}", "{{ item }}"]
      loop: "{{ group_names + [inventory_hostname, composed | default('')] }}"
"""


@pytest.mark.slow
@pytest.mark.parametrize("core", CORES)
def test_texts_are_no_templates(directory: Path, nb: Ovsdb, sb: Ovsdb, core: Path) -> None:
    """Chassis write their rows themselves, and tenants choose names of ports."""
    trap = Trap(directory)
    sb.ctl("chassis-add", "hv1", "geneve", "192.0.2.1", "--", "chassis-add", trap.text, "geneve", trap.text)
    sb.ctl(
        "set",
        "Chassis",
        "hv1",
        f"hostname={json.dumps(trap.text)}",
        f"other_config:datapath-type={json.dumps(trap.text)}",
    )
    nb.ctl("ls-add", trap.text, "--", "lsp-add", trap.text, trap.text)
    nb.ctl(
        "set",
        "Logical_Switch_Port",
        trap.text,
        f"external_ids:neutron\\:port_name={json.dumps(trap.text)}",
        f"external_ids:role={json.dumps(trap.text)}",
    )
    for plugin, server, key in (("chassis", sb, "datapath_type"), ("workloads", nb, "external_ids.role")):
        variable = "ovn_port" if plugin == "workloads" else "ovn_chassis"
        example = yaml.safe_load(importlib.import_module(f"{PLUGINS}.{plugin}").EXAMPLES)
        given = {
            name: value for name, value in example.items() if name not in ("private_key", "certificate", "ca_cert")
        }
        given["remotes"] = [server.unix]
        given["keyed_groups"] += [
            {
                "key": f"{variable}.{key}",
                "prefix": "",
                "separator": "",
                "parent_group": f"all_{{{{ {variable}.{key} }}}}",
            }
        ]
        given["compose"] |= {"composed": f"{variable}.{key}", "ansible_user": f"{variable}.{key}"}
        (directory / f"{plugin}.ovn.yml").write_text(yaml.safe_dump(given))
    (directory / "play.yml").write_text(PLAY)
    done = play(core, directory, "-ichassis.ovn.yml", "-iworkloads.ovn.yml", "play.yml")
    trap.check(done.stdout + done.stderr)
    assert done.returncode == 0, done.stdout + done.stderr
    assert done.stdout.count("lookup") > 6, "the play has shown the texts"
