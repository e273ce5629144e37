---
- name: Gather missing facts, and refuse invalid certificate settings
  ansible.builtin.include_tasks: settings.yml
  when: "'all_ipv4_addresses' not in ansible_facts or __ovn_pki_problems | length > 0"

# Hosts with a valid certificate do not need the CA host to be reachable.
- name: Read the CA certificate
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read_ca.yml"

- name: Check the host's key and certificate
  northbound.ovn.tls_info:
  module_defaults:
    northbound.ovn.tls_info: "{{ __ovn_pki_wanted }}"
  register: __ovn_pki_found

- name: Check that a certificate can be issued
  ansible.builtin.include_tasks: can_issue.yml
  when:
    - ovn_pki_mode == 'authority'
    - __ovn_pki_found.problems | length > 0
    - __ovn_pki_lacks_crypto or __ovn_pki_renames_host
