# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of a certificate rotation: new certificates, and the hosts that would not trust them."""

from __future__ import annotations

import ssl
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.files import fingerprint
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.rotation import plan

Host = dict[str, Any]


def pem(name: str) -> str:
    """Return a text that looks like a certificate."""
    return ssl.DER_cert_to_PEM_cert(name.encode())


def host(
    authority: str, trusted: str, then: Host | None = None, days: int = 100, problems: tuple[str, ...] = ()
) -> Host:
    """Return the result of tls_info. Each CA has a letter; earlier letters are older.

    A capital letter is another certificate of the same CA.
    """
    authorities = [
        {
            "fingerprint": fingerprint(pem(name)),
            "key_id": name.lower(),
            "common_name": f"CA {name}",
            "days_old": {"a": 900}.get(name, 0),
        }
        for name in trusted
    ]
    signer = fingerprint(pem(authority)) if authority else None
    return {"authority": signer, "authorities": authorities, "days_old": days, "next": then, "problems": list(problems)}


def todo(found: dict[str, Host], authorities: str = "a", **how: Any) -> dict[str, Any]:
    """Return the plan without empty parts."""
    made = plan(found, list(found), signers=list(authorities), **how)
    return {name: value for name, value in made.items() if value}


def test_old_certificates_are_replaced() -> None:
    found = {
        "c1": host("a", "a"),
        "h1": host("a", "a", days=0),
        "h2": host("a", "a", host("a", "a", days=0)),
        "h3": host("", "", days=0),
    }
    assert todo(found, age=1) == {"certificates": ["c1"]}  # h2 already has a new certificate, and h3 has none yet
    assert todo(found) == {"certificates": ["c1", "h1"]}
    assert plan(found, ["h1"], signers=["a"])["certificates"] == ["h1"]


def test_hosts_may_have_different_certificates_of_one_ca() -> None:
    assert todo({"c1": host("A", "A"), "h1": host("a", "a")}) == {"certificates": ["c1", "h1"]}


def test_new_key_without_a_certificate_gets_one() -> None:
    half = host("a", "a", host("a", "a", problems=("private key x does not belong to the certificate y.",)), days=0)
    assert todo({"c1": half, "h1": host("a", "a", days=0)}, age=1)["certificates"] == ["c1"]


def test_ca_replacement_continues_after_any_interruption() -> None:
    untouched, certified, trusting = host("a", "a"), host("a", "a", host("b", "b")), host("a", "ab", host("b", "b"))
    renewed, done = host("b", "ab", host("b", "b"), days=0), host("b", "b", days=0)
    asked = {"replace": True, "age": 1}
    assert todo({"c1": untouched, "h1": untouched}, **asked) == {"authority": True}
    assert todo({"c1": untouched, "h1": untouched}, "ab", **asked) == {
        "replaces": True,
        "trust": ["c1", "h1"],
        "certificates": ["c1", "h1"],
    }
    assert todo({"c1": certified, "h1": host("a", "a", host("", "b"))}, "ab", **asked) == {
        "replaces": True,
        "certificates": ["h1"],
    }
    for one, other in ((certified, trusting), (trusting, renewed)):
        assert todo({"c1": one, "h1": other}, "ab", **asked) == {"replaces": True}
    # from here on, only the new CA issues certificates
    assert todo({"c1": done, "h1": renewed}, "b", **asked) == {"replaces": True}
    assert todo({"c1": done, "h1": renewed}, "b", replace=True) == {"replaces": True}
    assert todo({"c1": done, "h1": done}, "b", **asked) == {}
    assert todo({"c1": done, "h1": done}, "b", replace=True) == {"authority": True}


def test_certificate_of_a_ca_unknown_to_others() -> None:
    found = {**{f"h{number}": host("a", "a") for number in range(8)}, "c1": host("a", "a", host("b", "ab"))}
    (problem,) = plan(found, ["c1"])["problems"]
    assert problem.startswith("c1: the new certificate is signed by the CA 'CA b' (SHA-256 ")
    assert "which h0, h1, h2, h3, h4 and 3 more would not trust" in problem
    assert plan(found, ["h1"])["problems"] == []  # c1 is not part of this run


def test_ca_in_use_is_not_removed() -> None:
    found = {"c1": host("a", "a", host("b", "b")), "h1": host("a", "a", host("a", "ab"))}
    (problem,) = plan(found, list(found))["problems"]
    assert problem.startswith("h1: the new certificate is signed by the CA 'CA a'")
    assert "which c1 would not trust" in problem


def test_invalid_files() -> None:
    found = {"c1": host("a", "a", host("", "", problems=("private key x does not belong to the certificate y.",)))}
    assert plan(found, ["c1"])["problems"] == ["c1: private key x does not belong to the certificate y."]


def test_leaked_key_needs_a_ca_that_rejects_the_current_certificates() -> None:
    found = {"c1": host("a", "a"), "h1": host("a", "a")}
    (problem,) = plan(found, list(found), leaked=True)["problems"]  # ovn_pki_mode=provided, without new files
    assert problem.startswith("No host has a new CA file")
    accepting = {
        "c1": host("a", "a", {**host("b", "b"), "accepts_current": True}),
        "h1": host("a", "a", host("b", "b")),
    }
    (problem,) = plan(accepting, list(found), leaked=True)["problems"]
    assert problem.startswith("c1: the new CA file accepts the current certificate")
    assert plan(accepting, list(found))["problems"] == []
    rejecting = {name: host("a", "a", {**host("b", "b"), "accepts_current": False}) for name in found}
    assert plan(rejecting, list(found), leaked=True)["problems"] == []
    # the collection's own CA is replaced by this run
    assert todo(found, replace=True, leaked=True) == {"authority": True}
