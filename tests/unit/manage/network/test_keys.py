# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The declared keys agree with the parser, and with the files that are generated from them."""

from __future__ import annotations

import copy
import json
import random
from collections.abc import Iterator
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition import keys
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.parse import read_network
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.network.rule_parser import KIND_OF_KEY, RuleSyntax
from ansible_collections.northbound.ovn.tests.support.generators.definitions import random_definition
from ansible_collections.northbound.ovn.tests.support.generators.network_edits import PATHS
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.network_keys import SCHEMA, SECTIONS, generated_files
from jsonschema import Draft7Validator

VALIDATOR = Draft7Validator(json.loads(SCHEMA.read_text()))
EXAMPLES = {name: yaml.safe_load(key.example) for name, key in keys.NetworkKeys.by_name.items()}
# The other keys that a key needs.
CONTEXT = {
    (keys.SubnetKeys, "physical"): {"addresses": "10.1.0.0/24"},
    (keys.SubnetKeys, "vlan"): {"physical": "storage", "addresses": "10.1.0.0/24"},
    (keys.RuleKeys, "ports"): {"protocol": "tcp"},
    (keys.RuleKeys, "type"): {"protocol": "icmp"},
    (keys.RuleKeys, "code"): {"protocol": "icmp"},
    (keys.RuleKeys, "from"): {"direction": "ingress"},
}
ODD_VALUES = [
    None,
    "",
    [],
    {},
    True,
    False,
    "Yes",
    "off",
    0,
    1,
    1.0,
    7,
    "007",
    1400,
    "80, 90:91",
    "auto",
    "AUTO",
    "web",
]
ODD_VALUES += ["10.1.0.9/24", " 10.1.0.9 - 10.1.0.20", "FD00::1", "10.3.0.0/255.255.0.0", "a,b", {"80": None}]
CHECKED_WITH_THE_ROWS = ((keys.RuleKeys, "log"), (keys.RuleKeys, "severity"))


def definition_with(section: type, name: str, value: Any) -> dict[str, Any]:
    definition = copy.deepcopy({**EXAMPLES, "security_groups": {"web": {"direction": "egress"}}})
    if section is keys.SubnetKeys:
        del definition["peers"], definition["load_balancers"]
    if (section, name) == (keys.DhcpKeys, "server"):
        definition = {"name": "shop", "subnets": {"web": {"cidr": "192.0.2.0/24", "physical": "lan"}}}
    entry = definition
    for step in PATHS[section]:
        entry = entry.setdefault(step, {})
    entry.update({name: value, **CONTEXT.get((section, name), {})})
    return definition


def is_accepted(definition: dict[str, Any]) -> bool:
    try:
        read_network(definition)
    except InvalidValue:
        return False
    return True


def spellings(value: Any) -> Iterator[Any]:
    yield from (value, [value], str(value), str(value).upper())
    if isinstance(value, list):
        yield from value


def test_generated_files_are_current() -> None:
    Draft7Validator.check_schema(VALIDATOR.schema)
    for path, content in generated_files().items():
        assert path.read_text() == content, "run tools/network-keys"


def test_nothing_is_left_undeclared() -> None:
    assert set(SECTIONS) == set(keys.Section.__subclasses__())
    assert set(keys.EndKeys.by_name) == set(KIND_OF_KEY)
    assert set(keys.RuleKeys.by_name) == RuleSyntax().keys


@pytest.mark.parametrize("section", SECTIONS)
def test_examples_are_valid_and_misspelled_keys_are_not(section: type[keys.Section]) -> None:
    for name, key in section.by_name.items():
        example = yaml.safe_load(key.example)
        read_network(definition_with(section, name, example))
        VALIDATOR.validate(definition_with(section, name, example))
        misspelled = definition_with(section, f"{name}x", example)
        assert (is_accepted(misspelled), VALIDATOR.is_valid(misspelled)) == (False, False), name


@pytest.mark.slow
@pytest.mark.parametrize("section", SECTIONS)
def test_schema_accepts_each_spelling_that_the_parser_accepts(section: type[keys.Section]) -> None:
    for name, key in section.by_name.items():
        if (section, name) in CHECKED_WITH_THE_ROWS:
            continue
        for value in [*spellings(yaml.safe_load(key.example)), *ODD_VALUES, *([odd] for odd in ODD_VALUES)]:
            definition = definition_with(section, name, value)
            assert not is_accepted(definition) or VALIDATOR.is_valid(definition), (name, value)


def test_schema_accepts_random_definitions() -> None:
    for seed in range(30):
        definition = random_definition(random.Random(seed))
        read_network(definition)
        VALIDATOR.validate(definition)


@pytest.mark.parametrize(
    ("section", "name", "value"),
    [
        (keys.UplinkKeys, "vlan", 5000),
        (keys.SubnetKeys, "outside", "route"),
        (keys.SubnetKeys, "cidr", None),
        (keys.WorkloadKeys, "floating_ip", "automatic"),
        (keys.RuleKeys, "ports", ["ssh"]),
        (keys.RuleKeys, "to", "web"),
    ],
)
def test_schema_rejects_wrong_values(section: type, name: str, value: Any) -> None:
    assert not VALIDATOR.is_valid(definition_with(section, name, value))


@pytest.mark.parametrize("team", ["crm", "shop"])
def test_example_repository_uses_the_schema(team: str) -> None:
    path = ROOT / "examples/repository/documents" / team / "network.yml"
    reference = path.read_text().splitlines()[0].removeprefix("# yaml-language-server: $schema=")
    assert (path.parent / reference).resolve() == SCHEMA.resolve()
    VALIDATOR.validate({**yaml.safe_load(path.read_text()), "prune_limit": 5})
