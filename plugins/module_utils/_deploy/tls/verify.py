# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Verify a certificate as OVN's daemons do."""

from __future__ import annotations

import re

from ..._base.program.run import Run

# The security level that the supported distributions apply to TLS. `openssl verify` applies none by default.
_SECURITY_LEVEL = "2"


def rejection(run: Run, certificate: str, ca_cert: str, *options: str) -> str:
    """Return why a daemon that trusts `ca_cert` would reject a certificate, or an empty string if it would accept it.

    The daemons ignore the host's trust store. So does `-trusted`, unlike `-CAfile`.

    :param options: further options of `openssl verify`.
    """
    command = ["openssl", "verify", "-auth_level", _SECURITY_LEVEL, "-trusted", ca_cert, *options, certificate]
    code, output, error = run(command)
    if code == 0:
        return ""
    reason = re.search(r"depth lookup: (.*)", output + error)
    if reason:
        return reason[1]
    return " ".join(error.split()) or "no reason given"
