---
# For the servers of all databases but the Southbound. They trust the file __ovn_names_closed_ca_cert, which differs from ovn_pki_ca_cert in one thing:
# certificates of chassis are refused.
- name: Find the copies of the CA
  ansible.builtin.include_tasks:
    file: "{{ role_path }}/tasks/find_copies.yml"
    apply:
      tags: [always]
  run_once: true
  when: __ovn_pki_finds_copies

# Other roles do not see the lifetime that a play gives to this role.
- name: Write the restricted certificate of the CA
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/update_ca.yml"
  vars: {__ovn_pki_extends_ca: false}

- name: Trust the restricted CA certificate on this host
  ansible.builtin.copy:
    dest: "{{ __ovn_names_closed_ca_cert }}"
    content: "{{ __ovn_pki_restricted }}"
    owner: root
    group: root
    mode: "0644"
  register: __ovn_pki_closed
  failed_when: __ovn_pki_closed is failed and not ansible_check_mode # check mode has created no directory
  when: __ovn_pki_restricted | length > 0 and not __ovn_names_departs

- name: Handle a provided, missing or unreachable CA
  ansible.builtin.include_tasks: restrict_without_ca.yml
  when: __ovn_pki_restricted | length == 0 and not __ovn_names_departs
