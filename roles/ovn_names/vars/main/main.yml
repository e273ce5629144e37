---
# The names in the distribution of this host, from the file of its family in this directory.
__ovn_names_own: "{{ lookup('ansible.builtin.vars', '__ovn_names_' ~ ansible_facts['os_family'].lower(), default='') or undef(__ovn_names_unsupported) }}"
__ovn_names_unsupported: The roles support only Debian, Ubuntu and Enterprise Linux. Remove hosts with other distributions from the OVN groups.

# What the servers of all databases but the Southbound trust: the CA, without the certificates of chassis.
__ovn_names_closed_ca_cert: "{{ ovn_databases_ca_cert | default(ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem')) | dirname }}/ca-without-chassis.pem"

# The groups of the site's hosts. A host departs if the run takes it out of its last group.
__ovn_names_groups: [ovn_central, ovn_chassis, ovn_sb_relay, ovn_interconnect, ovn_vtep, ovn_clients]
__ovn_names_leaves_central: "{{ 'ovn_central' in group_names and ovn_databases_state | default('present') == 'absent' }}"
__ovn_names_leaves_chassis: "{{ 'ovn_chassis' in group_names and ovn_controller_state | default('present') == 'absent' }}"
__ovn_names_kept_groups: >-
  {{ __ovn_names_groups | select('in', group_names)
     | difference((['ovn_central'] if __ovn_names_leaves_central else []) + (['ovn_chassis'] if __ovn_names_leaves_chassis else [])) }}
__ovn_names_departs: "{{ (__ovn_names_leaves_central or __ovn_names_leaves_chassis) and __ovn_names_kept_groups | length == 0 }}"

__ovn_names_manage_packages: "{{ ovn_manage_packages | default(true) | bool }}"

# No playbook upgrades a host that has departed.
__ovn_names_holds_packages: "{{ ovn_hold_packages | default(true) | bool and not __ovn_names_departs }}"

# What the role ovn_packages puts on a host. If the roles do not manage the packages, the files are neither written nor removed.
__ovn_names_hold_list:
  role: ovn_packages
  parts:
    - name: hold
      wanted: "{{ __ovn_names_manage_packages and __ovn_names_holds_packages }}"
      removal: "{{ 'unwanted' if __ovn_names_manage_packages else 'with_role' }}"
      files: "{{ __ovn_names_own.hold_files }}"

# The ovn_controller role writes this file on every chassis.
__ovn_names_chassis_drop_in: /etc/systemd/system/ovn-controller.service.d/northbound.conf

# Whether the roles also do the steps that concern other hosts: port filters, CA copies and tunnel encryption. The playbooks have plays for these steps.
__ovn_names_does_site_steps: "{{ not __ovn_in_playbook | default(false) }}"
