# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Save CPU time at the start and the end of a module's process.

Ansible sends a module as a zip archive of source files, so Python compiles them in each task.
"""

from __future__ import annotations

import atexit
import gc
import os
import sys
import zipimport

# New objects between two garbage collections. Imports create many objects, and hardly any garbage.
_GC_THRESHOLD = 50_000


class _SourceImporter(zipimport.zipimporter):
    """Imports from one directory of an archive that has only source files."""

    def get_filename(self, fullname: str) -> str:
        """Return the path of a module. The base class compiles the file for this, and again to run it."""
        path = f"{self.archive}/{self.prefix}{fullname.rpartition('.')[2]}"
        if self.is_package(fullname):
            return f"{path}/__init__.py"
        return f"{path}.py"


def quick_start() -> None:
    """Complete PATH, compile each further file once, and collect less garbage. A module calls this first.

    It does nothing unless this file is in an archive: any other process may have more to do than one task.
    """
    loader = globals().get("__loader__")
    if not isinstance(loader, zipimport.zipimporter):
        return
    # With `su`, root keeps the PATH of the user.
    os.environ["PATH"] = os.pathsep.join(dict.fromkeys([*os.get_exec_path(), "/usr/local/sbin", "/usr/sbin", "/sbin"]))
    _compile_once(f"{loader.archive}/")
    gc.set_threshold(_GC_THRESHOLD)
    atexit.register(gc.freeze)  # otherwise, Python searches all objects for garbage when it exits


def _compile_once(archive: str) -> None:
    def importer_of(directory: str) -> _SourceImporter:
        if not directory.startswith(archive):
            raise ImportError(f"{directory} is not in {archive}")  # Python then tries its next hook
        return _SourceImporter(directory)

    sys.path_hooks.insert(0, importer_of)
    for known in list(sys.path_importer_cache):
        if known.startswith(archive):
            del sys.path_importer_cache[known]
