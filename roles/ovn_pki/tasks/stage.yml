---
# Stages new files beside those in use, with .new at the end of their names.
- name: Create the next CA
  ansible.builtin.include_tasks: ca.yml
  vars:
    __ovn_pki_next: .new
  when: __ovn_pki_plan.authority

- name: Read the certificates of both CAs
  ansible.builtin.include_tasks: update_ca.yml
  when: __ovn_pki_plan.authority

- name: Plan the certificates of the next CA
  ansible.builtin.include_tasks: plan.yml
  when: __ovn_pki_plan.authority

- name: Stage the next CA certificate
  ansible.builtin.copy:
    dest: "{{ ovn_pki_ca_cert }}.new"
    content: "{{ __ovn_pki_authorities | last }}\n"
    mode: "0644"
  when: inventory_hostname in __ovn_pki_plan.trust

- name: Stage a new host certificate
  ansible.builtin.include_tasks: request.yml
  vars:
    __ovn_pki_next: "{{ (__ovn_pki_authorities | length > 1) | ternary('.new', '') }}"
  when: inventory_hostname in __ovn_pki_plan.certificates

- name: Check the staged certificates
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/preflight.yml"

- name: Compare the staged certificates of all hosts
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan.yml"
