---
- name: Write or compare the restricted certificate of the CA
  northbound.ovn.internal_tls_restricted_ca:
    path: "{{ ovn_pki_ca_directory }}/ca-without-chassis.pem"
    ca_cert: "{{ ovn_pki_ca_directory }}/ca.pem"
    ca_key: "{{ ovn_pki_ca_directory }}/ca-key.pem"
  vars:
    ansible_python_interpreter: "{{ __ovn_pki_pythons | last }}"
  delegate_to: "{{ __ovn_pki_signer }}"
  run_once: true
  register: __ovn_pki_restricted
  ignore_unreachable: true
  ignore_errors: true # with run_once, ignore_unreachable alone ends the play
  when: ovn_pki_mode == 'authority'
