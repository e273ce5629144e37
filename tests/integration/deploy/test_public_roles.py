# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules that every public role follows in a play of its own. Only the preflight steps run, in check mode."""

from __future__ import annotations

import re
import sys
from pathlib import Path
from typing import NamedTuple

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import CACHE, ROOT

pytestmark = pytest.mark.slow

FAILED = "THE ROLE HAS FAILED"
KEY = "-----BEGIN PRIVATE KEY-----\nMARKERMARKERMARKER\n-----END PRIVATE KEY-----\n"
OTHER_ADDRESS = {"ovn_address": "127.0.0.2"}


class Role(NamedTuple):
    """A row of the table.

    :param valid: variables with which the role passes its checks.
    :param missing_group: the group for which it asks first.
    :param inventory_only: a variable that other hosts read, with a value that the inventory lacks.
    :param with_serial: the message if `serial` splits new hosts; empty if the role accepts that.
    """

    valid: dict = {}
    missing_group: str = "ovn_central"
    inventory_only: dict = {}
    with_serial: str = ""


ROLES = {
    "ovn_bgp": Role({"ovn_bgp_as": 65101, "ovn_bgp_neighbors": [{"address": "127.0.0.9", "as": 65000}]}),
    "ovn_controller": Role(
        {
            "ovn_controller_datapath": "netdev",
            "ovn_controller_underlay_bridge": "",
            "ovn_controller_encap_ips": ["127.0.0.1"],
        }
    ),
    "ovn_databases": Role(inventory_only={"ovn_databases_state": "absent"}, with_serial="Remove serial from this play"),
    "ovn_firewall": Role({"ovn_manage_firewall": True}, inventory_only={"ovn_controller_encap_interface": "eth9"}),
    "ovn_interconnect": Role(
        {"ovn_interconnect_zone": "west", "ovn_interconnect_addresses": ["127.0.0.1"]}, inventory_only=OTHER_ADDRESS
    ),
    "ovn_ipsec": Role(),
    "ovn_kubernetes": Role(
        {"ovn_kubernetes_kubeconfig": __file__, "ovn_kubernetes_router": "edge", "ovn_controller_cni": True},
        inventory_only={"ovn_kubernetes_node": "node-7"},
    ),
    "ovn_metrics": Role({"ovn_metrics_directory": str(ROOT)}, missing_group="ovn_chassis"),
    "ovn_northd": Role(inventory_only=OTHER_ADDRESS),
    "ovn_pki": Role(inventory_only=OTHER_ADDRESS),
    "ovn_relay": Role(inventory_only=OTHER_ADDRESS),
    "ovn_vtep": Role({"ovn_vtep_database": "ssl:127.0.0.1:6640", "ovn_vtep_switch": "tor1"}),
}
ALL_GROUPS = ["ovn_central", "ovn_chassis", "ovn_sb_relay", "ovn_vtep", "ovn_kubernetes"]


def run_plays(directory: Path, plays: dict, groups=ALL_GROUPS, hosts=("h1",), options=()) -> dict[str, str]:
    """Run plays on the hosts of the group `machines`, which is a child of `groups`. Return each play's output."""
    variables = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ovn_address": "127.0.0.{{ inventory_hostname[1:] }}",
        "ovn_pki_ca_directory": str(directory / "ca"),
    }
    for name in ("private_key", "certificate", "ca_cert"):
        variables[f"ovn_tls_{name}"] = str(directory / f"{name}.pem")
    inventory = {"machines": {"hosts": dict.fromkeys(hosts), "vars": variables}}
    inventory.update({group: {"children": {"machines": None}} for group in groups})
    (directory / "collections").symlink_to(CACHE / "collections")  # community.crypto
    (directory / "hosts.yml").write_text(yaml.safe_dump(inventory))
    playbook = [{"name": name, "hosts": "machines", "gather_facts": False, **play} for name, play in plays.items()]
    (directory / "site.yml").write_text(yaml.safe_dump(playbook))

    tags = ",".join(f"{role}_preflight" for role in ROLES)
    [(_status, output)] = run_playbooks(directory, [["-ihosts.yml", "site.yml", "--check", f"--tags={tags}", *options]])
    sections = dict.fromkeys(plays, "")
    for name, text in re.findall(r"^PLAY \[(.*?)\](.*?)(?=^PLAY )", output, re.MULTILINE | re.DOTALL):
        sections[name] += " ".join(text.split())
    assert all(sections.values()), output
    return sections


def play_of(role: str, parameters=None, **keywords) -> dict:
    """Return a play that imports a role. If the role fails, the next play still runs."""
    call = {"ansible.builtin.import_role": {"name": f"northbound.ovn.{role}"}, "vars": parameters or {}}
    report = {"ansible.builtin.debug": {"msg": FAILED}, "tags": "always"}
    keywords["vars"] = {**ROLES[role].valid, **keywords.get("vars", {})}
    return {"tasks": [{"block": [call], "rescue": [report]}], **keywords}


