# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find variables that hold a key or password instead of a path, before a task can print them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.key_text import (
    PRIVATE_KEY,
    is_file_content,
    may_be_password,
)

# The names are listed because other variables that begin with ovn_ can belong to the user, and hold keys on purpose.
# ovn_pki_import_ca_key is missing because it accepts the key itself.
_TLS_PREFIXES = ("tls", "pki", "databases", "northd", "relay", "controller_tls", "vtep")
_HOST_PATHS = (
    *[f"ovn_{prefix}_private_key" for prefix in _TLS_PREFIXES],
    *[f"ovn_{prefix}_certificate" for prefix in _TLS_PREFIXES],
    *[f"ovn_{prefix}_ca_cert" for prefix in _TLS_PREFIXES],
    "ovn_pki_import_ca_cert",
)
_KUBECONFIG = "ovn_kubernetes_kubeconfig"
_OTHER_CAS = "ovn_interconnect_ca_certs"


def misplaced_secrets(settings: Mapping[str, Any]) -> list[str]:
    """Return a message for each variable that may hold a secret by mistake. No message contains the value.

    :param settings: all variables. Only those for keys, certificates and the kubeconfig are read.
    """
    messages = []
    for name in _HOST_PATHS:
        if _is_not_a_host_path(name, _read(settings, name)):
            messages.append(
                f"{name}: must be the path of a file on the host, not a key, certificate or password. "
                "Copy the file to the host, and set the variable to its absolute path."
            )
    if is_file_content(_read(settings, _KUBECONFIG)):
        messages.append(
            f"{_KUBECONFIG}: must be the path of a file on the control node, not the file's content. "
            "Save the kubeconfig in a file, which Ansible Vault can encrypt, and set the variable to its path."
        )
    if PRIVATE_KEY in str(_read(settings, _OTHER_CAS)):
        messages.append(f"{_OTHER_CAS}: contains a private key. Remove the key, and list only certificates.")
    return messages


def _read(settings: Mapping[str, Any], name: str) -> Any:
    try:
        return settings[name]
    except KeyError:
        return ""


def _is_not_a_host_path(name: str, value: Any) -> bool:
    if is_file_content(value):
        return True
    if "{{" in str(value):  # before ansible-core 2.19, hostvars returns a template that it cannot evaluate
        return False
    return name.endswith("_key") and may_be_password(value)
