---
# Extends the CA and writes its restricted certificates. With __ovn_pki_only_reads, the result has the certificates that this would write.
- name: Read or update the certificates of the CA
  northbound.ovn.internal_tls_restricted_ca:
    path: "{{ ovn_pki_ca_directory }}/ca-without-chassis.pem"
    ca_cert: "{{ ovn_pki_ca_directory }}/ca.pem"
    ca_key: "{{ ovn_pki_ca_directory }}/ca-key.pem"
    days: "{{ ovn_pki_ca_days if __ovn_pki_extends_ca else 0 }}"
    removed: "{{ __ovn_pki_copies.removed | combine(__ovn_pki_newly_removed | default({})) }}"
  vars:
    ansible_python_interpreter: "{{ __ovn_pki_pythons | last }}"
  delegate_to: "{{ __ovn_pki_signer }}"
  run_once: true
  register: __ovn_pki_authority
  check_mode: "{{ ansible_check_mode or __ovn_pki_only_reads | default(false) }}"
  changed_when: __ovn_pki_authority.is_outdated | default(false) and not __ovn_pki_only_reads | default(false)
  ignore_unreachable: true
  ignore_errors: true # with run_once, ignore_unreachable alone ends the play
  when: ovn_pki_mode == 'authority'
