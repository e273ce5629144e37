# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hold in dnf.conf, and dnf's messages. The enterprise_linux scenario has the real dnf."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages import dnf_excludes, hold
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.dnf import Dnf


def rpm_with(*names: str) -> Any:
    """Return an rpm that lists these packages of OVN, and one of another source."""
    lines = [f"{name} {name.partition('-')[0]}-25.03.0-1.el9.src.rpm 25.03.0-1.el9\n" for name in names]
    other = "openvswitch-selinux-extra-policy openvswitch-selinux-extra-policy-1.0-39.el9.src.rpm 1.0-39.el9\n"
    return lambda _command: (0, "".join(lines) + other, "")


@pytest.fixture(name="settings")
def _settings(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(hold, "RECORD", str(tmp_path / "held-packages"))
    monkeypatch.setattr(dnf_excludes, "PATH", str(tmp_path / "dnf.conf"))
    return tmp_path / "dnf.conf"


def set_hold(run: Any, wanted: bool | None) -> None:
    hold.apply(run, Dnf(), hold.plan(run, Dnf(), wanted))


@pytest.mark.parametrize(
    ("before", "held"),
    [
        ("[main]\ngpgcheck=1\n", "[main]\nexcludepkgs=ovn25.03,ovn25.03-host\ngpgcheck=1\n"),
        ("[main]\nexcludepkgs=kernel*,ovn25.03\n", "[main]\nexcludepkgs=kernel*,ovn25.03,ovn25.03-host\n"),
        (
            "[main]\n# excludepkgs=a\nexclude=b\n[nfv]\nexcludepkgs=c\n",
            "[main]\nexcludepkgs=ovn25.03,ovn25.03-host\n# excludepkgs=a\nexclude=b\n[nfv]\nexcludepkgs=c\n",
        ),
    ],
)
def test_settings_of_an_administrator_stay(before: str, held: str, settings: Path) -> None:
    settings.write_text(before)
    settings.chmod(0o600)
    run = rpm_with("ovn25.03", "ovn25.03-host")
    set_hold(run, True)
    assert settings.read_text() == held
    set_hold(run, False)
    assert settings.read_text() == before
    assert settings.stat().st_mode & 0o777 == 0o600


def test_value_on_several_lines(settings: Path) -> None:
    settings.write_text("[main]\nexcludepkgs = a, b\n  c\nbest=1")
    set_hold(rpm_with("ovn25.03"), True)
    assert settings.read_text() == "[main]\nexcludepkgs=a,b,c,ovn25.03\nbest=1\n"


def test_hold_follows_the_release(settings: Path) -> None:
    set_hold(rpm_with("ovn25.03"), True)
    set_hold(rpm_with("ovn26.03"), None)
    assert settings.read_text() == "[main]\nexcludepkgs=ovn26.03\n"


def test_further_package_gets_the_installed_version() -> None:
    names = Dnf().with_installed_versions(rpm_with("ovn25.03"), ["ovn25.03-host", "openvswitch3.5", "bird"])
    assert names == ["ovn25.03-host-25.03.0-1.el9", "openvswitch3.5", "bird"]


def test_lock_of_rpm() -> None:
    assert Dnf().is_locked({"msg": "Unknown Error occurred: Could not run transaction."})
