---
- name: Check the IPsec groups and variables
  ansible.builtin.import_tasks: preflight.yml
  tags: [ovn_ipsec_preflight, always]

# The ovn_controller role has done this before it created the tunnels. A skipped import would overwrite its plan.
- name: Block unencrypted tunnel packets, or allow them
  ansible.builtin.include_tasks:
    file: policy.yml
    apply:
      tags: [ovn_ipsec_configure]
  when: ovn_ipsec is defined and 'northbound.ovn.ovn_controller' not in ansible_parent_role_names | default([])
  tags: [ovn_ipsec_configure]

- name: Install the packages
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: "{{ __ovn_ipsec_list | northbound.ovn.internal_plan('packages_of') }}"
  tags: [ovn_ipsec_install]

- name: Configure IPsec
  ansible.builtin.import_tasks: configure.yml
  when: not __ovn_ipsec_fresh
  tags: [ovn_ipsec_configure]

- name: Start the daemons
  ansible.builtin.import_tasks: service.yml
  tags: [ovn_ipsec_service]

- name: Verify the daemons
  ansible.builtin.import_tasks: verify.yml
  when: not ansible_check_mode
  tags: [ovn_ipsec_verify]

- name: Encrypt the tunnels, or stop encrypting them
  ansible.builtin.include_tasks: encryption.yml
  when: __ovn_names_does_site_steps and ovn_ipsec is defined
