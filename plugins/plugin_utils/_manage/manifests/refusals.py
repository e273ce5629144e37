# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Collect the objects that cannot be translated, so that one of them does not stop the others. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from typing import NamedTuple, Optional, TypeVar

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import InvalidPolicy

from .manifest import Manifest

_Result = TypeVar("_Result")


class Refusal(NamedTuple):
    """An object, and the first error in it."""

    kind: str
    namespace: str
    name: str
    uid: str
    reason: str


class Refusals:
    """The refused objects of one translation. With `strict`, the first error is raised instead."""

    def __init__(self, strict: bool) -> None:
        self.strict = strict
        self.found: dict[str, Refusal] = {}

    @contextmanager
    def of(self, manifest: Manifest) -> Iterator[None]:
        """Refuse an object if the block finds an error, and continue after the block."""
        try:
            yield
        except InvalidPolicy as error:
            if self.strict:
                raise
            uid = str(manifest.whole["metadata"].get("uid") or "")
            self.found.setdefault(
                manifest.title, Refusal(manifest.kind, manifest.namespace, manifest.name, uid, str(error))
            )

    def each(
        self,
        manifests: Iterable[Manifest],
        translate: Callable[[Manifest], _Result],
        instead: Optional[Callable[[Manifest], _Result]] = None,
    ) -> list[_Result]:
        """Return the result for each object. A refused one has that of `instead`, or none."""
        results = []
        for manifest in manifests:
            if manifest.title not in self.found:
                with self.of(manifest):
                    results.append(translate(manifest))
            if instead and manifest.title in self.found:
                results.append(instead(manifest))
        return results
