---
# Packs the health report, both databases, the logs and the state of the hosts into one archive on the controller, without keys and passwords.
# It also succeeds if the deployment has problems: the table of contents in the archive lists what is missing, and why.
#
#   ansible-playbook northbound.ovn.collect
#   ansible-playbook northbound.ovn.collect --limit ovn_central,hv7,gw1     contacts no other chassis
#
# An AWX job leaves the file on a central host. docs/guides/capture-packets.md describes the archive, and how to ask it questions on another machine.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_only_reads: true
    __ovn_run_on: [ovn_central]
    __ovn_patterns: {ovn_collect_chassis: ovn_chassis}

- name: Prepare the archive
  hosts: &all ovn_central:ovn_chassis{{ __ovn_others }}
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: false
  gather_facts: false
  tasks:
    - name: Refuse invalid variables
      block:
        - name: Check the variables
          northbound.ovn.internal_plan:
            name: collect_settings
            refusal: Nothing was collected.
            given:
              file: "{{ ovn_collect_file | default('') }}"
              job: "{{ awx_job_id | default('') }}"
              size: "{{ ovn_collect_size | default(200) }}"
              hosts: "{{ ansible_play_hosts_all }}"
              selected: "{{ query('ansible.builtin.inventory_hostnames', ovn_collect_chassis | default('ovn_chassis', true)) }}"
              servers: "{{ query('ansible.builtin.inventory_hostnames', 'ovn_central' ~ __ovn_others) }}"
          register: __ovn_evidence
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Check the health of the deployment
  ansible.builtin.import_playbook: plays/health.yml
  when: not ansible_check_mode

- name: Fetch the logs and the state of the hosts
  hosts: *all
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Fetch the logs and the state of the daemons
      northbound.ovn.internal_evidence:
        fetch:
          roles: "{{ ['central', 'chassis'] | select('in', group_names | select('match', 'ovn_') | map('replace', 'ovn_', '', 1) | list) | list }}"
          size: "{{ __ovn_evidence.of_host }}"
      register: __ovn_collect_state
      timeout: 300
      ignore_errors: true # the table of contents tells it
      when:
        - inventory_hostname in __ovn_evidence.hosts
        - not __ovn_health_first.silent | default(false)
        - not ansible_check_mode

- name: Write the archive
  hosts: ovn_central
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Choose the hosts with the newest databases
      northbound.ovn.internal_plan:
        name: database_sources
        reported: {found: __ovn_collect_state.databases}
      register: __ovn_collect_databases
      run_once: true

    - name: Fetch each database from the first host that provides it
      northbound.ovn.internal_evidence:
        fetch:
          database: "{{ item.database }}"
          size: "{{ __ovn_evidence.of_database }}"
      loop: "{{ __ovn_collect_databases.sources }}"
      loop_control:
        label: "{{ item.database }}"
      delegate_to: "{{ item.host }}"
      register: __ovn_collect_copies
      timeout: 900
      ignore_errors: true # the table of contents tells it
      run_once: true

    - name: Pack the files
      block:
        - name: Write the archive on the control node
          northbound.ovn.internal_evidence:
            archive:
              dest: "{{ __ovn_evidence.dest }}"
              size: "{{ __ovn_evidence.size }}"
              health: "{{ __ovn_health | default({}) }}"
              hosts: "{{ __ovn_evidence.hosts }}"
              silent: "{{ __ovn_evidence.hosts | zip(__ovn_is_silent) | selectattr('1') | map('first') | list }}"
              left_out: >-
                {{ query('ansible.builtin.inventory_hostnames', 'ovn_central:ovn_chassis' ~ __ovn_others) | difference(__ovn_evidence.hosts) | sort }}
          register: __ovn_collected
          run_once: true
          vars:
            __ovn_is_silent: "{{ __ovn_evidence.hosts | map('extract', hostvars) | map(attribute='__ovn_health_first.silent', default=false) | list }}"
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

    - name: Keep the file of an AWX job
      ansible.builtin.import_tasks: tasks/keep_evidence.yml
      vars:
        __ovn_evidence_hosts: "{{ __ovn_collect_databases.sources | map(attribute='host') | unique | sort }}"

    - name: End with the answer
      ansible.builtin.import_tasks: tasks/answer.yml
      vars:
        __ovn_answer: "{{ __ovn_evidence | northbound.ovn.internal_plan('collect_answer', __ovn_collected, __ovn_kept, hostvars) }}"
