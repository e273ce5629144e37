# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module reachability with the flows of each release's ovn-northd: expectations pass, and fail after changes of the
network.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace import program as _program
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.playbooks import ansible
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import build, nbctl, ovn_trace
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT, EVENT_TIMEOUT, TASK_TIMEOUT

Result = dict[str, Any]
WEB, DB = {"switches": ["web"]}, {"switches": ["db"]}


@pytest.fixture(name="site", scope="module", params=suites())
def _site(request: pytest.FixtureRequest) -> Iterator[Site]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    site = Site(directory, request.param)
    build(site)
    yield site
    site.stop()
    shutil.rmtree(directory)


def options(site: Site) -> dict[str, Any]:
    """The options with the databases and the path of ovn-trace."""
    return {
        "remotes": site.sb.remotes,
        "nb_remotes": site.nb.remotes,
        "executable": ovn_trace(site.release),
        "answer_by": "simulation",
    }


def check(site: Site, *expectations: Result, fails: str | None = "", **args: Any) -> Result:
    """The result of the module."""
    return run_module("reachability", {**options(site), "expectations": list(expectations), **args}, fails=fails)


def expect(what: str, sender: Result, to: Result, *ports: int, **args: Any) -> Result:
    """One expectation."""
    more = {"protocol": "tcp", "destination_ports": list(ports)} if ports else {}
    return {"expect": what, "from": sender, "to": to, **more, **args}


@pytest.mark.slow
def test_program_of_another_release(site: Site) -> None:
    """An older ovn-trace skips the flows that it cannot read, and seems to drop what they forward.

    A newer one reads all, but not a wrong ACL.
    """
    wrong = 'db to-lport 1 "tcp.dport == 1"'
    releases = list(suites())
    for release in releases:
        if release == site.release:
            continue
        older = releases.index(release) < releases.index(site.release)
        other = {"executable": ovn_trace(release)}
        isolated = expect("deny", {"ports": ["web-1"]}, {"ports": ["db-1"]}, 80)
        for expectation in (isolated, {**isolated, "expect": "allow"}, {**expect("deny", WEB, DB), "packets": "any"}):
            result = check(site, expectation, fails=None, **other)
            assert (result.get("failure", {}).get("code") == "other_release") is older, result
            assert older or (
                result["checks"][0]["passed"] is (expectation["expect"] == "allow") and result["complaints"] == []
            )
        if older:
            assert (
                "use the ovn-trace of that release"
                in run_module(
                    "trace_info", {**options(site), **other, "from": "web-1", "to": "db-1"}, fails="other_release"
                )["msg"]
            )
        else:
            nbctl(site, f"acl-add {wrong} drop")
            check(site, isolated, fails="tcp.dport", **other)
            nbctl(site, f"acl-del {wrong}")


@pytest.mark.slow
def test_matrix(site: Site) -> None:
    matrix = [
        expect("allow", WEB, DB, 80, 5432, 3306),
        expect("deny", WEB, DB, 22, 23),
        expect("allow", DB, WEB, 80),
        expect("deny", WEB, {"ports": ["db-1"], "addresses": ["10.2.0.12"]}, 2323),
        expect("allow", {"addresses": ["10.1.0.11"]}, {"addresses": ["198.51.100.9", "10.1.0.1", "192.0.2.99"]}),
        expect("allow", WEB, {"addresses": ["10.3.0.100"]}, 80),
        expect("deny", {"ports": ["web-1"]}, {"addresses": ["2001:db8:ffff::1"]}),
        expect("allow", WEB, DB, 80, ip_version=6),
        {
            "expect": "deny",
            "from": WEB,
            "to": {"ports": ["db-2"]},
            "protocol": "udp",
            "destination_ports": [9],
            "ip_version": 4,
        },
    ]
    result = check(site, *matrix)
    # web has 2 ports, db too
    assert result["total"] == 12 + 8 + 4 + 4 + 3 + 2 + 1 + 4 + 2
    assert (result["failures"], result["left_out"], result["complaints"], result["changed"]) == ([], [], [], False)
    verdicts = {entry["title"]: entry["verdict"] for entry in result["checks"]}
    assert verdicts["web-1 to db-1 tcp/22"] == "dropped"
    assert verdicts["web-1 to db-1 tcp/23"] == "rejected"
    assert verdicts["web-1 to 10.1.0.1 icmp"] == "answered"
    assert verdicts["web-1 to 192.0.2.99 icmp"] == "unresolved"
    opposite = [{**entry, "expect": "deny" if entry["expect"] == "allow" else "allow"} for entry in matrix]
    failed = check(site, *opposite, fails=UNMET)
    assert len(failed["failures"]) == failed["total"] == result["total"]
    assert f"{result['total']} of {result['total']} packets" in failed["msg"]
    assert "and 30 more" in failed["msg"]


