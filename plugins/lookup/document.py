# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: document
short_description: Read a network document from files
version_added: 1.0.0
description:
  - Reads a document for M(northbound.ovn.topology) on the control node, from a file or from all files in a directory.
    Lists from several files are concatenated.
  - The document can also be a network definition with the options of M(northbound.ovn.network). Dictionaries such as
    C(workloads) are merged.
  - In a directory, the lookup reads the files that end in C(.yml), C(.yaml) or C(.json), and the templates that end in
    one of these suffixes followed by C(.j2). Only files that end in C(.j2) are templates, and their output is not
    evaluated again. Hidden files and those that end in C(.md), C(.txt), C(.orig), C(.bak) or C(~) are skipped. Any
    other file or directory is an error.
  - Unlike C(from_yaml), the lookup fails if a key is written twice, if a file is empty, or if a directory contains no
    document files. With O(northbound.ovn.topology#module:exact), these mistakes would remove rows. Write C({}) for a
    document without rows.
author: The northbound.ovn authors (@northbound-ovn)
options:
  _terms:
    description: Paths of files or directories, one for each document. Relative paths are searched in the same way as by
      the C(ansible.builtin.file) lookup.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Apply the files in documents/shop
  northbound.ovn.topology:
    owner: shop
    exact: true
    document: "{{ lookup('northbound.ovn.document', 'documents/shop') }}"
"""

RETURN = r"""
_list:
  description: The documents.
  type: list
  elements: dict
"""

from pathlib import Path
from typing import Any

from ansible.errors import AnsibleLookupError
from ansible.plugins.loader import lookup_loader
from ansible.plugins.lookup import LookupBase
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.load import decoded
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.document_parts import joined
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import (
    HAS_TRUSTED_TEMPLATES,
    decrypted_file,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import untrusted


class LookupModule(LookupBase):
    """The `document` lookup plugin."""

    def run(self, terms: list[str], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[Any]:
        """Return the document of each path."""

        def text(path: Path) -> str:
            if path.suffix != ".j2":
                return decoded(decrypted_file(self._loader, str(path)), str(path))
            template = lookup_loader.get("ansible.builtin.template", loader=self._loader, templar=self._templar)
            # Before ansible-core 2.19, the lookup converts a text that looks like a dictionary.
            options = {} if HAS_TRUSTED_TEMPLATES else {"convert_data": False}
            return str(template.run([str(path)], variables, **options)[0] or "")

        documents = []
        try:
            for term in terms:
                path = self.find_file_in_search_path(variables, "files", term, ignore_missing=True) or term
                documents.append(untrusted(joined(Path(path), text)))
        except InvalidValue as e:
            raise AnsibleLookupError(e.message) from None
        return documents
