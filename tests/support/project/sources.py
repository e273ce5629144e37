# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse the files of the checkout quickly, for the tests that read all of them."""

from __future__ import annotations

import ast
import gc
from functools import cache
from typing import Any

import yaml


class AnyTagLoader(yaml.CSafeLoader):
    """Also reads Ansible's own tags, such as `!unsafe`. It uses libyaml, which is ten times faster."""


AnyTagLoader.add_multi_constructor("!", lambda loader, suffix, node: suffix)


def load_yaml(text: str) -> Any:
    """Parse one YAML document."""
    return yaml.load(text, AnyTagLoader)


@cache
def python_nodes(text: str) -> tuple[ast.AST, ...]:
    """Return all nodes in the syntax tree of a Python file."""
    nodes = tuple(ast.walk(ast.parse(text)))
    gc.freeze()  # otherwise, each garbage collection searches all cached trees
    return nodes