def test_table_has_every_public_role():
    specs = {path.parts[-3]: path.read_text() for path in ROOT.glob("roles/*/meta/argument_specs.yml")}
    assert set(specs) == {path.name for path in (ROOT / "roles").iterdir()}
    public = {role for role, spec in specs.items() if 'short_description: "Internal: ' not in spec}
    assert set(ROLES) == public - {"ovn_scratch"}  # it deploys nothing, so it needs no groups, facts or keys
    for role in public:
        readme = (ROOT / "roles" / role / "README.md").read_text()
        assert f"`ansible-doc -t role northbound.ovn.{role}`" in readme
        assert "deploy.md#shared-variables" in readme


@pytest.mark.nightly
def test_roles_work_without_facts(directory):
    forget = {"pre_tasks": [{"ansible.builtin.meta": "clear_facts", "tags": "always"}]}
    outputs = run_plays(directory, {role: play_of(role, **forget) for role in ROLES})
    assert {role: output for role, output in outputs.items() if FAILED in output} == {}


@pytest.mark.nightly
def test_missing_group_gets_the_lines_to_add(directory):
    outputs = run_plays(directory, {role: play_of(role) for role in ROLES}, groups=[])
    for role, output in outputs.items():
        assert FAILED in output, role
        assert f"[{ROLES[role].missing_group}:children]" in output, output
    assert "ovn_central: {children: {machines: {}}}" in outputs["ovn_databases"]


@pytest.mark.nightly
def test_variables_that_other_hosts_cannot_see_are_refused(directory):
    plays = {}
    for role, row in ROLES.items():
        if row.inventory_only:
            plays[f"{role} vars"] = play_of(role, vars=row.inventory_only)
            plays[f"{role} parameters"] = play_of(role, row.inventory_only)
    (directory / "settings.yml").write_text(yaml.safe_dump(OTHER_ADDRESS))
    plays["ovn_pki vars_files"] = play_of("ovn_pki", vars_files=["settings.yml"])
    plays["same value"] = play_of("ovn_databases", vars={"ovn_address": "127.0.0.1"})
    plays["raft"] = play_of("ovn_databases", {"ovn_databases_address": "127.0.0.2"})
    outputs = run_plays(directory, plays)

    assert FAILED not in outputs.pop("same value")
    assert "but the Raft member of h1 would use 127.0.0.1" in outputs.pop("raft")
    for name, output in outputs.items():
        [(variable, value)] = ROLES[name.split()[0]].inventory_only.items()
        assert FAILED in output, name
        assert f"{variable} is '{value}' in this play or role" in output, output


@pytest.mark.nightly
def test_override_that_other_roles_do_not_follow(directory):
    listener = {"ovn_databases_listen_addresses": ["127.0.0.2"]}
    plays = {
        "databases": play_of("ovn_databases", listener),
        "relay": play_of("ovn_relay", {"ovn_relay_address": "127.0.0.2"}),
        "chassis": play_of("ovn_controller", {"ovn_controller_system_id": "node-7"}),
        "both addresses": play_of("ovn_databases", {"ovn_databases_listen_addresses": ["127.0.0.2", "127.0.0.1"]}),
        "shared name": play_of("ovn_controller", vars={"ovn_system_id": "node-8"}),
    }
    outputs = run_plays(directory, plays)
    assert "h1: ovn_databases_listen_addresses does not include 127.0.0.1" in outputs["databases"]
    assert "h1: ovn_relay_address does not include 127.0.0.1" in outputs["relay"]
    assert "the chassis name is node-7" in outputs["chassis"]
    assert FAILED in outputs["chassis"]
    assert "does not include" not in outputs["both addresses"]
    assert FAILED not in outputs["shared name"]


@pytest.mark.nightly
@pytest.mark.parametrize(("datapath", "is_refused"), [("netdev", True), ("system", False)])
def test_ipsec_alone_checks_the_datapath(directory, datapath, is_refused):
    program = directory / "ovs-vsctl"
    program.write_text(f"#!/bin/sh\necho {datapath}\n")
    program.chmod(0o755)
    play = play_of("ovn_ipsec", {"ovn_ipsec": True}, environment={"PATH": f"{directory}:/usr/bin:/bin"})
    output = run_plays(directory, {"ipsec": play})["ipsec"]
    assert ("whose packets OVN cannot encrypt" in output, FAILED in output) == (is_refused, is_refused)


def test_key_in_place_of_its_path_is_refused_and_not_printed(directory):
    plays = {role: play_of(role, {"ovn_tls_private_key": KEY}) for role in ROLES}
    for output in run_plays(directory, plays, options=["-vvv"]).values():
        assert "ovn_tls_private_key: must be the path of a file" in output, output
        assert "MARKER" not in output


