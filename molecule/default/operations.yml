---
# The main way through each daily operation. The scenarios lifecycle, recovery, rotate, chassis and production add traffic, faults and refusals.
- name: Verify that rolling_restart restarts every server, and keeps the clusters healthy
  hosts: ovn_central[0]
  gather_facts: false
  tasks:
    - name: Read the processes of the servers
      ansible.builtin.command: &processes cat /run/ovn/ovnnb_db.pid /run/ovn/ovnsb_db.pid /run/ovn/ovn-northd.pid
      register: lab_before
      changed_when: false # it only reads
      loop: &central "{{ groups['ovn_central'] }}"
      delegate_to: "{{ item }}"

    - name: Restart the servers, and check the deployment
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      loop:
        - {playbook: rolling_restart, changes: true}
        - {playbook: health, changes: false, lines: 80}
      loop_control: {loop_var: run}

    - name: Check that each process is new
      ansible.builtin.command: *processes
      register: lab_after
      changed_when: false # it only reads
      failed_when: lab_after.rc != 0 or lab_after.stdout_lines | intersect(lab_before.results[index].stdout_lines) | length > 0
      loop: *central
      loop_control: {index_var: index}
      delegate_to: "{{ item }}"

- name: Verify that drain_chassis moves a gateway
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults: &northbound
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Add a second gateway
      northbound.ovn.logical_router_port:
        router: edge
        name: edge-public
        gateway_chassis: [{chassis_name: h1, priority: 20}, {chassis_name: h2, priority: 10}]
        wait: hv

    - name: Drain the first gateway
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars: {run: {playbook: drain_chassis, options: [--extra-vars=ovn_host=h1], changes: true}}

    - name: Check that the second gateway is active
      ansible.builtin.shell: >-
        ovn-sbctl --no-leader-only get Chassis "$(ovn-sbctl --no-leader-only get Port_Binding cr-edge-public chassis)" name
      register: lab_active
      changed_when: false # it only reads
      failed_when: lab_active.stdout != 'h2'

- name: Verify that health finds lost databases, and restore returns them from a backup
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults: *northbound
  tasks:
    - name: Give the Northbound the schema version of an earlier release
      ansible.builtin.shell: |
        set -e
        sed '0,/"version": "[0-9.]*"/s//"version": "6.1.0"/' /usr/share/ovn/ovn-nb.ovsschema >/root/earlier.ovsschema
        ovsdb-client convert unix:/run/ovn/ovnnb_db.sock /root/earlier.ovsschema
      changed_when: true

    - name: Back up the databases
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars: {run: {playbook: backup, changes: true}}

    - name: Read the Northbound
      ansible.builtin.command: &show ovn-nbctl --no-leader-only show
      register: lab_before
      changed_when: false # it only reads

    - name: Delete the databases
      ansible.builtin.shell: |
        set -e
        systemctl stop ovn-ovsdb-server-nb ovn-ovsdb-server-sb
        rm /var/lib/ovn/*.db
      changed_when: true
      loop: *central
      delegate_to: "{{ item }}"

    - name: Check the deployment, and restore the databases
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      loop:
        - {playbook: health, options: [--limit=ovn_central], refuses: OVN_Northbound}
        - {playbook: deploy, refuses: There are backups on .* northbound.ovn.restore}
        - {playbook: restore, options: [--extra-vars=ovn_restore_confirm=true], changes: true}
      loop_control: {loop_var: run}

    - name: Check that the Northbound has the installed schema
      northbound.ovn.ovsdb_cluster_info:
        database: OVN_Northbound
      register: lab_server
      failed_when: lab_server.cluster.schema.needs_conversion

    - name: Check that the Northbound has the same rows
      ansible.builtin.command: *show
      register: lab_after
      changed_when: false # it only reads
      failed_when: lab_after.stdout_lines | sort != lab_before.stdout_lines | sort

    - name: Check that a change reaches every chassis
      northbound.ovn.logical_switch_port:
        switch: web
        name: web-restored
        wait: hv
        timeout: 120

- name: Verify that remove leaves no daemon of OVN
  hosts: lab
  gather_facts: false
  tasks:
    - name: Remove OVN
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars: {run: {playbook: remove, options: ["--extra-vars=ovn_remove_confirm=5@{{ ovn_address }} ovn_remove_ports=true"], changes: true}}
      when: inventory_hostname == groups['ovn_central'] | first

    - name: Check that no daemon, database or setting is left
      ansible.builtin.shell: pgrep --list-full 'ovn-'; ls /run/ovn/*_db.ctl /var/lib/ovn/*.db /etc/systemd/system/ovn-*/northbound.conf
      register: lab_left
      changed_when: false # it only reads
      failed_when: lab_left.stdout | length > 0
