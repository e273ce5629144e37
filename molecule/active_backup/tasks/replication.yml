---
# Waits until the server on `lab_host` is active or replicates, as `lab_state` says.
- name: Wait for {{ lab_host ~ ' to be ' ~ lab_state }}
  northbound.ovn.internal_ovsdb_member_info:
  register: lab_members
  until: lab_members.members | default({}) | dict2items | map(attribute='value.replication') | unique == [lab_state]
  retries: 60
  delay: 2
  delegate_to: "{{ lab_host }}"
