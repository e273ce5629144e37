---
- name: Find the copies of the CA
  northbound.ovn.internal_tls_ca_copy:
    directory: "{{ ovn_pki_ca_directory }}"
    certificate: "{{ hostvars[item].ovn_tls_certificate | default(ovn_pki_certificate) }}"
    ca_cert: "{{ hostvars[item].ovn_tls_ca_cert | default(ovn_pki_ca_cert) }}"
  loop: "{{ __ovn_pki_holders | reject('in', groups['ovn_unreachable'] | default([])) }}"
  delegate_to: "{{ item }}"
  run_once: true
  register: __ovn_pki_stored
  ignore_unreachable: true
  ignore_errors: true # with run_once, ignore_unreachable alone ends the play
