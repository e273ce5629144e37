---
# Gives the hosts of this play the current CA. They need their own certificates first.
- name: Compare the copies of the CA
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/find_copies.yml"

- name: Copy the CA
  when:
    - inventory_hostname in __ovn_pki_copies.outdated
    - __ovn_pki_copies.outdated[inventory_hostname] | length > 0
    - ovn_databases_state | default('present') == 'present'
  block:
    - name: Encrypt the CA for the host
      northbound.ovn.internal_tls_ca_copy:
        directory: "{{ ovn_pki_ca_directory }}"
        recipient: "{{ __ovn_pki_copies.outdated[inventory_hostname] }}"
      delegate_to: "{{ __ovn_pki_signer }}"
      register: __ovn_pki_exported
      no_log: true # a host key that leaks later would decrypt it

    - name: Store the copy of the CA
      northbound.ovn.internal_tls_ca_copy:
        directory: "{{ ovn_pki_ca_directory }}"
        content: "{{ __ovn_pki_exported.content }}"
        private_key: "{{ ovn_pki_private_key }}"
        certificate: "{{ ovn_pki_certificate }}"
      register: __ovn_pki_copied
