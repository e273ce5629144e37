---
- name: Compare the chassis with its settings
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [always, ovn_controller_preflight]
  when: not (__ovn_controller_checked | default(false))
  tags: [always, ovn_controller_preflight]

- name: Deploy the chassis
  when: ovn_controller_state == 'present'
  block:
    - name: Install the packages
      ansible.builtin.import_tasks: install.yml
      when: ovn_controller_manage_packages | bool
      tags: [ovn_controller_install]

    - name: Configure Open vSwitch and ovn-controller
      ansible.builtin.import_tasks: configure.yml
      tags: [ovn_controller_configure]

    - name: Start the services
      ansible.builtin.import_tasks: service.yml
      tags: [ovn_controller_service]

    - name: Verify the chassis
      ansible.builtin.import_tasks: verify.yml
      when: not ansible_check_mode
      tags: [ovn_controller_verify]

- name: Remove the chassis
  ansible.builtin.include_tasks: absent.yml
  when: ovn_controller_state == 'absent'
