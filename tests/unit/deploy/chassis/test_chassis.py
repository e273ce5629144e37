# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of the module chassis: declarations, values, plan and warnings, without a server."""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import Conflict, InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis import controller_config as engine
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis import controller_keys as model
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis import controller_options as options
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis import controller_values as values
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.snapshot import OvsSnapshot
from ansible_collections.northbound.ovn.plugins.modules import chassis
from hypothesis import given
from hypothesis import strategies as st

NOT_KEYS = {
    "default_ct_zone_range",
    "db",
    "timeout",
    "state",
    "external_ids",
    "bridges",
    "keep_encap_types",
    "keep_others",
}


def test_documentation_matches_declarations() -> None:
    options = yaml.safe_load(chassis.DOCUMENTATION)["options"]
    assert set(options) == {key.option for key in model.KEYS} | NOT_KEYS
    for key in model.KEYS:
        documented = options[key.option]
        assert {k: v for k, v in documented.items() if k in ("type", "elements", "choices")} == key.kind.argument()
        text = (
            " ".join(documented["description"])
            if isinstance(documented["description"], list)
            else documented["description"]
        )
        assert f"C({key.key})" in text, f"{key.option} does not name {key.key}"
        assert not key.since or f"Since OVN {key.since.split()[-1]}" in text or key.since == "22.03.2", (
            f"{key.option}: since {key.since}"
        )
        assert not key.until or f"Until OVN {key.until}" in text, f"{key.option}: until {key.until}"


def test_invalid_declarations() -> None:
    with pytest.raises(ValueError, match=r"until 24\.03 must not be before since 25\.03"):
        model.ControllerKey("x", "ovn-x", values.Flag(), since="25.03", until="24.03")
    with pytest.raises(ValueError, match="lower-case letters"):
        model.ControllerKey("X", "ovn-x", values.Flag())


@pytest.mark.parametrize(
    ("option", "value", "text"),
    [
        (
            "remotes",
            ["ssl:[2001:db8::1]:6642", "tcp:h.example:6642", "unix:/run/sb.sock"],
            "ssl:[2001:db8::1]:6642,tcp:h.example:6642,unix:/run/sb.sock",
        ),
        ("encap_ips", ["192.0.2.1", "2001:DB8::0:1"], "192.0.2.1,2001:db8::1"),
        ("encap_types", ["geneve", "vxlan"], "geneve,vxlan"),
        ("monitor_all", True, "true"),
        ("monitor_all", False, "false"),
        ("remote_probe_interval", 0, "0"),
        ("remote_probe_interval", 1000, "1000"),
        ("bridge_mappings", {"a": "br-a", "b": "br-b"}, "a:br-a,b:br-b"),
        ("chassis_mac_mappings", {"a": "02:00:00:00:00:AA"}, "a:02:00:00:00:00:aa"),
        ("dynamic_routing_port_mapping", {"lrp0": "eth0"}, "lrp0=eth0"),
        ("ct_zone_range", "1-100", "1-100"),
        ("evpn_vxlan_ports", [4789, 4790], "4789,4790"),
        ("evpn_local_ip", ["192.0.2.1", "77-2001:db8::1"], "192.0.2.1,77-2001:db8::1"),
        (
            "cms_options",
            ["enable-chassis-as-gw", "card-serial-number=A1"],
            "enable-chassis-as-gw,card-serial-number=A1",
        ),
        ("encap_tos", "inherit", "inherit"),
        ("transport_zones", [], ""),
        ("bridge_mappings", {}, ""),
    ],
)
def test_values(option: str, value: Any, text: str) -> None:
    key = model.BY_OPTION[option]
    assert key.render(value) == text
    if text:
        assert key.canonical(text) == text


@pytest.mark.parametrize(
    ("option", "value"),
    [
        ("remotes", ["ssl:192.0.2.1:6642 "]),
        ("remotes", ["ssl:192.0.2.1"]),
        ("remotes", ["unix:relative.sock"]),
        ("remotes", ["tcp:192.0.2.1:0"]),
        ("encap_ips", ["192.0.2.1/24"]),
        ("encap_ips", ["0.0.0.0"]),
        ("encap_ips", ["ff02::1"]),
        ("encap_types", ["gre"]),
        ("encap_types", ["geneve", "geneve"]),
        ("remote_probe_interval", 999),
        ("trim_wmark_perc_lflow_cache", 101),
        ("bridge", "br/int"),
        ("bridge", ".."),
        ("bridge_mappings", {"a b": "br-a"}),
        ("chassis_mac_mappings", {"a": "33:33:00:00:00:01"}),
        ("ct_zone_range", "0-5"),
        ("ct_zone_range", "1-65536"),
        ("evpn_vxlan_ports", [0]),
        ("evpn_local_ip", ["0-192.0.2.1"]),
        ("encap_tos", "256"),
        ("system_id", "h1,h2"),
        ("cms_options", ["a b"]),
    ],
)
def test_wrong_values(option: str, value: Any) -> None:
    with pytest.raises(InvalidValue, match=f"^{option}: ") as raised:
        options.desired({option: value}, "h1")
    assert raised.value.object == option


