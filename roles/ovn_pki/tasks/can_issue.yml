---
- name: Check that the control node can issue certificates
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/controller.yml"

# The Southbound accepts writes from a chassis only if the common name of its certificate is its system-id. The module refuses another
# system-id while ovn-controller is running; a host without Open vSwitch has no chassis, so other failures do not matter.
- name: Check that a running chassis keeps its name
  northbound.ovn.chassis:
    system_id: "{{ ovn_pki_common_name }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  check_mode: true
  register: __ovn_pki_chassis
  changed_when: false # it only reads
  failed_when: (__ovn_pki_chassis.failure | default({})).code | default('') == 'conflict'
  any_errors_fatal: true
  when: __ovn_pki_renames_host
