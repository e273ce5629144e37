---
# Runs on the hosts of the group ovn_interconnect.
- name: Check the interconnection variables
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/preflight.yml"

- name: Read the members of the interconnection databases
  northbound.ovn.internal_ovsdb_member_info:
    databases: [OVN_IC_Northbound, OVN_IC_Southbound]
  register: __ovn_interconnect_members

- name: Check whether the databases are lost
  module_defaults:
    group/northbound.ovn.nb: "{{ __ovn_names_northbound }}"
  when: ansible_play_hosts | map('extract', hostvars, ['__ovn_interconnect_members', 'members', 'OVN_IC_Northbound', 'storage']) | unique == ['none']
  block:
    - name: Check whether the databases are lost
      ansible.builtin.include_tasks: lost.yml

- name: Trust the CAs of other sites
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/trust.yml"
  when: __ovn_interconnect_trusts

- name: Deploy the interconnection databases
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_databases
  vars:
    ovn_databases_mode: raft # also on one host, because only a cluster has an ID
    __ovn_databases_closed_ca_cert: "{{ __ovn_interconnect_ca_cert if ovn_interconnect_ca_certs else __ovn_names_closed_ca_cert }}"
    __ovn_databases_group: ovn_interconnect
    __ovn_databases_packages: [ovn-ic-db, python3-openvswitch, python3-netaddr]
    __ovn_databases_boot_units: [ovn-ic-db] # wants the units of both databases

- name: Record the CA certificates of all sites for their removal
  northbound.ovn.internal_installation:
    list: "{{ __ovn_interconnect_list }}"
    parts: [trust]
  when: __ovn_interconnect_trusts
