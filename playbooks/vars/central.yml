---
# For the comparison of the central hosts in tasks/compare_central.yml.

# Whether the comparison covers all settings of the host. Otherwise only the roles can tell, or have a message for it.
__ovn_central_covered: >-
  {{ ovn_databases_mode in ['raft', 'standalone'] and ovn_databases_state == 'present' and ovn_northd_state == 'present'
     and ovn_databases_tls | bool == __ovn_names_tls
     and (not __ovn_names_tls or __ovn_central_certified) }}
__ovn_central_certified: >-
  {{ __ovn_pki_problems | length == 0 and (ovn_pki_mode == 'provided' or (__ovn_pki_restricted | length > 0 and not __ovn_pki_authority.is_outdated)) }}

__ovn_central_ports: "{{ __ovn_databases_databases | map(attribute='ports') | flatten }}"

__ovn_central_guard:
  ports: "{{ __ovn_firewall_guarded }}"
  refused: "{{ __ovn_firewall_access.refused }}"
  prune: "{{ __ovn_firewall_access.unknown | length == 0 }}"
__ovn_central_unguarded: {ports: [], refused: [], prune: true}
