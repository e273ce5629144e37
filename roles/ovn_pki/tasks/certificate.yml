---
- name: Create a key, and sign its certificate
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/sign.yml"

- name: Activate the new key and certificate
  northbound.ovn.internal_tls_rotation:
    step: install
    private_key: "{{ ovn_pki_private_key }}"
    certificate: "{{ ovn_pki_certificate }}"
    ca_cert: "{{ ovn_pki_ca_cert }}"
    certificate_content: "{{ __ovn_pki_signed.certificate }}"
    ca_cert_content: "{{ __ovn_pki_authorities | join('\n') }}"

- name: Check the new certificate
  northbound.ovn.tls_info:
  module_defaults:
    northbound.ovn.tls_info: "{{ __ovn_pki_wanted }}"
  register: __ovn_pki_found
