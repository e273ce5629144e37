# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate the options of any module from its declaration and the server's schema."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables import (
    backends,
    connection,
    dhcp_values,
    dns,
    logical_router_port,
    router_keys,
    ssl,
    switch_keys,
    syntax,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables import keys as _keys
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.declare import Child, Column, Entity
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.forms import Check, Form, ListOf, Number, Words
from ansible_collections.northbound.ovn.tests.support.samples.referenced_rows import NAMES
from hypothesis import strategies as st

Strategy = st.SearchStrategy[Any]
Schema = dict[str, Any]

TEXT = st.text(st.characters(codec="utf-8", exclude_categories=["Cc", "Cs"]), max_size=6)
MACS = st.sampled_from(["02:00:00:00:00:01", "02:00:00:00:00:0A", "02-00-00-00-00-0a", "2:0:0:0:0:b"])
IPV4 = st.sampled_from(["10.1.0.1", "10.1.0.2", "192.0.2.9"])
IPV6 = st.sampled_from(["2001:db8::1", "2001:DB8:0::1", "fe80::1"])
IPS = IPV4 | IPV6
NETWORKS = st.builds("{}/{}".format, IPV4, st.integers(1, 32)) | st.builds("{}/{}".format, IPV6, st.integers(1, 128))
PORTS = st.integers(1, 65535)
VIPS = st.builds("{}:{}".format, IPV4, st.sampled_from(["80", "080", "443"]))

# Valid values for each check, in several spellings. A new check needs an entry.
VALID: dict[Check, Strategy] = {
    syntax.mac: MACS,
    syntax.ip: IPS,
    syntax.ipv4: IPV4,
    syntax.prefix: IPS | NETWORKS,
    syntax.nat_prefix: IPS | NETWORKS,
    syntax.cidr: NETWORKS,
    syntax.interface: NETWORKS,
    logical_router_port.router_address: NETWORKS,
    syntax.set_name: st.from_regex(r"[A-Za-z_.][A-Za-z_.0-9]{0,5}", fullmatch=True),
    syntax.non_empty: TEXT.filter(bool),
    syntax.expression: st.sampled_from(["ip4", " ip4", "ip6 && tcp.dst == 80", "inport == @group", "1"]),
    syntax.quoted: TEXT.filter(lambda text: '"' not in text and "\\" not in text),
    syntax.meter_name: TEXT.filter(
        lambda text: text and not text.startswith("__") and '"' not in text and "\\" not in text
    ),
    syntax.mirror_sink: IPS,
    syntax.boolean: st.sampled_from(["true", "False", "TRUE"]),
    syntax.port_addresses: st.builds("{} {} {}".format, MACS, IPV4, IPV6)
    | st.sampled_from(["unknown", "dynamic"])
    | MACS,
    syntax.port_security: st.builds("{} {}".format, MACS, NETWORKS | IPS) | MACS,
    syntax.set_address: NETWORKS.filter(lambda text: ":" not in text) | IPV4,
    syntax.port_range: st.builds("{}-{}".format, st.integers(1, 100), st.integers(100, 65535)) | PORTS.map(str),
    syntax.nexthop: IPS | st.just("discard"),
    syntax.ipv6: IPV6,
    syntax.mac_prefix: st.sampled_from(["0a:0b:0c", "0A:b:0c"]),
    backends.vip: VIPS,
    backends.vip_key: VIPS,
    backends.backends: st.lists(VIPS, max_size=3).map(", ".join),
    backends.mapped_address: IPV4,
    backends.port_mapping: st.builds("web-1:{}".format, IPV4),
    _keys.device: st.sampled_from(["eth0", "br-evpn"]),
    _keys.two_addresses: IPS | st.builds("{} {}".format, IPV4, IPV6),
    switch_keys.subnet: st.builds("{}/{}".format, IPV4, st.integers(8, 31)),
    switch_keys.excluded: IPV4 | st.just("10.1.0.2..10.1.0.9"),
    switch_keys.ipv6_prefix: st.sampled_from(["2001:db8::", "2001:DB8:1::/64"]),
    switch_keys.nat_addresses: st.builds("{} {}".format, MACS, IPV4) | st.just("router"),
    switch_keys.arp_proxy: st.lists(NETWORKS | IPS, min_size=1, max_size=2).map(" ".join),
    router_keys.force_snat_ip: IPS | st.just("router_ip"),
    router_keys.age: st.sampled_from(["300", "10.1.0.0/16:60"]),
    router_keys.route_info: st.just("HIGH-2001:DB8::/48"),
    dhcp_values.addresses: st.lists(IPV4, min_size=1, max_size=3).map(", ".join) | IPV6,
    dhcp_values.ipv4_addresses: st.lists(IPV4, min_size=1, max_size=3).map(" ".join),
    dhcp_values.routes: st.sampled_from(["10.2.0.0/16, 10.1.0.1", "{0.0.0.0/0,10.1.0.1, 10.3.0.0/16,10.1.0.2}"]),
    dhcp_values.string: TEXT.filter(lambda text: text.strip()[:1] not in ('"', "{")) | st.just('"web"'),
    dhcp_values.domains: st.sampled_from(["example.org", '"a.example.org, example.org"']),
    dhcp_values.host: IPV4 | st.just("boot.example.org"),
    dhcp_values.server_id: IPV4 | MACS,
    dhcp_values.flag: st.sampled_from(["true", "0"]),
    dns.domain: st.sampled_from(["www.example.org", "WWW.example.org", "mail.example.org."]),
    dns.answer: st.lists(IPS, min_size=1, max_size=3).map(" ".join) | st.builds("{},{}".format, IPV4, IPV6),
    connection.target: st.sampled_from(
        [
            "ptcp:6641",
            "pssl:06641:[::]",
            "ptcp:0:127.0.0.1",
            "ssl:[2001:DB8:0::1]:6640",
            "tcp:db.example.net",
            "punix:/x.sock",
        ]
    ),
    ssl.tls_protocols: st.sampled_from(["TLSv1.2", "TLSv1.2, TLSv1.3", "TLSv1.2+"]),
    str: TEXT.filter(lambda text: "," not in text),
    str.strip: TEXT,
    Form(str.strip): TEXT,
}