def test_password_in_a_nested_list_is_not_printed(directory):
    (directory / "secret.yml").write_text(yaml.safe_dump({"neighbors": [{"password": "MARKER"}]}))
    play = play_of("ovn_bgp", {"ovn_bgp_neighbors": ["{{ neighbors }}"]}, vars_files=["secret.yml"])
    output = run_plays(directory, {"bgp": play}, options=["-vvv"])["bgp"]
    assert "each entry must be a dictionary" in output
    assert "MARKER" not in output


@pytest.mark.nightly
def test_serial(directory):
    outputs = run_plays(directory, {role: play_of(role, serial=2) for role in ROLES}, hosts=["h1", "h2", "h3"])
    for role, output in outputs.items():
        assert (FAILED in output) == bool(ROLES[role].with_serial), output
        assert ROLES[role].with_serial in output


@pytest.mark.nightly
def test_hosts_outside_the_groups(directory):
    """Only c1 is in ovn_central. No other host gets full access by omission."""
    own = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable, "ovn_address": "127.0.0.1"}
    (directory / "central.yml").write_text(yaml.safe_dump({"ovn_central": {"hosts": {"c1": own}}}))
    together = play_of("ovn_pki")
    together["tasks"][0]["block"] += play_of("ovn_controller")["tasks"][0]["block"]
    plays = {
        "client": play_of("ovn_pki"),
        "chassis": play_of("ovn_controller"),
        "together": together,
    }
    outputs = run_plays(directory, plays, groups=[], options=["-icentral.yml"])

    assert "No certificate was changed" in outputs["client"]
    assert "ovn_clients: {children: {machines: {}}}" in outputs["client"]
    assert "h1 is in no OVN group" in outputs["client"]
    assert "The chassis was not changed" in outputs["chassis"]
    assert "No certificate was changed" in outputs["together"]
    for name in ("chassis", "together"):
        assert "ovn_chassis: {children: {machines: {}}}" in outputs[name]


@pytest.mark.nightly
def test_role_for_some_hosts_of_the_play(directory):
    (directory / "central.yml").write_text(yaml.safe_dump({"ovn_central": {"hosts": {"h2": None}}}))
    play = play_of("ovn_databases")
    play["tasks"][0]["when"] = "'ovn_central' in group_names"
    output = run_plays(directory, {"some": play}, groups=[], hosts=["h1", "h2"], options=["-icentral.yml"])["some"]
    assert "Check that no lost database is replaced" in output
    assert FAILED not in output


@pytest.mark.nightly
def test_addresses_from_facts_of_hosts_outside_the_play(directory):
    """The central host is read. The other chassis stays unknown, which must not stop the filter."""
    own = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ovn_address": "{{ ansible_facts.lo.ipv4.address }}",
    }
    others = {"ovn_central": {"hosts": {"c1": own}}, "ovn_chassis": {"hosts": {"h9": own}}}
    (directory / "others.yml").write_text(yaml.safe_dump(others))
    access = {"name": "northbound.ovn.ovn_firewall", "tasks_from": "access"}
    report = {"msg": "{{ ovn_controller_sb_remotes[0] }} without {{ __ovn_firewall_access.unknown[0] }}"}
    post_tasks = [
        {"ansible.builtin.import_role": access, "tags": "always"},
        {"ansible.builtin.debug": report, "tags": "always"},
    ]
    plays = {"chassis": play_of("ovn_controller", post_tasks=post_tasks)}
    output = run_plays(directory, plays, groups=["ovn_chassis"], options=["-iothers.yml"])["chassis"]
    assert "ssl:127.0.0.1:6642 without h9" in output, output


def test_chassis_of_databases_that_are_managed_elsewhere_needs_no_group(directory):
    of_another_role = {"ovn_interconnect_ca_certs": ["{{ lookup('file', 'not-yet.pem') }}"]}
    play = play_of("ovn_controller", {"ovn_sb_remotes": ["ssl:127.0.0.1:6642"]}, vars=of_another_role)
    output = run_plays(directory, {"alone": play}, groups=[])["alone"]
    assert FAILED not in output
    assert not re.search(r"ovn_\w+ group", output)


@pytest.mark.nightly
def test_free_strategy_is_refused(directory):
    plays = {"free": play_of("ovn_databases", strategy="ansible.builtin.free")}
    assert "Set strategy: linear" in run_plays(directory, plays, hosts=["h1", "h2", "h3"])["free"]


def test_typo_stops_a_role(directory):
    plays = {
        "typo": play_of("ovn_controller", vars={"ovn_ipsce": True}),
        "accepted": play_of("ovn_controller", vars={"ovn_ipsce": True, "ovn_accept_warnings": ["unknown_variable"]}),
        "own variable": play_of("ovn_controller", vars={"ovn_ipsec_wanted": True}),
    }
    outputs = run_plays(directory, plays)
    assert [name for name, output in outputs.items() if FAILED in output] == ["typo"]
    assert "did you mean ovn_ipsec?" in outputs["typo"]
    assert "ovn_ipsec_wanted" not in outputs["own variable"]
