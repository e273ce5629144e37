---
- name: Install the Kubernetes client on central hosts, and nftables on nodes
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: "{{ __ovn_kubernetes_list | northbound.ovn.internal_plan('packages_of') }}"

- name: Install the CNI plugins on nodes
  ansible.builtin.include_tasks:
    file: plugins.yml
    apply:
      tags: [ovn_kubernetes_install]
  when: __ovn_kubernetes_is_node
