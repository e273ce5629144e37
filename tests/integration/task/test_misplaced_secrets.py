# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A key or password in the place of a path appears in no output and in no log.

The options and variables are discovered from the documentation, so new ones are covered too.
"""

from __future__ import annotations

import asyncio
import base64
import json
import re
import runpy
import sys
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.tls.key_paths import misplaced_secrets
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.inventory import known_variables
from ansible_collections.northbound.ovn.tests.support.hostile import CORES, play
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.runner import run_module

MARKER = "Zq7SecretMarker0Xw"
BODY = f"MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg{MARKER}\nab/cd+{MARKER}=="
KEY = f"-----BEGIN PRIVATE KEY-----\n{BODY}\n-----END PRIVATE KEY-----\n"
ENCODED = base64.b64encode(KEY.encode()).decode()
CONTENTS = {
    "PEM": KEY,
    "spaces": KEY.replace("\n", " "),
    "escaped": KEY.replace("\n", "\\n"),
    "base64": ENCODED,
    "body": BODY.replace("\n", ""),
    "dictionary": {"users": [{"token": MARKER}]},
}
FORMS = {**CONTENTS, "word": MARKER}
PATHS = [
    "/etc/ovn/tls/key.pem",
    "/Users/Jane1/Documents/Projects/Infrastructure/ansible/ovn/certificates/site1/privatekey",
    "~/my keys/ovn",
    "data/ovn/NAME/ca.key",
    "private-key.pem",
    "key",
    "",
]
NAMES_A_SECRET = re.compile(r"(key|cert|certs|certificate|kubeconfig|password|passphrase|secret|token|psk)$")
TAKES_THE_KEY = {"foreign_ca_key", "ovn_pki_import_ca_key"}  # see test_ca_import.py
EVENT_SOURCE = "extensions/eda/plugins/event_source/ovsdb.py"
WITH_INVOCATION = {"_ansible_inject_invocation": True}  # newer releases of ansible-core omit it by default
REFUSED = "ssl:127.0.0.1:1"
REMEDY = "must be the path of a file"
# Ansible logs through this package if it exists.
JOURNAL = """
def sendv(*fields):
    raise NotImplementedError

def send(*message, **fields):
    with open({path!r}, "a") as log:
        print(message, fields, file=log)
"""


def assert_hidden(output: str) -> None:
    assert MARKER not in output
    assert ENCODED[40:70] not in output


def documented_options(text: str) -> dict[str, Any]:
    """Return the options of a plugin's documentation, including those of its fragments."""
    documentation = yaml.load(text, yaml.CSafeLoader)
    options: dict[str, Any] = {}
    for fragment in documentation.get("extends_documentation_fragment", []):
        if fragment.startswith("northbound.ovn."):
            options.update(fragment_options(fragment.removeprefix("northbound.ovn.")))
    for name, option in (documentation.get("options") or {}).items():
        options[name] = {**options.get(name, {}), **option}
    return options


@cache
def fragment_options(fragment: str) -> dict[str, Any]:
    file, _dot, part = fragment.partition(".")
    parts = runpy.run_path(str(ROOT / f"plugins/doc_fragments/{file}.py"))["ModuleDocFragment"]
    return documented_options(getattr(parts, part.upper() or "DOCUMENTATION"))


@cache
def secret_options(kind: str) -> list[tuple[str, str]]:
    """Return each plugin of a kind with each of its text options that names a key, certificate or password."""
    found = []
    for path in sorted((ROOT / "plugins" / kind).glob("[a-z]*.py")):
        text = re.search(r'DOCUMENTATION = r"""(.*?)"""', path.read_text(), re.DOTALL)[1]
        for name, option in documented_options(text).items():
            if NAMES_A_SECRET.search(name) and option["type"] in ("path", "str") and name not in TAKES_THE_KEY:
                found.append((path.stem, name))
    return found


def secret_variables() -> list[str]:
    """Return the variables of roles and playbooks that name a key, certificate or password."""
    return sorted(name for name in known_variables() - TAKES_THE_KEY if NAMES_A_SECRET.search(name))


