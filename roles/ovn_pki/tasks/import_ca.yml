---
- name: Import the CA
  run_once: true
  any_errors_fatal: true
  vars:
    # Either variable can hold a key, so no message quotes them.
    __ovn_pki_key_is_text: "{{ '-----BEGIN ' in ovn_pki_import_ca_key | string }}"
    __ovn_pki_key_file: "{{ ovn_pki_import_ca_key | string | expanduser | realpath }}"
  block:
    - name: Check that the CA certificate and its key are set
      ansible.builtin.assert:
        that:
          - ovn_pki_import_ca_cert | length > 0
          - ovn_pki_import_ca_cert | string is not search('-----BEGIN ')
          - __ovn_pki_key_is_text or __ovn_pki_key_file is file
        fail_msg: |-
          The CA cannot be imported. Check these variables:
            ovn_pki_import_ca_cert must be the path of the CA certificate on {{ __ovn_pki_signer }}.
            ovn_pki_import_ca_key must be the path of an existing key file on the control node, or the key in PEM format.
          To create a new CA instead, remove both variables. Programs such as Incus then cannot connect until they get a new certificate.
        quiet: true

    - name: Install the packages of the CA
      northbound.ovn.internal_packages:
        names: "{{ __ovn_pki_packages }}"
      delegate_to: "{{ __ovn_pki_signer }}"

    - name: Store the CA certificate and its key
      northbound.ovn.internal_tls_ca_copy:
        directory: "{{ ovn_pki_ca_directory }}"
        foreign_ca_cert: "{{ ovn_pki_import_ca_cert }}"
        foreign_ca_key: "{{ ovn_pki_import_ca_key | string if __ovn_pki_key_is_text else lookup('ansible.builtin.file', __ovn_pki_key_file) }}"
        valid_days: "{{ ovn_pki_renew_days }}"
      delegate_to: "{{ __ovn_pki_signer }}"

- name: Read the imported CA certificate
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read_ca.yml"
