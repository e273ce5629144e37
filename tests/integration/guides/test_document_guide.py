# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples in the guides about documents, and the playbooks apply, drift and undo on real daemons."""

from __future__ import annotations

import getpass
import json
import re
import shutil
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import ROOTS
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.nodes import Problems, nodes
from ansible_collections.northbound.ovn.tests.support.guides.playbook_output import answer_of
from ansible_collections.northbound.ovn.tests.support.hostile import NEWEST_CORE, OLDEST_CORE, Trap, play
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks, add_gateways, team
from ansible_collections.northbound.ovn.tests.support.ovn import northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

pytestmark = pytest.mark.slow
EXAMPLE = ROOT / "examples" / "repository"
GUIDES = ROOT / "docs/guides"
PAGES = ("topology-documents.md", "review-and-roll-back.md")
GUIDE = "".join((GUIDES / page).read_text() for page in PAGES)
EXPECTED = re.compile(r"\[WARNING\]: (?:(?!\[WARNING).)*?\[(dns_without_edns|network_loss)\]", re.DOTALL)


class Repository:
    """A repository with documents of tables and the example's playbooks, which uses the servers of the test."""

    def __init__(self, directory: Path, nb: Ovsdb, sb: Ovsdb) -> None:
        self.path, self.nb, self.core = directory / "repository", nb, NEWEST_CORE
        shutil.copytree(ROOT / "tests/support/table_repository", self.path)
        for playbook in ("adopt.yml", "preview.yml"):
            shutil.copy(EXAMPLE / playbook, self.path)
        self.answer = ""  # of the last playbook of the collection
        self.northd = northd(directory, nb, sb)
        sb.ctl("chassis-add", "gw1", "geneve", "127.0.0.1")
        sb.ctl("set", "Chassis", "gw1", "other_config:ovn-bridge-mappings=public:br-ex")
        self.variables: dict[str, Any] = {
            "ovn_northbound": {"remotes": nb.remotes},
            "ovn_southbound": {"remotes": sb.remotes},
            "ovn_documents_backup_dir": str(directory / "backups"),
            "ovn_apply_answer_by": "simulation",
            "ansible_connection": "{{ 'ssh' if inventory_hostname in ['unreachable', 'broken'] else 'local' }}",
            "ansible_become": False,
            "ansible_python_interpreter": sys.executable,
        }

    def play(self, name: str, *arguments: str, fails: str = "", warns: str = "", **variables: Any) -> str:
        """Run a playbook of the example or, without .yml, of the collection.

        Return its output, which may only warn of losses and of a bug of OVN 23.03, unless `warns` is set.
        """
        playbook = name if name.endswith(".yml") else f"northbound.ovn.{name}"
        done = play(
            self.core,
            self.path,
            "-i",
            "inventory",
            playbook,
            "-e",
            json.dumps({**self.variables, **variables}),
            *arguments,
        )
        output = done.stdout + done.stderr
        assert (done.returncode != 0) is bool(fails), output
        assert fails in output, output
        assert not warns or f"[WARNING]: {warns}" in output, output
        assert fails or warns or "WARNING" not in EXPECTED.sub("", output), output
        assert "DEPRECAT" not in output, output
        if playbook != name:
            assert not (self.path / "ansible.cfg").exists()
            self.answer = answer_of(done.stdout)
        if name == "apply" and "--- before" not in output and "UNREACHABLE" not in output:
            assert len(output.splitlines()) <= 60, output
        return output

    def add_central_hosts(self) -> None:
        """Give the inventory five hosts, three of them central."""
        self.edit("inventory/hosts.yml", "central1:", "central2:\n        central3:\n        central1:")

    def fill(self) -> None:
        """Apply the documents, without the time for tests."""
        self.play("apply", ovn_expectations=[])

    def fails_after(self, *command: str) -> str:
        """Run the playbook apply, which must fail, and an ovn-nbctl command while the playbook waits for its first
        change.
        """
        number = self.nb.row("NB_Global")["nb_cfg"]
        self.northd.pause()
        with ThreadPoolExecutor() as pool:
            run = pool.submit(self.play, "apply", fails="The test on the site failed")
            try:
                wait_for(
                    lambda: run.done() or self.nb.row("NB_Global")["nb_cfg"] > number, "the change", COMMAND_TIMEOUT
                )
                self.nb.ctl(*command)
            finally:
                self.northd.resume()
            return run.result()

    def edit(self, name: str, old: str, new: str) -> None:
        """Replace a text in a file."""
        path = self.path / name
        text = path.read_text()
        assert old in text
        path.write_text(text.replace(old, new))

    def add(self, owner: str, document: dict[str, Any]) -> None:
        """Add a file to the document of an owner."""
        (self.path / "documents" / owner / "added.json").write_text(json.dumps(document))

    def names(self, table: str) -> set[str]:
        """Return the names of the rows of a table."""
        return {row["name"] for row in self.nb.rows(table)}


