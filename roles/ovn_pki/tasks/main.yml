---
- name: Check the settings and certificates
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [always, ovn_pki_preflight]
  when: not (__ovn_pki_checked | default(false))
  tags: [always, ovn_pki_preflight]

- name: Issue a certificate
  ansible.builtin.include_tasks:
    file: configure.yml
    apply:
      tags: [ovn_pki_configure]
  when:
    - ovn_pki_mode == 'authority'
    - __ovn_pki_found.problems | length > 0
    - not __ovn_names_departs
  tags: [ovn_pki_configure]

- name: Copy the CA to the central hosts
  ansible.builtin.include_tasks:
    file: copy_ca.yml
    apply:
      tags: [ovn_pki_configure]
  when:
    - __ovn_pki_does_site_steps
    - ovn_pki_mode == 'authority'
    - __ovn_pki_holders | length > 1
    - "'ovn_central' in group_names"
  tags: [ovn_pki_configure]

- name: Verify the certificate
  ansible.builtin.import_tasks: verify.yml
  when: not __ovn_names_departs
  tags: [ovn_pki_verify]
