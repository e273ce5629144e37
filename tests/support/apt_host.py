# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A private state for the real apt and dpkg, with empty packages."""

from __future__ import annotations

import hashlib
import subprocess
from pathlib import Path

_CONTROL = "Package: {}\nSource: {}\nVersion: {}\nArchitecture: all\nMaintainer: nobody\nDescription: example\n"


class AptHost:
    """A host with one package source. `environment` selects its state.

    The names of OVN's packages begin with that of their source, and they need the same version of its -common package.
    """

    def __init__(self, root: Path, installed: dict[str, int]) -> None:
        self.root = root
        for name in (
            "state/lists/partial",
            "cache/archives/partial",
            "dpkg/updates",
            "dpkg/info",
            "log",
            "etc",
            "pool",
        ):
            (root / name).mkdir(parents=True)
        entries = [f"{_control(name, version)}Status: install ok installed\n" for name, version in installed.items()]
        (root / "dpkg/status").write_text("\n".join(entries))
        for name in installed:
            (root / f"dpkg/info/{name}.list").touch()
        (root / "etc/sources.list").write_text(f"deb [trusted=yes] copy:{root}/pool ./\n")
        (root / ".dpkg.cfg").write_text(f"log {root}/log/dpkg.log\n")
        settings = {
            "Dir::State": root / "state",
            "Dir::State::status": root / "dpkg/status",
            "Dir::Cache": root / "cache",
            "Dir::Log": root / "log",
            "Dir::Etc": root / "etc",
            "APT::Sandbox::User": "root",
            "Dpkg::Use-Pty": "false",
        }
        (root / "apt.conf").write_text("".join(f'{key} "{value}";\n' for key, value in settings.items()))
        self.environment = {
            "APT_CONFIG": f"{root}/apt.conf",
            "DPKG_ADMINDIR": f"{root}/dpkg",
            "DPKG_FORCE": "not-root",
            "HOME": str(root),
            "PATH": "/usr/sbin:/usr/bin:/sbin:/bin",
        }

    def run(self, *command: str) -> str:
        """Run a program on the host, and return its output."""
        return subprocess.run(command, env=self.environment, check=True, capture_output=True, text=True).stdout

    def offer(self, *packages: str) -> None:
        """Let the package source have only these packages, given as NAME=VERSION, and update the package lists."""
        entries = []
        for package in packages:
            name, version = package.split("=")
            control = _control(name, int(version))
            tree = self.root / f"pool/{name}_{version}"
            (tree / "DEBIAN").mkdir(parents=True, exist_ok=True)
            (tree / "DEBIAN").chmod(0o755)
            (tree / "DEBIAN/control").write_text(control)
            self.run("dpkg-deb", "-Znone", "--build", str(tree))
            content = Path(f"{tree}.deb").read_bytes()
            checksum = hashlib.sha256(content).hexdigest()
            entries.append(f"{control}Filename: ./{tree.name}.deb\nSize: {len(content)}\nSHA256: {checksum}\n\n")
        (self.root / "pool/Packages").write_text("".join(entries))
        self.run("apt-get", "update")

    def installed(self) -> list[str]:
        """Return the installed packages as NAME=VERSION."""
        return self.run("dpkg-query", "--show", "--showformat=${Package}=${Version} ").split()

    def held(self) -> list[str]:
        """Return the packages that are on hold."""
        return self.run("apt-mark", "showhold").split()


def _control(name: str, version: int) -> str:
    source, _dash, part = name.partition("-")
    control = _CONTROL.format(name, source, version)
    if part not in ("", "common"):
        control += f"Depends: {source}-common (= {version})\n"
    return control
