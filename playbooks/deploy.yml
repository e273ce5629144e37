---
# Deploys OVN: certificates on every host, databases and ovn-northd on the central hosts, Open vSwitch and ovn-controller on the chassis.
# Run it again to change a setting, to add hosts, or to check that everything is up to date.
#
#   ansible-playbook northbound.ovn.deploy
#   ansible-playbook northbound.ovn.deploy --limit chassis17
#   ansible-playbook northbound.ovn.deploy --check --diff
#
# The settings of all hosts are checked before the first one changes. A wrong setting of a central host stops the run; a chassis with wrong
# settings is left as it is.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_reads_role_defaults: true
    __ovn_applies_settings: true
    __ovn_run_on: ["{{ ovn_deploy_central | default('ovn_central') }}:{{ ovn_deploy_chassis | default('ovn_chassis') }}{{ __ovn_others }}"]
    __ovn_patterns: {ovn_deploy_central: all, ovn_deploy_chassis: all}

- name: Gather the addresses of all hosts
  hosts: "{{ ovn_deploy_central | default('ovn_central') }}:{{ ovn_deploy_chassis | default('ovn_chassis') }}{{ __ovn_others }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Read the addresses of the hosts
      ansible.builtin.import_tasks: tasks/addresses.yml

    - name: Exclude unreachable hosts
      ansible.builtin.import_tasks: tasks/unreachable.yml

# If all central hosts have their settings, their roles do not run.
- name: Compare the central hosts with their settings
  hosts: "{{ ovn_deploy_central | default('ovn_central') }}{{ __ovn_not_unreachable }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml, vars/central.yml]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check and compare the central hosts
      block:
        - name: Check the database variables
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_databases
            tasks_from: check

        - name: Compare the central hosts with their settings
          ansible.builtin.import_tasks: tasks/compare_central.yml

        - name: Find the central hosts that differ
          northbound.ovn.internal_plan:
            name: central_differences
            reported: {found: __ovn_central_found}
            given:
              members: "{{ __ovn_databases_addresses }}"
              mode: "{{ ovn_databases_mode }}"
              election_timer: "{{ ovn_databases_election_timer }}"
              backup: "{{ ovn_databases_backup | bool }}"
          register: __ovn_central_plan
          run_once: true
      rescue: &stop
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_after_failure: "{{ [] if __ovn_part_of_operation | default(false) else ['No host was changed.'] }}"

- name: Check the settings of the central hosts
  hosts: "{{ __ovn_central_differing }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Plan the databases
      block:
        - name: Check the database settings
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_databases
            tasks_from: plan
      rescue: *stop

# A chassis that has all its settings takes part in no other play.
- name: Compare the chassis with their settings
  hosts: "{{ ovn_deploy_chassis | default('ovn_chassis') }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  tags: always
  tasks:
    - name: Check and compare the chassis
      block:
        - name: Read the CA certificate
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_pki
            tasks_from: read_ca
          vars: {__ovn_pki_reuses_copies: true}
          when: ovn_tls | default(true) | bool

        - name: Compare the chassis with their settings
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_controller
            tasks_from: preflight
          vars:
            __ovn_controller_compared_roles: [ovn_firewall, ovn_pki, ovn_controller]
            __ovn_controller_host_certificate: "{{ __ovn_pki_wanted if ovn_tls | default(true) | bool and not __ovn_names_departs else omit }}"
      rescue: &leave_out
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars: {__ovn_others_continue: true}

    - name: Find the chassis that differ
      northbound.ovn.internal_plan:
        name: chassis_differences
        reported: {found: __ovn_controller_found}
      register: __ovn_chassis_plan
      run_once: true

- name: Check the hardware VTEP settings
  hosts: "{{ groups['ovn_vtep'] | default([]) }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Check the hardware VTEP settings
      block:
        - name: Check the ovn-controller-vtep settings
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_vtep
            tasks_from: preflight
      rescue: *leave_out

- name: Check the settings of relays and of the Kubernetes network
  hosts: "{{ groups['ovn_sb_relay'] | default([]) + __ovn_kubernetes_hosts }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the settings of relays and of the Kubernetes network
      block:
        - name: Check the relay settings
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_relay
            tasks_from: preflight
          when: "'ovn_sb_relay' in group_names"

        - name: Check the Kubernetes network settings
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_kubernetes
            tasks_from: preflight
          when: inventory_hostname in __ovn_kubernetes_hosts
      rescue: *stop

- name: Check the certificate settings
  hosts: &uncertified "{{ __ovn_central_differing + __ovn_always + __ovn_chassis_differing.certificate | default([]) }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  tags: always
  tasks:
    - name: Check the certificate settings
      block:
        - name: Check the certificate settings
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_pki
            tasks_from: preflight
          when: ovn_tls | default(true) | bool
      rescue: *leave_out

