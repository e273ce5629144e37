---
- name: Check that the CA can be used
  ansible.builtin.fail:
    msg: "{{ inventory_hostname }} needs a certificate, but the CA on {{ __ovn_pki_signer }} cannot be used. {{ __ovn_pki_authority.msg | default('') }}"
  when: __ovn_pki_authority is failed and __ovn_pki_authority is reachable

- name: Check that no host has a certificate of a missing CA
  ansible.builtin.include_tasks: second_ca.yml
  run_once: true # reads the results of all hosts
  when:
    - __ovn_pki_authority is reachable
    - __ovn_pki_authorities | length == 0
    - __ovn_pki_hosts_outside | length > 0 or __ovn_pki_certified_inside | length > 0

- name: Import an existing CA
  ansible.builtin.include_tasks: import_ca.yml
  when:
    - (ovn_pki_import_ca_cert ~ ovn_pki_import_ca_key) | length > 0
    - __ovn_pki_authority is reachable
    - __ovn_pki_authorities | length == 0

- name: Report a certificate that this run does not issue
  ansible.builtin.include_tasks: not_issued.yml
  when: ansible_check_mode or __ovn_pki_authority is unreachable

- name: Create the CA
  ansible.builtin.include_tasks: ca.yml
  when:
    - not ansible_check_mode
    - __ovn_pki_authorities | length == 0

- name: Extend the CA if necessary, and write its restricted certificates
  ansible.builtin.include_tasks: update_ca.yml
  when:
    - not ansible_check_mode
    - __ovn_pki_authority.is_outdated or __ovn_pki_authorities | length == 0

- name: Update the trusted CA certificate
  ansible.builtin.include_tasks: refresh.yml
  when:
    - not ansible_check_mode
    - __ovn_pki_found.authorities | length > 0

- name: Add the host to the database port filter
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_firewall
    tasks_from: block_chassis
    apply:
      tags: [ovn_pki_configure]
  when:
    - __ovn_pki_does_site_steps
    - group_names | intersect(['ovn_chassis', 'ovn_vtep', 'ovn_clients', 'ovn_sb_relay']) | length > 0

- name: Issue the host certificate
  ansible.builtin.include_tasks: certificate.yml
  when:
    - not ansible_check_mode
    - __ovn_pki_found.problems | length > 0

# The ovn_databases role writes this file too, but cannot find a CA whose location is set only for this role.
- name: Write the CA certificate that refuses chassis
  ansible.builtin.include_tasks: restrict.yml
  vars: {ovn_databases_ca_cert: "{{ ovn_pki_ca_cert }}"}
  when:
    - __ovn_pki_does_site_steps and not ansible_check_mode
    - __ovn_pki_is_member
