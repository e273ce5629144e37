# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the TLS files with which a unit would start.

A running daemon keeps its connections, so damaged or expired files only show after a restart.
"""

from __future__ import annotations

import re
import shutil

from ..._base.errors import TlsFailed
from ..._base.ovsdb.connection import Tls
from ..._base.program.run import Run


def tls_problem(run: Run, unit: str) -> str:
    """Return why no client could use the TLS files in the command line of a unit.

    The text is empty if clients could, or if the unit names no files.
    """
    command_line = run(["systemctl", "show", "--property=ExecStart", unit])[1]
    options = dict(re.findall(r" --(private-key|certificate|ca-cert)=(/\S+)", command_line))
    if len(options) < len(Tls._fields):
        return ""
    tls = Tls(options["private-key"], options["certificate"], options["ca-cert"])
    try:
        tls.context()
    except TlsFailed as e:
        return e.message
    check_expiry = ["openssl", "x509", "-checkend", "0", "-in", tls.certificate]
    if shutil.which("openssl") and "will expire" in run(check_expiry)[1]:
        return f"certificate {tls.certificate} has expired"
    return ""
