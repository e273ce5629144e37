---
# For the answer of an operation. Its play includes all hosts of the operation, so that it sees those that have failed in earlier plays.
__ovn_run:
  hosts: "{{ ansible_play_hosts_all }}"
  completed: "{{ ansible_play_hosts }}"
  check: "{{ ansible_check_mode }}"
  limit: "{{ ansible_limit | default('') }}"

# What the ovn_pki role has reported about the certificates of removed hosts.
__ovn_lock_outs: "{{ ansible_play_hosts_all | map('extract', hostvars) | map(attribute='__ovn_pki_lock_out.lines', default=[]) | flatten | unique }}"