def run_tasks(core: Path, directory: Path, tasks: list[dict[str, Any]]) -> tuple[str, str]:
    """Return the output of tasks with -vvv, and the host's log. A file has the values, since Ansible quotes tasks."""
    (directory / "python/systemd").mkdir(parents=True)
    (directory / "python/systemd/journal.py").write_text(JOURNAL.format(path=str(directory / "journal")))
    (directory / "python/systemd/daemon.py").write_text("def booted():\n    return True\n")
    (directory / "python/systemd/__init__.py").touch()
    (directory / "journal").touch()
    (directory / "forms.json").write_text(json.dumps({"forms": FORMS, "ansible_python_interpreter": sys.executable}))
    site = {
        "hosts": "localhost",
        "gather_facts": False,
        "check_mode": True,
        "ignore_errors": True,
        "environment": {"PYTHONPATH": str(directory / "python")},
        "tasks": tasks,
    }
    (directory / "site.yml").write_text(yaml.safe_dump([site]))
    done = play(core, directory, "-vvv", "-ilocalhost,", "-clocal", "-e@forms.json", "site.yml")
    return done.stdout + done.stderr, (directory / "journal").read_text()


def test_discovery_finds_the_known_names() -> None:
    assert {("acl", "private_key"), ("ssl", "server_private_key"), ("tls_certificate", "ca_key")} < set(
        secret_options("modules")
    )
    assert ("workloads", "private_key") in secret_options("inventory")
    assert secret_options("lookup") == [], "add a test for the option"
    assert {"ovn_tls_private_key", "ovn_relay_private_key", "ovn_kubernetes_kubeconfig"} < set(secret_variables())


@pytest.mark.parametrize(
    "form", ["PEM", *[pytest.param(form, marks=pytest.mark.nightly) for form in list(CONTENTS)[1:]]]
)
def test_every_module_option(form: str, monkeypatch: pytest.MonkeyPatch) -> None:
    logged = []
    monkeypatch.setattr(AnsibleModule, "log", lambda _module, *message, **fields: logged.append((message, fields)))
    for module, option in secret_options("modules"):
        if option == "public_key" and form not in ("PEM", "spaces", "escaped"):
            continue  # it takes PEM text, so only the label identifies a private key
        options = {option: CONTENTS[form], **WITH_INVOCATION}
        result = run_module(module, options, check=True, fails="invalid_value")
        assert result["msg"].startswith(f"{option}: "), module
        assert option in result["invocation"]["module_args"]
        assert_hidden(f"{module} {result}")
    assert logged
    assert_hidden(str(logged))


@pytest.mark.parametrize("form", CONTENTS)
def test_key_next_to_another_mistake(form: str) -> None:
    for mistake in ({"typo": 1}, {"timeout": [1]}, {"state": "gone"}):
        options = {"name": "web", "private_key": CONTENTS[form], **WITH_INVOCATION, **mistake}
        assert_hidden(str(run_module("logical_switch", options, fails=f"private_key: {REMEDY}")))


def test_key_in_the_environment_or_in_a_misspelled_option(monkeypatch: pytest.MonkeyPatch) -> None:
    options = {"name": "web", **WITH_INVOCATION}
    assert_hidden(str(run_module("logical_switch", {**options, "privatekey": KEY}, fails="privatekey: contains a")))
    monkeypatch.setenv("OVN_PRIVATE_KEY", KEY)
    assert_hidden(str(run_module("logical_switch", options, fails=f"private_key: {REMEDY}")))


@pytest.mark.parametrize("path", PATHS)
def test_paths_are_accepted_and_shown(path: str) -> None:
    assert misplaced_secrets(dict.fromkeys(secret_variables(), path)) == []
    result = run_module("tls_info", {"private_key": path, **WITH_INVOCATION}, fails=None)
    assert result["invocation"]["module_args"]["private_key"].endswith(path.lstrip("~"))
    assert "_ansible_new_secrets" not in result


@pytest.mark.slow
@pytest.mark.parametrize("core", CORES)
def test_verbose_output_and_log_of_tasks(core: Path, directory: Path) -> None:
    files = {"private_key": "{{ forms[item] }}", "certificate": "cert.pem", "ca_cert": "ca.pem"}
    task = {"northbound.ovn.logical_switch": {"name": "web", "remotes": [REFUSED], **files}, "loop": ["PEM", "word"]}
    output, log = run_tasks(core, directory, [task, {"northbound.ovn.tls_info": files, "loop": ["base64", "word"]}])
    assert f"private_key: {REMEDY}" in output
    assert "private_key: cannot read" in output
    assert log.count("Invoked with") == 4
    assert_hidden(output + log)


@pytest.mark.nightly
@pytest.mark.parametrize("core", CORES)
@pytest.mark.parametrize("form", ["PEM", "word"])
def test_verbose_output_and_log_of_special_modules(core: Path, directory: Path, form: str) -> None:
    """An action sees the options before its module does, and the TLS modules define their own options."""
    tasks = []
    for module, option in secret_options("modules"):
        is_special = (ROOT / f"plugins/action/{module}.py").exists() or module.startswith(("tls_", "ssl"))
        if is_special and option.endswith(("private_key", "ca_key")):
            tasks.append({f"northbound.ovn.{module}": {option: f"{{{{ forms.{form} }}}}", "unknown": True}})
    output, log = run_tasks(core, directory, tasks)
    assert f"ignored={len(tasks)} " in output
    assert_hidden(output + log)