@pytest.fixture
def repository(directory: Path, nb: Ovsdb, sb: Ovsdb, monkeypatch: pytest.MonkeyPatch) -> Iterator[Repository]:
    monkeypatch.setenv("HOME", str(directory))  # for the backups of the examples in the guides
    made = Repository(directory, nb, sb)
    yield made
    made.northd.stop()


def _changed(output: str) -> int:
    return sum(int(number) for number in re.findall(r"changed=(\d+)", output))


def _digest(output: str) -> str:
    return str(re.findall(r"add: -e ovn_\w+_digest=([\w,]+)", output)[0])


def test_from_empty_to_drift(repository: Repository, nb: Ovsdb) -> None:
    """The document of the shop needs that of the provider, also in the sandbox."""
    predicted = repository.play("apply", "--check", "--diff")
    assert '"shop-web-edge"' in predicted
    assert nb.rows("Logical_Switch") == []
    repository.edit("documents/provider/public.yml", "network_name: public", "network_name: other")
    repository.play("apply", ovn_apply_digest=_digest(predicted), fails="provider: the change is not the reviewed one")
    repository.edit("documents/provider/public.yml", "network_name: other", "network_name: public")
    repository.add_central_hosts()
    assert _changed(repository.play("apply", ovn_apply_digest=_digest(predicted))) == 1
    assert repository.answer.startswith("Applied the change of provider, shop.\n")
    assert "Expectations met: 2, in a simulation." in repository.answer
    assert repository.names("Logical_Switch_Port") == {"public-world", "shop-web-edge", "web-1", "web-2", "public-shop"}
    nb.ctl(
        "set",
        "Logical_Switch_Port",
        "web-1",
        "tag_request=7",
        "--",
        "acl-add",
        "public",
        "to-lport",
        "7",
        "udp",
        "drop",
    )
    drifted = repository.play(
        "drift", fails="shop: northbound.ovn.apply would make this change: changed 1 Logical_Switch_Port"
    )
    assert "provider: its rows contain rows without an owner" in drifted
    assert '"tag_request": 7' in drifted
    assert nb.row("Logical_Switch_Port", ["name", "==", "web-1"])["tag_request"] == 7, "drift writes nothing"
    nb.ctl("acl-del", "public")
    repository.play("drift", ovn_managed_elsewhere=["Logical_Switch_Port.tag_request"])


@pytest.mark.nightly
def test_preview_and_test_in_a_copy(repository: Repository, nb: Ovsdb) -> None:
    repository.fill()
    assert "No connection opens or closes." in repository.play("preview.yml")
    repository.edit("documents/shop/rules.yml.j2", "443", "22")
    previewed = repository.play("preview.yml")
    assert "opens shop-web, public-world -> shop-web, tcp 22: ACL" in previewed
    assert re.findall(r"item=(\w+)", previewed) == ["shop"]
    number = nb.row("NB_Global")["nb_cfg"]
    repository.add_central_hosts()
    assert "decided_by" not in repository.play("apply", fails="The test in the sandbox failed")
    assert repository.answer.startswith("Nothing was changed.\nThe test in the sandbox failed: 2 of 2")
    assert "its term 'tcp.dst == 22' is false" in repository.answer
    assert nb.row("NB_Global")["nb_cfg"] == number
    assert [row["match"] for row in nb.rows("ACL") if "tcp" in row["match"]] == [
        "outport == @shop_web && tcp.dst == 443"
    ]


