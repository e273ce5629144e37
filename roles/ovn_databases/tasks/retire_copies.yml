---
# The next site on this host must not be restored from the backups of this one. ovn_restore_from still reaches them.
- name: Rename the site's backup directory on the control node
  ansible.builtin.command:
    argv: [mv, "{{ __ovn_databases_copies }}", "{{ __ovn_databases_copies }}.until-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}"]
    removes: "{{ __ovn_databases_copies }}"
  run_once: true
  delegate_to: localhost
  vars:
    ansible_become: false
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