@pytest.mark.parametrize(
    ("key", "one", "other", "same"),
    [
        ("ovn-encap-type", "geneve,vxlan", "vxlan,geneve", True),
        ("ovn-encap-type", "geneve", "vxlan,geneve", False),
        ("ovn-encap-ip", "2001:db8::1", "2001:DB8:0::1", True),
        ("ovn-bridge-mappings", "a:br-a,b:br-b", "b:br-b,a:br-a", True),
        ("ovn-bridge-mappings", "a:br-a", "a:br-b", False),
        ("ovn-monitor-all", "true", "TRUE", True),
        ("ovn-monitor-all", "true", "yes", False),
        ("ovn-remote-probe-interval", "5000", "05000", True),
        ("ovn-bridge-mappings", "a:br-a", "a:br-a, b", False),
        ("mine", "x", "X", False),
    ],
)
def test_equivalent_texts(key: str, one: str, other: str, same: bool) -> None:
    step = engine.plan({key: one}, {key: other})
    assert (not step.mutations) is same
    assert step.applied({key: other}) == {key: other if same else one}


def test_plan_changes_key_by_key() -> None:
    current = {"system-id": "h1", "ovn-bridge": "br-int", "ovn-remote": "tcp:192.0.2.1:6642", "other": "x"}
    step = engine.plan(
        {"ovn-bridge": None, "ovn-remote": "tcp:192.0.2.2:6642", "ovn-monitor-all": "true", "ovn-encap-tos": None},
        current,
    )
    assert step.mutations == [
        ["external_ids", "delete", ["set", ["ovn-bridge", "ovn-remote"]]],
        ["external_ids", "insert", ["map", [["ovn-monitor-all", "true"], ["ovn-remote", "tcp:192.0.2.2:6642"]]]],
    ]
    assert step.before == {"ovn-bridge": "br-int", "ovn-remote": "tcp:192.0.2.1:6642"}
    assert step.after == {"ovn-monitor-all": "true", "ovn-remote": "tcp:192.0.2.2:6642"}


_names = st.sampled_from(["ovn-bridge", "ovn-remote", "ovn-monitor-all", "ovn-encap-type", "mine", "other"])
_texts = st.sampled_from(["true", "false", "geneve", "vxlan,geneve", "geneve,vxlan", "tcp:192.0.2.1:6642", "x"])


@given(st.dictionaries(_names, st.none() | _texts), st.dictionaries(_names, _texts))
def test_second_plan_is_empty(keys: dict[str, str | None], current: dict[str, str]) -> None:
    step = engine.plan(keys, current)
    left = engine.plan(keys, step.applied(current))
    assert not left.mutations
    assert left.before == step.after
    untouched = {k: v for k, v in current.items() if k not in keys}
    assert {k: v for k, v in step.applied(current).items() if k not in keys} == untouched


def test_absent_keeps_other_keys() -> None:
    current = {
        "system-id": "h1",
        "hostname": "h1",
        "rundir": "/run",
        "ovn-remote": "tcp:192.0.2.1:6642",
        "garp-max-timeout-sec": "0",
        "ovn-remote-h2": "x",
    }
    step = engine.plan(engine.removal_keys(current), current)
    assert step.applied(current) == {"system-id": "h1", "hostname": "h1", "rundir": "/run", "ovn-remote-h2": "x"}


@pytest.mark.parametrize(
    "key",
    [
        "ovn-startup-ts",
        "ovn-nb-cfg",
        "ovn-nb-cfg-ts",
        "ovn-installed",
        "ovn-managed-flow-restore-wait",
        "ct-zone-x_dnat",
        "rundir",
    ],
)
def test_keys_of_daemons_are_rejected(key: str) -> None:
    with pytest.raises(InvalidValue, match=f'"{key}" is written by'):
        options.desired({"external_ids": {key: "1"}}, "h1")


