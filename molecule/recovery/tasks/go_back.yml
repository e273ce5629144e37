---
# After a mistake in the Northbound, it is rolled back to the backup before it. The Southbound stays, and with it all other traffic.
- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Stop the writes, because the backup does not contain later ones
  ansible.builtin.systemd_service: {name: lab-writes, state: stopped}
  changed_when: false
  delegate_to: h2

- name: Back up
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: backup, options: ["--extra-vars=ovn_backup_fetch={{ lab_backups }}"], changes: true}

- name: Find the backup
  northbound.ovn.ovsdb_backup_info:
    directory: "{{ lab_backups }}"
  register: lab_fetched
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Delete a switch by mistake
  northbound.ovn.logical_switch:
    name: db
    state: absent
    wait: hv
    timeout: 90

- name: Check that its workload is unreachable
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py 10.2.0.11 80
  register: lab_answer
  changed_when: false
  failed_when: lab_answer.rc == 0
  delegate_to: h1

- name: Check that nothing is rolled back without ovn_restore_time
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: restore, options: ["--extra-vars=ovn_restore_confirm=true"], says: "OVN_Northbound: running on .* ovn_restore_time", changes: false}

- name: Check that the loss must be confirmed
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run:
      playbook: restore
      options: "{{ lab_back }}"
      refuses: "Changed since then: .*Logical_Switch \\([0-9]+ rows, [0-9]+ then\\).* It returns to its state of"
    lab_back: &back ["--extra-vars=ovn_restore_time={{ lab_fetched.newest.OVN_Northbound.time }}"]

- name: Roll back in check mode
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: restore, options: "{{ lab_back + ['--check'] }}", says: Changed since then, changes: true}
    lab_back: *back

- name: Check that the switch is still missing
  northbound.ovn.nb_info:
    tables: {Logical_Switch: {conditions: [[name, ==, db]], columns: [name]}}
  register: lab_found
  failed_when: lab_found.tables.Logical_Switch | length > 0

- name: Roll back
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run:
      playbook: restore
      options: "{{ lab_back + ['--extra-vars=ovn_restore_confirm=true'] }}"
      says: "OVN_Southbound: running on .* and stays unchanged"
      lines: 230
      changes: true
    lab_back: *back

- name: Roll back again
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: restore, options: "{{ lab_back + ['--extra-vars=ovn_restore_confirm=true'] }}", says: with the same content as, changes: false}
    lab_back: *back

- name: Wait until the workload is reachable
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py 10.2.0.11 80
  register: lab_answer
  until: lab_answer is succeeded
  retries: 30
  delay: 1
  changed_when: false
  delegate_to: h1

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars: {streams: {what: go back, writes: {still: 3600}}} # they were stopped
