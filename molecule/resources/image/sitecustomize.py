# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep what Python compiles out of archives.

Every step of Ansible comes as an archive, which Python compiles anew each time: half of the processor time that a step
takes on a host. The hosts of the lab use this, and the tests that run playbooks on this machine.
"""

import atexit
import gc
import marshal
import os
import sys
import zipimport
from importlib.util import source_hash

_FOLDER = f"{sys.pycache_prefix}/archives" if sys.pycache_prefix else "/var/cache/lab-python"
_compile = zipimport._compile_source


def _kept(path, source, *module):  # Python 3.15 also passes the name
    file = f"{_FOLDER}/{sys.implementation.cache_tag}-{source_hash(source).hex()}"
    if not os.path.exists(file):
        with open(f"{file}.{os.getpid()}", "wb") as new:
            marshal.dump(_compile(path, source, *module), new)
        os.replace(new.name, file)
    with open(file, "rb") as kept:
        return marshal.loads(kept.read())  # marshal.load() would read each object separately


if os.path.isdir(_FOLDER) and os.access(_FOLDER, os.W_OK):
    zipimport._compile_source = _kept

gc.set_threshold(100_000)  # imports create little garbage, and a collection in a fork copies the memory of its parent
atexit.register(gc.freeze)  # otherwise, Python searches all objects for garbage when it exits