# If this run is interrupted, the next one skips none of these hosts.
- name: Begin to change the hosts that differ
  hosts: "{{ [] if ansible_check_mode else __ovn_central_differing + __ovn_chassis_differing.chassis | default([]) }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  tags: always
  tasks:
    - name: Forget that the roles have completed
      ansible.builtin.file:
        path: /var/lib/northbound-ovn/{{ item }}.fingerprints
        state: absent
      loop: "{{ (['central'] if __ovn_forgets_central else []) + (['chassis'] if __ovn_forgets_chassis else []) }}"
      vars:
        __ovn_forgets_central: "{{ 'ovn_central' in group_names and __ovn_central_found.has_fingerprints | default(true) and __ovn_central_differing != [] }}"
        __ovn_forgets_chassis: "{{ __ovn_controller_found.has_fingerprints | default(false) and inventory_hostname in __ovn_chassis_differing.chassis }}"
      diff: false
      changed_when: false # nothing but deploy reads it

# The databases refuse a chassis before it gets a certificate, also those of central hosts that --limit leaves out.
- name: Block chassis at the databases of hosts outside this run
  hosts: >-
    {{ ovn_deploy_central | default('ovn_central') ~ ':' ~ ovn_deploy_chassis | default('ovn_chassis') ~ __ovn_others if ansible_limit is defined else [] }}
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  vars:
    __ovn_firewall_others: >-
      {{ query('ansible.builtin.inventory_hostnames', ovn_deploy_central | default('ovn_central')) | union(groups['ovn_interconnect'] | default([]))
         | difference(ansible_play_hosts_all) }}
  become: true
  gather_facts: false
  tasks:
    - name: Refuse the chassis of this run at the databases of other hosts
      ansible.builtin.import_role:
        name: northbound.ovn.ovn_firewall
        tasks_from: guard_others

- name: Open the firewalls, or show closed ports
  hosts: "{{ __ovn_central_differing + __ovn_always + __ovn_central_result.firewall | default([]) + __ovn_chassis_differing.firewall | default([]) }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Open the firewalls, or show closed ports
      block:
        - name: Open the firewall
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_firewall
      rescue: &incomplete
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: These hosts are only partly deployed.
            __ovn_others_continue: true

- name: Issue certificates
  hosts: *uncertified
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  vars: {__ovn_pki_checked: true}
  become: true
  gather_facts: false
  tasks:
    - name: Issue certificates
      block:
        - name: Issue certificates
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_pki
          when: ovn_tls | default(true) | bool
      rescue: *incomplete

- name: Deploy databases and ovn-northd
  hosts: "{{ __ovn_central_differing }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml, vars/together.yml]
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars:
    # Running members are read again, since they can have elected another leader.
    __ovn_databases_planned: "{{ __ovn_central_result.first | default(false) and ansible_limit is not defined }}"
  tasks:
    - name: Deploy databases and ovn-northd
      when: __ovn_no_host_has_failed
      block:
        - name: Deploy the databases
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_databases

        - name: Deploy ovn-northd
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_northd
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The central hosts are only partly deployed, so a cluster may lack a member. Chassis keep their flows.
  post_tasks:
    - name: Record that the roles have completed
      ansible.builtin.import_tasks: tasks/store_fingerprints.yml
      vars: {__ovn_kind: central, __ovn_compared: "{{ __ovn_central_found }}"}

- name: Copy the CA
  ansible.builtin.import_playbook: plays/copy_ca.yml
  vars: {__ovn_pki_reuses_copies: "{{ not __ovn_central_differing }}"}

# The roles that few sites use are included, so that the others do not load them.
- name: Deploy the Southbound relays
  hosts: "{{ groups['ovn_sb_relay'] | default([]) }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/together.yml]
  tasks:
    - name: Deploy the Southbound relays
      when: __ovn_no_host_has_failed
      block:
        - name: Deploy the Southbound relays
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_relay
          tags: [always] # the role's own tags select its steps
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The central hosts are deployed, but not all relays. Chassis keep their flows.

- name: Deploy the chassis
  hosts: "{{ __ovn_chassis_differing.chassis | default([]) }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  vars: {__ovn_controller_checked: true}
  tasks:
    - name: Deploy the chassis
      block:
        - name: Set up Open vSwitch and ovn-controller
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_controller
      rescue: *incomplete
  post_tasks:
    - name: Record that the roles have completed
      ansible.builtin.import_tasks: tasks/store_fingerprints.yml
      vars: {__ovn_kind: chassis, __ovn_compared: "{{ __ovn_controller_found }}"}
      when: ovn_controller_state == 'present'

- name: Announce addresses by BGP
  hosts: "{{ __ovn_speakers }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Announce addresses by BGP
      block:
        - name: Announce addresses by BGP
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_bgp
          tags: [always] # the role's own tags select its steps
      rescue: *incomplete

