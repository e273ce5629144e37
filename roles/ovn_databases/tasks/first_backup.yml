---
# The timers make their first backups up to a day later.
- name: Write the first backups
  ansible.builtin.command:
    argv: [/usr/local/sbin/ovn-backup.sh, "{{ item }}", "{{ ovn_databases_backup_directory }}", "0"]
    creates: "{{ ovn_databases_backup_directory }}/{{ item }}-*Z.db.gz" # so that check mode reports the change
  loop: "{{ __ovn_databases_plan.without_backup }}"
  throttle: 1 # a server does not respond while it writes a backup
  when: __ovn_databases_backs_up
