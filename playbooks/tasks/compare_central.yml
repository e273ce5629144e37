---
# Compares a central host with its settings, and registers __ovn_central_found. It needs vars/central.yml.
#
#   __ovn_databases_may_be_stopped: true    compare only the installation, and neither the running servers nor the fingerprints of the roles
- name: Check the ovn-northd variables
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_northd
    tasks_from: preflight

- name: Read the CA certificate
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_pki
    tasks_from: read_ca
  when: ovn_tls | default(true) | bool

- name: Find the hosts that may reach the databases
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_firewall
    tasks_from: access

- name: Compare the central hosts with their settings
  northbound.ovn.internal_central_info:
    roles: "{{ omit if __ovn_only_installation else ['ovn_firewall', 'ovn_pki', 'ovn_databases', 'ovn_northd'] }}"
    lists: ["{{ __ovn_firewall_list }}", "{{ __ovn_databases_list }}", "{{ __ovn_northd_list }}", "{{ __ovn_names_hold_list }}"]
    manage_packages: "{{ __ovn_names_manage_packages }}"
    listeners: "{{ __ovn_databases_listeners }}"
    addresses: "{{ [ovn_databases_address] + ovn_databases_listen_addresses }}"
    files: "{{ {__ovn_names_closed_ca_cert: __ovn_pki_restricted} if __ovn_pki_restricted else {} }}"
    links: "{{ {__ovn_names_closed_ca_cert: ovn_databases_ca_cert} if ovn_databases_tls | bool and ovn_pki_mode == 'provided' else {} }}"
    selinux: "{{ __ovn_names_own.selinux }}"
    host_certificate: "{{ __ovn_pki_wanted if __ovn_names_tls else omit }}"
    endpoints: "{{ __ovn_endpoints if ovn_databases_tls | bool and not __ovn_only_installation else [] }}"
    guard: "{{ __ovn_central_unguarded if ovn_firewall_refuse == 'nobody' else __ovn_central_guard }}"
    backup_directory: "{{ ovn_databases_backup_directory }}"
    partial: "{{ not __ovn_central_covered or (__ovn_only_installation and __ovn_databases_complaints | length > 0) }}"
  register: __ovn_central_found
  vars:
    __ovn_only_installation: "{{ __ovn_databases_may_be_stopped | default(false) }}"
    __ovn_endpoints: "{{ ovn_databases_listen_addresses[:1] | northbound.ovn.internal_remotes(__ovn_central_ports) }}"
