# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the commands of a pipeline of GitLab or GitHub. They install the Python libraries in an empty environment."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.playbooks import ROOT, ansible
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

# Unpacks the Python libraries among the packages, with those that they need. The programs of the others are on this
# machine.
APT = """#!/bin/sh -e
[ "$1" = install ] || exit 0
named=$(printf '%s\\n' "$@" | grep ^python3-) || exit 0
only="--no-recommends --no-suggests --no-conflicts --no-breaks --no-replaces --no-enhances"
mkdir -p {packages}
cd {packages}
/usr/bin/apt-get download $(/usr/bin/apt-cache depends --recurse $only $named | grep ^python3- | sort -u)
for package in *.deb; do dpkg-deb -x "$package" .; done
"""


def run(repository: Path, script: str, **variables: str) -> str:
    """Run the commands of a pipeline, and return their output.

    The collection is this checkout, and `gh` prints its arguments.
    """
    programs, tools = repository.parent / "programs", repository.parent / "tools"
    packages = repository.parent / "packages"
    programs.mkdir()
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", tools], check=True)
    first = "pipx" if "pipx install ansible-core" in script else "ansible-core"
    subprocess.run([sys.executable, "-m", "pip", "--python", tools, "install", "-q", "--no-compile", first], check=True)
    library = next((tools / "lib").glob("python3*/site-packages"))
    (library / "packages.pth").write_text(f"{packages}/usr/lib/python3/dist-packages\n")
    texts = {
        "apt-get": APT.format(packages=packages),
        "ansible-galaxy": "#!/bin/sh\n",
        "sudo": '#!/bin/sh\nexec "$@"\n',
        "gh": '#!/bin/sh\necho "$@" > gh.txt\n',
    }
    for name, text in texts.items():
        (programs / name).write_text(text)
        (programs / name).chmod(0o755)
    environment = {
        **os.environ,
        **ansible(repository.parent),
        "PIPX_HOME": f"{tools}/pipx",
        "PIPX_BIN_DIR": str(programs),
        **variables,
    }
    environment |= {"PYTHONPATH": str(ROOT / "tools/startup"), "PIP_COMPILE": "false"}
    environment["PATH"] = f"{programs}:{tools}/bin:{environment['PATH']}"
    done = subprocess.run(
        ["bash", "-e", "-c", script],
        cwd=repository,
        env=environment,
        capture_output=True,
        text=True,
        timeout=COMMAND_TIMEOUT,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout
