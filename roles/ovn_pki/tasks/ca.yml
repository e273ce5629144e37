---
# Runs on the CA host, once for all hosts. With __ovn_pki_next=.new it creates the next CA beside the current one.
- name: Create the CA
  delegate_to: "{{ __ovn_pki_signer }}"
  run_once: true
  vars:
    ansible_python_interpreter: "{{ __ovn_pki_pythons | last }}"
  block:
    - name: Install the packages of the CA
      northbound.ovn.internal_packages:
        names: "{{ __ovn_pki_packages }}"

    # Unlike the module file, this leaves an existing directory as it is: other programs may read files there.
    - name: Create the CA directory
      ansible.builtin.command:
        argv: [install, --directory, "--mode={{ item.mode }}", "{{ item.path }}"]
        creates: "{{ item.path }}"
      loop:
        - {path: "{{ ovn_pki_private_key | dirname }}", mode: "0755"} # first, because it can be inside the other, and the daemons must reach it
        - {path: "{{ ovn_pki_ca_directory }}", mode: "0700"}

    - name: Create the CA key
      community.crypto.openssl_privatekey:
        path: "{{ ovn_pki_ca_directory }}/ca-key.pem{{ __ovn_pki_next }}"
        type: ECC
        curve: secp384r1
        regenerate: "{{ __ovn_pki_next | ternary('always', 'full_idempotence') }}" # an interrupted run can have left one
        mode: "0600"

    - name: Create the CA certificate request
      community.crypto.openssl_csr_pipe:
        privatekey_path: "{{ ovn_pki_ca_directory }}/ca-key.pem{{ __ovn_pki_next }}"
        common_name: "{{ ovn_pki_ca_common_name }}"
        use_common_name_for_san: false
        basic_constraints: ["CA:TRUE", "pathlen:0"]
        basic_constraints_critical: true
        key_usage: [keyCertSign, cRLSign]
        key_usage_critical: true
      register: __ovn_pki_ca_request
      changed_when: false

    - name: Sign the CA certificate
      community.crypto.x509_certificate:
        path: "{{ ovn_pki_ca_directory }}/ca.pem{{ __ovn_pki_next }}"
        csr_content: "{{ __ovn_pki_ca_request.csr }}"
        privatekey_path: "{{ ovn_pki_ca_directory }}/ca-key.pem{{ __ovn_pki_next }}"
        provider: selfsigned
        selfsigned_not_before: -1h
        selfsigned_not_after: +{{ ovn_pki_ca_days }}d
        mode: "0644"