def test_result_names_the_rule(site: Site) -> None:
    result = check(site, expect("allow", {"ports": ["web-1"]}, {"ports": ["db-1"]}, 22, name="ssh"), fails=UNMET)
    (failure,) = result["failures"]
    row = failure["decided_by"]["row"]
    assert (row["table"], row["row"]["match"], row["of"]["name"]) == ("ACL", "tcp.dst == 22", "db")
    assert "ssh: allow expected, but web-1 to db-1: dropped. The ACL" in result["msg"]
    assert "ACL to-lport 1000 'tcp.dst == 22' drop of db" in result["msg"]
    assert result["msg"].endswith(
        "northbound.ovn.explain -e ovn_explain_from=web-1 -e ovn_explain_to=db-1 -e ovn_explain_port=22"
    )
    result = check(site, expect("deny", {"ports": ["web-1"]}, {"ports": ["db-1"]}, 5432), fails=UNMET)
    (failure,) = result["failures"]
    assert (failure["verdict"], failure["delivered_to"], failure["decided_by"]) == ("delivered", ["db-1"], None)
    assert [row["row"]["action"] for row in failure["rows"] if row["table"] == "ACL"] == ["allow-related"]
    assert "deny expected, but web-1 to db-1: delivered to db-1" in result["msg"]
    (failure,) = check(
        site, expect("allow", {"ports": ["web-1"]}, {"ports": ["db-1"]}, 22), nb_remotes=[], fails=UNMET
    )["failures"]
    assert failure["decided_by"]["row"] is None


@pytest.mark.slow
def test_fails_when_the_network_is_broken(site: Site) -> None:
    matrix = [expect("allow", WEB, DB, 80), expect("deny", WEB, DB, 22, ip_version=4)]
    assert check(site, *matrix)["total"] == 8
    nbctl(site, "acl-del db to-lport 1000 'tcp.dst == 22'", "acl-add db to-lport 5000 'ip4.dst == 10.2.0.12' drop")
    try:
        failures = check(site, *matrix, fails=UNMET)["failures"]
    finally:
        nbctl(site, "acl-add db to-lport 1000 'tcp.dst == 22' drop", "acl-del db to-lport 5000 'ip4.dst == 10.2.0.12'")
    assert [(entry["expect"], entry["to"]) for entry in failures] == [
        ("allow", "db-2"),
        ("allow", "db-2"),
        ("deny", "db-1"),
        ("deny", "db-1"),
    ]
    assert {entry["decided_by"]["row"]["row"]["priority"] for entry in failures[:2]} == {5000}


@pytest.mark.slow
def test_every_backend(site: Site) -> None:
    """The expectation must hold for each backend of a load balancer."""
    balanced = expect("allow", {"ports": ["web-1"]}, {"addresses": ["10.3.0.100"]}, 80)
    assert check(site, balanced)["checks"][0]["backend"] == "10.2.0.11:8080"
    rule = "'ip4.dst == 10.2.0.12 && tcp.dst == 8080'"
    nbctl(site, f"acl-add db to-lport 4000 {rule} drop")
    try:
        (failure,) = check(site, balanced, fails=UNMET)["failures"]
        assert failure["backend"] == "10.2.0.12:8080"
        (failure,) = check(site, {**balanced, "expect": "deny"}, fails=UNMET)["failures"]
        assert failure["backend"] == "10.2.0.11:8080"
    finally:
        nbctl(site, f"acl-del db to-lport 4000 {rule}")


def test_reason_of_a_passed_expectation(site: Site) -> None:
    """A deny that passes names the ACL that stops the packet."""
    result = check(site, expect("deny", {"ports": ["web-1"]}, {"ports": ["db-1"]}, 22, 80), fails=UNMET)
    passed, failed = result["checks"]
    assert (passed["passed"], failed["passed"], passed["decided_by"]["row"]["name"], passed["rows"]) == (
        True,
        False,
        "to-lport 1000 'tcp.dst == 22' drop",
        [],
    )
    assert passed["summary"].endswith("the action of the ACL is drop")


def test_port_groups_and_ports_without_addresses(site: Site) -> None:
    nbctl(
        site, "lsp-add db db-3", "lsp-add web web-3", "lsp-set-addresses web-3 unknown", "pg-add mixed web-1 db-1 db-3"
    )
    try:
        result = check(site, expect("allow", {"port_groups": ["mixed"]}, DB, 80))
        titles = [entry["title"] for entry in result["checks"]]
        assert sorted(titles) == ["db-1 to db-2 tcp/80", "web-1 to db-1 tcp/80", "web-1 to db-2 tcp/80"]
        assert result["left_out"] == ["db-3 has no IP address in the Southbound"]
        failure = check(site, expect("allow", {"ports": ["web-1"]}, {"ports": ["db-3"]}, 80), fails="not_found")
        assert failure["failure"]["code"] == "not_found"
        assert "db-3" in failure["msg"]
    finally:
        nbctl(site, "pg-del mixed", "lsp-del db-3", "lsp-del web-3")


