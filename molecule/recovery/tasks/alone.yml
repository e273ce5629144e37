---
- name: Move the database files of c2 and c3 aside
  northbound.ovn.internal_ovsdb_member:
    database: "{{ item.1.database }}"
    state: discarded
    unit: "{{ item.1.unit }}"
  loop: "{{ ['c2', 'c3'] | product(lab_databases) }}"
  loop_control:
    label: "{{ item.0 }}: {{ item.1.database }}"
  delegate_to: "{{ item.0 }}"

- name: Convert the databases of c1 to standalone ones
  northbound.ovn.internal_ovsdb_member:
    database: "{{ item.database }}"
    state: replaced
    contents: /var/lib/ovn/ovn{{ item.socket }}_db.db
    unit: "{{ item.unit }}"
  loop: "{{ lab_databases }}"
  loop_control:
    label: "{{ item.database }}"

- name: Start the standalone databases
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: started
  changed_when: false
  loop: "{{ lab_databases }}"
  loop_control:
    label: "{{ item.unit }}"

- name: Reset the database copies of all clients
  ansible.builtin.command: ovn-appctl -t {{ item.1 }}-cluster-state-reset
  changed_when: false
  loop: "{{ groups['ovn_central'] | product(['ovn-northd nb', 'ovn-northd sb']) + groups['ovn_chassis'] | product(['ovn-controller sb']) }}"
  loop_control:
    label: "{{ item.0 }}: {{ item.1 }}"
  delegate_to: "{{ item.0 }}"

- name: Wait until a change reaches every chassis
  northbound.ovn.sync:
    wait: hv
    timeout: 90