@pytest.mark.nightly
@pytest.mark.parametrize("core", [OLDEST_CORE, NEWEST_CORE], ids=["oldest", "newest"])
def test_rollback_and_undo(repository: Repository, directory: Path, core: Path) -> None:
    """An ACL of another team breaks an expectation after the test in the sandbox.

    Texts of documents, rows and backups are never evaluated.
    """
    trap, repository.core = Trap(directory), core
    others = (
        "unreachable: {ansible_ssh_common_args: -o ProxyCommand=/bin/false}\n        broken: "
        "{ansible_ssh_executable: /bin/false}"
    )
    repository.edit("inventory/hosts.yml", "central1:", f"{others}\n        central1:")
    repository.add("provider", {"logical_switches": [{"name": trap.text}]})
    repository.fill()
    repository.add("provider", {"logical_switches": [{"name": trap.text, "external_ids": {"note": trap.text}}]})
    repository.add("shop", {"address_sets": [{"name": "new"}], "port_groups": [{"name": "new", "ports": ["web-1"]}]})
    failed = repository.fails_after(
        "pg-add", "other", "web-2", "--", "acl-add", "other", "to-lport", "2000", "tcp", "drop"
    )
    assert "The test on the site failed: 1 of 2" in failed
    assert "provider: the change was rolled back" in failed
    assert "shop: the change was rolled back" in failed
    assert (repository.names("Address_Set"), repository.names("Port_Group")) == (set(), {"shop_web", "other"})
    assert "note" not in str(repository.nb.rows("Logical_Switch"))
    assert _changed(repository.play("undo", ovn_owner="provider")) == 0
    assert re.search(rf"already rolled back: .* by {getpass.getuser()} \(Automatic rollback\)", repository.answer)
    assert "note" not in str(repository.nb.rows("Logical_Switch"))

    repository.nb.ctl("pg-del", "other")
    repository.play("apply", ovn_expectations=[], warns="provider: this run repeats the change")
    shown = repository.play("undo", "--check", "--diff", ovn_owner="provider")
    assert '"note"' in shown
    assert "note" in str(repository.nb.rows("Logical_Switch"))
    assert "--- before" not in repository.play("undo", ovn_owner="provider", ovn_undo_digest=_digest(shown))
    assert "note" not in str(repository.nb.rows("Logical_Switch"))
    trap.check(failed + shown)
    assert sorted(path.name for path in (directory / "backups").iterdir()) == ["provider", "shop"]


def test_templates(repository: Repository) -> None:
    """They need the inventory's consent, and then find the files of the repository."""
    (repository.path / "data").mkdir()
    (repository.path / "data/name.csv").write_text("listed")
    lookups = "{{ lookup('file', 'data/name.csv') }}_{{ lookup('file', '../../data/name.csv') }}"
    (repository.path / "documents/shop/sets.yml.j2").write_text(f"address_sets: [{{name: {lookups} }}]")
    repository.fill()
    assert repository.names("Address_Set") == {"listed_listed"}

    repository.edit("inventory/group_vars/all.yml", "ovn_documents_refuse_templates: false", "")
    for playbook in ("drift", "preview.yml"):
        repository.play(playbook, fails="-e ovn_documents_refuse_templates=false")


