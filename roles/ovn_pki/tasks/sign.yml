---
# Stages a new key, with .new at the end of its name. Its certificate is in __ovn_pki_signed.
- name: Install the packages for keys and certificates
  northbound.ovn.internal_packages:
    names: "{{ __ovn_pki_packages }}"

- name: Create the certificate directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    mode: "0755"
  loop: "{{ [ovn_pki_private_key, ovn_pki_certificate, ovn_pki_ca_cert] | map('dirname') | unique }}"

- name: Create the group of OVN's daemons
  ansible.builtin.group:
    name: "{{ __ovn_pki_group }}"
    system: true
  when: __ovn_pki_group | length > 0

# Also if an interrupted run has left one: others may have copied it since.
- name: Create a host key
  vars:
    ansible_python_interpreter: "{{ __ovn_pki_pythons | first }}"
  community.crypto.openssl_privatekey:
    path: "{{ ovn_pki_private_key }}.new"
    type: "{{ __ovn_pki_key_type }}"
    curve: secp256r1
    size: 3072 # of an RSA key
    regenerate: always
    group: "{{ __ovn_pki_group | default(omit, true) }}"
    mode: "{{ (__ovn_pki_group | length > 0) | ternary('0640', '0600') }}"

- name: Read the public key
  ansible.builtin.command:
    argv: [openssl, pkey, -in, "{{ ovn_pki_private_key }}.new", -pubout]
  register: __ovn_pki_public_key
  changed_when: false # it only reads

# Each answer of a host can contain facts.
- name: Check that the host has not chosen the names in its certificate
  ansible.builtin.assert:
    that: __ovn_pki_problems | length == 0
    fail_msg: "{{ __ovn_pki_problems | join('\n') }}"
    quiet: true

# Only the public key comes from the host.
- name: Sign the host certificate
  vars:
    ansible_python_interpreter: "{{ __ovn_pki_pythons | last }}"
  northbound.ovn.tls_certificate:
    public_key: "{{ __ovn_pki_public_key.stdout }}"
    ca_cert: "{{ ovn_pki_ca_directory }}/ca.pem{{ __ovn_pki_next }}"
    ca_key: "{{ ovn_pki_ca_directory }}/ca-key.pem"
    common_name: "{{ ovn_pki_common_name }}"
    organization: "{{ __ovn_pki_organization | default(omit, true) }}"
    subject_alt_names: "{{ ovn_pki_subject_alt_names }}"
    usages: "{{ ovn_pki_usages }}"
    northbound: "{{ ovn_pki_northbound }}"
    days: "{{ ovn_pki_days }}"
  delegate_to: "{{ __ovn_pki_signer }}"
  throttle: 8 # sshd accepts 10 sessions in a connection
  register: __ovn_pki_signed
