---
- name: Check that another run changes nothing
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: upgrade, says: "All hosts run OVN {{ release }}", changes: false}

- name: Check that the upgrade has restored the hold
  ansible.builtin.command: apt-mark showhold
  register: lab_held
  changed_when: false # it only reads
  failed_when: lab_held.stdout_lines is not superset(['openvswitch-switch', 'ovn-common', 'ovn-host'])
  delegate_to: "{{ item }}"
  loop: [c1, h1]
