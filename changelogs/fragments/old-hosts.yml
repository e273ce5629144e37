---
bugfixes:
  - ovn_controller, ovn_kubernetes - Kubernetes nodes no longer keep the chassis programs of an earlier release.
