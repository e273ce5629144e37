---
# The playbook backs up on a follower and copies the backups to other hosts. The timer backs up on all followers.
- name: Remove the backups of the first deployment
  ansible.builtin.command: find /var/backups -path '/var/backups/ovn/*' -type f -delete
  changed_when: true
  loop: "{{ groups['ovn_central'] }}"
  delegate_to: "{{ item }}"

- name: Back up, with copies
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: backup, options: ["--extra-vars=ovn_backup_fetch={{ lab_backups }}", --extra-vars=ovn_backup_copy=h1], changes: true}

- name: Find the copies on the control node
  northbound.ovn.ovsdb_backup_info:
    directory: "{{ lab_backups }}"
  register: lab_fetched
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Find the copies on h1
  northbound.ovn.ovsdb_backup_info:
  register: lab_copied
  delegate_to: h1

- name: Find the backups on the central hosts
  northbound.ovn.ovsdb_backup_info:
  register: lab_made
  loop: "{{ groups['ovn_central'] }}"
  delegate_to: "{{ item }}"

- name: Read the members of the clusters
  northbound.ovn.internal_ovsdb_member_info:
  register: lab_members
  loop: "{{ groups['ovn_central'] }}"
  delegate_to: "{{ item }}"

- name: Check that one follower made each backup, and that all copies are equal
  ansible.builtin.assert:
    that:
      - lab_there | length == 1
      - lab_there[0].newest[item].content == lab_fetched.newest[item].content
      - lab_there[0].newest[item].content == lab_copied.newest[item].content
      - lab_role == 'follower'
  vars:
    lab_there: "{{ lab_made.results | selectattr('newest.' ~ item) }}"
    lab_role: "{{ (lab_members.results | selectattr('item', 'eq', lab_there[0].item) | first).members[item].status.role }}"
  loop: [OVN_Northbound, OVN_Southbound]

- name: Run the service of the timer
  ansible.builtin.shell:
    cmd: |
      set -e
      systemctl start ovn-backup@OVN_Northbound
      systemctl is-active ovn-backup@OVN_Northbound.timer ovn-backup@OVN_Southbound.timer
      systemctl is-enabled ovn-backup@OVN_Northbound.timer ovn-backup@OVN_Southbound.timer
  changed_when: false
  loop: "{{ groups['ovn_central'] }}"
  delegate_to: "{{ item }}"

- name: Find the backups on the central hosts again
  northbound.ovn.ovsdb_backup_info:
  register: lab_made
  loop: "{{ groups['ovn_central'] }}"
  delegate_to: "{{ item }}"

- name: Check that two of three hosts have backups
  ansible.builtin.assert:
    that: lab_made.results | selectattr('newest.OVN_Northbound') | length == 2
