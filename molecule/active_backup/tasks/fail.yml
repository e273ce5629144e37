---
# The active host h1 fails while another host writes as fast as it can. Replication is asynchronous, so the last acknowledged writes may be lost.
- name: Copy the program that writes
  ansible.builtin.copy:
    src: write.py
    dest: /root/write.py
    mode: "0644"

- name: Start to write
  ansible.builtin.shell:
    cmd: |
      rm -f /tmp/lab-writes.json
      systemd-run --quiet --collect --unit=lab-writes --property=StandardOutput=file:/tmp/lab-writes.json \
        python3 /root/write.py {{ ovn_databases_virtual_address }}
  changed_when: false # a test, not a change of the host

- name: Wait for the first 200 writes
  northbound.ovn.nb_info:
    tables:
      Address_Set: {columns: [name]}
  register: lab_rows
  until: lab_rows.tables.Address_Set | default([]) | selectattr('name', 'match', 'write-') | length > 200
  retries: 60
  delay: 1

- name: Kill the active host
  ansible.builtin.command: podman kill --signal KILL {{ hostvars['h1'].ansible_host }}
  changed_when: true
  delegate_to: localhost
  vars: &controller {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Wait for the end of the writes
  ansible.builtin.command: cat /tmp/lab-writes.json
  register: lab_writes
  until: lab_writes.stdout | length > 0
  retries: 70
  delay: 2
  changed_when: false # it only reads

- name: Read the written rows
  northbound.ovn.nb_info:
    tables:
      Address_Set: {columns: [name]}
  register: lab_rows

- name: Check that the other host took over, and that only the last writes are lost
  ansible.builtin.assert:
    that:
      - lab_written.acknowledged | length > 200
      - lab_written.gap < 30
      - lab_lost | length <= 10
    success_msg: &figures >-
      {{ lab_written.acknowledged | length }} writes were acknowledged, of which {{ lab_lost | length }} are lost: {{ lab_lost }}.
      None was acknowledged for {{ lab_written.gap }} s.
    fail_msg: *figures
  vars:
    lab_written: "{{ lab_writes.stdout | from_json }}"
    lab_lost: "{{ lab_written.acknowledged | difference(lab_rows.tables.Address_Set | map(attribute='name')) }}"

- name: Check that chassis receive changes
  northbound.ovn.logical_switch:
    name: after-failover
    wait: sb
    timeout: 60

- name: Start the failed host
  ansible.builtin.command: podman start {{ hostvars['h1'].ansible_host }}
  changed_when: true
  delegate_to: localhost
  vars: *controller

- name: Wait until it replicates the active host
  ansible.builtin.include_tasks: replication.yml
  vars: {lab_host: h1, lab_state: replicating}
