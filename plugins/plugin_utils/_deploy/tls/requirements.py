# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a host's certificate must be. Each run of deploy loads this file for each host, so it imports no subsystem."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

_SAME_NAME = ("private_key", "certificate", "ca_cert", "common_name", "subject_alt_names", "usages")


def pki_requirements(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of the module tls_info."""
    options = {name: settings[name] for name in _SAME_NAME}
    options["valid_days"] = int(settings["renew_days"])
    if settings["group"]:
        options["group"] = settings["group"]
    # Provided files may belong to the program that renews them.
    if settings["mode"] != "authority":
        return options

    options["writers"] = [name for name in (settings["user"], settings["group"]) if name]
    # Without the CA, a certificate that is only due for renewal must not fail the run.
    if settings["authorities"]:
        options["authority"] = settings["authorities"][0]
        options["lifetime"] = int(settings["days"])
    # A departing member needs its certificate until it has left the clusters.
    if not settings["leaves_central"]:
        options["northbound"] = settings["northbound"]
    return options
