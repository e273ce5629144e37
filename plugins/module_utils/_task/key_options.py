# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a key out of results and the host's log if a task gives the key itself instead of its path."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._base.errors import InvalidValue
from .._base.key_text import PRIVATE_KEY, is_file_content, may_be_password

HIDDEN = "VALUE_SPECIFIED_IN_NO_LOG_PARAMETER"  # as Ansible shows a secret
# The options for the files of a client, and the environment variables that provide their defaults.
CLIENT_FILES = {"private_key": "OVN_PRIVATE_KEY", "certificate": "OVN_CERTIFICATE", "ca_cert": "OVN_CA_CERT"}
_PATH_SUFFIXES = ("private_key", "ca_key", "certificate", "ca_cert")


def not_a_path(option: str) -> InvalidValue:
    """Return the error for an option that holds the content of a file."""
    return InvalidValue(
        "must be the path of a file, not the file's content",
        option=option,
        remedy="save the content in a file with mode 0600, and set the option to that file's path",
    )


def is_unknown_word(value: Any) -> bool:
    """Return whether the value of a key's path may be a password, and names no file."""
    path = os.path.expandvars(str(value))
    return may_be_password(path) and not os.path.exists(path)


def client_file(options: Mapping[str, Any], name: str) -> Any:
    """Return one of the `CLIENT_FILES` as the user wrote it, before Ansible converts it to a path."""
    return options.get(name) or os.environ.get(CLIENT_FILES[name], "")


def check_client_files(options: Mapping[str, Any]) -> None:
    """Refuse file content in the options of a plugin that runs on the control node."""
    for name in CLIENT_FILES:
        if is_file_content(client_file(options, name)):
            raise not_a_path(name)


class KeyPathModule(AnsibleModule):
    """A module with options for the paths of keys or certificates.

    Ansible logs and returns all options, so a misplaced key is removed before Ansible validates them.
    """

    argument_spec: dict[str, Any]

    def __init__(self, **kwargs: Any) -> None:
        self._misplaced: list[InvalidValue] = []
        super().__init__(**kwargs)
        if self._misplaced:
            self.fail_json(msg=self._misplaced[0].message)

    def fail_json(self, msg: str, **kwargs: Any) -> None:
        """Report a misplaced key instead of any validation error, which the removal of the key may have caused."""
        if self._misplaced:
            msg = self._misplaced[0].message
            kwargs["failure"] = self._misplaced[0].failure()
        super().fail_json(msg=msg, **kwargs)

    def _load_params(self) -> None:
        super()._load_params()
        for name, spec in list(self.argument_spec.items()):
            if _is_path(name, spec):
                self._check_path(name, spec)
        for name, value in self.params.items():
            if self.argument_spec.get(name, {}).get("no_log"):
                continue
            if isinstance(value, str) and PRIVATE_KEY in value:
                self._refuse(InvalidValue("contains a private key", option=name, remedy="remove the key"))

    def _check_path(self, name: str, spec: Mapping[str, Any]) -> None:
        value = self.params.get(name)
        if name not in self.params and "fallback" in spec:
            value = client_file({}, name)
        if is_file_content(value):
            self._refuse(not_a_path(name))
        elif name.endswith("_key") and is_unknown_word(value):
            # The task may not need the file, or may create it, so the value is only hidden.
            self.argument_spec = {**self.argument_spec, name: {**spec, "no_log": True}}

    def _refuse(self, error: InvalidValue) -> None:
        self.params[error.option] = HIDDEN
        self._misplaced.append(error)


def _is_path(name: str, spec: Mapping[str, Any]) -> bool:
    if spec.get("no_log") or spec.get("type") == "dict":
        return False
    return name.endswith(_PATH_SUFFIXES)
