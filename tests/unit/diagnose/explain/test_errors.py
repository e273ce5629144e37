# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An error about an end of the question becomes the cause by its class and fields, whatever its words are."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import Ambiguous, NotFound, TaskError
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.ends import errors
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.causes import UnclaimedVirtualAddress


@pytest.mark.parametrize(
    ("kind", "code"),
    [
        (NotFound, Code.NOT_FOUND),
        (Ambiguous, Code.AMBIGUOUS),
        (errors.UnknownAddress, Code.NOT_FOUND),
        (errors.NoAddress, Code.NO_ADDRESS),
        (errors.NoService, Code.NO_SERVICE),
        (errors.RouterDisabled, Code.ROUTER_DISABLED),
    ],
)
def test_problem_and_remedy_can_have_any_punctuation(kind: type[TaskError], code: Code) -> None:
    error = kind("no port: a; b", option="to", remedy="try c; or d")
    assert errors.cause_of_error(error) == Fault(code, "No port: a; b.", "", "Try c; or d")


def test_name_keeps_its_spelling_and_a_host_shows_its_error() -> None:
    error = errors.HostFailed("hv1 is silent", option="from", object="hv1", details="Connection refused")
    assert errors.cause_of_error(error) == Fault(Code.HOST_FAILED, "hv1 is silent.", "Connection refused", "")


def test_remedy_for_an_error_of_the_trace_follows_from_its_class() -> None:
    error = UnclaimedVirtualAddress("any words", option="to", remedy="set an option of trace_info")
    assert errors.cause_of_error(error).remedy == errors.CLAIM_VIRTUAL_ADDRESS
