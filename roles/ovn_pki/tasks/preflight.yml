---
# The other hosts stop as well: their certificates are issued only if every host has valid settings.
- name: Check the certificate groups and variables
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_pki, complaints: __ovn_pki_problems}
    refusal: No certificate was changed.
  any_errors_fatal: true

# Hosts with a valid certificate do not need the CA host to be reachable.
- name: Read the CA certificate
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read_ca.yml"

- name: Check the host's key and certificate
  northbound.ovn.tls_info:
  module_defaults:
    northbound.ovn.tls_info: "{{ __ovn_pki_wanted }}"
  register: __ovn_pki_found

- name: Check the access of a host that is in no OVN group
  ansible.builtin.include_tasks:
    file: unlisted.yml
    apply: {tags: [always]}
  when:
    - ovn_pki_mode == 'authority'
    - ovn_pki_northbound | bool
    - group_names | intersect(__ovn_names_groups) | length == 0

- name: Check that a certificate can be issued
  ansible.builtin.include_tasks: can_issue.yml
  when:
    - ovn_pki_mode == 'authority'
    - __ovn_pki_found.problems | length > 0
    - __ovn_pki_lacks_crypto or __ovn_pki_renames_host
