---
# What the first play of plays/members.yml checks, in addition to databases.yml.
__ovn_hosts: "{{ query('ansible.builtin.inventory_hostnames', ovn_host) if ovn_host is defined else [] }}"

# The rules that this call breaks.
__ovn_complaints: "{{ __ovn_rules | rejectattr('holds') | map(attribute='message') | list }}"
__ovn_rules:
  - holds: "{{ ovn_databases_mode | default('raft') == 'raft' }}"
    message: >-
      ovn_databases_mode is {{ ovn_databases_mode | default('raft') }}, but only a Raft cluster has members. Set it to raft and run northbound.ovn.convert
      first.
  - holds: "{{ __ovn_hosts | length > 0 and __ovn_hosts | difference(groups['ovn_central']) | length == 0 }}"
    message: >-
      ovn_host is {{ ovn_host }}, but may only select hosts of the group ovn_central: {{ groups['ovn_central'] | join(', ') }}.
  - holds: >-
      {{ __ovn_operation != 'remove' or groups['ovn_central'] | first not in __ovn_hosts or ovn_pki_ca_host is defined or not __ovn_names_tls
         or ovn_pki_mode | default('authority') != 'authority' or ovn_pki_ca_copies | default(true) | bool }}
    message: >-
      {{ groups['ovn_central'] | first }} has the CA that signs all certificates, because it is the first host of ovn_central. Set in the inventory where
      the CA is from now on: ovn_pki_ca_host={{ groups['ovn_central'] | first }} leaves it there. To move it, copy
      {{ ovn_pki_ca_directory | default('/etc/ovn/pki') }} to another host and name that host.
