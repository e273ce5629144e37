---
# Debian, Ubuntu and Enterprise Linux use the same names. tls_info needs openssl, community.crypto and tls_certificate need python3-cryptography.
__ovn_pki_packages: [openssl, python3-cryptography]

# The Python of this host and of the CA host. If Ansible selects it, it can be one without the package above.
__ovn_pki_pythons: >-
  {{ [inventory_hostname, ovn_pki_ca_host] | map('extract', hostvars) | map(attribute='ansible_python_interpreter', default='auto')
     | map('regex_replace', '^auto.*', '/usr/bin/python3') }}

# The group that can read the key, if a program needs it that does not run as root.
__ovn_pki_group: "{{ ovn_pki_group or __ovn_names_own.user | replace('root', '') }}"

# The role ovn_ipsec needs other certificates.
__ovn_pki_key_type: ECC
__ovn_pki_organization: ""

# Whether the common name is the name of this host's chassis. For the role ovn_vtep, it is the name of a switch.
__ovn_pki_names_host: true

__ovn_pki_problems: "{{ ansible_facts | northbound.ovn.pki_problems(__ovn_pki_settings) }}"
__ovn_pki_settings:
  address: "{{ ovn_address | default('') }}"
  mode: "{{ ovn_pki_mode }}"
  ca_host: "{{ ovn_pki_ca_host }}"
  ca_host_exists: "{{ ovn_pki_ca_host in groups['all'] }}"
  ca_common_name: "{{ ovn_pki_ca_common_name }}"
  ca_days: "{{ ovn_pki_ca_days }}"
  common_name: "{{ ovn_pki_common_name }}"
  subject_alt_names: "{{ ovn_pki_subject_alt_names }}"
  days: "{{ ovn_pki_days }}"
  renew_days: "{{ ovn_pki_renew_days }}"

# The hosts with databases, those whose daemons connect to the Southbound, and those without servers.
__ovn_pki_members: "{{ ['ovn_central', 'ovn_interconnect'] | select('in', groups) | map('extract', groups) | flatten }}"
__ovn_pki_southbound: "{{ ['ovn_chassis', 'ovn_sb_relay', 'ovn_vtep'] | select('in', groups) | map('extract', groups) | flatten }}"
__ovn_pki_without_servers: >-
  {{ groups['ovn_chassis'] | default([]) | union(groups['ovn_clients'] | default([]))
     | difference(__ovn_pki_members + groups['ovn_sb_relay'] | default([])) }}

# What the certificate must be, as options of tls_info. One that was provided may have any name.
__ovn_pki_wanted: >-
  {{ {'private_key': ovn_pki_private_key, 'certificate': ovn_pki_certificate, 'ca_cert': ovn_pki_ca_cert, 'common_name': ovn_pki_common_name,
      'subject_alt_names': ovn_pki_subject_alt_names if ovn_pki_mode == 'authority' else [], 'valid_days': ovn_pki_renew_days | int,
      'usages': ovn_pki_usages}
     | combine({'group': __ovn_pki_group} if __ovn_pki_group else {},
               {'authority': __ovn_pki_authorities | first} if __ovn_pki_authorities else {},
               {'northbound': ovn_pki_northbound | bool} if __ovn_pki_demands_northbound else {}) }}

# Whether a certificate is replaced because it opens the Northbound. Not one for IPsec, because the tunnels would be interrupted.
__ovn_pki_demands_northbound: "{{ ovn_pki_mode == 'authority' and __ovn_pki_organization | length == 0 }}"

# Suffix of the CA files: empty for the current CA, .new for the next one.
__ovn_pki_next: ""

# The CA certificate, followed by that of the next CA if there is one.
__ovn_pki_authorities: >-
  {{ __ovn_pki_authority.stdout | default('') | regex_findall('-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----') }}

# Whether certificates must be issued before new files can be activated.
__ovn_pki_incomplete: "{{ __ovn_pki_plan.authority or __ovn_pki_plan.trust + __ovn_pki_plan.certificates != [] }}"

# The hosts that are known to have a certificate, of any CA.
__ovn_pki_certified: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__ovn_pki_found', 'defined')
     | selectattr('__ovn_pki_found.not_after') | map(attribute='inventory_hostname') | list
     + __ovn_pki_outside.results | default([]) | selectattr('stat', 'defined') | selectattr('stat.exists') | map(attribute='item') | list }}
