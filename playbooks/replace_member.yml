---
# Recreates the members of a host in the clusters of both databases: after the host has lost its disk or changed its address (set ovn_address to the new
# one), or when a new host, already in the group ovn_central, takes the place of a lost one. The old servers are removed from the clusters, and the
# old certificates are locked out.
#
#   ansible-playbook northbound.ovn.replace_member -e ovn_host=central3 --check
#   ansible-playbook northbound.ovn.replace_member -e ovn_host=central3
- name: Replace members
  import_playbook: plays/members.yml
  vars: {__ovn_operation: replace}
