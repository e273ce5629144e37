---
# Takes over a site whose daemons of OVN another system has deployed, such as kolla-ansible. The first run changes nothing: it writes two inventories.
#
#   ansible-playbook -i hosts.yml northbound.ovn.take_over
#   ansible-playbook -i hosts.yml -i take-over.yml northbound.ovn.take_over -e ovn_take_over_confirm=true
#
# The second one continues the daemons in the units of the packages, with their databases and flows, on one host after the other. Run deploy afterwards.
# With -e ovn_take_over_back=true, the daemons return to the other system. docs/guides/adopt-a-deployment.md explains it.
- name: Find the OVN daemons
  hosts: all
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/take_over.yml]
  tasks:
    - name: Find the OVN daemons
      northbound.ovn.internal_process_info:
      register: __ovn_found

    - name: Read the daemon locations that an earlier run recorded
      ansible.builtin.command: cat {{ __ovn_record }}
      register: __ovn_recorded
      changed_when: false # it only reads
      failed_when: false # most hosts have no record
      check_mode: false

    - name: Plan the takeover
      block:
        - name: Plan the adoption of the daemons
          northbound.ovn.internal_plan:
            name: take_over_plan
            reported: {found: __ovn_found, recorded: __ovn_recorded.stdout}
            given: {back: "{{ __ovn_back }}"}
          register: __ovn_take_over
          run_once: true

        - name: Write the inventories
          ansible.builtin.copy:
            dest: "{{ __ovn_take_over_files[item] }}"
            content: "{{ __ovn_take_over[item] | to_nice_yaml(indent=2, sort_keys=false) }}"
            mode: "0644"
            force: "{{ item == 'trial' }}" # users edit the other one
          register: __ovn_written
          loop: [inventory, trial]
          delegate_to: localhost
          run_once: true
          when: not __ovn_confirmed
          vars:
            ansible_become: false
            ansible_connection: local
            ansible_python_interpreter: "{{ ansible_playbook_python }}"

        - name: Check that the inventory has the groups of the running site
          ansible.builtin.assert:
            that:
              - item.value.hosts | difference(groups[item.key] | default([])) | length == 0
              - not ovn_take_over_trial | default(false) | bool
            fail_msg: >-
              Nothing was changed. The group {{ item.key }} must include {{ item.value.hosts | join(', ') }}. Add the inventory that this playbook writes
              without ovn_take_over_confirm, and leave out the trial inventory.
            quiet: true
          loop: "{{ __ovn_take_over.inventory.all.children | dict2items | rejectattr('key', 'eq', 'ovn_clients') }}"
          loop_control:
            label: "{{ item.key }}"
          run_once: true
          when: __ovn_confirmed
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Install the packages, without starting their daemons
  hosts: "{{ ['ovn_central', 'ovn_chassis'] if __ovn_confirmed else [] }}"
  strategy: ansible.builtin.linear
  become: true
  any_errors_fatal: true
  vars: {__ovn_packages_apt: {policy_rc_d: 101}} # Debian would start the daemons
  vars_files: [vars/hosts.yml, vars/take_over.yml, vars/together.yml]
  tasks:
    - name: Install the packages, without starting their daemons
      when: __ovn_no_host_has_failed
      block:
        # The roles also write drop-ins, which a daemon that stays in its unit could not start with until the first deployment.
        - name: Install the packages of a central host
          ansible.builtin.include_role:
            name: "northbound.ovn.ovn_{{ role }}"
            tasks_from: install
          loop: [databases, northd]
          loop_control:
            loop_var: role
          when: __ovn_moves[role] | length > 0

        - name: Install the packages of a chassis
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_controller
            tasks_from: install
          when: inventory_hostname in groups['ovn_chassis']

        - name: Read the installed releases
          ansible.builtin.command: "{{ item }} --version"
          register: __ovn_installed
          changed_when: false # it only reads
          loop: [ovs-appctl, ovn-nbctl]

        - name: Check that no daemon gets an older release
          ansible.builtin.assert:
            that: __ovn_older | length == 0
            fail_msg: >-
              No daemon was changed. {{ __ovn_older | join(', ') }} is newer than the packages, which could not read its database. Configure package
              sources with this release, and install it.
            quiet: true

        - name: Create the directory of the record
          ansible.builtin.file:
            path: "{{ __ovn_record | dirname }}"
            state: directory
            mode: "0755"

        - name: Record the original daemon locations
          ansible.builtin.copy:
            dest: "{{ __ovn_record }}"
            content: "{{ __ovn_moves.record }}"
            mode: "0644"
          when: not __ovn_back and __ovn_moves.moved | length > 0

        - name: Stop the MicroOVN daemon, which would restart the other daemons
          ansible.builtin.systemd_service:
            name: "{{ __ovn_moves.manager }}"
            state: stopped
            enabled: false
          when:
            - not __ovn_back
            - __ovn_moves.moved | length > 0
            - __ovn_moves.manager | length > 0
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: No OVN daemon has moved in this run.

- name: Adopt the central hosts
  hosts: "{{ groups['ovn_central'] if __ovn_confirmed else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  serial: 1
  vars_files: [vars/hosts.yml, vars/take_over.yml]
  tasks:
    - name: Adopt the central hosts
      block:
        - name: Adopt the databases and ovn-northd
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_databases
            tasks_from: adopt
          vars: {__ovn_databases_moves: "{{ __ovn_moves }}"}
          when: __ovn_moves.adopted | length > 0
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: A daemon of this host may be stopped. Later central hosts and the chassis are unchanged.

- name: Adopt the chassis
  hosts: "{{ groups['ovn_chassis'] if __ovn_confirmed else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  serial: "{{ ovn_take_over_batch | default([1, '10%'], true) }}"
  vars_files: [vars/hosts.yml, vars/databases.yml, vars/take_over.yml]
  module_defaults:
    northbound.ovn.controller_info: "{{ __ovn_names_identity }}"
  tasks:
    - name: Adopt the chassis
      block:
        - name: Adopt Open vSwitch and ovn-controller
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_controller
            tasks_from: adopt
          vars: {__ovn_controller_adopted: "{{ __ovn_moves.switch }}"}
          when: __ovn_moves.adopted is superset(['Open_vSwitch', 'ovs-vswitchd', 'ovn-controller'])

        - name: Wait until ovn-controller is connected
          northbound.ovn.controller_info:
            wait: true
            timeout: 120
          register: __ovn_controller
          failed_when: __ovn_controller is failed or __ovn_controller.problems | length > 0
          when: __ovn_moves.moved | length > 0 or __ovn_recorded.stdout | length > 0
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: A daemon on this batch of chassis may be stopped. Later batches are unchanged.

- name: Return the hosts to MicroOVN
  hosts: "{{ ['ovn_central', 'ovn_chassis'] if __ovn_confirmed and __ovn_back else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/take_over.yml]
  tasks:
    - name: Start the MicroOVN daemon
      ansible.builtin.systemd_service:
        name: "{{ __ovn_moves.manager }}"
        state: started
        enabled: true
      when: __ovn_moves.manager | length > 0

- name: Report the result
  hosts: all
  strategy: ansible.builtin.linear
  gather_facts: false
  vars_files: [vars/take_over.yml, vars/operation.yml]
  tasks:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: >-
          {{ __ovn_run | northbound.ovn.internal_plan('take_over_answer', __ovn_take_over, __ovn_take_over_files, __ovn_confirmed, __ovn_back,
          __ovn_written.results[0].changed | default(false)) }}
      run_once: true
