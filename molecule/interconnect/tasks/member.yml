---
# ovn-ic of the site west and a member of each database are down. The health report names them, and the databases still distribute changes.
- name: Stop a server of each database, and ovn-ic
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: stopped
  delegate_to: "{{ item.host }}"
  loop: &daemons
    - {host: c3, unit: ovn-ovsdb-server-ic-nb}
    - {host: c4, unit: ovn-ovsdb-server-ic-sb}
    - {host: c1, unit: ovn-ic}
  loop_control: &label
    label: "{{ item.unit }}"

- name: Check that the health report names all three
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: health, refuses: "c3: the server of OVN_IC_Northbound.* c4: the server of OVN_IC_Southbound.* c1: ovn-ic is not running"}}

- name: Start ovn-ic
  ansible.builtin.systemd_service:
    name: ovn-ic
    state: started

- name: Withdraw the route to the site west
  northbound.ovn.nb_global:
    options: {ic-route-denylist: 10.1.0.0/24}

- name: Check that the other site does not reach it any more
  ansible.builtin.include_tasks: ping.yml
  vars: {lab_cut: true}

- name: Advertise the route again
  northbound.ovn.nb_global:
    options: {ic-route-denylist: null}

- name: Ping the other site
  ansible.builtin.include_tasks: ping.yml

- name: Start the servers
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: started
  delegate_to: "{{ item.host }}"
  loop: *daemons
  loop_control: *label
