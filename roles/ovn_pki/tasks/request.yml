---
# Stages a new key and certificate beside those in use, with .new at the end of their names. internal_tls_rotation activates them.
- name: Create a key, and sign its certificate
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/sign.yml"

- name: Write the new host certificate
  ansible.builtin.copy:
    dest: "{{ ovn_pki_certificate }}.new"
    content: "{{ __ovn_pki_signed.certificate }}"
    mode: "0644"
