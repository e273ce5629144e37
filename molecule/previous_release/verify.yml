---
- name: Update a site that the roles alone have deployed
  ansible.builtin.import_playbook: roles_only.yml

- name: Verify that deploy takes over a site of an earlier release, without an interruption or a changed row
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Read the Northbound
      northbound.ovn.ovsdb_backup: &northbound
        database: OVN_Northbound
      check_mode: true
      register: lab_before

    - name: Start the streams
      ansible.builtin.include_tasks: ../resources/streams/begin.yml

    - name: Deploy
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run: {playbook: deploy}

    - name: Evaluate the streams
      ansible.builtin.include_tasks: ../resources/streams/end.yml
      vars:
        streams: {what: move from an earlier release}

    - name: Read the Northbound again
      northbound.ovn.ovsdb_backup: *northbound
      check_mode: true
      register: lab_after

    - name: Check that no row has changed
      ansible.builtin.assert:
        that: lab_before.content == lab_after.content
        fail_msg: "{{ [lab_before.content, lab_after.content] | to_nice_json }}"

    - name: Deploy again
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run: {playbook: deploy, changes: false}

    # The first run marks the ports of the three namespaces, which earlier releases left unmarked.
    - name: Store the network again, twice
      ansible.builtin.command:
        argv: "{{ ['ansible-playbook', playbook_dir ~ '/stored.yml'] + lab_inventories }}"
      environment: "{{ lab_output }}"
      register: lab_stored
      changed_when: false
      failed_when: lab_stored.rc != 0 or lab_stored.stdout is not search(item)
      loop: ['changed=[03] ', 'changed=0 ']
      delegate_to: localhost
      vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

    - name: Check the health
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run: {playbook: health, changes: false}

- name: Verify that a backup of an earlier release can be restored
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Delete the databases
      ansible.builtin.shell:
        cmd: |
          rm -r /var/lib/ovn /var/backups/ovn
          systemctl kill --signal=KILL ovn-ovsdb-server-nb ovn-ovsdb-server-sb
      changed_when: false
      loop: "{{ groups['ovn_central'] }}"
      delegate_to: "{{ item }}"

    - name: Restore the backup of the earlier release
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run:
          playbook: restore
          options: ["--extra-vars=ovn_restore_from={{ lab_release_backups }}", "--extra-vars=ovn_restore_confirm=true"]
          changes: true

    - name: Read the restored Northbound
      northbound.ovn.ovsdb_backup: *northbound
      check_mode: true
      register: lab_restored

    - name: Check that every row has returned
      ansible.builtin.assert:
        that: lab_before.content == lab_restored.content
        fail_msg: "{{ [lab_before.content, lab_restored.content] | to_nice_json }}"

- name: Verify that remove leaves nothing of either release, also on hosts without records
  hosts: lab
  gather_facts: false
  tasks:
    - name: Delete the records of a central host and a chassis
      ansible.builtin.file:
        path: /var/lib/northbound-ovn
        state: absent
      when: inventory_hostname in ['c3', 'h2']

    - name: Remove OVN
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars: {run: {playbook: remove, options: ["--extra-vars=ovn_remove_confirm=5@{{ ovn_address }} ovn_remove_ports=true"], changes: true}}
      when: inventory_hostname == groups['ovn_central'] | first

    - name: Check that no daemon or file is left
      ansible.builtin.shell: |
        pgrep --list-full '^ovn-'
        find /etc/systemd /etc/default /etc/apt /usr/local /var/lib/northbound* -name '*ovn*' ! -path '/etc/default/ovn-central' ! -path '*.requires*'
      register: lab_left
      changed_when: false # it only reads
      failed_when: lab_left.stdout | length > 0
