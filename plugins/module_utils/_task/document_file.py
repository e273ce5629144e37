# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a document from a file on the host that runs a module, and check one that is given as text.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

from typing import Any

from ansible.module_utils.basic import AnsibleModule, missing_required_lib

from .._base.errors import InvalidValue
from .._base.repeated_keys import RepeatedKey, json_load
from .._base.untrusted_files import read_file
from .._manage.topology.document.load import decoded, parsed_yaml

_LIMIT = 1 << 28  # bytes; 100,000 ports need about 12 MB


def read(module: AnsibleModule, path: str, option: str = "src") -> Any:
    """Return the document in the file that an option names.

    JSON has its own parser because it is many times faster than YAML.
    """
    try:
        text = decoded(read_file(path, _LIMIT), f"{option}: {path}")
    except FileNotFoundError as e:
        remedy = "the host that runs this task reads the file; copy it there, or run the task on the host that has it"
        raise InvalidValue(f"{path} does not exist on this host: {remedy}", option=option) from e
    except OSError as e:
        raise InvalidValue(f"cannot read {path}: {e}", option=option) from e
    if not text.strip():
        raise InvalidValue(f"{path} is empty", option=option)
    try:
        return json_load(text)
    except RepeatedKey as e:
        raise InvalidValue(f"{path}: {e}", option=option) from e
    except (ValueError, RecursionError):
        pass  # YAML, or an error that the YAML parser reports
    from ansible.module_utils.common.yaml import HAS_YAML

    if not HAS_YAML:
        module.fail_json(msg=missing_required_lib("PyYAML"))
    return parsed_yaml(text, f"{option}: {path}")


def refuse_repeated_keys(module: AnsibleModule) -> None:
    """Fail if a document was given as JSON text, and its conversion has lost a value. Call this after `start`."""
    for name, text in module.document_texts.items():
        try:
            json_load(text)
        except RepeatedKey as e:
            error = InvalidValue(str(e), option=name)
            module.fail_json(msg=error.message, failure=error.failure())
        except (ValueError, RecursionError):
            pass  # another form that ansible-core accepts, such as key=value
