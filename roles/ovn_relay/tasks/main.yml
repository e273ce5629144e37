---
- name: Check the relay variables
  ansible.builtin.import_tasks: preflight.yml
  tags: [ovn_relay_preflight, always]

- name: Install the relay
  ansible.builtin.import_tasks: install.yml
  tags: [ovn_relay_install]

- name: Configure the relay
  ansible.builtin.import_tasks: configure.yml
  tags: [ovn_relay_configure]

- name: Start or restart the relay
  ansible.builtin.import_tasks: service.yml
  tags: [ovn_relay_service]

- name: Verify the relay
  ansible.builtin.import_tasks: verify.yml
  when: not ansible_check_mode
  tags: [ovn_relay_verify]
