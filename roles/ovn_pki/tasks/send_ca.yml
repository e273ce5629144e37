---
# A recipient can know of a removal that the source has missed.
- name: Complete the CA before it is copied
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/update_ca.yml"
  run_once: true
  vars: {__ovn_pki_extends_ca: false}
  when: not ansible_check_mode

- name: Encrypt the CA for each host
  northbound.ovn.internal_tls_ca_copy:
    directory: "{{ ovn_pki_ca_directory }}"
    recipient: "{{ __ovn_pki_copies.recipients[item] }}"
  loop: "{{ __ovn_pki_recipients }}"
  delegate_to: "{{ __ovn_pki_signer }}"
  run_once: true
  register: __ovn_pki_exported
  no_log: true # a host key that leaks later would decrypt it

- name: Store the copies of the CA
  northbound.ovn.internal_tls_ca_copy:
    directory: "{{ ovn_pki_ca_directory }}"
    content: "{{ (__ovn_pki_exported.results | selectattr('item', 'eq', item) | first).content }}"
    private_key: "{{ hostvars[item].ovn_tls_private_key | default(ovn_pki_private_key) }}"
    certificate: "{{ hostvars[item].ovn_tls_certificate | default(ovn_pki_certificate) }}"
  loop: "{{ __ovn_pki_exported.results | map(attribute='item') }}"
  delegate_to: "{{ item }}"
  run_once: true
  register: __ovn_pki_copied
