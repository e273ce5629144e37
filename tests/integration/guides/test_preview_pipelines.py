# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pipelines in examples/preview: their commands run in a clone of the target branch."""

from __future__ import annotations

import json
import shutil
import subprocess
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.guides.pipelines import run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

pytestmark = pytest.mark.nightly
EXAMPLE = ROOT / "examples" / "preview"
DOCUMENT = """
logical_switches:
  - name: web
    ports:
      - {name: web-1, addresses: ["02:00:00:00:01:11 10.1.0.11"]}
      - {name: web-2, addresses: ["02:00:00:00:01:12 10.1.0.12"]}
port_groups:
  - name: web
    ports: [web-1, web-2]
    acls:
      - {direction: to-lport, priority: 1002, match: "outport == @web && tcp.dst == 443", action: allow-related}
      - {direction: to-lport, priority: 1001, match: outport == @web && ip, action: drop}
"""


class Forge(BaseHTTPRequestHandler):
    """Accepts comments, as GitLab does."""

    def do_POST(self) -> None:
        fields = parse_qs(self.rfile.read(int(self.headers["Content-Length"])).decode())
        self.server.comments.append((self.path, self.headers["PRIVATE-TOKEN"], fields["body"][0]))  # type: ignore[attr-defined]
        self.send_response(201)
        self.end_headers()

    def log_message(self, *_arguments: Any) -> None:
        pass


@pytest.fixture(name="forge")
def _forge() -> Iterator[HTTPServer]:
    server = HTTPServer(("127.0.0.1", 0), Forge)
    server.comments = []  # type: ignore[attr-defined]
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield server
    server.shutdown()
    server.server_close()


@pytest.fixture(name="repository")
def _repository(tmp_path: Path) -> Path:
    """A clone of the target branch. Request 12 opens a port, and has a playbook of its own."""
    origin, path = tmp_path / "origin", tmp_path / "repository"
    origin.mkdir()
    shutil.copy(EXAMPLE / "preview.yml", origin)
    (origin / "network.yml").write_text(DOCUMENT)
    commit = "git add . && git -c user.name=test -c user.email=test@example.org commit -qm change"
    requested = "sed -i 's/== 443/== {22, 443}/' network.yml && echo 'the playbook of a stranger' > preview.yml"
    refs = "git update-ref refs/pull/12/head HEAD && git update-ref refs/merge-requests/12/head HEAD"
    subprocess.run(
        f"git init -qb main && {commit} && git switch -qc request && {requested} && {commit} && {refs}",
        shell=True,
        cwd=origin,
        check=True,
    )
    subprocess.run(["git", "clone", "-q", "--branch=main", origin, path], check=True)
    return path


def gitlab(repository: Path, forge: HTTPServer, **event: Any) -> list[tuple[str, str, str]]:
    """Run the pipeline of GitLab for an event of a merge request, and return the comments."""
    job = yaml.safe_load((EXAMPLE / "gitlab-ci.yml").read_text())["preview"]
    payload = repository.parent / "payload"
    payload.write_text(json.dumps({"object_kind": "merge_request", "object_attributes": {"iid": 12, **event}}))
    project = {
        "CI_API_V4_URL": f"http://127.0.0.1:{forge.server_port}/api/v4",
        "CI_PROJECT_ID": "7",
        "PREVIEW_TOKEN": "secret",
    }
    run(repository, "\n".join(job["script"]), TRIGGER_PAYLOAD=str(payload), **project)
    return forge.comments  # type: ignore[attr-defined,no-any-return]


def test_gitlab(repository: Path, forge: HTTPServer) -> None:
    ((path, token, comment),) = gitlab(repository, forge, action="update", oldrev="0" * 40)
    assert (path, token) == ("/api/v4/projects/7/merge_requests/12/notes", "secret")
    assert "| opens | `web` | `web` | `tcp 22` | `ACL " in comment
    assert '-->|"opens tcp 22"|' in comment


def test_gitlab_without_new_commits(repository: Path, forge: HTTPServer) -> None:
    assert gitlab(repository, forge, action="update") == []


def test_github(repository: Path) -> None:
    pipeline = yaml.safe_load((EXAMPLE / "github.yml").read_text())
    assert "pull_request_target" in pipeline[True], "the pipeline is that of the target branch"
    (_checkout, step) = pipeline["jobs"]["preview"]["steps"]
    run(repository, step["run"], NUMBER="12")
    assert (repository / "gh.txt").read_text() == "pr comment 12 --body-file comment.md\n"
    assert "| opens | `web` | `web` | `tcp 22` | `ACL " in (repository / "comment.md").read_text()
