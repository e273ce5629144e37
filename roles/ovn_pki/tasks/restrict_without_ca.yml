---
# The CA host has returned no restricted certificate: it has failed, is unreachable or has no CA, or the certificates are provided.
- name: Check that the CA could be used
  ansible.builtin.fail:
    msg: "{{ __ovn_pki_signer }}: {{ __ovn_pki_authority.msg | default('') }}"
  when: __ovn_pki_authority is failed

- name: Check whether this host has the restricted certificate of a CA in another location
  northbound.ovn.tls_info:
    private_key: "{{ ovn_pki_private_key }}"
    certificate: "{{ ovn_pki_certificate }}"
    ca_cert: "{{ __ovn_names_closed_ca_cert }}"
  register: __ovn_pki_elsewhere
  when: ovn_pki_mode == 'authority' and __ovn_pki_authority.certificates is defined

- name: Trust a provided or different CA without restriction
  ansible.builtin.file:
    src: "{{ ovn_pki_ca_cert }}"
    dest: "{{ __ovn_names_closed_ca_cert }}"
    state: link
    force: true
  when: ovn_pki_mode == 'provided' or (__ovn_pki_elsewhere is not skipped and not __ovn_pki_elsewhere.authority)

- name: Check whether this host already has a restricted certificate
  ansible.builtin.stat:
    path: "{{ __ovn_names_closed_ca_cert }}"
  register: __ovn_pki_earlier
  when: __ovn_pki_authority.unreachable | default(false)

- name: Check that the servers of this host can refuse chassis
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} lacks {{ __ovn_names_closed_ca_cert }}, without which its databases would accept certificates of chassis, and the CA host
      {{ ovn_pki_ca_host }} is unreachable. Start it, or set ovn_pki_ca_host to the host that has the CA.
  when:
    - __ovn_pki_authority.unreachable | default(false)
    - not __ovn_pki_earlier.stat.exists
