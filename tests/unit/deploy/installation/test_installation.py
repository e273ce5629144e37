# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The list of a role, on real files. The scenario `lists` has systemd itself, which needs whole hosts."""

from __future__ import annotations

import json
import os
import time

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.difference import Difference, DifferenceKind
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.installation import model, record, report, systemd
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.installation.apply import apply_plan
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.installation.plan import (
    InstallationScope,
    make_plan,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.fingerprint import fingerprints
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.role_list import ListReader


class Host:
    """A directory, with units that have all been running for an hour."""

    def __init__(self, directory):
        self.records = str(directory / "records")
        self.commands = []
        self.diffs = []

    def run(self, command):
        if command[1] == "show":
            started = int((time.monotonic() - 3600) * 1e6)
            unit = f"ActiveState=active\nUnitFileState=enabled\nActiveEnterTimestampMonotonic={started}"
            return 0, "\n\n".join([unit] * len(command[3:])), ""
        if command[0] == "systemctl":
            self.commands.append(" ".join(command[1:]))
        return 0, "", ""

    def install(self, *parts, name="first", **options):
        reader = ListReader({"role": "ovn_controller", "name": name, "parts": list(parts)}, lambda text, *_: text)
        scope = InstallationScope(check_mode=False, **options)
        plan = make_plan(self.run, model.parse_list(reader.read()), record.read_all(self.records), scope)
        self.commands = []
        self.diffs = report.diffs(plan, reader.contents)
        apply_plan(self.run, plan, scope, reader.contents, self.records, name)
        return plan


@pytest.fixture(name="host")
def _host(tmp_path):
    return Host(tmp_path)


def part(path, content="text\n", **keys):
    return {"name": "a", "files": [{"path": str(path), "content": content}], **keys}


def test_what_leaves_the_list_is_removed(host, tmp_path):
    host.install(part(tmp_path / "old/file", services=[{"name": "old"}]))
    host.install(part(tmp_path / "new/file"))
    assert host.commands == ["stop old", "disable old"]
    assert not (tmp_path / "old").exists()
    assert not host.install(part(tmp_path / "new/file")).differences()

    (tmp_path / "new/foreign").touch()
    host.install(absent=True)
    assert os.listdir(tmp_path / "new") == ["foreign"]
    assert not record.read_all(host.records)


@pytest.mark.parametrize(
    ("removal", "stays"), [("unwanted", [False, False]), ("with_role", [True, False]), ("never", [True, True])]
)
def test_removal(host, tmp_path, removal, stays):
    file = tmp_path / "file"
    host.install(part(file, removal=removal))
    for absent, expected in zip((False, True), stays):
        host.install(part(file, removal=removal, wanted=False), absent=absent)
        assert file.exists() == expected


def test_file_of_two_lists_goes_with_the_last(host, tmp_path):
    file = tmp_path / "file"
    host.install(part(file))
    host.install(part(file), name="second")
    assert host.install(absent=True).removals == []
    assert host.install(absent=True, name="second").removals == [str(file)]


def test_interrupted_run_has_recorded_its_files(host, tmp_path):
    (tmp_path / "directory").mkdir()
    with pytest.raises(model.InstallationFailed, match="directory cannot be written"):
        host.install(part(tmp_path / "file"), part(tmp_path / "directory", name="b"))
    assert str(tmp_path / "file") in host.install(absent=True).removals


def test_only_new_content_restarts_a_service(host, tmp_path):
    file = tmp_path / "file"
    file.write_text("text\n")
    file.chmod(0o666)
    os.utime(file, (0, 0))
    parts = [part(file), {"name": "b", "needs": ["a"], "services": [{"name": "b"}]}]
    assert [reason.sentence for reason in host.install(*parts).differences()] == [f"{file} has the mode 0666"]
    assert not host.install(*parts).differences()

    file.write_text("other\n")
    host.install(*parts, steps=["files"])
    assert not host.commands
    host.install(*parts)
    assert host.commands == ["daemon-reload", "restart b"]


def test_removed_file_restarts_a_service(host, tmp_path):
    file = tmp_path / "file"
    file.write_text("text\n")
    os.utime(file, (0, 0))
    service = {"name": "b", "needs": ["a"], "services": [{"name": "b"}]}
    host.install(part(file), service)
    assert not host.commands
    host.install({"name": "a"}, service, steps=["files"])
    host.install({"name": "a"}, service, steps=["services"])
    assert host.commands == ["daemon-reload", "restart b"]


def test_service_that_systemd_starts_again_and_again():
    def run(_command):
        return 0, "ActiveState=activating", ""

    with pytest.raises(model.InstallationFailed, match="a has failed after its start"):
        systemd.check_started(run, [model.ListedUnit("a")])
    (warning,) = systemd.check_started(run, [model.ListedUnit("a", may_retry=True)])
    assert (warning.code, warning.object) == ("service_not_running", "a")


def test_first_record_restarts_no_daemon(host, tmp_path):
    for content, outdated in (("1", []), ("1", []), ("2", ["d"])):
        assert list(host.install(part(tmp_path / "file", content, daemons=[{"name": "d"}])).outdated) == outdated
        assert not host.commands


def test_start_outlasts_a_failing_attempt_of_systemd():
    start = systemd.UnitChange("start", Difference(DifferenceKind.UNIT_NOT_RUNNING, "a"))
    answers = [(1, "", "earlier"), (0, "", ""), (1, "", "earlier"), (1, "", "broken")]
    systemd.execute(lambda _command: answers.pop(0), start)
    with pytest.raises(model.InstallationFailed, match="broken"):
        systemd.execute(lambda _command: answers.pop(0), start)


def test_link_is_not_followed(host, tmp_path):
    (tmp_path / "foreign").write_text("secret")
    (tmp_path / "file").symlink_to("foreign")
    host.install(part(tmp_path / "file"))
    assert [(tmp_path / name).read_text() for name in ("file", "foreign")] == ["text\n", "secret"]
    assert "secret" not in str(host.diffs)


@pytest.mark.parametrize("secret", [False, True])
def test_diff(host, tmp_path, secret):
    (tmp_path / "file").write_text("password 1")
    host.install({"name": "a", "files": [{"path": f"{tmp_path}/file", "content": "password 2", "secret": secret}]})
    assert str(host.diffs).count("password") == (0 if secret else 2)


def test_record_that_others_can_write_is_refused(host, tmp_path):
    host.install(part(tmp_path / "file"))
    (tmp_path / "records/first.json").chmod(0o666)
    with pytest.raises(model.InstallationFailed, match="can be written by another user"):
        host.install(absent=True)


@pytest.mark.parametrize(
    ("keys", "message"),
    [
        ({"when": True}, "when is not a valid key"),
        ({"wanted": None}, "wanted: None must be true or false"),
        ({"needs": ["b"]}, "no part is named b"),
        ({"leftovers": ["/"]}, "must be an absolute path"),
        ({"services": ["a"]}, "'a' is not a dictionary"),
        ({"files": [{"path": "/a/../b"}]}, "must be an absolute path"),
        ({"files": [{"path": "/a", "mode": 755}]}, "in quotes"),
        ({"files": [{"path": "/a", "src": "nothing"}]}, "the role has no files/nothing"),
        ({"files": [{"path": "/a", "link": "b", "content": ""}]}, "has content and link"),
        ({"files": [{"path": "/a"}, {"path": "/a"}]}, "/a is listed twice"),
    ],
)
def test_mistakes(keys, message):
    with pytest.raises(InvalidValue, match=f"the list of the role ovn_controller: .*{message}"):
        ListReader({"role": "ovn_controller", "parts": [{"name": "a", **keys}]}, lambda text, *_: text).read()


@pytest.mark.parametrize(
    ("path", "changes"),
    [
        ("roles/a/tasks/main.yml", True),
        ("MANIFEST.json", False),
        ("galaxy.yml", True),
        ("roles/a/__pycache__/b", False),
    ],
)
def test_fingerprint(tmp_path, path, changes):
    before = fingerprints(tmp_path, {"a": {}})
    assert fingerprints(tmp_path, {"a": {"a_setting": "1"}}) != before
    (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / path).touch()
    assert (fingerprints(tmp_path, {"a": {}}) != before) == changes


def test_fingerprint_depends_on_plugins_but_not_on_their_order(tmp_path):
    def with_plugins(*checksums):
        files = [
            {"name": f"plugins/{checksum}.py", "ftype": "file", "chksum_sha256": checksum} for checksum in checksums
        ]
        (tmp_path / "FILES.json").write_text(json.dumps({"files": files}))
        return fingerprints(tmp_path, {"a": {}})

    assert with_plugins("a", "b") == with_plugins("b", "a") != with_plugins("a", "c")
