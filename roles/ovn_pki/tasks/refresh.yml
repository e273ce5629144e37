---
# The CA has a new certificate if it was extended or has locked out a host. The daemons load it without a restart, and the host keeps its own certificate.
- name: Trust the current certificate of the CA
  northbound.ovn.internal_tls_rotation:
    step: refresh
    ca_cert: "{{ ovn_pki_ca_cert }}"
    ca_cert_content: "{{ __ovn_pki_authorities | join('\n') }}"

- name: Check the host's key and certificate again
  northbound.ovn.tls_info:
  module_defaults:
    northbound.ovn.tls_info: "{{ __ovn_pki_wanted }}"
  register: __ovn_pki_found