def valid(check: Check) -> Strategy:
    """Generate valid strings for a check."""
    if isinstance(check, Number):
        return st.integers(check.least, min(check.most, check.least + 3)).map(str) | st.integers(
            check.least, check.most
        ).map("{}.0".format)
    if isinstance(check, Words):
        return st.sampled_from([*check.words, *map(str.upper, check.words)])
    if isinstance(check, ListOf):
        elements = st.lists(valid(check.check).filter(lambda text: check.separator not in text), min_size=1, max_size=3)
        return elements.map(f"{check.separator} ".join)
    write = getattr(check, "write", None)
    return valid(write) if isinstance(write, Number) else VALID[check]


def mostly(sensible: Strategy, anyhow: Strategy) -> Strategy:
    """Generate one of ten values with the second strategy."""
    return st.integers(0, 9).flatmap(lambda dice: anyhow if dice == 9 else sensible)


# Options that a new row needs, although its columns do not require them.
NEEDED: dict[str, dict[str, Strategy]] = {"QoS": {"action": st.builds(lambda dscp: {"dscp": dscp}, st.integers(0, 63))}}
# Valid identities of tables where most random combinations are invalid.
ANY_ACL = {"priority": st.integers(0, 32767), "match": VALID[syntax.expression]}
WHO: dict[str, Strategy] = {
    "ACL": st.fixed_dictionaries({"direction": st.just("from-lport"), "apply_after_lb": st.booleans(), **ANY_ACL})
    | st.fixed_dictionaries({"direction": st.just("to-lport"), **ANY_ACL}),
    "BFD": st.fixed_dictionaries({"logical_port": st.just("edge-wan"), "dst_ip": IPS}),
    "NAT": st.fixed_dictionaries(
        {"type": st.just("snat"), "external_ip": IPV4, "logical_ip": IPV4 | st.just("10.1.0.0/24")}
    )
    | st.fixed_dictionaries(
        {"type": st.sampled_from(["dnat", "dnat_and_snat"]), "external_ip": IPV6, "logical_ip": IPV6}
    ),
    "Logical_Router_Static_Route": st.fixed_dictionaries(
        {"ip_prefix": IPV4 | st.just("10.9.0.0/16"), "nexthop": IPV4 | st.just("discard")}
    )
    | st.fixed_dictionaries({"ip_prefix": IPV6 | st.just("::/0"), "nexthop": IPV6}),
}
ALLOW = st.sampled_from(["allow", "allow-related"])
PORT: dict[str, Strategy] = {
    "type": st.sampled_from(["", "localnet", "external", "virtual"]),
    "addresses": st.lists(VALID[syntax.port_addresses], max_size=2, unique=True),
}
PROBES = st.fixed_dictionaries({"protocol": st.just("icmp")}) | st.fixed_dictionaries(
    {"protocol": st.sampled_from(["tcp", "udp"]), "port": PORTS}
)
RULES = st.fixed_dictionaries(
    {"priority": st.integers(0, 3), "match": VALID[syntax.expression], "action": st.sampled_from(["mirror", "skip"])}
)
# Options that depend on each other, in all valid combinations. Options that the server lacks are left out.
TOGETHER: dict[str, list[dict[str, Strategy]]] = {
    "ACL": [
        {"action": ALLOW, "label": st.integers(0, 4294967295)},
        {"action": ALLOW, "network_function_group": st.just("firewalls")},
        {"action": st.sampled_from(["drop", "reject"])},
    ],
    "Forwarding_Group": [
        {"child_port": st.lists(st.sampled_from(NAMES["Logical_Switch_Port"]), min_size=1, max_size=2)}
    ],
    "Load_Balancer": [
        {"vips": st.dictionaries(st.sampled_from(["10.1.0.1:80", "10.1.0.2:0443"]), VALID[backends.backends])},
        {
            "vips": st.just({"10.1.0.1:080": "10.1.0.2:80"}),
            "health_checks": st.just([{"vip": "10.1.0.1:80"}]),
            "ip_port_mappings": st.just({"10.1.0.2": "web-1:10.1.0.9"}),
        },
    ],
    "Logical_Router_Policy": [
        {"action": st.sampled_from(["allow", "drop"])},
        {
            "action": st.just("reroute"),
            "nexthops": st.lists(IPV4, min_size=1, max_size=2) | st.lists(IPV6, min_size=1, max_size=1),
        },
        {
            "action": st.just("reroute"),
            "nexthops": st.just(["192.0.2.254"]),
            "bfd_sessions": st.just(["edge-wan 192.0.2.254"]),
        },
        {
            "action": st.just("reroute"),
            "nexthops": st.lists(IPS, min_size=1, max_size=1),
            "output_port": st.just("edge-wan"),
            "bfd_sessions": st.just([]),
        },
        {"action": st.just("jump"), "jump_chain": TEXT.filter(bool)},
    ],
    "Logical_Switch_Port": [
        {**PORT, "tag": st.integers(1, 4095)},
        {**PORT, "tag_request": st.integers(0, 4095)},
        {
            "type": st.just(""),
            "addresses": st.just(["02:00:00:00:00:01 10.1.0.1"]),
            "health_checks": st.lists(
                PROBES.map(lambda probe: {**probe, "address": "10.1.0.1", "src_ip": "10.1.0.2"}), max_size=1
            ),
        },
    ],
    "Logical_Router_Static_Route": [{"bfd": st.just("")}],  # a BFD session is only valid with one next hop
    "NAT": [
        {
            "logical_port": st.just(""),
            "external_mac": st.just(""),
            "priority": st.just(0),
            "allowed_ext_ips": set_,
            "exempted_ext_ips": st.just(""),
        }
        for set_ in (st.just(""), st.just("admins"))
    ],
    "Sample_Collector": [{"probability": st.integers(1, 65535)}],
    "Mirror": [
        {"type": st.sampled_from(["gre", "erspan"]), "sink": IPS, "index": st.integers(0, 99999)},
        {"type": st.just("local"), "sink": TEXT.filter(bool), "mirror_rules": st.just([])},
        {
            "type": st.just("lport"),
            "sink": TEXT.filter(bool),
            "mirror_rules": st.lists(RULES, max_size=2, unique_by=lambda rule: rule["priority"]),
        },
    ],
}


