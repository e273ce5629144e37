---
- name: Check the ovn-controller-vtep variables
  ansible.builtin.import_tasks: preflight.yml
  tags: [ovn_vtep_preflight, always]

- name: Install ovn-controller-vtep
  ansible.builtin.import_tasks: install.yml
  tags: [ovn_vtep_install]

- name: Configure ovn-controller-vtep
  ansible.builtin.import_tasks: configure.yml
  tags: [ovn_vtep_configure]

- name: Start ovn-controller-vtep
  ansible.builtin.import_tasks: service.yml
  tags: [ovn_vtep_service]

- name: Verify ovn-controller-vtep
  ansible.builtin.import_tasks: verify.yml
  when: not ansible_check_mode
  tags: [ovn_vtep_verify]
