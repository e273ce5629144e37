---
# Checks the whole deployment, and fails if it finds a problem. It changes no configuration, and reports a host that is down as a problem.
#
#   ansible-playbook northbound.ovn.health
#   ansible-playbook northbound.ovn.health --limit ovn_central     checks what the databases know, without contacting each chassis
#
# docs/health.md lists the checks, and shows how to run it every night.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: ["ovn_central:ovn_chassis{{ __ovn_others }}"]

- name: Check the hosts
  hosts: &hosts ovn_central:ovn_chassis{{ __ovn_others }}
  vars_files: [vars/hosts.yml, vars/databases.yml]
  become: true
  gather_facts: false
  ignore_unreachable: true
  module_defaults:
    northbound.ovn.tls_info: "{{ __ovn_names_identity }}"
    northbound.ovn.controller_info: "{{ __ovn_names_identity }}"
  tasks:
    - name: Choose an ID for the test packets of this run
      ansible.builtin.set_fact:
        __ovn_health_number: "{{ 4294967295 | random }}"
      run_once: true

    - name: Read the state of the daemons
      northbound.ovn.daemon_info:
        now: "{{ now(utc=true, fmt='%Y-%m-%dT%H:%M:%S.%f') }}"
      register: __ovn_health_daemons
      failed_when: false # the report tells it

    - name: Check the host certificate
      northbound.ovn.tls_info:
        common_name: "{{ ovn_system_id | default(inventory_hostname) }}"
      register: __ovn_health_tls
      failed_when: false # the report tells it
      when:
        - __ovn_names_tls
        - __ovn_health_daemons is not unreachable

    - name: Check the chassis
      northbound.ovn.controller_info:
        timeout: 10
      register: __ovn_health_controller
      failed_when: false # the report tells it
      when:
        - inventory_hostname in groups['ovn_chassis'] | default([])
        - __ovn_health_daemons is not unreachable

    - name: Test the tunnels of the chassis that forward packets
      when:
        - __ovn_health_controller.chassis.peers | default(0) > 0
        - __ovn_health_controller.chassis.forwards
      module_defaults:
        northbound.ovn.tunnel_test:
          number: "{{ __ovn_health_number }}"
          seconds: "{{ 300 + 3 * groups['ovn_chassis'] | length }}"
      block:
        - name: Prepare to count test packets in the tunnels
          northbound.ovn.tunnel_test:
            step: listen
          failed_when: false # the report tells that nothing was counted

        # The smaller size is for chassis whose underlay has no jumbo frames.
        - name: Send test packets through the tunnels
          northbound.ovn.tunnel_test:
            step: send
            mtus: "{{ [[1500 - __ovn_mtu.encapsulation, __ovn_mtu.workloads] | min, [__ovn_mtu.workloads, 9000] | min] | unique if __ovn_mtu else [] }}"
          register: __ovn_health_sent
          failed_when: false # the report tells it
          vars:
            __ovn_mtu: "{{ __ovn_health_controller.chassis.mtu }}"

        - name: Count the test packets that arrived
          northbound.ovn.tunnel_test:
            step: read
          register: __ovn_health_arrived
          failed_when: false # the report tells it

