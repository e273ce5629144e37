---
bugfixes:
  - >-
    An address of a switch port with a prefix length, such as ``10.1.0.11/24``, now works in the inventory ``workloads``, the playbook ``record_connections``,
    the drivers for Podman, Docker and CNI, and the warning about the source of health checks.
