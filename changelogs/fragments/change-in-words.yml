---
minor_changes:
  - network, topology - with ``--diff``, the change of a network and its rollback are first shown in the words of the short form, such as
    ``+ workload web-3, 10.1.0.7, groups web``. The result ``changes`` has these lines, and the playbooks ``apply`` and ``drift`` end with them.
  - network - the warning about losses also names refusals that go or get narrower, workloads that leave a group with a refusal, peers that go or get
    more subnets or addresses, subnets whose DHCP is turned off, and DNS names that go.
bugfixes:
  - apply - the warning about what a network loses is shown once. The module ``network`` names the command that undoes the change in a warning of its own.
