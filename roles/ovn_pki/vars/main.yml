---
# Debian, Ubuntu and Enterprise Linux use the same names. tls_info needs openssl, community.crypto and tls_certificate need python3-cryptography.
__ovn_pki_packages: [openssl, python3-cryptography]

# The Python of this host and of the CA host. If Ansible selects it, it can be one without the package above.
__ovn_pki_pythons: >-
  {{ [inventory_hostname, __ovn_pki_signer] | map('extract', hostvars) | map(attribute='ansible_python_interpreter', default='auto')
     | map('regex_replace', '^auto.*', '/usr/bin/python3') }}

# The group that can read the key, if a program needs it that does not run as root.
__ovn_pki_group: "{{ ovn_pki_group or __ovn_names_own.user | replace('root', '') }}"

# The role ovn_ipsec needs other certificates.
__ovn_pki_key_type: ECC
__ovn_pki_organization: ""

# Whether the common name is the name of this host's chassis. For the role ovn_vtep, it is the name of a switch.
__ovn_pki_names_host: true
__ovn_pki_renames_host: "{{ __ovn_pki_names_host and __ovn_pki_found.common_name not in [none, ovn_pki_common_name] }}"

# For the additional certificates of IPsec and of a VTEP, the role leaves out the steps that concern other hosts, and does not extend the CA.
__ovn_pki_is_main_certificate: "{{ __ovn_pki_names_host and not __ovn_pki_organization }}"
__ovn_pki_does_site_steps: "{{ __ovn_names_does_site_steps and __ovn_pki_is_main_certificate }}"
__ovn_pki_extends_ca: "{{ __ovn_pki_is_main_certificate }}"

__ovn_pki_lacks_crypto: "{{ ['community.crypto'] | northbound.ovn.internal_plan('missing_collections') | length > 0 }}"

__ovn_pki_problems: "{{ ansible_facts | northbound.ovn.internal_plan('pki_problems', __ovn_pki_settings) }}"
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

# Whether the host has databases, has daemons that connect to the Southbound, and has no server.
__ovn_pki_is_member: "{{ ('ovn_central' in group_names and not __ovn_names_leaves_central) or 'ovn_interconnect' in group_names }}"
__ovn_pki_uses_southbound: "{{ ['ovn_chassis', 'ovn_sb_relay', 'ovn_vtep'] | select('in', group_names) is any }}"
__ovn_pki_has_no_server: >-
  {{ ('ovn_chassis' in group_names or 'ovn_clients' in group_names) and not __ovn_pki_is_member and 'ovn_sb_relay' not in group_names }}

# What the certificate must be, as options of tls_info.
__ovn_pki_wanted: "{{ __ovn_pki_certificate_settings | northbound.ovn.internal_plan('pki_requirements') }}"
__ovn_pki_certificate_settings:
  mode: "{{ ovn_pki_mode }}"
  private_key: "{{ ovn_pki_private_key }}"
  certificate: "{{ ovn_pki_certificate }}"
  ca_cert: "{{ ovn_pki_ca_cert }}"
  common_name: "{{ ovn_pki_common_name }}"
  subject_alt_names: "{{ ovn_pki_subject_alt_names if ovn_pki_mode == 'authority' else [] }}" # a provided certificate may have any
  usages: "{{ ovn_pki_usages }}"
  northbound: "{{ ovn_pki_northbound | bool }}"
  leaves_central: "{{ __ovn_names_leaves_central }}"
  days: "{{ ovn_pki_days | int }}"
  renew_days: "{{ ovn_pki_renew_days | int }}"
  user: "{{ __ovn_names_own.user | default('root') }}" # a client with ovn_pki_group can have any distribution
  group: "{{ __ovn_pki_group }}"
  authorities: "{{ __ovn_pki_authorities }}"

# The host whose CA is used, after read_ca.yml.
__ovn_pki_signer: "{{ __ovn_pki_copies.source if ovn_pki_ca_copies | bool else ovn_pki_ca_host }}"
__ovn_pki_copies: >-
  {{ (__ovn_pki_stored if __ovn_pki_stored is defined else __ovn_pki_stored_before | first | default({})).results | default([])
     | northbound.ovn.internal_plan('ca_copies', ovn_pki_ca_host, __ovn_pki_departing_members) }}
