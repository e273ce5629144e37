---
# The daemon of Open vSwitch expects an RSA key, and finds the common name only if the subject has another part after it. strongSwan compares the name of
# the chassis with the subject alternative names.
- name: Issue a certificate for IPsec
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_pki
    apply:
      tags: [ovn_ipsec_configure]
  vars:
    ovn_pki_private_key: "{{ __ovn_ipsec_files.private_key }}"
    ovn_pki_certificate: "{{ __ovn_ipsec_files.certificate }}"
    ovn_pki_ca_cert: "{{ __ovn_ipsec_files.ca_cert }}"
    ovn_pki_subject_alt_names: ["DNS:{{ ovn_ipsec_system_id }}"]
    ovn_pki_common_name: "{{ ovn_ipsec_system_id }}"
    ovn_pki_northbound: false
    __ovn_pki_key_type: RSA
    __ovn_pki_organization: OVN

- name: Configure the Open vSwitch IPsec daemon
  northbound.ovn.row:
    database: Open_vSwitch
    remotes: ["unix:/var/run/openvswitch/db.sock"]
    table: Open_vSwitch
    columns:
      other_config: "{{ __ovn_ipsec_files }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
