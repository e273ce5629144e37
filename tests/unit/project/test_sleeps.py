# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests and scenarios sleep only in the places listed here.

A sleep must not set the order of events, or decide that nothing more will happen: on a busy machine it does neither.
Wait for the event instead, with `wait_for` in a test or `until` in a scenario.
"""

from __future__ import annotations

import re
from collections import Counter

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

DIRECTORIES = ("tests", "molecule")

# For each reason, the files and the number of such sleeps in them.
ALLOWED: dict[str, dict[str, int]] = {
    "the pause of a polling loop, which ends at an observed event": {
        "molecule/active_backup/files/write.py": 1,
        "molecule/bgp/tasks/event.yml": 1,
        "molecule/chaos/verify.yml": 1,
        "molecule/evpn/tasks/connect.yml": 1,
        "molecule/evpn/tasks/event.yml": 1,
        "molecule/explain/cases/reports.yml": 1,
        "molecule/explain/run.py": 1,
        "molecule/kernel_network/tasks/offloaded.yml": 1,
        "molecule/kernel_network/workloads.yml": 2,
        "molecule/kubernetes/checks/cluster.py": 1,
        "molecule/lists/test_lists.py": 1,
        "molecule/production/tasks/night.yml": 1,
        "molecule/production/tasks/sources.yml": 1,
        "molecule/resources/tasks/capture.yml": 1,
        "molecule/resources/tasks/disturb.yml": 1,
        "molecule/resources/verify/failover.yml": 2,
        "molecule/resources/verify/files/conversation.py": 1,
        "molecule/resources/verify/files/packets.py": 1,
        "molecule/resources/verify/reload_switch.yml": 1,
        "molecule/rotate/tasks/authority.yml": 1,
        "molecule/uplinks/tasks/cut.yml": 1,
        "molecule/workloads/files/guest.sh": 1,
        "tests/benchmark/callbacks/simulated_hosts.py": 1,
        "tests/benchmark/light_chassis.py": 1,
        "tests/support/judges/faults.py": 1,
        "tests/support/process.py": 1,
        "tests/support/traffic/guest_files/boot": 1,
        "tests/support/traffic/guests.py": 1,
    },
    "the pace of a stream of packets, requests or writes": {
        "molecule/lost_hosts/files/customers.py": 2,
        "molecule/resources/verify/files/conversation.py": 1,
        "molecule/resources/verify/files/keep_asking.py": 1,
        "molecule/resources/verify/files/packets.py": 1,
        "molecule/resources/verify/files/writes.py": 1,
        "molecule/rotate/tasks/leaked.yml": 1,
        "molecule/rotate/tasks/removed_chassis.yml": 1,
        "tests/integration/deploy/tls/test_rotate_certificates.py": 1,
        "tests/integration/diagnose/collect/test_capture.py": 3,
        "tests/integration/manage/manifests/test_kubernetes_objects.py": 1,
        "tests/integration/ovn/southbound/test_port_binding_info.py": 1,
    },
    "the delay is the fault that the test injects": {
        "molecule/chaos/inventory.yml": 7,
        "molecule/evpn/tasks/reboot.yml": 1,
        "tests/integration/deploy/cluster/test_ovsdb_schema.py": 1,
        "tests/integration/guides/test_network_guide.py": 1,
        "tests/support/judges/faults.py": 2,
        "tests/support/pauses.py": 2,
        "tests/unit/base/ovsdb/test_client.py": 1,
    },
    "the time in which the scenario measures an outage": {
        "molecule/bgp/tasks/event.yml": 1,
        "molecule/evpn/tasks/event.yml": 1,
    },
    "the time in which a benchmark measures idle daemons": {
        "tests/benchmark/bench_backends.py": 1,
    },
    "the time that a daemon gets to exit before it is killed": {
        "tests/support/process.py": 1,
    },
    "a placeholder process, whose duration does not matter": {
        "molecule/kubernetes/checks/test_2_policies.py": 1,
        "molecule/lists/test_lists.py": 1,
        "molecule/production/tasks/sources.yml": 1,
        "molecule/workloads/tasks/containerd.yml": 1,
        "tests/integration/verify/sandbox/test_sandbox.py": 1,
        "tests/integration/verify/sandbox/test_sandbox_answers.py": 1,
        "tests/integration/verify/trace/test_trace_program.py": 1,
        "tests/unit/deploy/chassis/test_chassis_programs.py": 2,
    },
}

# The patterns read text, so they also find sleeps in scripts that a test holds in a string.
PATTERNS = (
    r"\b(?:time|asyncio)\.sleep\(",
    r"\bfrom (?:time|asyncio) import .*\bsleep\b",
    r"\bthreading\.Timer\(",
    r"\.wait\((?![)\[]|(?:timeout=)?[A-Z]+_TIMEOUT)",  # an event with a time limit other than the shared ones
    r"\bsleep +[\"']?[\d.${]",  # in a shell; `sleep infinity` only keeps a process alive
    r"\bsleep[\"']?, *f?[\"']?[\d.{]",  # in a list of arguments
    r"^[ -]*(?:ansible\.builtin\.)?pause:",
    r"\bwait_for:\s+\{?timeout:.*\n(?! +(?:host|path|port):)",  # without a condition, the module only sleeps
)
SLEEP = re.compile("|".join(PATTERNS), re.MULTILINE)


def sleeps_by_file() -> Counter[str]:
    counts: Counter[str] = Counter()
    for directory in DIRECTORIES:
        for path in (ROOT / directory).rglob("*"):
            if not path.is_file() or "__pycache__" in path.parts or path.samefile(__file__):
                continue
            counts[str(path.relative_to(ROOT))] = len(SLEEP.findall(path.read_text(errors="replace")))
    return counts


def test_sleeps_are_listed() -> None:
    allowed: Counter[str] = Counter()
    for files in ALLOWED.values():
        allowed.update(files)
    found = sleeps_by_file()
    unlisted = dict(found - allowed)
    stale = dict(allowed - found)
    assert not unlisted, f"wait for an event instead of these sleeps, or list them with their reason: {unlisted}"
    assert not stale, f"these sleeps no longer exist, so remove them from the list: {stale}"


@pytest.mark.parametrize(
    "text",
    [
        "time.sleep(PAUSE)",
        "await asyncio.sleep(1)",
        "from time import monotonic, sleep",
        "threading.Timer(0.15, kill)",
        "stopped.wait(0.02)",
        "start; sleep 0.5",
        'sleep "$seconds"',
        "sleep {{ lab_seconds }}",
        'run("sleep", "3")',
        "argv: [sleep, 3]",
        "- name: Wait\n  ansible.builtin.pause:\n    seconds: 3\n",
        "- pause: {seconds: 3}\n",
        "  ansible.builtin.wait_for:\n    timeout: 8\n",
    ],
)
def test_sleep_is_found(text: str) -> None:
    assert len(SLEEP.findall(text)) == 1


@pytest.mark.parametrize(
    "text",
    [
        "exec sleep infinity",
        '["sleep", "infinity"]',
        "daemon.pause()",
        "released.wait(EVENT_TIMEOUT)",
        "wait_for(ready, 'it runs', pause=0.3)",
        "  ansible.builtin.wait_for:\n    timeout: 30\n    path: /run/ready\n",
    ],
)
def test_other_waits_are_no_sleep(text: str) -> None:
    assert not SLEEP.search(text)