@pytest.mark.slow
@pytest.mark.parametrize("core", CORES)
def test_inventory_plugins(core: Path, directory: Path) -> None:
    sources = []
    for plugin, option in secret_options("inventory"):
        for form, value in (FORMS if option.endswith("key") else CONTENTS).items():
            files = {"private_key": "key.pem", "certificate": "cert.pem", "ca_cert": "ca.pem", option: value}
            source = directory / f"{plugin}-{option}-{form}.ovn.yml"
            options = {"plugin": f"northbound.ovn.{plugin}", "remotes": [REFUSED], **files}
            source.write_text(yaml.safe_dump(options, sort_keys=False))
            sources.append(f"-i{source.name}")
    (directory / "site.yml").write_text("- hosts: all")
    done = play(core, directory, "-vvv", *sources, "site.yml")
    output = " ".join((done.stdout + done.stderr).split())
    assert done.returncode != 0
    for _plugin, option in secret_options("inventory"):
        assert f"{option}: {REMEDY}" in output
    assert "private_key: cannot read" in output
    assert_hidden(output)


@pytest.mark.parametrize("form", FORMS)
def test_event_source(form: str) -> None:
    source = runpy.run_path(str(ROOT / ".cache/ansible_collections/northbound/ovn" / EVENT_SOURCE))
    files = {"private_key": "key.pem", "certificate": "cert.pem", "ca_cert": "ca.pem"}

    class FailingQueue:
        async def put(self, event: dict[str, str]) -> None:
            raise ValueError(event["message"])

    # The source has the connection options of this module.
    for module, option in secret_options("modules"):
        if module == "chassis_info" and (form in CONTENTS or option.endswith("key")):
            with pytest.raises(ValueError, match=f"{option}: ") as error:
                asyncio.run(source["main"](FailingQueue(), {"remotes": [REFUSED], **files, option: FORMS[form]}))
            assert_hidden(str(error.value))


@pytest.mark.parametrize("name", secret_variables())
def test_every_variable(name: str) -> None:
    forms = FORMS if name.endswith("key") else CONTENTS
    if name == "ovn_interconnect_ca_certs":  # it takes PEM text
        forms = {"PEM": [KEY]}
    for value in forms.values():
        (message,) = misplaced_secrets({name: value})
        assert message.startswith(f"{name}: ")
        assert_hidden(message)


def test_other_variables_may_hold_keys() -> None:
    assert misplaced_secrets({"ovn_pki_import_ca_key": KEY, "ovn_site_private_key": KEY}) == []


@pytest.mark.slow
@pytest.mark.parametrize("core", CORES)
def test_playbooks_stop_before_the_first_host(core: Path, directory: Path) -> None:
    names = set(secret_variables()) - {"ovn_interconnect_ca_certs"}
    hosts = {form: dict.fromkeys(names, value) for form, value in FORMS.items()}
    hosts["right"] = {"ovn_tls_private_key": "{{ undefined }}", "ovn_site_private_key": "{{ lookup('file', 'none') }}"}
    no_connection = {"ansible_connection": "ssh", "ansible_ssh_executable": "/bin/false"}
    (directory / "hosts.yml").write_text(yaml.safe_dump({"ovn_central": {"hosts": hosts, "vars": no_connection}}))
    done = play(core, directory, "-vvv", "-ihosts.yml", "northbound.ovn.backup")
    output = done.stdout + done.stderr
    assert done.returncode != 0
    assert "UNREACHABLE" not in output
    for name in names:
        assert f"{name}: {REMEDY}" in output
    assert_hidden(output)


def test_role_validation_has_no_suboption_for_a_secret() -> None:
    """If an entry has the wrong type or an unknown key, Ansible's validation of suboptions quotes it."""
    paths = list(ROOT.glob("roles/*/meta/argument_specs.yml"))
    assert paths
    for path in paths:
        for entry_point in yaml.load(path.read_text(), yaml.CSafeLoader)["argument_specs"].values():
            for name, variable in (entry_point.get("options") or {}).items():
                if "dict" in (variable.get("type"), variable.get("elements")):  # others are only documented
                    assert not any(map(NAMES_A_SECRET.search, variable.get("options", ()))), name
