# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The caches of tools/startup do not change what Ansible sends to a host."""

from __future__ import annotations

import base64
import io
import re
import zipfile
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.benchmark.payload import build
from ansible_collections.northbound.ovn.tests.support.programs import ROOT


def files_of_payload(collection: Path) -> dict[str, bytes]:
    build.cache_clear()
    (encoded,) = re.findall(r"[A-Za-z0-9+/=]{1000,}", build("small", collection).text)
    with zipfile.ZipFile(io.BytesIO(base64.b64decode(encoded))) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


@pytest.mark.slow
def test_payload_after_a_new_import(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    modules, module_utils = tmp_path / "plugins/modules", tmp_path / "plugins/module_utils"
    modules.mkdir(parents=True)
    module_utils.mkdir()
    (modules / "small.py").write_text("from ansible_collections.northbound.ovn.plugins.module_utils import first\n")
    (module_utils / "first.py").write_text("")
    (module_utils / "second.py").write_text("")
    monkeypatch.setenv("PYTHONPATH", str(ROOT / "tools/startup"))
    before = files_of_payload(tmp_path)

    (module_utils / "first.py").write_text("from . import second\n")
    after = files_of_payload(tmp_path)

    assert [Path(name).name for name in after.keys() - before.keys()] == ["second.py"]
    monkeypatch.delenv("PYTHONPATH")
    assert after == files_of_payload(tmp_path)
