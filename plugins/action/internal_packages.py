# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Install missing packages. The module of the same name finds them, and Ansible's own modules install them."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import printable
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.manager import (
    LOCK_TIMEOUT,
    PackageManager,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.managers import MANAGERS
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import run_action
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.screen import is_read_by_people

_LONGEST_PAUSE = 10  # seconds between two attempts
_VERSION_REPLACED = " If the sources have only newer versions than the installed OVN, run northbound.ovn.upgrade first."


class _StillLocked(Exception):
    """Another program has held a lock of the package manager for too long."""


def _is_locked(result: dict[str, Any]) -> bool:
    if not result.get("failed"):
        return False
    return any(manager.is_locked(result) for manager in MANAGERS.values())


class ActionModule(ActionBase):
    """The `internal_packages` action plugin."""

    _variables: dict[str, Any]

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the module, and then the modules that the step needs. A host that has all packages needs none."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        self._variables = task_vars or {}
        step = self._task.args.get("step", "install")
        if step == "install" and not boolean(self._variable("ovn_manage_packages", True), strict=False):
            return {**result, "changed": False}
        # Otherwise needrestart would restart OVN's daemons on all hosts at once, and messages could be translated.
        self._task.environment = [*self._environments(), {"NEEDRESTART_SUSPEND": "1", "LANGUAGE": "C"}]
        try:
            return {**result, **self._run_all_modules(step)}
        except _StillLocked as e:
            return {**result, "failed": True, "msg": str(e)}

    def _run_all_modules(self, step: str) -> dict[str, Any]:
        result = self._when_unlocked(lambda: self._execute_module(task_vars=self._variables))
        if result.get("failed"):
            return result
        manager = MANAGERS[result["manager"]]
        if step == "refresh":
            result.update(self._refresh(manager, optional=False), changed=False)
        elif step == "upgrade":
            options = self._package_options(manager, self._task.args.get("names", []), without_daemons=False)
            result.update(self._run_package(options))
        elif step == "install" and result["missing"]:
            refusal = self._second_release(result["releases"])
            if refusal:
                return {**result, "failed": True, "msg": refusal}
            result.update(self._install(manager, result["requests"]))
            if result.get("unavailable") and result["requests"] != result["missing"]:
                result["msg"] += _VERSION_REPLACED
        return result

    def _when_unlocked(self, run_module: Callable[[], dict[str, Any]]) -> dict[str, Any]:
        """Run a module, and repeat it while another program holds a lock of the package manager.

        :raises _StillLocked: the time limit has passed.
        """
        result = dict(run_module())
        if not _is_locked(result):
            return result
        host = self._task.delegate_to or self._variables["inventory_hostname"]
        limit = int(self._task.args.get("lock_timeout", LOCK_TIMEOUT))
        if is_read_by_people() and not self._task.no_log:
            self._display.display(f"  {host}: waiting up to {limit} seconds for another program that manages packages")
        deadline = time.monotonic() + limit
        pause = 1
        while time.monotonic() < deadline:
            time.sleep(pause)
            pause = min(2 * pause, _LONGEST_PAUSE)
            result = dict(run_module())
            if not _is_locked(result):
                return result
        raise _StillLocked(
            f"{host}: another program still holds the package manager's lock after {limit} seconds. "
            "Wait until it has finished, and run the playbook again. Do not delete the lock file. "
            f"The last attempt: {printable(' '.join(result['msg'].split()))}"
        )

    def _variable(self, name: str, default: Any) -> Any:
        return self._templar.template(self._variables.get(name, default))

    def _environments(self) -> list[Any]:
        environment = self._task.environment or []
        if isinstance(environment, list):
            return environment
        return [environment]

    def _second_release(self, installed: list[str]) -> str | None:
        """Return the refusal if the host has another release, whose packages have the same files."""
        if not installed:
            return None
        wanted = self._variable("__ovn_names_own", {}).get("releases")
        if not wanted:
            return None
        others = set(installed) - {f"{source}{release}" for source, release in wanted.items()}
        if not others:
            return None
        return (
            f"{self._variables['inventory_hostname']} has {' and '.join(sorted(others))}, "
            f'but ovn_release is "{wanted["ovn"]}" and ovn_openvswitch_release is "{wanted["openvswitch"]}". '
            "Set both in the inventory to the installed releases. To change to newer ones, run northbound.ovn.upgrade."
        )

    def _package_options(self, manager: PackageManager, names: list[str], without_daemons: bool) -> dict[str, Any]:
        return {
            **manager.install_options(without_daemons),
            **self._variable(f"__ovn_packages_{manager.name}", {}),
            "name": names,
            "state": "present",
        }

    def _install(self, manager: PackageManager, names: list[str]) -> dict[str, Any]:
        """Install packages, if need be with the preset. It stays if packages may be half installed."""
        without_daemons = boolean(self._task.args.get("without_daemons", False))
        options = self._package_options(manager, names, without_daemons)
        if not without_daemons or self._task.check_mode:
            return self._install_with_retry(manager, options)
        added = self._run_step("add_preset")
        if added.get("failed"):
            return added
        installed = self._install_with_retry(manager, options)
        if installed.get("failed") and not installed.get("unavailable"):
            return installed
        removed = self._run_step("remove_preset")
        if removed.get("failed"):
            return removed
        return installed

    def _install_with_retry(self, manager: PackageManager, options: dict[str, Any]) -> dict[str, Any]:
        """New cloud images have no package lists, and old lists name packages that the mirror has replaced."""
        installed = self._run_package(options)
        refreshed: dict[str, Any] = {}
        if manager.is_unavailable(installed) and not manager.refreshes_itself:
            if self._task.check_mode:  # it does not update the lists, and cannot know packages that they lack
                return {"changed": True}
            refreshed = self._refresh(manager, optional=True)  # if a source is unreachable, another may do
            installed = self._run_package(options)
        if not manager.is_unavailable(installed):
            return installed
        reasons = [result["msg"].strip(": .") for result in (refreshed, installed) if result.get("msg")]
        message = (
            f"{', '.join(options['name'])}: not installed, because the host's package sources do not provide them "
            f"({'; '.join(reasons)}). {manager.sources_remedy(self._variables['inventory_hostname'])}, "
            "or install the packages yourself and set ovn_manage_packages: false."
        )
        return {"failed": True, "msg": message, "unavailable": True}

    def _refresh(self, manager: PackageManager, optional: bool) -> dict[str, Any]:
        call = manager.refresh_call(optional)
        return self._when_unlocked(
            lambda: self._execute_module(call.name, dict(call.options), task_vars=self._variables)
        )

    def _run_step(self, step: str) -> dict[str, Any]:
        return dict(self._execute_module(module_args={"step": step}, task_vars=self._variables))

    def _run_package(self, options: dict[str, Any]) -> dict[str, Any]:
        """Run `ansible.builtin.package`, which chooses the module for the host."""
        return self._when_unlocked(lambda: run_action(self, "ansible.legacy.package", options, self._variables))
