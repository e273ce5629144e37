---
security_fixes:
  - ovn_controller role, vif - with the userspace datapath, a container or virtual machine reached its host past all ACLs, because the kernel also received the
    packets of its device. An ingress filter now drops them. Run ``deploy`` to add it to existing interfaces; it installs the service ``ovn-ingress-filter``.