# In a play of its own, because a thousand chassis would skip each of these tasks.
- name: Check the databases
  hosts: ovn_central{{ __ovn_others }}
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  ignore_unreachable: true
  module_defaults: # each host reads from its own server, which may be cut off from the others
    group/northbound.ovn.sb: {timeout: 10}
    group/northbound.ovn.nb: {timeout: 10, leader_only: false}
  vars:
    # Each query would wait in vain for a server that is frozen or has no quorum.
    __ovn_serves: >-
      {{ __ovn_health_databases.results | default([]) | selectattr('cluster.connected', 'defined') | selectattr('cluster.connected') | list | length == 2
         and not __ovn_health_files.results | default([]) | selectattr('file', 'defined') | selectattr('file', 'eq', 'damaged') | list }}
  tasks:
    - name: Check the certificates of switches with hardware VTEPs
      northbound.ovn.tls_info:
        private_key: "{{ ovn_vtep_private_key | default('/etc/ovn/vtep/key.pem') }}"
        certificate: "{{ ovn_vtep_certificate | default('/etc/ovn/vtep/cert.pem') }}"
        ca_cert: "{{ ovn_vtep_ca_cert | default(ovn_tls_ca_cert) | default('/etc/ovn/tls/ca.pem') }}"
        common_name: "{{ ovn_vtep_switch }}"
      register: __ovn_health_vtep
      failed_when: false # the report tells it
      when:
        - inventory_hostname in groups['ovn_vtep'] | default([])
        - ovn_tls | default(true) | bool
        - __ovn_health_daemons is not unreachable

    - name: Read the state of the database servers
      northbound.ovn.ovsdb_cluster_info:
        database: "{{ item }}"
      register: __ovn_health_databases
      failed_when: false # the report tells it
      loop: [OVN_Northbound, OVN_Southbound]
      when:
        - inventory_hostname in groups['ovn_central']
        - __ovn_health_daemons is not unreachable

    - name: Read the state of the Pacemaker cluster
      ansible.builtin.command: crm_mon --one-shot --output-as=xml
      register: __ovn_health_pacemaker
      changed_when: false # it only reads
      failed_when: false # the report tells it
      check_mode: false
      when:
        - inventory_hostname in groups['ovn_central']
        - ovn_databases_mode | default('raft') == 'active-backup'
        - __ovn_health_daemons is not unreachable

    - name: Read the state of the interconnection databases
      northbound.ovn.ovsdb_cluster_info:
        database: "{{ item }}"
      register: __ovn_health_interconnect
      failed_when: false # the report tells it
      loop: [OVN_IC_Northbound, OVN_IC_Southbound]
      when:
        - inventory_hostname in groups['ovn_interconnect'] | default([])
        - __ovn_health_daemons is not unreachable

    # A follower whose file a full disk has damaged reports no fault itself.
    - name: Check the database files of members that are unreachable or have a full disk
      northbound.ovn.ovsdb_cluster_info:
        database: "{{ item }}"
        check_file: true
      register: __ovn_health_files
      failed_when: false # the report tells it
      loop: "{{ (__ovn_own if __ovn_is_full | bool else __ovn_own | selectattr('cluster.status.address', 'in', __ovn_missed)) | map(attribute='item') | list }}"
      vars:
        __ovn_is_full: "{{ __ovn_health_daemons.disk_free | default(none) == 0 }}"
        __ovn_own: >-
          {{ (__ovn_health_databases.results | default([]) + __ovn_health_interconnect.results | default([]))
             | selectattr('cluster.status.address', 'defined') | list }}
        __ovn_missed: >-
          {{ (ansible_play_hosts | map('extract', hostvars, '__ovn_health_databases') | list
              + ansible_play_hosts | map('extract', hostvars, '__ovn_health_interconnect') | list)
             | map(attribute='results', default=[]) | flatten | selectattr('cluster.status.servers', 'defined') | map(attribute='cluster.status.servers')
             | flatten | selectattr('alive', 'false') | map(attribute='address') | list }}

    # After a change, every chassis needs a moment until it is up to date.
    - name: Read the sync state of the chassis
      northbound.ovn.chassis_info:
      register: __ovn_health_chassis
      failed_when: false # the report tells it
      until: __ovn_health_chassis.chassis | default([]) | selectattr('late') | length == 0
      retries: 5
      delay: 2
      when: __ovn_serves | bool

    # Central hosts have read their copies by now, so that of a relay must be as new.
    - name: Read nb_cfg from the Southbound relay
      northbound.ovn.row_info:
        database: OVN_Southbound
        remotes: ["unix:/var/run/ovn/ovnsb_relay_db.sock"]
        leader_only: false
        timeout: 10
        tables:
          SB_Global:
            columns: [nb_cfg]
      register: __ovn_health_relay
      failed_when: false # the report tells it
      when:
        - inventory_hostname in groups['ovn_sb_relay'] | default([])
        - __ovn_health_daemons is not unreachable

    # The number of the configuration increases, and the chassis report the new one, so this follows their sync state.
    - name: Check whether changes reach the Southbound
      northbound.ovn.sync:
        wait: sb
        timeout: 30
      register: __ovn_health_changes
      failed_when: false # the report tells it
      when:
        - __ovn_serves | bool
        - __ovn_northds | length < groups['ovn_central'] | length or 'active' in __ovn_northds
      vars:
        __ovn_northds: >-
          {{ groups['ovn_central'] | map('extract', hostvars) | selectattr('__ovn_health_daemons.daemons', 'defined')
             | map(attribute='__ovn_health_daemons.daemons.ovn-northd.status') | list }}

    - name: Find recent database backups, and the backup timers of new hosts
      ansible.builtin.find:
        paths: ["{{ ovn_databases_backup_directory | default('/var/backups/ovn') | dirname }}", /etc/systemd/system] # the first backup creates the directory
        patterns: ["OVN_*Z.db.gz", "ovn-backup@.timer"]
        recurse: true
        depth: 2
        follow: true
        age: "-{{ ovn_health_backup_age | default('2d') }}"
      register: __ovn_health_backups
      failed_when: false # the report tells it
      when:
        - inventory_hostname in groups['ovn_central'] + groups['ovn_interconnect'] | default([])
        - ovn_databases_backup | default(true) | bool
        - __ovn_health_daemons is not unreachable

    - name: List ports that are down
      northbound.ovn.port_binding_info:
        down: true
      register: __ovn_health_ports
      failed_when: false # the report tells it
      when: __ovn_serves | bool

    - name: List backends that no health check has reached
      northbound.ovn.row_info:
        database: OVN_Southbound
        tables:
          Service_Monitor:
            conditions: [[status, ==, null]]
            columns: [logical_port]
      module_defaults:
        northbound.ovn.row_info: {timeout: 10, leader_only: false}
      register: __ovn_health_unchecked
      failed_when: false # the report tells it
      when: __ovn_health_ports.ports | default([]) | length > 0

    - name: List disabled ports, routers that learn routes, and the priorities of gateways
      northbound.ovn.nb_info:
        tables:
          Logical_Switch_Port:
            conditions: [[enabled, ==, false]]
            columns: [name]
          Logical_Router:
            conditions: [[options, includes, {dynamic-routing: "true"}]]
            columns: [name]
          Gateway_Chassis: &priorities
            columns: [chassis_name, priority, external_ids]
          HA_Chassis: *priorities
      register: __ovn_health_disabled
      failed_when: false # the report tells it
      when: __ovn_serves | bool

    - name: List ports of physical networks, and the options of routers
      northbound.ovn.nb_info:
        tables:
          Logical_Switch_Port:
            conditions: [[type, ==, localnet]]
            columns: [name, options, tag]
          Logical_Router:
            columns: [name, options, ports]
        resolve_references: true
      register: __ovn_health_networks
      failed_when: false # the report tells it
      when: __ovn_serves | bool

    # It reads all ports, so only the first host whose server responds does it.
    - name: Find address conflicts
      northbound.ovn.address_conflict_info:
        timeout: 60
      register: __ovn_health_addresses
      failed_when: false # the report tells it
      when:
        - inventory_hostname in groups['ovn_central']
        - inventory_hostname == ansible_play_hosts | map('extract', hostvars) | selectattr('__ovn_health_networks.tables', 'defined')
          | map(attribute='inventory_hostname') | first | default('')

    - name: List the addresses that routers advertise to the chassis
      northbound.ovn.row_info:
        database: OVN_Southbound
        tables:
          Datapath_Binding: {columns: [external_ids, tunnel_key]}
          Advertised_Route: {columns: [datapath, ip_prefix]}
      module_defaults:
        northbound.ovn.row_info: {timeout: 10, leader_only: false}
      register: __ovn_health_advertised
      failed_when: false # without them, old routes are not found
      when:
        - __ovn_serves | bool
        - __ovn_speakers | length > 0

