---
# With `ovn_tls: false`, every port uses plain TCP, and no host has a certificate.
- name: Connect without a certificate
  ansible.builtin.command:
    argv: [ovsdb-client, --timeout=300, list-dbs, "tcp:{{ item[0] }}:{{ item[1] }}"]
  register: lab_answer
  changed_when: false
  failed_when: lab_answer.rc != 0 or 'OVN_' not in lab_answer.stdout
  loop: "{{ lab_central | product(['6641', '6642', '16642']) }}"
  loop_control:
    label: "{{ item | join(':') }}"
  delegate_to: h2

- name: Check that ovn-northd and ovn-controller use plain TCP
  ansible.builtin.shell:
    cmd: |
      for daemon in ovn-northd ovn-controller; do
        [ ! -e /run/ovn/$daemon.pid ] || tr '\0' ' ' < /proc/$(cat /run/ovn/$daemon.pid)/cmdline
      done
      [ ! -e /run/openvswitch/db.sock ] || ovs-vsctl get Open_vSwitch . external_ids:ovn-remote
  register: lab_answer
  changed_when: false
  failed_when: lab_answer.stdout is not search('tcp:') or lab_answer.stdout is search('ssl:|--private-key|[.]pem')
  loop: "{{ groups['ovn_central'] + groups['ovn_chassis'] }}"
  delegate_to: "{{ item }}"

- name: Check that no certificate exists
  ansible.builtin.stat:
    path: "{{ lab_tls.certificate | dirname }}"
  register: lab_directory
  failed_when: lab_directory.stat.exists
  loop: "{{ groups['ovn_central'] + groups['ovn_chassis'] }}"
  delegate_to: "{{ item }}"
