---
- name: Check the Kubernetes network variables
  ansible.builtin.import_tasks: preflight.yml
  tags: [ovn_kubernetes_preflight, always]

- name: Install the Kubernetes network packages
  ansible.builtin.import_tasks: install.yml
  when: __ovn_kubernetes_present
  tags: [ovn_kubernetes_install]

- name: Start the controller and connect the nodes
  ansible.builtin.include_tasks:
    file: service.yml
    apply:
      tags: [ovn_kubernetes_service]
  when: __ovn_kubernetes_present
  tags: [ovn_kubernetes_service]

- name: Remove the Kubernetes network
  ansible.builtin.include_tasks:
    file: absent.yml
    apply:
      tags: [ovn_kubernetes_service]
  when: not __ovn_kubernetes_present
  tags: [ovn_kubernetes_service]

- name: Verify the controller
  ansible.builtin.import_tasks: verify.yml
  when: __ovn_kubernetes_controls and not ansible_check_mode
  tags: [ovn_kubernetes_verify]
