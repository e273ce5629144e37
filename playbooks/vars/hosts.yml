---
# The groups that only some deployments have, as the end of a host pattern. A pattern that names a missing group would cause a warning.
__ovn_others: "{{ ['ovn_sb_relay', 'ovn_interconnect', 'ovn_vtep', 'ovn_clients'] | select('in', groups) | map('regex_replace', '^', ':') | join }}"

# The hosts of this run that differ from their settings, by what they need. The playbook deploy changes only these. With --tags, it does not compare the
# central hosts.
__ovn_chassis_differing: >-
  {{ groups['ovn_chassis'] | default([]) | map('extract', hostvars | default({}), '__ovn_chassis_plan') | select('defined') | first | default({}) }}
__ovn_central_plans: >-
  {{ groups['ovn_central'] | default([]) | map('extract', hostvars | default({}), '__ovn_central_plan') | select('defined') | reject('skipped') | list }}
__ovn_central_differing: >-
  {{ [ovn_deploy_central | default('ovn_central') ~ __ovn_not_unreachable]
     if __ovn_central_plans | selectattr('deploy') | list or not __ovn_central_plans else [] }}
__ovn_central_result: "{{ __ovn_central_plans | first | default({}) }}"
__ovn_always: "{{ __ovn_others.split(':')[1:] }}"

# The hosts of the role ovn_kubernetes.
__ovn_kubernetes_hosts: "{{ groups['ovn_central'] + groups['ovn_kubernetes'] if groups['ovn_kubernetes'] | default([]) else [] }}"

# The gateway chassis that announce addresses by BGP.
__ovn_speakers: "{{ groups['ovn_chassis'] | default([]) | northbound.ovn.internal_plan('bgp_hosts', hostvars | default({})) }}"

# Whether ovn_ipsec is set, also to false.
__ovn_sets_ipsec: >-
  {{ ovn_ipsec is defined
     or (groups['ovn_central'] | default([]) + groups['ovn_chassis'] | default([])) | map('extract', hostvars | default({}))
        | selectattr('ovn_ipsec', 'defined') | list | length > 0 }}

# Whether the CA can be on more than one host.
__ovn_has_ca_copies: >-
  {{ groups['ovn_central'] | default([]) | length > 1 or ovn_pki_ca_host is defined
     or groups['ovn_central'] | default([]) | map('extract', hostvars | default({})) | selectattr('ovn_pki_ca_host', 'defined') | list | length > 0 }}

# The end of a pattern that excludes the hosts of tasks/unreachable.yml.
__ovn_not_unreachable: "{{ ':!ovn_unreachable' if 'ovn_unreachable' in groups else '' }}"

# Every play that runs a role needs this. The playbooks gather the facts themselves, and have their own plays for the steps that concern other hosts, because
# they skip the roles of unchanged hosts.
__ovn_in_playbook: true

# The hosts whose differences can concern the other chassis of the site.
__ovn_registry_readers: >-
  {{ [] if __ovn_central_result.first | default(false) else __ovn_chassis_differing.chassis | default([]) + __ovn_central_result.firewall | default([]) }}
