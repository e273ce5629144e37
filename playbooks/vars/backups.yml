---
# Paths of the backups, and values that playbooks derive from `__ovn_found`, the result of internal_ovsdb_member_info on each central host.
__ovn_backups: "{{ ovn_databases_backup_directory | default('/var/backups/ovn') }}"
__ovn_members: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['__ovn_found', 'members']))) }}"
__ovn_serving: "{{ __ovn_members | northbound.ovn.internal_plan('serving_hosts') }}"

# For backup.yml: the hosts of databases, and the targets of the copies. A relative directory is relative to the current directory, not to the playbook.
__ovn_servers: "ovn_central{{ ':ovn_interconnect' if 'ovn_interconnect' in groups }}"
__ovn_fetch_directories: "{{ ([__ovn_site_directory] + ([ovn_backup_fetch | expanduser | realpath] if ovn_backup_fetch is defined else [])) | select | list }}"
__ovn_copies: "{{ query('ansible.builtin.inventory_hostnames', ovn_backup_copy) if ovn_backup_copy | default('') else [] }}"

# The control node's directory for the copies of a site with one central host; otherwise empty. It needs the addresses of that host.
__ovn_site_directory: >-
  {{ groups['ovn_central'] | northbound.ovn.internal_plan('copy_directory', hostvars) if groups['ovn_central'][0] in ansible_play_hosts else '' }}

# For restore.yml: the directory on the control node, and the newest backups, by host.
__ovn_restore_directory: "{{ ovn_restore_from | expanduser | realpath if ovn_restore_from is defined else __ovn_site_directory }}"
__ovn_backups_found: >-
  {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['__ovn_kept', 'newest'])))
     | combine({'control-node': __ovn_fetched.newest} if __ovn_restore_directory else {}) }}

# For restore.yml and recover_quorum.yml: the hosts that are lost for good, the other central hosts, and a pattern for these.
__ovn_lost: "{{ query('ansible.builtin.inventory_hostnames', ovn_host) if ovn_host | default('') else [] }}"
__ovn_staying: "{{ groups['ovn_central'] | default([]) | reject('in', __ovn_lost) | list }}"
__ovn_remaining: "ovn_central{{ __ovn_lost | map('regex_replace', '^', ':!') | join }}"
__ovn_southbound_clients: "{{ groups['ovn_sb_relay'] | default([]) + groups['ovn_chassis'] | default([]) }}"

# For tasks/recreate_databases.yml: which roles the central hosts need.
__ovn_needs: "{{ ansible_play_hosts | map('extract', hostvars, '__ovn_central_found') | list | northbound.ovn.internal_plan('recreation_needs', __ovn_lost) }}"
