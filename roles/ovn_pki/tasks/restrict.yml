---
# For the servers of all databases but the Southbound. They trust the file __ovn_names_closed_ca_cert, which differs from ovn_pki_ca_cert in one thing:
# certificates of chassis are refused.
- name: Write the restricted certificate of the CA
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/restrict_ca.yml"

- name: Trust the restricted CA certificate on this host
  ansible.builtin.copy:
    dest: "{{ __ovn_names_closed_ca_cert }}"
    content: "{{ __ovn_pki_restricted.certificates }}"
    owner: root
    group: root
    mode: "0644"
  register: __ovn_pki_closed
  failed_when: __ovn_pki_closed is failed and not ansible_check_mode # check mode has created no directory
  when: __ovn_pki_restricted.certificates | default('') | length > 0

- name: Handle a provided, missing or unreachable CA
  ansible.builtin.include_tasks: restrict_without_ca.yml
  when: __ovn_pki_restricted.certificates | default('') | length == 0