def options(entity: Entity, schema: Schema, *, required: bool) -> Strategy:
    """Generate the options of a row without its identity.

    With `required`, they always include those that a new row needs.
    """
    anyhow = _options(entity, schema, required=required)
    ways = [way for way in TOGETHER.get(entity.table, []) if all(_has(schema, entity.table, option) for option in way)]
    if not ways:
        return anyhow
    dependent = {option for way in ways for option in way}
    rest = anyhow.map(lambda drawn: {option: value for option, value in drawn.items() if option not in dependent})
    sensible = st.builds(lambda one, other: {**one, **other}, rest, st.one_of(*map(st.fixed_dictionaries, ways)))
    return mostly(sensible, anyhow)


def _generated_columns(entity: Entity, schema: Schema) -> list[Column]:
    marks = {foreign.mark for foreign in entity.foreign}  # rows with these keys belong to other programs
    columns = []
    for column in entity.columns:
        if not _has(schema, entity.table, column.name) or column.option in entity.identity:
            continue
        if column.name == "dynamic_addresses":  # an existing port keeps its own
            continue
        if column.choices:
            columns.append(replace(column, choices=tuple(choice for choice in column.choices if choice not in marks)))
        else:
            columns.append(column)
    return columns


def _options(entity: Entity, schema: Schema, *, required: bool) -> Strategy:
    optional: dict[str, Strategy] = {}
    needed = set()
    for column in _generated_columns(entity, schema):
        column_type = _type(schema, entity.table, column.name)
        optional[column.option] = _option(column, column_type)
        if column.required or (column_type["min"] > 0 and (column.type == "list" or column.ref)):
            needed.add(column.option)
    for child in entity.children:
        if _has(schema, entity.table, child.column):
            least = _type(schema, entity.table, child.column)["min"]
            optional[child.option] = _inline(child, schema, least)
            if least:
                needed.add(child.option)
    for attachment in entity.attachments:
        optional[attachment.option] = st.lists(st.sampled_from(NAMES[attachment.table]), max_size=3)
    fixed = {}
    if required:
        fixed = {option: optional[option] for option in needed} | NEEDED.get(entity.table, {})
    return st.fixed_dictionaries(fixed, optional={name: optional[name] for name in optional if name not in fixed})


