---
# All files of the interconnection Northbound are lost. Neither ovn-ic nor the role accept an empty database, so no site loses its transit switch.
- name: Back up the databases
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: backup, changes: true}}

- name: Delete the database on all members
  ansible.builtin.shell: &delete rm /var/lib/ovn/ovn_ic_nb_db.db && systemctl stop ovn-ovsdb-server-ic-nb
  changed_when: true
  delegate_to: "{{ item }}"
  loop: "{{ groups['ovn_interconnect'] }}"

- name: Create an empty database
  northbound.ovn.internal_ovsdb_member:
    database: OVN_IC_Northbound
    create: true
    address: ssl:{{ ovn_address }}:6647

- name: Start its server
  ansible.builtin.systemd_service:
    name: ovn-ovsdb-server-ic-nb
    state: started

- name: Wait until ovn-ic has rejected it
  ansible.builtin.command: grep -c "server does not have OVN_IC_Northbound database" /var/log/ovn/ovn-ic.log
  register: lab_rejected
  until: lab_rejected is succeeded
  retries: 30
  delay: 1
  changed_when: false # it only reads
  delegate_to: "{{ item }}"
  loop: [c1, c2]

- name: Check that both sites still have the transit switch
  ansible.builtin.include_tasks: ping.yml

- name: Delete the empty database
  ansible.builtin.shell: *delete
  changed_when: true

- name: Check that the role does not replace the lost database by an empty one, and restore it
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  loop:
    - {refuses: "databases are lost, but this site has the transit switches .*ts1.*ovn_interconnect_restore=true"}
    - {options: [-e, ovn_interconnect_restore=true], changes: true}
  loop_control:
    loop_var: lab_step
  vars: {run: "{{ lab_step | combine({'playbook': 'interconnect'}) }}"}

- name: Check that the other site does not use the restored database yet
  northbound.ovn.internal_daemon_info:
  register: lab_daemons
  failed_when: lab_daemons.daemons['ovn-ic'].status != 'not connected'
  delegate_to: c2

- name: Connect the other site to the restored database
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: interconnect, changes: true}
    lab_inventories: "{{ lab_east }}"

- name: Ping the other site
  ansible.builtin.include_tasks: ping.yml
