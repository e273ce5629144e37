# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lines for many warnings, and the list of accepted ones."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.acceptance import Acceptance
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic, condensed
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue

WARNING = Diagnostic("unknown_key", "shop: workloads.web-1", "x is unknown", "remove it")


def test_line() -> None:
    assert WARNING.line == "shop: workloads.web-1: x is unknown; remove it [unknown_key]"
    assert Diagnostic("ca_missing", "", "No CA.\x1b", "").line == "No CA.\ufffd [ca_missing]"
    assert Diagnostic("ca_missing", "", "No CA.", "Restore it.").text == "No CA. Restore it."


def test_equal_warnings_share_a_line() -> None:
    (shared,) = condensed(WARNING._replace(object=f"p{number}") for number in range(7))
    assert shared.text == "p0, p1, p2, p3, p4 and 2 more: x is unknown; remove it"


def test_many_warnings_of_one_kind_hide_no_other_kind() -> None:
    many = [WARNING._replace(message=f"x{number} is unknown") for number in range(25)]
    other = Diagnostic("value_missing", "edge", "peer: missing")
    assert condensed([*many, other]) == [
        *many[:10],
        Diagnostic("unknown_key", "", "15 more warnings of this kind"),
        other,
    ]


@pytest.mark.parametrize(
    ("entries", "is_accepted"),
    [
        (None, False),
        (["unknown_key"], True),
        ("value_missing,unknown_key", True),
        (["value_missing"], False),
        ([{"code": "unknown_key"}], True),
        ([{"code": "unknown_key", "object": "shop: workloads.web-1"}], True),
        ([{"code": "unknown_key", "object": "shop"}], True),
        ([{"code": "unknown_key", "object": "workloads.web-1"}], True),
        ([{"code": "unknown_key", "object": "workloads.web"}], False),
        ([{"code": "unknown_key", "object": "crm: workloads.web-1"}], False),
        ([{"code": "value_missing", "object": "shop"}], False),
    ],
)
def test_acceptance(entries, is_accepted: bool) -> None:
    assert Acceptance(entries, "accept_warnings").covers(WARNING) is is_accepted


@pytest.mark.parametrize(
    ("entries", "says"),
    [
        (["unknwon_key"], "did you mean unknown_key?"),
        (["invalid_value"], "is not the code of a warning"),
        (["interruption"], "interruptions cannot be accepted"),
        ([{"code": "no_quorum", "object": "c1"}], "is not the code of a warning that you can accept"),
    ],
)
def test_unknown_code_warns_and_accepts_nothing(entries, says: str) -> None:
    acceptance = Acceptance([*entries, "unknown_key"], "accept_warnings")
    (warning,) = acceptance.warnings
    assert (warning.code, warning.object) == ("accepted_code_unknown", "accept_warnings")
    assert says in warning.text
    assert acceptance.covers(WARNING)
    for code in ("unknwon_key", "invalid_value", "interruption", "no_quorum"):
        assert not acceptance.covers(Diagnostic(code, "c1", "is wrong"))


@pytest.mark.parametrize(
    ("entries", "says"),
    [
        ([{"code": "unknown_key", "object": None}], "must be a name"),
        ([{"code": "unknown_key", "object": ""}], "must be a name"),
        ([{"code": "unknown_key", "objekt": "shop"}], "is not a valid entry"),
        ([{"unknown_key": "shop"}], "write CODE or"),
        ({"code": "unknown_key"}, "is not a list"),
        (True, "is not a list"),
    ],
)
def test_wrong_entries(entries, says: str) -> None:
    with pytest.raises(InvalidValue, match=r"^accept_warnings: ") as error:
        Acceptance(entries, "accept_warnings")
    assert says in error.value.message
