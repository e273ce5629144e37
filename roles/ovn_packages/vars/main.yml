---
# The ovn_vtep role does not turn the hold on or off, because the upgrade playbook skips hosts that have no other role.
__ovn_packages_hold: "{{ omit if 'ovn-controller-vtep' in __ovn_packages_names else __ovn_names_holds_packages }}"
