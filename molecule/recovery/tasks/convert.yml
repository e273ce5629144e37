---
# The deployment is converted to plain TCP, back to TLS, and from standalone databases to clusters, under traffic.
- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Stop a database server
  ansible.builtin.systemd_service: {name: ovn-ovsdb-server-nb, state: stopped}
  changed_when: false
  delegate_to: c3

- name: Check that nothing is converted without it
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: convert, options: [--extra-vars=ovn_tls=false], refuses: "OVN_Northbound: no member in contact with the others found on c3"}

- name: Start the database server again
  ansible.builtin.systemd_service: {name: ovn-ovsdb-server-nb, state: started}
  changed_when: false
  delegate_to: c3

- name: Record the start of the conversions
  ansible.builtin.set_fact:
    lab_conversions_start: "{{ now().timestamp() }}"

- name: Convert to plain TCP, and back to TLS
  ansible.builtin.include_tasks: convert_to.yml
  loop: [tcp, ssl]
  loop_control:
    loop_var: lab_protocol

# The stream of writes uses TLS, so it stops while the databases use plain TCP.
- name: Record the duration of the conversions
  ansible.builtin.set_fact:
    lab_conversions_seconds: "{{ now().timestamp() - lab_conversions_start }}"

- name: Reduce the clusters to standalone databases on c1
  ansible.builtin.include_tasks: alone.yml

- name: Convert to clusters
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: convert, changes: true}

- name: Convert again
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: convert, changes: false}

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  # ovn-controller restarts twice and keeps its flows. Without them, about 7 pings would be lost.
  vars: {streams: {what: convert, packets: {lost: 4}, writes: {still: "{{ lab_conversions_seconds }}"}}}
