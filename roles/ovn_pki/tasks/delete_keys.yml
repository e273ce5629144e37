---
- name: Find the copies of the CA again
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/find_copies.yml"
  run_once: true
  when: __ovn_pki_finds_copies and __ovn_pki_departing_members | length > 0

# A departing member signs only if no other host has the current CA.
- name: Delete the host's copy of the CA
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __ovn_pki_ca_files }}"
  when:
    - __ovn_names_leaves_central
    - __ovn_pki_signer not in __ovn_pki_departing_members

- name: Delete the host's keys and certificates
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __ovn_pki_own_files }}"
  when: __ovn_names_kept_groups | length == 0

- name: Issue a certificate for the host's other groups
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/main.yml"
  vars: {__ovn_pki_checked: false, __ovn_pki_extends_ca: false}
  when: __ovn_names_kept_groups | length > 0
