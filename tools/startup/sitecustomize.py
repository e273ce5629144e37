# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Save the CPU time that Ansible spends on the same work in each process.

tools/test and pytest put this directory in PYTHONPATH.

Ansible compiles the code of a collection at each import, reads the routing tables at each start, and parses all
module_utils of a module in each playbook run. The results are cached here by the hash of the source, so a changed file
is never stale.
"""

import gc
import marshal
import os
import sys
from importlib.machinery import SourceFileLoader
from importlib.util import source_hash

_ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.realpath(__file__))))
_CACHE = os.path.join(sys.pycache_prefix or os.path.expanduser("~/.cache"), "archives")
_execute = SourceFileLoader.exec_module


def _cached(kind, source, codec, make):
    digest = source_hash(source.encode() if isinstance(source, str) else bytes(source)).hex()
    file = f"{_CACHE}/{sys.implementation.cache_tag}-{kind}-{digest}"
    if not os.path.exists(file):
        if sys.dont_write_bytecode:
            return make()
        data = codec.dumps(make())
        os.makedirs(_CACHE, exist_ok=True)
        with open(f"{file}.{os.getpid()}", "wb") as new:
            new.write(data)
        os.replace(new.name, file)
    with open(file, "rb") as kept:
        return codec.loads(kept.read())


def _compile_plugin(source, filename, mode, **options):
    """Compile a file of a collection. The code contains the name of the file."""
    return _cached(
        source_hash(os.fsencode(filename)).hex(), source, marshal, lambda: compile(source, filename, mode, **options)
    )


def _parse_for_imports(source, *arguments):
    """Parse a file for Ansible's search for imports, without the functions and classes that have none."""
    import ast
    import pickle

    def is_needed(statement):
        return not isinstance(statement, (ast.FunctionDef, ast.ClassDef)) or any(
            isinstance(node, (ast.Import, ast.ImportFrom)) for node in ast.walk(statement)
        )

    return _cached(
        "imports", source, pickle, lambda: ast.Module(list(filter(is_needed, compile(source, *arguments).body)), [])
    )


def _execute_with_cache(loader, module):
    if module.__name__ == "ansible.utils.collection_loader._collection_finder":
        module.compile = _compile_plugin
    elif module.__name__ == "ansible.executor.module_common":
        module.compile = _parse_for_imports
        os.environ.pop("PYTHONUNBUFFERED", None)  # with it, Python reads a module from standard input byte by byte
    _execute(loader, module)
    if module.__name__ == "ansible.utils.collection_loader._collection_meta":
        import pickle

        load = module._meta_yml_to_dict
        module._meta_yml_to_dict = lambda text, name: _cached("runtime", text, pickle, lambda: load(text, name))


SourceFileLoader.exec_module = _execute_with_cache
gc.set_threshold(100_000)  # a collection in a forked worker copies the memory of its parent

with open(f"{_ROOT}/molecule/resources/image/sitecustomize.py", encoding="utf-8") as _archives:
    exec(_archives.read(), {})
