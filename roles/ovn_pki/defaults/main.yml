---
# The source of certificates: authority (the collection's own CA) or provided.
ovn_pki_mode: authority

# The files of this host's daemons. All roles use the same variables.
ovn_pki_private_key: "{{ ovn_tls_private_key | default('/etc/ovn/tls/key.pem') }}"
ovn_pki_certificate: "{{ ovn_tls_certificate | default('/etc/ovn/tls/cert.pem') }}"
ovn_pki_ca_cert: "{{ ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem') }}"

# The names in the certificate.
ovn_pki_common_name: "{{ ovn_system_id | default(inventory_hostname) }}"
ovn_pki_subject_alt_names:
  - DNS:{{ inventory_hostname }}
  - IP:{{ ovn_address if ovn_address | default('') else [inventory_hostname] | northbound.ovn.internal_host_addresses(hostvars) | first }}

# The group that can read the private key, for programs that do not run as root, such as neutron. By default, that of OVN's daemons.
ovn_pki_group: ""

# What the certificate is valid for. Chassis and clients have no server, so their certificates cannot pass for that of a database.
ovn_pki_usages: "{{ ['client'] if __ovn_pki_has_no_server else ['server', 'client'] }}"

# Whether the certificate opens the Northbound and the databases of the interconnection. Chassis, relays and VTEPs do not need them.
ovn_pki_northbound: "{{ __ovn_pki_is_member or 'ovn_clients' in group_names or not __ovn_pki_uses_southbound }}"

# Days for which a certificate is valid. It is renewed in the last third of this time, and at the latest ovn_pki_renew_days before it expires.
ovn_pki_days: 3650
ovn_pki_renew_days: 30

# The CA: on a managed host, never on the controller.
ovn_pki_ca_host: "{{ groups['ovn_central'] | default([]) | first | default('') }}"
ovn_pki_ca_copies: "{{ ovn_pki_ca_host in groups['ovn_central'] | default([]) }}" # whether every central host has a copy
ovn_pki_ca_directory: /etc/ovn/pki
ovn_pki_ca_common_name: OVN CA
ovn_pki_ca_days: 7300

# An existing CA to import instead of creating one: its certificate on the CA host, and its key on the control node.
ovn_pki_import_ca_cert: ""
ovn_pki_import_ca_key: ""
