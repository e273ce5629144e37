---
# For playbooks/rotate_certificates.yml: activates staged files (__ovn_pki_step of internal_tls_rotation) and checks them against running servers.
- name: Activate the staged files
  northbound.ovn.internal_tls_rotation:
    step: "{{ __ovn_pki_step }}"
    private_key: "{{ ovn_pki_private_key }}"
    certificate: "{{ ovn_pki_certificate }}"
    ca_cert: "{{ ovn_pki_ca_cert }}"
  register: __ovn_pki_activated

- name: Trust the same CAs where chassis are refused
  ansible.builtin.include_tasks: restrict.yml
  when:
    - __ovn_pki_step != 'certificate' or not __ovn_pki_plan.replaces # the CA may have been extended
    - __ovn_pki_is_member

- name: Trust the same CAs in the interconnection
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_interconnect
    tasks_from: trust
  when:
    - __ovn_pki_step != 'certificate'
    - __ovn_pki_is_member
    - ovn_interconnect_ca_certs | default([]) | length > 0

- name: Check the certificate against running servers
  northbound.ovn.tls_info:
    private_key: "{{ ovn_pki_private_key }}"
    certificate: "{{ ovn_pki_certificate }}"
    ca_cert: "{{ ovn_pki_ca_cert }}"
    endpoints: "{{ __ovn_pki_endpoints }}"
    peers: "{{ __ovn_pki_peers }}"
  register: __ovn_pki_found

- name: Verify that the servers accept the certificate
  ansible.builtin.assert:
    that: __ovn_pki_found.problems | length == 0
    fail_msg: "{{ __ovn_pki_found.problems | join('\n') }} The previous files have .old at the end of their names."
    quiet: true
  when: not __ovn_names_departs
