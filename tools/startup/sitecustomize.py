# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Save the CPU time that Ansible spends on the same work in each process.

tools/test and pytest put this directory in PYTHONPATH.

Ansible compiles the code of a collection at each import, reads the routing tables at each start, and finds and parses
all module_utils of a module in each playbook run. The results are cached here by the hash of the source, so a changed
file is never stale.
"""

import marshal
import os
import sys
from importlib.machinery import SourceFileLoader
from importlib.util import source_hash

_ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.realpath(__file__))))
_CACHE = os.path.join(sys.pycache_prefix or os.path.expanduser("~/.cache"), "archives")
_COLLECTION = "ansible_collections.northbound.ovn"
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


def _module_utils(package):
    """Return the source of the module_utils of Ansible or of a collection, by their paths in a payload."""
    root = sys.modules[package].__path__[0]
    sources = {}
    for directory, _below, names in os.walk(f"{root}/{'' if package == 'ansible' else 'plugins/'}module_utils"):
        for name in names:
            if name.endswith(".py"):
                with open(f"{directory}/{name}", "rb", buffering=0) as file:
                    sources[f"{package.replace('.', '/')}{directory.removeprefix(root)}/{name}"] = file.read()
    return sources


def _with_cached_search(search):
    """Wrap the function that adds the imported module_utils to a payload, and cache which files it finds."""
    import io
    import pickle
    import zipfile

    def add_files(name, full_name, source, archive, *arguments):
        if not full_name.startswith(f"{_COLLECTION}.") or _COLLECTION not in sys.modules:
            return search(name, full_name, source, archive, *arguments)
        sources = {**_module_utils("ansible"), **_module_utils(_COLLECTION)}

        def find():
            with zipfile.ZipFile(io.BytesIO(), "w") as found:
                metadata = search(name, full_name, source, found, *arguments)
                paths = found.namelist()
                generated = {path: found.read(path) for path in paths if found.read(path) != sources.get(path)}
            return metadata, paths, generated

        hashes = sorted((path, source_hash(text)) for path, text in sources.items())
        metadata, paths, generated = _cached("payload", repr((full_name, bytes(source), hashes)), pickle, find)
        sources.update(generated)
        for path in paths:
            archive.writestr(path, sources[path], compresslevel=1)
        return metadata

    return add_files


def _execute_with_cache(loader, module):
    if module.__name__ == "ansible.utils.collection_loader._collection_finder":
        module.compile = _compile_plugin
    elif module.__name__ == "ansible.executor.module_common":
        module.compile = _parse_for_imports
        os.environ.pop("PYTHONUNBUFFERED", None)  # with it, Python reads a module from standard input byte by byte
    _execute(loader, module)
    if module.__name__ == "ansible.executor.module_common":
        module.recursive_finder = _with_cached_search(module.recursive_finder)
    elif module.__name__ == "ansible.constants":
        module.DEFAULT_INTERNAL_POLL_INTERVAL = 0.01  # by default, a waiting playbook wakes up 1,000 times a second
    elif module.__name__ == "ansible.utils.collection_loader._collection_meta":
        import pickle

        load = module._meta_yml_to_dict
        module._meta_yml_to_dict = lambda text, name: _cached("runtime", text, pickle, lambda: load(text, name))


SourceFileLoader.exec_module = _execute_with_cache

with open(f"{_ROOT}/molecule/resources/image/sitecustomize.py", encoding="utf-8") as _archives:
    exec(_archives.read(), {})