def test_rollback_keeps_changes_of_others(repository: Repository, nb: Ovsdb) -> None:
    """Somebody breaks a port of the shop during the run."""
    repository.fill()
    repository.variables["ovn_owner"] = "shop"
    repository.edit("documents/shop/rules.yml.j2", "priority: 1002", "priority: 1003")
    failed = repository.fails_after("lsp-set-port-security", "web-2", "02:00:00:00:00:99")
    assert "shop: NOT rolled back" in failed
    assert "northbound.ovn.undo -e ovn_owner=shop --check" in failed
    assert nb.row("Logical_Switch_Port", ["name", "==", "web-2"])["port_security"] == "02:00:00:00:00:99"


@pytest.mark.nightly
def test_network_definition(repository: Repository, nb: Ovsdb, directory: Path) -> None:
    """The network has two files, and runs beside a document.

    Its texts are never evaluated, which only old versions of Ansible would do.
    """
    trap, repository.core = Trap(directory), OLDEST_CORE
    expectation = {"from": {"workloads": ["lab-1"]}, "to": {"subnets": ["lab"]}, "expect": "allow"}
    repository.variables |= {"ovn_owners": ["provider", "lab"], "ovn_expectations": [expectation]}
    (repository.path / "documents/lab").mkdir()
    (repository.path / "documents/lab/network.yml").write_text(
        "name: lab\nsubnets: {lab: {cidr: 10.9.0.0/24}}\nworkloads: {lab-1: {}}\n"
    )
    repository.add(
        "lab",
        {
            "workloads": {"lab-2": {}},
            "document": {"address_sets": [{"name": "note", "external_ids": {"note": trap.text}}]},
        },
    )
    created = repository.play("apply", "--check", "--diff", ovn_owner="lab", ovn_expectations=[])
    assert created.index("\n+ workload lab-1, 10.9.0.") < created.index("--- before: network lab")
    trap.check(created)
    trap.check(repository.play("apply"))
    assert "lab: + workload lab-1" in repository.answer
    assert {"lab-1", "lab-2", "public-world"} <= repository.names("Logical_Switch_Port")
    nb.ctl("set", "Logical_Switch_Port", "lab-1", "tag_request=7")
    repository.play(
        "drift",
        fails=(
            "lab: northbound.ovn.apply would make this change: ~ Logical_Switch_Port lab-1 in lab-lab: "
            "tag_request unset (was 7)"
        ),
    )
    failed = repository.fails_after(
        "pg-add", "other", "lab-2", "--", "acl-add", "other", "to-lport", "2000", "ip", "drop"
    )
    assert "lab: the change was rolled back" in failed
    repository.edit("documents/lab/network.yml", "workloads: {lab-1: {}}", "")
    removed = repository.play("apply", "--diff", ovn_owner="lab", ovn_expectations=[])
    assert (removed.count("\n- workload lab-1"), removed.count("the task removes or replaces")) == (1, 1)


def test_changed_uplink_with_an_unreachable_gateway(repository: Repository, sb: Ovsdb) -> None:
    repository.core = OLDEST_CORE
    repository.variables |= {"ovn_owner": "lab", "ovn_expectations": []}
    (repository.path / "inventory/chassis.yml").write_text(
        "ovn_chassis: {hosts: {unreachable: {ansible_ssh_common_args: -o ProxyCommand=/bin/false}}}"
    )
    add_gateways(sb, "unreachable")
    Networks(repository.nb, sb).apply(team("lab"))

    (repository.path / "documents/lab").mkdir()
    repository.add("lab", team("lab", uplink={**UPLINK, "vlan": 20}))
    repository.play("apply")
    assert "Not tested in this run: the next hop 192.0.2.254 in VLAN 20 of public for lab." in repository.answer


