---
bugfixes:
  - >-
    reachability, trace_info, path_info, topology_preview, failure_test - never run the copy of the network with privileges in the network of the host.
    Where user namespaces are forbidden, its ``ovn-controller`` could delete the routes of a real gateway.
  - >-
    reachability, trace_info, path_info, topology_preview, failure_test - the daemons of the copy have a lower CPU priority, and the OOM killer takes
    them first.
  - reachability, trace_info, path_info, topology_preview, failure_test - name a full temporary directory, or a daemon of the copy that has ended, at once.
  - reachability, trace_info, topology_preview - end ``ovn-trace`` and remove its files if the task is killed.
