---
minor_changes:
  - The ``ovn_scratch`` role runs OVN's databases and ``ovn-northd`` without root, for trials and for the tests of your own roles. The ``apply``, ``undo``,
    ``drift``, ``overview`` and ``explain`` playbooks work on such a scratch site.
  - The pipelines of the example repository publish the overview page and the changes against the target branch, instead of a JUnit report.
