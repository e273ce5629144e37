---
- name: Verify the deployment before and after a restart of the hosts
  ansible.builtin.import_playbook: ../resources/playbooks/restart.yml

- name: Give the underlay bridges the new MAC addresses that lab hosts have after a restart
  ansible.builtin.import_playbook: ../../playbooks/deploy.yml

- name: Verify that deploy accepts the owner that the start of Open vSwitch sets
  hosts: ovn_chassis
  gather_facts: false
  tasks:
    - name: Check that the system ID file still belongs to the daemons' user
      ansible.builtin.stat:
        path: /etc/openvswitch/system-id.conf
      register: lab_system_id
      failed_when: lab_system_id.stat.pw_name != 'openvswitch'

# The order matters: each behavior continues with the result of the previous one.
- name: Verify upgrades
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  vars:
    lab_new: ["--extra-vars=ovn_release={{ lab_sid_release }}", --extra-vars=ovn_openvswitch_release=3.6]
  tasks:
    - name: Verify one behaviour
      ansible.builtin.include_tasks: "{{ lab_behaviour }}"
      loop: "{{ lab_behaviours | default(['../resources/tasks/pairs.yml', 'tasks/refuse.yml', 'tasks/update.yml', 'tasks/swap.yml', 'tasks/afterwards.yml']) }}"
      loop_control:
        loop_var: lab_behaviour
