---
# All three central hosts lose their databases, and one of them everything else of OVN as well. The copies on the control node restore every row with
# its uuid, and no packet is lost meanwhile.
- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Stop the writes, because the backup does not contain later ones
  ansible.builtin.systemd_service: {name: lab-writes, state: stopped}
  changed_when: false
  delegate_to: h2

- name: Back up
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: backup, options: ["--extra-vars=ovn_backup_fetch={{ lab_backups }}"], changes: true}

- name: Delete the databases and the backups on the central hosts
  ansible.builtin.shell:
    cmd: |
      rm -r /var/lib/ovn /var/backups/ovn
      systemctl kill --signal=KILL ovn-ovsdb-server-nb ovn-ovsdb-server-sb
  changed_when: false
  loop: "{{ groups['ovn_central'] }}"
  delegate_to: "{{ item }}"

- name: Uninstall OVN on c3
  ansible.builtin.shell:
    cmd: |
      set -e
      systemctl stop ovn-central ovn-northd 'ovn-backup@*.timer'
      DEBIAN_FRONTEND=noninteractive apt-get -q -y --allow-change-held-packages purge ovn-central ovn-host ovn-common openvswitch-switch openvswitch-common
      rm -r /etc/systemd/system/ovn-* /usr/local/*/ovn-backup.sh /etc/ovn /run/ovn
      systemctl daemon-reload
  changed_when: false
  delegate_to: c3

- name: Check that the restore fails without a backup
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: restore, refuses: "OVN_Northbound: no intact backup .* ovn_restore_from"}

- name: Check that the loss must be confirmed
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: restore, options: "{{ lab_from }}", refuses: "OVN_Northbound: not running. It returns to its state of .* ago.*ovn_restore_confirm=true"}
    lab_from: &from ["--extra-vars=ovn_restore_from={{ lab_backups }}"]

- name: Check that nothing was written
  ansible.builtin.command: find /var/lib/ovn /var/backups/ovn -type f -not -name '.*'
  register: lab_found
  changed_when: false
  failed_when: lab_found.stdout | length > 0
  loop: "{{ groups['ovn_central'] }}"
  delegate_to: "{{ item }}"

- name: Restore
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: restore, options: "{{ lab_from + ['--extra-vars=ovn_restore_confirm=true'] }}", changes: true}
    lab_from: *from

- name: Restore again
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run:
      playbook: restore
      options: "{{ lab_from + ['--extra-vars=ovn_restore_confirm=true'] }}"
      says: running on c1, c2, c3, and stays unchanged
      changes: false
    lab_from: *from

- name: Find the backup
  northbound.ovn.ovsdb_backup_info:
    directory: "{{ lab_backups }}"
  register: lab_fetched
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Read the Northbound
  northbound.ovn.ovsdb_backup:
    database: OVN_Northbound
  check_mode: true
  register: lab_now

- name: Check that every row is present with its uuid
  ansible.builtin.assert:
    that: lab_now.content == lab_fetched.newest.OVN_Northbound.content

- name: Check that a change reaches every chassis
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-restored
    wait: hv
    timeout: 90

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars: {streams: {what: restore, writes: {still: 3600}}} # they were stopped