def identity(entity: Entity, schema: Schema) -> Strategy:
    """Generate the identity of a row, with its parent."""
    values = {}
    for option in entity.identity:
        column = entity.column(option)
        if _has(schema, entity.table, column.name):
            values[option] = _one(column, _type(schema, entity.table, column.name))
    home = st.fixed_dictionaries({p.option: st.just(NAMES[p.table][0]) for p in entity.parents[:1] if p.option})
    anyhow = st.fixed_dictionaries(values)
    if entity.table in WHO:
        # a BFD session needs an existing port
        anyhow = WHO[entity.table] if entity.table == "BFD" else mostly(WHO[entity.table], anyhow)
    return st.builds(lambda who, where: {**who, **where}, anyhow, home)


def values(entity: Entity, schema: Schema) -> dict[str, Strategy]:
    """Generate a value for each column that the server has, by option."""
    generated = {}
    for option in entity.identity:
        column = entity.column(option)
        if _has(schema, entity.table, column.name):
            generated[option] = _one(column, _type(schema, entity.table, column.name))
    for column in _generated_columns(entity, schema):
        generated[column.option] = _option(column, _type(schema, entity.table, column.name))
    return generated


def _inline(child: Child, schema: Schema, least: int) -> Strategy:
    row = st.builds(
        lambda who, what: {**who, **what}, identity(child.entity, schema), options(child.entity, schema, required=True)
    )
    if child.single:
        return row | st.just({})
    return st.lists(
        row, min_size=least, max_size=3, unique_by=lambda one: repr([one.get(o) for o in child.entity.identity] or one)
    )


def _option(column: Column, type_: dict[str, Any]) -> Strategy:
    if column.type == "list":
        return st.lists(_one(column, type_), min_size=type_["min"], max_size=3)
    if column.type == "dict" and not column.key:
        known = ["a", "b", *(key for key in column.keys if not key.endswith("*"))]
        keys = (
            st.sampled_from(column.choices or known)
            if column.choices or not column.key_check
            else valid(column.key_check)
        )
        return st.lists(keys, max_size=3, unique_by=column.key_check).flatmap(
            lambda some: st.fixed_dictionaries({key: _value(column, key, type_) for key in some})
        )
    clears = not column.required and column.type == "str" and not column.choices and not (column.ref and type_["min"])
    return _one(column, type_) | st.just("") if clears else _one(column, type_)


def _value(column: Column, key: str, type_: dict[str, Any]) -> Strategy:
    if column.values == "int":
        return st.none() | _number(type_["value"])
    check = column.check_of(key)
    return st.none() | (valid(check) if check else TEXT | st.integers() | st.booleans())


def _one(column: Column, type_: dict[str, Any]) -> Strategy:
    """Generate a value, or one element of a list."""
    if column.ref:
        return st.sampled_from(NAMES[column.ref.table])
    if column.type == "bool":
        return st.booleans()
    if column.choices:
        return st.sampled_from([choice for choice in column.choices if choice in _enum(type_) or not _enum(type_)])
    if column.type == "int" or column.elements == "int":
        return _number(type_["key"])
    return valid(column.check) if column.check else TEXT


def _number(atom: Any) -> Strategy:
    least, most = (atom.get("minInteger", -9), atom.get("maxInteger", 9999)) if isinstance(atom, dict) else (-9, 9999)
    return st.integers(least, min(most, least + 3)) | st.integers(least, most)


def _has(schema: Schema, table: str, column: str) -> bool:
    return column in schema["tables"][table]["columns"]


def _type(schema: Schema, table: str, column: str) -> dict[str, Any]:
    type_ = schema["tables"][table]["columns"][column]["type"]
    return {"min": 1, "max": 1, **({"key": type_} if isinstance(type_, str) else type_)}


def _enum(type_: dict[str, Any]) -> list[Any]:
    enum = type_["key"].get("enum") if isinstance(type_["key"], dict) else None
    return list(enum[1]) if enum else []
