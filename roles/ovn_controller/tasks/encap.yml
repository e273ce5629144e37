---
# For playbooks/migrate_encap.yml: plans the steps that give a running chassis other tunnels.
- name: Check the chassis settings
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/preflight.yml"
  vars:
    __ovn_controller_keep_encap_types: false

- name: Read the chassis configuration
  northbound.ovn.chassis:
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  register: __ovn_controller_now

- name: Read the interfaces of workloads
  northbound.ovn.row_info:
    database: Open_vSwitch
    tables:
      Interface: {columns: [name, mtu, external_ids]}
  register: __ovn_controller_attached

- name: Plan the tunnel migration of the chassis
  ansible.builtin.set_fact:
    ovn_controller_encap:
      chassis: "{{ ovn_controller_system_id }}"
      types: "{{ __ovn_controller_encap_types }}"
      said: "{{ ovn_controller_encap_types | sort == __ovn_controller_encap_types | sort }}"
      steps: >-
        {{ __ovn_controller_now.row.external_ids
           | northbound.ovn.internal_plan('encap_steps', __ovn_controller_encap_types, __ovn_controller_plan.encap_ips, ansible_facts,
                                        __ovn_controller_attached.tables.Interface) }}

- name: Check that packets of workloads fit into the new tunnels
  ansible.builtin.assert:
    that: ovn_controller_encap.steps.problems | length == 0
    fail_msg: "{{ ovn_controller_encap.steps.problems | join(' ') }}"
    quiet: true