- name: Check the BGP sessions
  hosts: "{{ __ovn_speakers }}"
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Read the BGP sessions, and the addresses that OVN advertises
      northbound.ovn.bgp_info:
      register: __ovn_health_bgp
      failed_when: false # the report tells it
      when: __ovn_health_daemons is not unreachable

- name: Check the Kubernetes network
  hosts: "{{ __ovn_kubernetes_hosts }}"
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Read the state of the controller and the node
      ansible.builtin.systemd_service:
        name: "{{ item }}"
      loop: [ovn-kubernetes, ovn-kubernetes-node]
      register: __ovn_health_kubernetes
      failed_when: false # the report tells it
      when:
        - ovn_kubernetes_state | default('present') == 'present'
        - __ovn_health_daemons is not unreachable

- name: Report the health of the deployment
  hosts: *hosts
  vars_files: [vars/hosts.yml]
  become: false
  gather_facts: false
  tasks:
    # CheckedSite in plugins/plugin_utils/_diagnose/health/site.py reads each registered result by its name.
    - name: Evaluate the results
      ansible.builtin.set_fact:
        __ovn_health: >-
          {{ hostvars | northbound.ovn.health(central=groups['ovn_central'], chassis=groups['ovn_chassis'] | default([]),
                                              groups=groups,
                                              limits=ovn_health_limits | default({}),
                                              election_timer=ovn_databases_election_timer | default(10000)) }}
      run_once: true

    - name: Write the report
      ansible.builtin.copy:
        dest: "{{ ovn_health_file }}"
        content: "{{ __ovn_health | to_nice_json }}\n"
        mode: "0600"
      diff: false
      delegate_to: localhost
      run_once: true
      when: ovn_health_file is defined
      vars:
        ansible_connection: local
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

    - name: Store the report as an artifact of the AWX job
      ansible.builtin.set_stats:
        data:
          ovn_health: "{{ __ovn_health }}"
        per_host: false
      run_once: true

    - name: Show the report
      ansible.builtin.debug:
        msg: "{{ __ovn_health.lines }}"
      run_once: true

    - name: Fail if there are problems
      ansible.builtin.assert:
        that: __ovn_health.healthy
        fail_msg: >-
          {{ __ovn_health.problems | length }} {{ 'problems' if __ovn_health.problems | length > 1 else 'problem' }} with:
          {{ __ovn_health.problems | map(attribute='about') | unique | join(', ') }}
        quiet: true
      run_once: true
