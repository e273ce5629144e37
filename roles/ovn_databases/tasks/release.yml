---
# For northbound.ovn.convert: takes the databases out of Pacemaker. Their newest files remain on the host that was active last, as standalone databases.
- name: Read which host of the Pacemaker cluster was active last
  ansible.builtin.shell:
    cmd: crm_node --name && crm_resource --resource ovn-databases --meta --get-parameter ovn-newest
  register: __ovn_databases_newest
  changed_when: false # it only reads
  failed_when: false # without Pacemaker, there is nothing to do
  check_mode: false

- name: Check that a cluster can be created afterwards
  ansible.builtin.assert:
    that:
      - groups['ovn_central'] | length in [1, 3, 5]
      - 1 in ansible_play_hosts | map('extract', hostvars, ['__ovn_databases_newest', 'stdout_lines']) | map('unique') | map('length')
    fail_msg: >-
      Nothing was changed. The group ovn_central must have 1, 3 or 5 hosts, among them {{ __ovn_databases_newest.stdout_lines | last }}, which has
      the newest data.
    quiet: true
  when: __ovn_databases_newest.rc == 0

- name: Remove the databases from Pacemaker, and keep their files
  when: __ovn_databases_newest.rc == 0
  block:
    - name: Stop the database servers
      ansible.builtin.shell:
        cmd: |
          set -e
          crm_resource --resource ovn-databases --meta --set-parameter target-role --parameter-value Stopped
          crm_resource --wait --timeout 120s
        removes: /usr/sbin/crm_resource # so that check mode reports the change
      changed_when: true

    - name: Move the database of the backup server aside
      northbound.ovn.internal_ovsdb_member:
        database: "{{ item.name }}"
        state: discarded
        unit: "{{ item.unit }}"
      loop: "{{ __ovn_databases_databases }}"
      loop_control:
        label: "{{ item.name }}"
      when: __ovn_databases_newest.stdout_lines | unique | length > 1

    - name: Remove the databases from Pacemaker
      ansible.builtin.command:
        cmd: cibadmin --delete-all --force --xpath "/cib/configuration/*/*[starts-with(@id,'ovn-databases')]"
        removes: /usr/sbin/cibadmin # so that check mode reports the change
      changed_when: true
