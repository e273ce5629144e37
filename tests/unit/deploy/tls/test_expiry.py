# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The date by which the certificates must be renewed."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.tls.expiry import expiry_lines
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.deploy_answer import deploy_answer


def certificate(year, ca_year=2040):
    authorities = [
        {"fingerprint": "replaced", "not_after": "Jan  1 00:00:00 2020 GMT"},
        {"fingerprint": "signer", "not_after": f"Mar  2 10:00:00 {ca_year} GMT"},
    ]
    return {"not_after": f"Mar  2 10:00:05 {year} GMT", "authority": "signer", "authorities": authorities}


@pytest.mark.parametrize(
    ("certificates", "renewer", "text"),
    [
        (
            [certificate(2031), certificate(2030), {"skipped": True}],
            "deploy",
            "The certificates expire on 2030-03-02. Run deploy again in the 30 days before that date.",
        ),
        ([certificate(2040)], "deploy", "The CA expires on 2040-03-02. Replace it with"),
        ([certificate(2030)], "", "The certificates expire on 2030-03-02. Replace them"),
    ],
)
def test_first_date_counts(certificates, renewer, text):
    [line] = expiry_lines(certificates, 30, renewer)
    assert line.startswith(text)


def test_no_date_without_tls():
    assert expiry_lines([{"skipped": True}], 30, "deploy") == []


def test_first_deployment_ends_with_the_date():
    run = {"hosts": ["c1"], "is_check": False, "has_all_steps": True, "has_optional_roles": False}
    lines = deploy_answer({**run, "central": {"first": True}, "certificates": [certificate(2030)]})
    assert lines[-1].startswith("The certificates expire on 2030-03-02.")
