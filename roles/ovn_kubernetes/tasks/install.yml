---
- name: Install the Kubernetes client on central hosts, and nftables on nodes
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: >-
      {{ (['python3-kubernetes'] + __ovn_names_own.module_packages) * (__ovn_kubernetes_is_central | int) + ['nftables'] * (__ovn_kubernetes_is_node | int) }}

- name: Install the CNI plugins on nodes
  ansible.builtin.include_tasks:
    file: plugins.yml
    apply:
      tags: [ovn_kubernetes_install]
  when: __ovn_kubernetes_is_node
