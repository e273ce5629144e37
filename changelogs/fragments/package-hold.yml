---
breaking_changes:
  - >-
    roles - ``ovn_hold_packages`` also holds OVN and Open vSwitch against ``apt upgrade`` and ``dnf upgrade``, which interrupted traffic. Install updates with
    the ``upgrade`` playbook, or set ``ovn_hold_packages`` to ``false``. On Enterprise Linux, the roles edit ``excludepkgs`` in ``/etc/dnf/dnf.conf``.
  - >-
    roles - a further OVN or Open vSwitch package gets the installed version, because a newer one upgraded and restarted the running daemons. If the package
    sources no longer have that version, run the ``upgrade`` playbook first.
  - >-
    ovn_northd - install the test programs by default, so that tests on central hosts send real packets. No service starts. An expectation that passed only in
    the simulation now fails. To keep the simulation, set ``ovn_northd_test_programs`` to ``false`` before the next ``deploy``.
minor_changes:
  - health - warn with ``updates_waiting`` if the hosts' package lists have updates for packages that are on hold.
bugfixes:
  - deploy, upgrade - wait if ``rpm`` holds its lock while ``dnf`` 4 installs packages.
  - ovn_scratch - name the packages that Enterprise Linux has.
