---
# The next CA certificate exists only while the CA is being replaced.
- name: Find the copies of the CA
  ansible.builtin.include_tasks:
    file: find_copies.yml
    apply:
      tags: [always]
  run_once: true
  when: ovn_pki_mode == 'authority' and ovn_pki_ca_copies | bool

- name: Read the CA certificate and the next one
  ansible.builtin.command:
    cmd: cat {{ ovn_pki_ca_directory }}/ca.pem {{ ovn_pki_ca_directory }}/ca.pem.new
  delegate_to: "{{ __ovn_pki_signer }}"
  run_once: true
  register: __ovn_pki_authority
  changed_when: false
  failed_when: false
  check_mode: false
  ignore_unreachable: true
  ignore_errors: true # with run_once, ignore_unreachable alone ends the play
  when: ovn_pki_mode == 'authority'