def test_other_keys() -> None:
    keys = options.desired(
        {
            "external_ids": {
                "ovn-monitor-all": True,
                "ovn-bridge-h1": "br-x",
                "mine": 5,
                "gone": None,
                "ct-zone-range": "1-9",
            }
        },
        "h1",
    )
    assert keys == {
        "ovn-monitor-all": "true",
        "ovn-bridge-h1": "br-x",
        "mine": "5",
        "gone": None,
        "ct-zone-range": "1-9",
    }
    with pytest.raises(InvalidValue, match=r"external_ids\.ovn-encap-ip-h1: .*nowhere"):
        options.desired({"external_ids": {"ovn-encap-ip-h1": "nowhere"}}, "h1")


def warnings_for(keys: dict[str, Any], running: str, **more: str) -> str:
    step = engine.plan(options.desired(keys, "h1"), {})
    return " ".join(
        warning.text for warning in engine.warnings(keys, {"system-id": "h1", **step.after, **more}, running)
    )


def test_warnings() -> None:
    both = {"encap_types": ["geneve"], "encap_ips": ["192.0.2.1"]}
    assert warnings_for(both, "25.03") == ""
    assert "did you mean ovn-bridge-mappings?" in warnings_for({"external_ids": {"ovn-bridge-mapping": "a:b"}}, "")
    assert "does not read a key ovn-nothing-like-it" in warnings_for({"external_ids": {"ovn-nothing-like-it": "1"}}, "")
    assert (
        warnings_for({"external_ids": {"ovn-monitor-all-h1": "true", "mine": "1", "ovn-forgotten": None}}, "25.03")
        == ""
    )
    assert "garp_max_timeout_sec: OVN 23.03.1 does not read" in warnings_for({"garp_max_timeout_sec": 0}, "23.03.1")
    assert (
        "cleanup_on_exit: OVN 25.03 does not read ovn-cleanup-on-exit; it requires OVN 25.09 or later"
        in warnings_for({"cleanup_on_exit": False}, "25.03")
    )
    assert warnings_for({"cleanup_on_exit": False}, "26.03") == ""
    assert "set_local_ip: OVN 25.03 no longer reads" in warnings_for({"set_local_ip": True}, "25.03")
    assert warnings_for({"set_local_ip": True}, "23.03") == ""
    assert "OVN 26.03 does not support stt" in warnings_for({**both, "encap_types": ["stt"]}, "26.03")
    assert warnings_for({**both, "encap_types": ["stt"]}, "25.03") == ""
    assert "encap_types: not set" in warnings_for({"encap_ips": ["192.0.2.1"]}, "25.03")
    assert "192.0.2.9 is not in encap_ips" in warnings_for({**both, "encap_ip_default": "192.0.2.9"}, "25.03")


def test_key_for_one_chassis_overrides_a_setting() -> None:
    both = {"encap_types": ["geneve"], "encap_ips": ["192.0.2.1"]}
    other = {"ovn-encap-ip-h1": "192.0.2.9"}
    assert "ovn-encap-ip-h1=192.0.2.9 overrides this setting on h1" in warnings_for(both, "25.03", **other)
    assert warnings_for({**both, "external_ids": other}, "25.03") == ""
    assert warnings_for(both, "25.03", **{"ovn-encap-ip-h1": "192.0.2.1", "ovn-encap-ip-h2": "192.0.2.9"}) == ""


def attempt(options: dict[str, Any], controller_running: bool = True) -> engine.Attempt:
    """Plan a change of a chassis that is registered with Geneve."""
    keys = {"system-id": "h1", "ovn-remote": "ssl:192.0.2.1:6642", "ovn-encap-type": "geneve"}
    params = {"state": "present", "keep_encap_types": True, "keep_others": False, **options}
    return engine.attempt(params, [], OvsSnapshot({"_uuid": "x", "external_ids": keys}), controller_running)


def test_required_keys_of_a_running_chassis() -> None:
    with pytest.raises(
        Conflict,
        match=(
            r"system_id: ovn-controller runs as h1; .* could leave the rows of h1 in the Southbound\. "
            r"If you have renamed the host, set ovn_system_id: h1"
        ),
    ):
        attempt({"system_id": "h2"})
    with pytest.raises(
        Conflict,
        match=(
            r'encap_types: this chassis has geneve; changing it to vxlan .* others already have vxlan, .*type="vxlan"'
        ),
    ):
        attempt({"encap_types": ["vxlan"]})
    assert not attempt({"encap_types": ["geneve"], "system_id": "h1"}).operations
    assert attempt({"encap_types": ["vxlan"], "keep_encap_types": False}).operations
    assert attempt({"encap_types": ["vxlan"], "system_id": "h2"}, controller_running=False).operations
