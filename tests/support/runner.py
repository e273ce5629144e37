# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a module in this process exactly as Ansible starts it, with JSON arguments and a JSON result."""

from __future__ import annotations

import contextlib
import gc
import importlib
import io
import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Collection, Iterator, Mapping
from functools import cache
from types import ModuleType
from typing import Any, NoReturn
from unittest import mock

from ansible.module_utils import basic
from ansible.module_utils.common import warnings as ansible_warnings
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb import known_servers
from ansible_collections.northbound.ovn.tests.support.project.warning_codes import DECLARED
from ansible_collections.northbound.ovn.tests.support.timeouts import TASK_TIMEOUT

Result = dict[str, Any]

UNMET = "unmet"  # for `fails`: a module has completed its test of the network, and the network has failed it
_USUAL_TIMEOUT = 30

# Warnings that a test need not expect. Most tests and examples have no complete network, and many remove parts of one.
INCOMPLETE = ("named_row_missing", "match_port_missing", "value_missing")
REMOVALS = (
    "network_loss",
    "backup_written",
    "prune_breaks_reference",
)
_CODE_AT_END = re.compile(r" \[(\w+)\]$")
_ACCEPTED = re.compile(r"[\d,]+ accepted warnings?: ")


class ModuleFailed(AssertionError):
    """The module did not end as the test expected."""

    def __init__(self, name: str, expected: str, result: Result) -> None:
        wanted = f"fail with {expected!r}" if expected else "succeed"
        outcome = f"failed: {result.get('msg')}" if result.get("failed") else "succeeded"
        super().__init__(f"{name} should {wanted}, but {outcome}\n{json.dumps(result, indent=1, default=str)}")
        self.result = result


class _FailedResult(Result):
    """The result of a failed module. If a test reads a key that it lacks, the error shows the failure."""

    def __missing__(self, key: str) -> NoReturn:
        raise KeyError(f"{key}: not in the result, since the module failed: {self.get('msg')}")


def _ends_as_expected(result: Result, fails: str) -> bool:
    if not result.get("failed"):
        return not fails
    if not fails:
        return False
    if fails == UNMET:
        return "failure" not in result and ("checks" in result or "summary" in result)
    return fails == result.get("failure", {}).get("code") or fails in result["msg"]


@contextlib.contextmanager
def _generous_default_timeout() -> Iterator[None]:
    """Replace the default of the timeout option.

    Shorter defaults stay: these modules wait that long for a dead server, and then report it.
    """
    load_params = basic.AnsibleModule._load_params

    def load_with_timeout(module: basic.AnsibleModule) -> None:
        load_params(module)
        if module.argument_spec.get("timeout", {}).get("default", 0) >= _USUAL_TIMEOUT:
            module.params.setdefault("timeout", TASK_TIMEOUT)

    basic.AnsibleModule._load_params = load_with_timeout
    try:
        yield
    finally:
        basic.AnsibleModule._load_params = load_params


@contextlib.contextmanager
def _as_on_a_managed_node() -> Iterator[None]:
    """Since ansible-core 2.19, a process that has imported parts of the controller prints warnings instead of returning
    them.
    """
    internal: Any = sys.modules.get("ansible.module_utils._internal")
    was = getattr(internal, "is_controller", False)
    if was:
        internal.is_controller = False
    try:
        yield
    finally:
        if was:
            internal.is_controller = True


class _PopenWithoutFork(subprocess.Popen[Any]):
    """Start a program without a copy of this process, whose memory can exceed a gigabyte.

    Python needs that copy to call `preexec_fn`. Ansible's `run_command` always passes one, for its `umask` option,
    which no module of the collection uses.
    """

    def __init__(self, *arguments: Any, **options: Any) -> None:
        options.pop("preexec_fn", None)
        super().__init__(*arguments, **options)


@cache
def _backups() -> tempfile.TemporaryDirectory[str]:
    """Return the directory for the backups of this process, which must not go to the home directory."""
    return tempfile.TemporaryDirectory(prefix="backups")


class _Garbage:
    """What a module leaves for the end of its process. Python would collect such old objects too rarely."""

    MOST_BLOCKS = 1_000_000  # about 100 MB
    _blocks_in_use = 0

    @classmethod
    def collect_if_large(cls) -> None:
        if sys.getallocatedblocks() > cls._blocks_in_use + cls.MOST_BLOCKS:
            gc.collect()
            cls._blocks_in_use = sys.getallocatedblocks()


def load(name: str) -> ModuleType:
    """Import plugins/modules/<name>.py."""
    return importlib.import_module(f"ansible_collections.northbound.ovn.plugins.modules.{name}")


