---
# Connects to `access.ports` of the central hosts with the files in /run/`access.name`, from an address that the port filter admits. Every server must accept
# them, or with `access.accepted: false` reject them.
- name: Connect with the certificate of {{ access.name ~ access.suffix | default('') }}
  northbound.ovn.tls_info:
    private_key: /run/{{ access.name }}/key.pem{{ access.suffix | default('') }}
    certificate: /run/{{ access.name }}/cert.pem{{ access.suffix | default('') }}
    ca_cert: /run/{{ access.name }}/ca.pem
    peers: "{{ lab_servers }}"
  register: lab_access
  failed_when: >-
    lab_access.problems | length != (0 if access.accepted else lab_servers | length)
    or lab_access.problems | reject('search', 'do not trust each other') | length > 0
  vars:
    lab_servers: >-
      {{ access.hosts | default(groups['ovn_central']) | map('extract', hostvars, 'ovn_address') | northbound.ovn.internal_remotes(access.ports) }}