def test_delivery_to_another_port_fails(site: Site) -> None:
    """A packet to a port must arrive at this port, not at another one."""
    nbctl(site, "lr-nat-add edge dnat 10.2.0.12 10.1.0.12")
    try:
        found = check(site, expect("allow", {"ports": ["web-1"]}, {"ports": ["db-2"]}, 80), fails=None)
        entry = found["checks"][0]
        assert entry["passed"] is (entry["delivered_to"] == ["db-2"])
    finally:
        nbctl(site, "lr-nat-del edge dnat 10.2.0.12")


def test_junit(site: Site) -> None:
    report = site.directory / "report.xml"
    matrix = [expect("allow", WEB, DB, 22, name="a"), expect("deny", WEB, DB, 22, name="b")]
    run_module("reachability", {**options(site), "expectations": matrix, "junit": str(report)}, check=True, fails=UNMET)
    assert not report.exists()
    check(site, *matrix, junit=str(report), fails=UNMET)
    root = ElementTree.parse(report).getroot()
    assert (root.get("tests"), root.get("failures")) == ("8", "4")
    assert [(suite.get("name"), suite.get("tests"), suite.get("failures")) for suite in root] == [
        ("a", "4", "4"),
        ("b", "4", "0"),
    ]
    (case,) = [
        case
        for case in root.iter("testcase")
        if case.get("classname") == "a" and case.get("name") == "allow web-2 to db-1 tcp/22"
    ]
    failure = case.find("failure")
    assert failure is not None
    assert "ACL to-lport 1000" in str(failure.text)
    wrong = check(site, *matrix, junit="/nowhere/report.xml", fails="invalid_value")
    assert "/nowhere/report.xml" in wrong["msg"]