def printed_warnings(result: Mapping[str, Any]) -> list[str]:
    """Return a module's warnings as Ansible prints them. Newer releases of ansible-core wrap them."""
    return [
        str(warning["event"]["msg"] if isinstance(warning, dict) else warning)
        for warning in result.get("warnings") or ()
    ]


def warning_texts(result: Mapping[str, Any], without: Collection[str] = ()) -> list[str]:
    """Return the printed warnings without their codes, for tests of their wording.

    :param without: the codes of those to leave out.
    """
    return [_CODE_AT_END.sub("", line) for line in printed_warnings(result) if _code_of(line) not in without]


def texts_of(result: Mapping[str, Any], code: str) -> list[str]:
    """Return the `warning_texts` that have one code."""
    return warning_texts(result, without=set(warning_codes(result)) - {code})


def warning_codes(result: Mapping[str, Any]) -> list[str]:
    """Return the code of each warning."""
    return [record["code"] for record in result.get("diagnostics", ())]


def _code_of(line: str) -> str | None:
    found = _CODE_AT_END.search(line)
    return found[1] if found else None


def _check_codes(name: str, result: Result) -> None:
    """Each warning must have a record with a declared code."""
    assert set(warning_codes(result)) <= set(DECLARED), f"{name}: a code is missing from docs/reference/warnings.yml"
    for line in printed_warnings(result):
        assert _code_of(line) in warning_codes(result) or _ACCEPTED.match(line), f"{name}: no code in {line!r}"


def run_module(
    name: str,
    args: Mapping[str, Any],
    *,
    check: bool = False,
    diff: bool = True,
    fails: str | None = "",
    warnings: bool = False,
) -> Result:
    """Run plugins/modules/<name>.py and return its result.

    Warnings are only allowed if the test expects them, except for `INCOMPLETE` and `REMOVALS`.

    :param fails: the expected failure: its code, `UNMET`, or words of its message. By default, the module must
        succeed. With `None`, the test judges the outcome itself.
    """
    assert fails is not True, "fails must name the expected failure"
    _Garbage.collect_if_large()
    known_servers.forget()
    module = load(name)
    internal = {"_ansible_check_mode": check, "_ansible_diff": diff, "_ansible_remote_tmp": "/tmp"}
    if name in ("network", "topology"):
        args = {"backup_dir": _backups().name, **args}
    # Ansible's own wrapper sets these; ansible-core 2.19 added the profile.
    basic._ANSIBLE_ARGS = json.dumps({"ANSIBLE_MODULE_ARGS": {**args, **internal}}).encode()
    basic._ANSIBLE_PROFILE = "legacy"
    ansible_warnings._global_warnings.clear()
    ansible_warnings._global_deprecations.clear()
    output = io.StringIO()
    with (
        contextlib.redirect_stdout(output),
        mock.patch.object(subprocess, "Popen", _PopenWithoutFork),
        _as_on_a_managed_node(),
        _generous_default_timeout(),
    ):
        try:
            module.main()
            code = "no exit"
        except SystemExit as leaving:
            code = str(leaving.code or 0)
        finally:
            gc.enable()  # modules disable garbage collection
            ansible_warnings._global_warnings.clear()  # a test can run this module inside another one
    try:
        result = dict(json.loads(output.getvalue()))
    except ValueError as error:
        raise AssertionError(f"{name} printed no single JSON object (exit {code}): {output.getvalue()!r}") from error
    failed = bool(result.get("failed"))
    if fails is not None and not _ends_as_expected(result, fails):
        raise ModuleFailed(name, fails, result)
    assert code == ("1" if failed else "0"), f"{name}: exit code {code}"
    _check_codes(name, result)
    if "warnings" in result:
        result["warnings"] = printed_warnings(result)
    if not warnings:
        result.pop("warnings", None)
        found = [record for record in result.pop("diagnostics", []) if record["code"] not in (*INCOMPLETE, *REMOVALS)]
        assert not found, f"{name} warns: {found}"
    assert "deprecations" not in result, f"{name}: {result['deprecations']}"
    return _FailedResult(result) if failed else result


def run_accepting(name: str, args: Mapping[str, Any], **how: Any) -> tuple[Result, list[str]]:
    """Run a module. If warnings stop it, accept them and run it again. Return the result and all `warning_texts`."""
    result = run_module(name, args, warnings=True, fails=None, **how)
    if not result.get("failed"):
        return result, warning_texts(result)
    if not _ends_as_expected(result, "stopped"):
        raise ModuleFailed(name, "", result)
    accepted = run_module(name, {**args, "accept_warnings": warning_codes(result)}, warnings=True, **how)
    others = [text for text in warning_texts(accepted) if not _ACCEPTED.match(text)]
    return accepted, [*others, *warning_texts(result)]
