---
# Variables that rotate_certificates.yml passes to the role ovn_pki, in addition to databases.yml.
__ovn_everyone: "{{ query('ansible.builtin.inventory_hostnames', 'ovn_central:ovn_chassis' ~ __ovn_others) }}"

__ovn_pki_hosts: "{{ query('ansible.builtin.inventory_hostnames', ovn_host | default('ovn_central:ovn_chassis' ~ __ovn_others, true)) }}"
__ovn_pki_absent: >-
  {{ __ovn_everyone | reject('in', __ovn_pki_hosts | intersect(ansible_play_hosts))
     | reject('in', (ovn_rotate_certificates_lost | default('')).split(',')) | list }}
__ovn_pki_leaked: "{{ ovn_rotate_certificates_leaked | default(false) | bool }}"
__ovn_pki_age: "{{ 0 if __ovn_pki_leaked else ovn_rotate_certificates_age | default(1) }}"
__ovn_pki_replace: "{{ __ovn_pki_leaked or ovn_rotate_certificates_authority | default(false) | bool }}"

# Whether this run ends by closing the connections that previous certificates have opened.
__ovn_pki_closes: "{{ __ovn_pki_leaked and ovn_rotate_certificates_steps | default(3) | int >= 3 }}"

# What the operator must do after a key has leaked.
__ovn_pki_remaining:
  - No host of this run accepts a certificate of the old CA any more.
  - >-
    {{ '' if ovn_pki_mode | default('authority') == 'provided' or __ovn_pki_ca_request is defined else
       'This run has completed an earlier replacement of the CA. If the key was compromised after that one had begun, run the playbook again.' }}
  - >-
    {{ 'Copy ' ~ ovn_pki_ca_directory | default('/etc/ovn/pki') ~ ' of the CA host to a safe place again.'
       if ovn_pki_mode | default('authority') == 'authority' and __ovn_pki_stored is undefined else '' }}
  - Give new certificates to clients outside the inventory.
  - >-
    {{ 'Replace the CA certificate of this site in ovn_interconnect_ca_certs of all sites, and run northbound.ovn.interconnect there. Until then, they accept
       the old CA.' if ovn_interconnect_ca_certs | default([]) else '' }}
  - >-
    {{ 'Run northbound.ovn.deploy for ' ~ ovn_rotate_certificates_lost ~ ' if they return. Until then, they accept the old CA.'
       if ovn_rotate_certificates_lost | default('') else '' }}

# The endpoints of this host's servers, and of the servers that it connects to.
__ovn_pki_endpoints: >-
  {{ inventory_hostname | northbound.ovn.internal_plan('pki_endpoints',
       hostvars, __ovn_names_databases.ovn_central, mode=ovn_databases_mode | default('raft'),
       listen=ovn_databases_listen_addresses | default(none), raft=ovn_databases_address | default(none)) }}
__ovn_pki_peers: >-
  {{ ovn_sb_remotes | default(__ovn_names_addresses | northbound.ovn.internal_remotes(6642))
     + (ovn_nb_remotes | default(__ovn_names_addresses | northbound.ovn.internal_remotes(6641)) if inventory_hostname in groups['ovn_central'] else []) }}
