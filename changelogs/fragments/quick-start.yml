---
minor_changes:
  - >-
    Modules start faster on the managed host: Python compiles each of their files once instead of twice, and a task loads less code that it does not use.
  - topology_info - the export of a network with many ports needs less CPU time and memory.