@pytest.mark.nightly
def test_teams_in_one_repository(repository: Repository, nb: Ovsdb) -> None:
    repository.variables |= {
        "ovn_owners": [],
        "ovn_expectations": [],
        "ovn_apply_wait": "none",
        "ovn_undo_wait": "none",
    }
    crm = repository.path / "documents/crm"
    crm.mkdir()
    repository.add("crm", {"name": "crm", "subnets": {"data": {"cidr": "10.7.0.0/24"}}})
    repository.play("apply", "-e", "ovn_apply_digest=", fails="ovn_apply_digest: is defined but empty")
    repository.play("apply", "-e", "ovn_owner=", fails="ovn_owner: is defined but empty")
    repository.play("apply", "-e", "ovn_digest=0", fails="did you mean ovn_apply_digest?")
    empty_survey = {"awx_job_id": 7, "ovn_owner": "", "ovn_apply_digest": "", "ovn_apply_prune_limit": None}
    repository.play("apply", awx_workflow_job_id=6, fails="the approval would guard nothing", **empty_survey)
    repository.play("apply", **empty_survey)
    repository.add(
        "shop",
        {
            "logical_switches": [
                {
                    "name": "crm-data",
                    "acls": [{"direction": "to-lport", "priority": 7, "match": "ip", "action": "allow"}],
                }
            ]
        },
    )
    repository.play("apply", fails="shop adds the ACL")
    repository.add("shop", {})
    shutil.rmtree(crm)
    nb.ctl("pg-add", "debug", "web-1", "--", "acl-add", "debug", "to-lport", "2000", "ip", "allow")
    drifted = repository.play(
        "drift", fails="crm: apply has written this owner, and its rows remain, but it has no directory here"
    )
    assert "shop: rules of others apply to its ports" in drifted
    repository.play("apply", "--check", warns="crm: apply has written this owner")
    assert "crm: apply has written this owner" in repository.answer
    crm.mkdir()
    repository.add("crm", {"name": "crm", "state": "absent"})
    assert "replaces the following: - subnet data" in " ".join(
        repository.play("apply", ovn_owner="crm", ovn_apply_prune_limit="100%").split()
    )
    shutil.rmtree(crm)
    repository.play("drift", ovn_drift_trusted=["debug"])


@pytest.mark.nightly
def test_peers_in_one_run(repository: Repository) -> None:
    """Only a network that is applied without its peer warns that it waits, unless that is accepted."""
    repository.variables |= {"ovn_owners": ["east", "west"], "ovn_expectations": []}
    cidrs = {"east": "10.8.0.0/24", "west": "10.9.0.0/24"}
    for name, peer in (("east", "west"), ("west", "east")):
        (repository.path / "documents" / name).mkdir()
        peers = {peer: {"cidr": cidrs[peer]}}
        repository.add(name, {"name": name, "subnets": {"main": {"cidr": cidrs[name]}}, "peers": peers})
    repository.play("apply", "--check", ovn_owner="east", warns="east: peers.west: waits for west")
    accepted = [{"code": "peer_not_consented", "object": "east"}, "dns_without_edns"]
    repository.play("apply", "--check", ovn_owner="east", ovn_accept_warnings=accepted)
    assert "1 accepted warning: peer_not_consented" in repository.answer
    output = repository.play("apply", "--check", ovn_accept_warnings="peer_not_consent", warns="ovn_accept_warnings: ")
    assert output.count("did you mean peer_not_consented? [accepted_code_unknown]") == 1
    assert "waits for" not in repository.play("apply")
    assert {"east-to-peer:west", "west-to-peer:east"} <= repository.names("Logical_Router_Port")


@pytest.mark.nightly
def test_adoption(repository: Repository, nb: Ovsdb) -> None:
    repository.variables |= {"ovn_owner": "legacy", "ovn_expectations": []}
    nb.ctl(
        "ls-add",
        "old",
        "--",
        "lsp-add",
        "old",
        "old-1",
        "--",
        "lsp-add",
        "old",
        "old-2",
        "--",
        "lr-add",
        "{{ braces }}",
    )
    repository.play("adopt.yml")
    assert _changed(repository.play("apply")) == 0, "the exported document equals the content of the database"
    repository.edit("documents/legacy/adopted.yml", "  - name: old-2\n", "")
    repository.play("apply", fails="prune_limit: 20% of")
    repository.play("apply", ovn_apply_prune_limit="50%")
    assert repository.names("Logical_Switch_Port") == {"old-1"}


