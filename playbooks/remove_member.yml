---
# Removes hosts from the clusters of both databases, whether they run or not. ovn-northd and every chassis stop using them. Database files are moved
# aside, not deleted. Remove the hosts from the ovn_central group afterward.
# Their certificates are locked out. A central host also has the CA key, so see docs/guides/certificates.md if a host was stolen.
#
#   ansible-playbook northbound.ovn.remove_member -e ovn_host=central3 --check
#   ansible-playbook northbound.ovn.remove_member -e ovn_host=central3
- name: Remove members
  import_playbook: plays/members.yml
  vars: {__ovn_operation: remove}
