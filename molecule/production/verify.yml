---
# To run one behaviour:  tools/lab production ansible-playbook molecule/production/verify.yml -e '{"lab_behaviours": ["tasks/firewall.yml"]}'
- name: Verify the removal of OVN, before other checks leave anything on the hosts
  ansible.builtin.import_playbook: removed.yml
  when: lab_behaviours is undefined

- name: Verify production hosts
  hosts: lab
  gather_facts: true
  gather_subset: ["!all", network]
  tasks:
    - name: Verify one behaviour
      ansible.builtin.include_tasks: "{{ lab_behaviour }}"
      loop: "{{ lab_behaviours | default(lab_all) }}"
      vars:
        lab_all: [tasks/updates.yml, tasks/firewall.yml, tasks/guard.yml, tasks/nightly.yml, tasks/sources.yml, tasks/members.yml]
      loop_control:
        loop_var: lab_behaviour
