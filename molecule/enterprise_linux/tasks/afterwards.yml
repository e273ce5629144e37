---
- name: Check that no playbook changes the upgraded hosts, with the new or the old releases in the inventory
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  loop:
    - {playbook: upgrade, options: "{{ lab_new }}", says: "All hosts run OVN {{ lab_sid_release }}", changes: false}
    - {playbook: deploy, options: "{{ lab_new }}", changes: false}
    - {playbook: upgrade, refuses: "h2: OVN {{ lab_sid_release }}.* is installed, and 25.03.* is older.*h2: Open vSwitch 3.6.0 is installed"}
    - {playbook: deploy, refuses: "has openvswitch3.6 and ovn{{ lab_sid_release }}, but ovn_release is .?.25.03"}
  loop_control:
    loop_var: run

- name: Check that the example of internal_package_swap works on upgraded hosts
  ansible.builtin.include_tasks: ../../resources/verify/examples.yml
  vars:
    lab_examples_of: [northbound.ovn.internal_package_swap]
