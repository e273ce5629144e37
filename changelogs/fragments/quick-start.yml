---
minor_changes:
  - >-
    Modules start faster on the managed host: Python compiles each of their files once instead of twice, and a task loads less code that it does not use.
  - topology - a large document needs less CPU time, in particular with ``prune`` and without changes.
  - topology_info - the export of a network with many ports needs less CPU time and memory.
