---
- name: Find the copies of the CA
  ansible.builtin.include_tasks:
    file: "{{ role_path }}/tasks/find_copies.yml"
    apply:
      tags: [always]
  run_once: true
  when: __ovn_pki_finds_copies

- name: Read the certificates of the CA
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/update_ca.yml"
  vars: {__ovn_pki_only_reads: true}
