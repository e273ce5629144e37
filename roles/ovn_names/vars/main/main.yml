---
# The names in the distribution of this host, from the file of its family in this directory.
__ovn_names_own: "{{ lookup('ansible.builtin.vars', '__ovn_names_' ~ ansible_facts['os_family'].lower(), default='') or undef(__ovn_names_unsupported) }}"
__ovn_names_unsupported: The roles support only Debian, Ubuntu and Enterprise Linux. Remove hosts with other distributions from the OVN groups.

# What the servers of all databases but the Southbound trust: the CA, without the certificates of chassis.
__ovn_names_closed_ca_cert: "{{ ovn_databases_ca_cert | default(ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem')) | dirname }}/ca-without-chassis.pem"

__ovn_names_manage_packages: "{{ ovn_manage_packages | default(true) | bool }}"

# What the role ovn_packages puts on a host. If the roles do not manage the packages, the files are neither written nor removed.
__ovn_names_hold_list:
  role: ovn_packages
  parts:
    - name: hold
      wanted: "{{ __ovn_names_manage_packages and ovn_hold_packages | default(true) | bool }}"
      removal: "{{ 'unwanted' if __ovn_names_manage_packages else 'with_role' }}"
      files: "{{ __ovn_names_own.hold_files }}"

# The ovn_controller role writes this file on every chassis.
__ovn_names_chassis_drop_in: /etc/systemd/system/ovn-controller.service.d/northbound.conf

# Whether the roles also do the steps that concern other hosts: port filters, CA copies and tunnel encryption. The playbooks have plays for these steps.
__ovn_names_does_site_steps: "{{ not __ovn_in_playbook | default(false) }}"