@pytest.mark.slow
def test_more_packets_than_states(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """ovn-trace accepts a limited number of connection states; packets after the last one must not be traced with a
    different state.
    """
    monkeypatch.setattr(_program, "STATES", 7)
    nbctl(site, "acl-add web to-lport 1 'ip4.dst == 10.1.0.0/24' drop", "acl-add web from-lport 2 tcp allow-related")
    try:
        assert check(site, expect("deny", DB, WEB, *range(80, 100), ip_version=4))["total"] == 80
        assert check(site, expect("allow", WEB, DB, *range(80, 100)))["total"] == 80
    finally:
        nbctl(site, "acl-del web to-lport 1 'ip4.dst == 10.1.0.0/24'", "acl-del web from-lport 2 tcp")


def running(site: Site) -> list[str]:
    """The running ovn-trace processes that read this Southbound."""
    listed = subprocess.run(
        ["ps", "-ww", "-eo", "args"], capture_output=True, text=True, check=True
    ).stdout.splitlines()
    return [line for line in listed if "ovn-trace" in line and f"--db={site.sb.unix}" in line]


def test_ovn_trace_ends_with_the_task(site: Site, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TMPDIR", str(directory))
    with site.unchanged():
        check(site, expect("allow", WEB, DB, 80))
        check(site, expect("deny", WEB, DB, 80), fails=UNMET)
    wait_for(lambda: running(site) == [], "ovn-trace has ended")
    assert list(directory.iterdir()) == []


# A task that waits for a signal after its first trace.
STALLED_TASK = """
import json, signal, sys
sys.path.insert(0, sys.argv[1])
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.program import Daemon
from ansible_collections.northbound.ovn.tests.support.runner import run_module

trace = Daemon.trace

def trace_and_stall(daemon, flow):
    trace(daemon, flow)
    print("traced", file=sys.__stdout__, flush=True)
    while True:
        signal.pause()

Daemon.trace = trace_and_stall
run_module("reachability", json.loads(sys.argv[2]))
"""


@pytest.mark.slow
def test_ovn_trace_ends_with_a_stopped_task(site: Site) -> None:
    args = {**options(site), "timeout": TASK_TIMEOUT, "expectations": [expect("allow", WEB, DB, 80)]}
    command = [sys.executable, "-c", STALLED_TASK, str(ROOT / ".cache"), json.dumps(args)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout
            assert process.stdout.readline() == "traced\n"
            assert running(site) != []
            process.terminate()
            assert process.wait(timeout=EVENT_TIMEOUT) != 0
            wait_for(lambda: running(site) == [], "ovn-trace has ended")
        finally:
            process.kill()


def test_many_packets_need_one_process(site: Site, tmp_path: Path) -> None:
    """Each process of ovn-trace reads the whole Southbound."""
    script, starts = tmp_path / "ovn-trace", tmp_path / "starts"
    script.write_text(f'#!/bin/sh\necho "$$" >> {starts}\nexec {ovn_trace(site.release)} "$@"\n')
    script.chmod(0o755)
    matrix = [expect("allow", WEB, DB, *range(1000, 1010)), expect("allow", DB, WEB, *range(1000, 1010))]
    assert check(site, *matrix, executable=str(script))["total"] == 80
    assert len(starts.read_text().split()) == 1


@pytest.mark.parametrize(
    ("expectation", "code", "words"),
    [
        (expect("allow", {"ports": ["web-9"]}, DB, 80), "not_found", ("expectations[0].from.ports", "web-9")),
        (expect("allow", WEB, {"ports": ["db-9"]}, 80), "not_found", ("expectations[0].to.ports", "db-9")),
        (expect("allow", {"switches": ["none"]}, DB, 80), "not_found", ("none",)),
        (expect("allow", {"port_groups": ["none"]}, DB, 80), "not_found", ("none",)),
        (
            expect("allow", {"addresses": ["10.9.9.9"]}, DB, 80),
            "not_found",
            ("expectations[0].from.addresses", "10.9.9.9"),
        ),
        (expect("allow", {}, DB, 80), "invalid_value", ("expectations[0].from", "ports")),
        (expect("allow", {"ports": ["web-1"]}, {"ports": ["web-1"]}, 80), "invalid_value", ("nothing to check",)),
        ({"expect": "allow", "from": WEB, "to": DB, "protocol": "tcp"}, "invalid_value", ("destination_ports", "tcp")),
        (
            {"expect": "allow", "from": WEB, "to": DB, "destination_ports": [80]},
            "invalid_value",
            ("destination_port", "icmp"),
        ),
        (
            expect("allow", {"ports": ["outside"]}, DB, 80, name="from outside"),
            "invalid_value",
            ("from outside: source_mac and source: missing", "outside"),
        ),
        ({"expect": "maybe", "from": WEB, "to": DB}, None, ("maybe", "allow, deny")),
    ],
)
@pytest.mark.slow
def test_wrong_input(site: Site, expectation: Result, code: str | None, words: tuple[str, ...]) -> None:
    result = check(site, expectation, fails=code or words[0])
    assert result.get("failure", {}).get("code") == code, result["msg"]
    for word in words:
        assert word in result["msg"]


@pytest.mark.nightly
def test_two_tiers(directory: Path) -> None:
    """The tests of the example network pass, and fail when the network is broken."""
    release = list(suites())[-1]
    site = Site(directory, release)
    environment = {
        **ansible(directory),
        "PATH": os.pathsep.join([str(Path(ovn_trace(release)).parent), os.environ["PATH"]]),
        "ANSIBLE_LOCALHOST_WARNING": "false",
        "ANSIBLE_INVENTORY_UNPARSED_WARNING": "false",
    }

    def play(name: str, **variables: object) -> subprocess.CompletedProcess[str]:
        extra = json.dumps({**variables, "ansible_python_interpreter": sys.executable})
        command = [program("ansible-playbook"), ROOT / "examples" / "two-tier" / name, "-e", extra]
        return subprocess.run(
            command, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
        )

    try:
        done = play("network.yml", northbound={"remotes": site.nb.remotes})
        assert done.returncode == 0, done.stdout + done.stderr
        site.settle()
        where = {
            "southbound": {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes},
            "junit": str(directory / "report.xml"),
        }
        done = play("reachability.yml", **where)
        assert done.returncode == 0, done.stdout + done.stderr
        assert re.search(r"\d+ packets behave as expected", done.stdout)
        assert ElementTree.parse(directory / "report.xml").getroot().get("failures") == "0"
        # an ACL is missing
        (acl,) = [row for row in site.nb.rows("ACL") if row["match"] == "outport == @db_servers && ip4"]
        nbctl(site, f"remove Port_Group db_servers acls {acl['_uuid'][1]}")
        done = play("reachability.yml", **where)
        assert done.returncode != 0
        assert "the web servers reach no other port of the database: deny expected" in done.stdout + done.stderr, (
            done.stdout + done.stderr
        )
        assert int(str(ElementTree.parse(directory / "report.xml").getroot().get("failures"))) > 0
        # the document restores it, and removes rows that it does not contain
        done = play("network.yml", northbound={"remotes": site.nb.remotes}, web_servers=1)
        assert "changed=1" in done.stdout, done.stdout + done.stderr
        assert "outport == @db_servers && ip4" in [row["match"] for row in site.nb.rows("ACL")]
        assert site.nb.rows("Logical_Switch_Port", ["name", "==", "web-2"]) == []
        assert "changed=0" in play("network.yml", northbound={"remotes": site.nb.remotes}, web_servers=1).stdout
    finally:
        site.stop()