- name: Connect the hardware VTEPs
  hosts: "{{ groups['ovn_vtep'] | default([]) }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Connect the hardware VTEPs
      block:
        - name: Connect the hardware VTEPs
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_vtep
          tags: [always] # the role's own tags select its steps
      rescue: *incomplete

- name: Connect other programs to the databases
  hosts: "{{ groups['ovn_clients'] | default([]) }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/databases.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Connect other programs to the databases
      block:
        - name: Create the directory for the settings
          ansible.builtin.file:
            path: /etc/ovn
            state: directory
            mode: "0755"

        - name: Write the connection settings for OpenStack
          ansible.builtin.copy:
            dest: /etc/ovn/openstack.conf
            content: |
              # Written by northbound.ovn.deploy. Neutron reads it with --config-file.
              [ovn]
              {% for database, connection in {'nb': __ovn_names_northbound, 'sb': __ovn_names_southbound}.items() %}
              ovn_{{ database }}_connection = {{ connection.remotes | join(',') }}
              {% for option in __ovn_names_identity %}
              ovn_{{ database }}_{{ option }} = {{ __ovn_names_identity[option] }}
              {% endfor %}
              {% endfor %}
            mode: "0644"
          register: __ovn_clients_written
          failed_when: __ovn_clients_written is failed and not ansible_check_mode # check mode has created no directory
      rescue: *incomplete

# If --limit leaves out the central hosts, a chassis that needs encryption takes their place.
- name: Encrypt the tunnels
  hosts: >-
    {{ [ovn_deploy_central | default('ovn_central')] + ([ovn_deploy_chassis | default('ovn_chassis')] if ansible_limit is defined else [])
       if __ovn_sets_ipsec else [] }}
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/hosts.yml]
  tasks:
    - name: Encrypt the tunnels
      block:
        - name: Encrypt the tunnels, or stop encrypting them
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_ipsec
            tasks_from: encryption
          when: ovn_ipsec | default(false) | bool or 'ovn_central' in group_names
      rescue: *incomplete

# After all other changes, because it fails if the API server is down.
- name: Connect the Kubernetes cluster
  hosts: "{{ __ovn_kubernetes_hosts }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Connect the Kubernetes cluster
      block:
        - name: Connect the Kubernetes cluster
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_kubernetes
          tags: [always] # the role's own tags select its steps
      rescue: *incomplete

# A new gateway protects no router that was created before it, and a new chassis can lower the MTU of all networks.
- name: Read the chassis of the site
  hosts: "{{ __ovn_registry_readers }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Read the chassis of the site
      northbound.ovn.chassis_info:
        timeout: 10
      register: __ovn_deploy_gateways
      delegate_to: "{{ (query('ansible.builtin.inventory_hostnames', 'ovn_central' ~ __ovn_not_unreachable) + groups['ovn_central']) | first }}"
      run_once: true
      ignore_unreachable: true
      ignore_errors: true # with run_once, ignore_unreachable alone ends the play
      failed_when: false # the answer tells it

- name: Report the deployment
  hosts: "{{ ovn_deploy_central | default('ovn_central') }}:{{ ovn_deploy_chassis | default('ovn_chassis') }}{{ __ovn_others }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  gather_facts: false
  tags: always
  tasks:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: "{{ __ovn_this_run | northbound.ovn.internal_plan('deploy_answer') }}"
      run_once: true
      when: not __ovn_part_of_operation | default(false)
      vars:
        __ovn_failed: "{{ ansible_play_hosts_all | reject('in', ansible_play_hosts) | list }}"
        __ovn_this_run:
          hosts: "{{ ansible_play_hosts_all }}"
          failures: "{{ dict(__ovn_failed | zip(__ovn_failed | map('extract', hostvars) | map(attribute='ansible_failed_result', default={}))) }}"
          central: "{{ __ovn_central_result }}"
          chassis: "{{ __ovn_chassis_differing }}"
          gateways: >-
            {{ __ovn_registry_readers | map('extract', hostvars, '__ovn_deploy_gateways') | select('defined') | first | default({}) }}
          chassis_names: "{{ (groups['ovn_chassis'] | default([])) | northbound.ovn.internal_plan('chassis_names', hostvars) }}"
          has_copied_ca: "{{ groups['ovn_central'] | map('extract', hostvars) | map(attribute='__ovn_pki_copied.changed', default=false) is any }}"
          is_check: "{{ ansible_check_mode }}"
          has_all_steps: "{{ 'all' in ansible_run_tags or __ovn_central_plans | length > 0 }}"
          has_optional_roles: "{{ (__ovn_always + __ovn_speakers + __ovn_kubernetes_hosts) | length > 0 or __ovn_sets_ipsec }}"
