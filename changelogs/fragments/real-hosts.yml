---
bugfixes:
  - The ``deploy``, ``upgrade`` and ``remove`` playbooks wait up to ten minutes for the package manager's lock, with every supported ansible-core.
  - The ``remove`` playbook and the ``chassis`` module with ``state=absent`` remove the ``flow-restore-wait`` key that ``ovn-controller`` has set. The key
    stopped all forwarding after the next start of Open vSwitch.
  - On Enterprise Linux, ``deploy`` no longer reports a change of ``system-id.conf`` after each start of Open vSwitch.
  - With SELinux, the databases also start if ``/var/lib/ovn`` belongs to root and already has its label.
  - On Ubuntu 26.04, a scheduled backup no longer flushes all file systems.
  - With the kernel datapath, the ``record_connections`` playbook no longer misses connections of workloads on a host that has connections of its own.
    Record again before you enforce rules that were proposed from an earlier recording.
  - On a busy host, the ``ovsdb_schema`` module no longer fails with a crash of ``ovsdb-client`` when it tests the conversion on a copy.
minor_changes:
  - The ``ovn_controller`` role and the ``deploy`` and ``health`` playbooks warn about a gateway chassis that can lose its network at boot, because it reaches
    the Southbound through an Open vSwitch bridge.
