---
minor_changes:
  - Every warning and every finding of ``health`` has a stable code, which is printed after its message. Modules and the report of ``health`` return the code,
    object, message and remedy in ``diagnostics``. See ``docs/reference/warnings.md``.
  - The ``accept_warnings`` option of the modules, and the ``ovn_accept_warnings`` variable of the roles and playbooks, accept warnings by code and object.
    An unknown code causes a warning.
  - Warnings that differ only in their object share a line, and a task prints at most ten lines for one code. ``apply`` and ``drift`` start each warning with
    its owner.
  - network - The summary shows a renamed subnet or security group in one line.
  - The notes of the roles remain visible if ``display_ok_hosts`` is off. The example repository and the tutorial turn it off.
  - The Python code in ``module_utils`` and ``plugin_utils`` is documented as private.
bugfixes:
  - network - Renaming a subnet no longer causes a warning that the links to peers get wider.
  - The ``apply`` playbook no longer lists an owner as new to the repository if it is already recorded there.