@pytest.mark.nightly
def test_answers_of_playbooks_that_read(repository: Repository, nb: Ovsdb, directory: Path) -> None:
    """The only chassis is unreachable. Then the database is missing too."""
    (repository.path / "inventory/chassis.yml").write_text(
        "ovn_chassis: {hosts: {unreachable: {ansible_ssh_common_args: -o ProxyCommand=/bin/false}}}"
    )
    nb.ctl("ls-add", "lan")
    repository.variables |= {"ovn_tls": False, "ovn_nb_remotes": nb.remotes}
    files = {
        "overview": "ovn_overview_html",
        "rule_usage": "ovn_rule_usage_file",
        "record_connections": "ovn_record_connections_file",
    }
    for name, variable in files.items():
        repository.variables[variable] = str(directory / name)
        repository.play(name)
        assert (directory / name).exists()
        assert str(directory / name) in repository.answer
        assert ("lan" if name == "overview" else "Not read: unreachable") in repository.answer

    absent = [f"unix:{directory}/absent.sock"]
    repository.variables |= {"ovn_nb_remotes": absent, "ovn_northbound": {"remotes": absent}, "ovn_owner": "shop"}
    for name in (*files, "apply", "drift", "undo"):
        repository.play(name, fails="absent.sock")
        assert "absent.sock" in repository.answer, name
    (repository.path / "documents/shop/bad.yml").write_text("dns: [")
    repository.play("apply", fails="bad.yml is not YAML")
    assert "bad.yml is not YAML" in repository.answer


@pytest.mark.nightly
def test_frozen_central_host(repository: Repository, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Its SSH connection stays open, and never answers."""
    # ansible-core 2.22 warns about `timedout.frame`, a key that it adds itself to the result of a timeout
    monkeypatch.setenv("ANSIBLE_DEPRECATION_WARNINGS", "false")
    ssh = directory / "ssh"
    ssh.write_text('#!/bin/sh\nexec tail --pid="$PPID" -f /dev/null\n')
    ssh.chmod(0o700)
    repository.edit("inventory/hosts.yml", "central1:", f"broken: {{ansible_ssh_executable: {ssh}}}\n        central1:")
    repository.play("overview")
    assert "did not respond, or cannot run modules: broken." in repository.answer


def _blocks() -> list[Any]:
    return [yaml.safe_load(text) for text in re.findall(r"^```yaml\n(.*?)^```", GUIDE, re.MULTILINE | re.DOTALL)]


@pytest.mark.nightly
def test_examples_of_the_guide(repository: Repository) -> None:
    """All documents are valid. The tasks run in the order of the guides, on an empty database."""
    tasks = [task for block in _blocks() if isinstance(block, list) for task in block]
    # The previews need the networks of other guides, and are tested in tests/integration/verify.
    tasks = [task for task in tasks if "northbound.ovn.topology_preview" not in task]
    documents = [block for block in _blocks() if isinstance(block, dict)]
    assert len(tasks) > 5
    assert documents
    for document in documents:
        assert set(document) <= set(ROOTS), document
        problems = Problems()
        nodes(document, problems)
        problems.raise_if_any()
    defaults = {"group/northbound.ovn.nb": "{{ ovn_northbound }}"}
    play = {
        "name": "Guide",
        "hosts": "ovn_central[0]",
        "gather_facts": False,
        "module_defaults": defaults,
        "tasks": tasks,
    }
    (repository.path / "guide.yml").write_text(yaml.safe_dump([play]))
    repository.play("guide.yml")


def test_files_and_links_of_the_guide() -> None:
    for name in re.findall(r"`(examples/[\w/.*-]+)`", GUIDE):
        assert list(ROOT.glob(name)), name
    for target in re.findall(r"\]\(([^)#:]+)\)", GUIDE):
        assert (GUIDES / target).exists(), target