__ovn_pki_departing_members: >-
  {{ groups['ovn_central'] | default([]) | map('extract', hostvars) | selectattr('ovn_databases_state', 'defined')
     | selectattr('ovn_databases_state', 'eq', 'absent') | map(attribute='inventory_hostname') }}

# The hosts that can have the CA. With __ovn_pki_reuses_copies, the playbook deploy reads them only once in a run that changes nothing.
__ovn_pki_holders: "{{ ([ovn_pki_ca_host] + (groups['ovn_central'] | default([]) if ovn_pki_ca_copies | bool else [])) | unique }}"
__ovn_pki_stored_before: "{{ groups['ovn_central'] | default([]) | map('extract', hostvars, '__ovn_pki_stored') | select('defined') }}"
__ovn_pki_finds_copies: >-
  {{ ovn_pki_mode == 'authority' and __ovn_pki_holders | length > 1
     and not (__ovn_pki_reuses_copies | default(false) and __ovn_pki_stored_before | length > 0) }}

__ovn_pki_without_ca: |-
  If you have a copy of {{ ovn_pki_ca_directory }}, put it there, or on another host that you name in ovn_pki_ca_host.
  If a central host that has the CA is down, start it.
  If the CA is lost, move all certificates aside, so that the next run creates a new CA. Workloads keep running:
    {{ __ovn_names_groups | select('in', groups) | join(':')
       | northbound.ovn.internal_plan('ad_hoc_command', 'mv {0} {0}.lost removes={0}'.format(ovn_pki_certificate)) }}
  Then, if the databases are lost too, run northbound.ovn.restore, which recreates them from a backup. Otherwise, run this playbook again for all hosts.

# Suffix of the CA files: empty for the current CA, .new for the next one.
__ovn_pki_next: ""

# The certificate that the host should trust, followed by that of the next CA if there is one. strongSwan has no tunnel to a removed host, so its
# certificate does not change with each removal.
__ovn_pki_authorities: "{{ __ovn_pki_authority.authorities | default([]) | map(attribute='certificate' if __ovn_pki_organization else 'trusted') }}"
__ovn_pki_restricted: "{{ __ovn_pki_authority.certificates | default('') }}"

# Whether certificates must be issued before new files can be activated.
__ovn_pki_incomplete: "{{ __ovn_pki_plan.authority or __ovn_pki_plan.trust + __ovn_pki_plan.certificates != [] }}"

# The hosts that are known to have a certificate, of any CA, inside and outside this run.
__ovn_pki_certified: "{{ __ovn_pki_certified_inside + __ovn_pki_certified_outside }}"
__ovn_pki_certified_inside: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__ovn_pki_found.not_after', 'defined') | selectattr('__ovn_pki_found.not_after')
     | map(attribute='inventory_hostname') }}
__ovn_pki_certified_outside: "{{ __ovn_pki_outside.results | default([]) | selectattr('stat', 'defined') | selectattr('stat.exists') | map(attribute='item') }}"
__ovn_pki_hosts_outside: "{{ (groups['ovn_chassis'] | default([]) + groups['ovn_central'] | default([])) | reject('in', ansible_play_hosts_all) }}"

# What a removed host loses: its keys with their certificates, and its copy of the CA.
__ovn_pki_own_files: >-
  {{ [ovn_pki_private_key, ovn_pki_certificate, '/etc/ipsec.d/ovn/key.pem', '/etc/ipsec.d/ovn/cert.pem'] | product(['', '.old', '.new']) | map('join') }}
__ovn_pki_ca_files: >-
  {{ [ovn_pki_ca_directory ~ '/ca-key.pem', ovn_pki_ca_directory ~ '/ca.pem'] | product(['', '.old', '.new']) | map('join')
     + [ovn_pki_ca_directory] | product(['/ca-without-chassis.pem', '/ca-without-removed.pem', '/removed.json']) | map('join') }}
