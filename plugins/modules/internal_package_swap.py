#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_package_swap
short_description: "Internal: Replace RPMs while their daemons run"
version_added: 1.0.0
description:
  - Replaces packages in one C(dnf) transaction without their scriptlets, which would stop and disable the daemons.
  - Fails without a change if other packages would be installed, updated or removed, or if a signature is invalid.
author:
  - The northbound.ovn authors (@northbound-ovn)
requirements:
  - the Python package C(dnf), which is part of dnf 4
options:
  packages:
    description: For the name of each old package, the new one as C(NAME-VERSION-RELEASE). Both can have the same name.
    type: dict
    required: true
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Find the packages of OVN 26.03
  northbound.ovn.internal_release_info:
    rpm_releases: {ovn: "26.03"}
  register: host

- name: Install them, and leave the daemons running
  northbound.ovn.internal_package_swap:
    packages: "{{ dict(host.packages | map(attribute='name') | zip(successors)) }}"
  vars:
    successors: "{{ host.packages | map(attribute='successor') | zip(host.packages | map(attribute='offered')) |
      map('join', '-') }}"
"""

RETURN = r"""#"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages import dnf_library
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.manager import PackageError
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def swap(module: AnsibleModule) -> dict[str, Any]:
    """Replace the packages, unless this concerns others."""
    with dnf_library.opened() as base:
        change = dnf_library.resolve(base, {name: str(new) for name, new in module.params["packages"].items()})
        if change.removed:
            raise PackageError(
                f"dnf would also remove {', '.join(change.removed)}; update or remove these packages first",
                option="packages",
            )
        if change.dependencies:
            raise PackageError(
                f"the new packages need {', '.join(change.dependencies)}",
                option="packages",
                remedy="install these first, so that their scriptlets run",
            )
        changed = bool(change.old or change.new)
        if changed and not module.check_mode:
            dnf_library.commit(base)
    return {"changed": changed, "diff": {"before": {"packages": change.old}, "after": {"packages": change.new}}}


def main() -> None:
    module = start({"packages": {"type": "dict", "required": True}}, libraries=("dnf",))
    guarded(module, lambda: swap(module))


if __name__ == "__main__":
    main()
