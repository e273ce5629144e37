---
- name: Gather the host's addresses
  ansible.builtin.setup:
    gather_subset: ["!all", network]
  when: "'all_ipv4_addresses' not in ansible_facts"

# The other hosts stop as well: their certificates are issued only if every host has valid settings.
- name: Check the address and the certificate settings
  ansible.builtin.assert:
    that: __ovn_pki_problems | length == 0
    fail_msg: "No certificate was changed.\n{{ __ovn_pki_problems | join('\n') }}"
    quiet: true
  any_errors_fatal: true
