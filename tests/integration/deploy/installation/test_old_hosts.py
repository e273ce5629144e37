# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The internal_installation module on hosts that have files of releases without a record."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.installation.old_hosts import OBSOLETE
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.role_list import ListReader
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.runner import run_module

PROGRAMS = "usr/local/libexec/ovn"
OLD_MODULE = f"{PROGRAMS}/chassis.py"
CNI = f"{PROGRAMS}/cni_plugin.py"
NODE = f"{PROGRAMS}/kubernetes_node.py"
OLD = "import chassis\n"
NEW = "from ovn_chassis import chassis\n"


def write(root: Path, *paths: str, content: str = OLD) -> None:
    for path in paths:
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_text(content)


def files(root: Path) -> set[str]:
    return {str(path.relative_to(root)) for path in root.rglob("*") if path.is_file()}


def run(root: Path, **options: Any) -> list[str]:
    """Run the module, and return the changed paths. Check mode must predict them, and a second run changes nothing."""
    options["root"] = str(root)
    before = files(root)
    predicted = run_module("internal_installation", options, check=True)["paths"]
    assert files(root) == before
    assert run_module("internal_installation", options)["paths"] == predicted
    assert run_module("internal_installation", options)["changed"] is False
    return sorted(str(Path(path).relative_to(root)) for path in predicted)


def install(root: Path, name: str, parts: list[dict[str, Any]], /, **options: Any) -> list[str]:
    reader = ListReader({"role": "ovn_controller", "name": name, "parts": parts}, lambda text, *_: text)
    return run(root, list=reader.read(), contents=reader.contents, **options)


def program(root: Path, part: str, path: str) -> dict[str, Any]:
    return {"name": part, "files": [{"path": str(root / path), "content": NEW}]}


def controller(root: Path, *more: dict[str, Any]) -> list[str]:
    return install(root, "ovn_controller", [{"name": "controller"}, program(root, "cni", CNI), *more])


def kubernetes(root: Path) -> list[str]:
    return install(root, "ovn_kubernetes", [program(root, "node", NODE)])


def test_chassis(tmp_path: Path) -> None:
    write(tmp_path, OLD_MODULE, CNI, f"{PROGRAMS}/foreign.py")
    assert controller(tmp_path) == [OLD_MODULE, CNI]


def test_kubernetes_node_loses_the_modules_with_their_last_importer(tmp_path: Path) -> None:
    write(tmp_path, OLD_MODULE, CNI, NODE)
    assert controller(tmp_path) == [CNI]
    assert kubernetes(tmp_path) == [OLD_MODULE, NODE]


def test_kubernetes_role_leaves_the_modules_to_an_old_cni_plugin(tmp_path: Path) -> None:
    write(tmp_path, OLD_MODULE, CNI, NODE)
    assert kubernetes(tmp_path) == [NODE]
    assert controller(tmp_path) == [OLD_MODULE, CNI]


@pytest.mark.parametrize(("node", "removed"), [(OLD, []), (NEW, [OLD_MODULE])], ids=["old node", "current node"])
def test_record_that_lists_the_modules(tmp_path: Path, node: str, removed: list[str]) -> None:
    """The first releases with records kept the modules on Kubernetes nodes, and recorded them as leftovers."""
    controller(tmp_path, {"name": "unrecorded", "leftovers": [str(tmp_path / OLD_MODULE)]})
    write(tmp_path, OLD_MODULE)
    write(tmp_path, NODE, content=node)
    assert controller(tmp_path) == removed
    kubernetes(tmp_path)
    assert OLD_MODULE not in files(tmp_path)


@pytest.mark.parametrize(
    ("name", "part", "path"),
    [
        ("ovn_controller", "uplinks", "usr/local/lib/ovn-uplinks/uplink_rules.py"),
        ("ovn_databases", "backup", "usr/local/lib/ovn-backup.sh"),
        ("ovn_databases_ovn_interconnect", "backup", "usr/local/lib/ovn-backup.sh"),
        ("ovn_bgp", "bird", "run/ovn-bgp/bird.conf"),
    ],
)
def test_file_stays_until_its_part_is_written(tmp_path: Path, name: str, part: str, path: str) -> None:
    write(tmp_path, path)
    parts = [{"name": part}, {"name": "other"}]
    assert install(tmp_path, "ovn_northd", parts) == []
    assert install(tmp_path, name, parts, except_parts=[part]) == []
    assert install(tmp_path, name, parts, steps=["services"]) == []
    assert install(tmp_path, name, parts, parts=[part]) == [path]


@pytest.mark.parametrize("has_record", [False, True])
def test_remove(tmp_path: Path, has_record: bool) -> None:
    unit = "etc/systemd/system/ovn-frr-zebra.service"
    foreign = {"etc/systemd/system/frr.service", "usr/local/lib/ovn-site.sh"}
    if has_record:
        controller(tmp_path, program(tmp_path, "frr", unit))
    write(tmp_path, OLD_MODULE, CNI, NODE, unit, "usr/local/lib/ovn-backup.sh", *foreign)
    assert run(tmp_path, state="absent").count(unit) == 1
    assert files(tmp_path) == foreign


def test_diff_does_not_show_passwords(tmp_path: Path) -> None:
    write(tmp_path, "run/ovn-bgp/bird.conf", content="password correct horse")
    options = {"list": {"role": "ovn_bgp", "parts": [{"name": "bird"}]}, "root": str(tmp_path)}
    play = {"hosts": "h1", "gather_facts": False, "tasks": [{"northbound.ovn.internal_installation": options}]}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    arguments = ["play.yml", "--check", "--diff", "-ih1,", "-clocal", f"-eansible_python_interpreter={sys.executable}"]
    [(status, output)] = run_playbooks(tmp_path, [arguments])
    assert status == 0, output
    assert f"before: {tmp_path}/run/ovn-bgp/bird.conf" in output
    assert "horse" not in output


def test_frozen_list_agrees_with_the_roles() -> None:
    """Its parts exist, no role installs an obsolete path, and the current importers are recognized."""
    parts = {}
    sources = {}
    for role in ("ovn_bgp", "ovn_controller", "ovn_databases", "ovn_kubernetes"):
        role_list = yaml.safe_load((ROOT / f"roles/{role}/vars/main.yml").read_text())[f"__{role}_list"]
        parts[role] = [part["name"] for part in role_list["parts"]]
        for part in role_list["parts"]:
            for file in part.get("files", []):
                source = f"files/{file['src']}" if "src" in file else f"templates/{file.get('template')}"
                sources[file["path"]] = ROOT / "roles" / role / source
    for obsolete in OBSOLETE:
        for name, part in obsolete.removed_with.items():
            assert part in parts[name.removesuffix("_ovn_interconnect")]
        assert not sources.keys() & set(obsolete.paths)
        for importer in obsolete.importers:
            assert "ovn_chassis" in sources[importer].read_text()
