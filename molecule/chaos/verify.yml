---
- name: Verify that faults cause no loss of data
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb | combine({'timeout': 120}) }}"
  tasks:
    - name: Create the network
      ansible.builtin.include_tasks: ../resources/verify/network.yml

    - name: Connect the workloads by interfaces that survive a restart of Open vSwitch
      ansible.builtin.include_tasks: ../resources/tasks/pairs.yml

    - name: Start the streams
      ansible.builtin.include_tasks: ../resources/streams/begin.yml

    - name: Record the seed
      ansible.builtin.set_fact:
        lab_seed: "{{ lab_seed }}"

    - name: Start two deployments at once that change a setting
      ansible.builtin.command:
        argv: "{{ lab_deploy + ['--extra-vars=ovn_databases_inactivity_probe=50000'] }}"
      async: 1200
      poll: 0
      register: lab_deployments
      changed_when: false # they run in the background
      delegate_to: localhost
      loop: [one, other]
      vars: &controller {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

    - name: Cause faults and apply changes
      ansible.builtin.include_tasks: tasks/round.yml
      loop: "{{ range(lab_rounds) | list }}"
      loop_control:
        loop_var: lab_round
        label: "{{ lab_round }} of seed {{ lab_seed }}"

    - name: Wait until the last fault is over
      ansible.builtin.shell: until [ -z "$(systemctl list-units --no-legend --plain 'lab-fault-*')" ]; do sleep 0.5; done
      changed_when: false
      delegate_to: "{{ item }}"
      loop: "{{ groups['lab'] }}"

    # Either of them may have failed because of a fault. The next deployment must complete it.
    - name: Wait until both deployments have ended
      ansible.builtin.async_status:
        jid: "{{ item.ansible_job_id }}"
      register: lab_deployed
      until: lab_deployed.finished
      retries: 240
      delay: 5
      failed_when: not lab_deployed.finished
      delegate_to: localhost
      loop: "{{ lab_deployments.results }}"
      loop_control:
        label: "{{ item.item }}"
      vars: *controller

    - name: Read the members of the host whose disk was full
      northbound.ovn.internal_ovsdb_member_info:
      delegate_to: "{{ lab_replaced }}"
      register: lab_looked
      vars: &replaced {lab_replaced: "{{ groups['lab_filled'] | first }}"}

    - name: Replace damaged members, which deploy does not do
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        <<: *replaced
        run: {playbook: replace_member, options: ["-eovn_host={{ lab_replaced }}"], changes: true}
      when: lab_looked.members.values() | selectattr('storage', 'eq', 'broken') | length > 0

    - name: Deploy again
      ansible.builtin.command:
        argv: "{{ lab_deploy }}"
      changed_when: false
      delegate_to: localhost
      vars: *controller

    # The userspace datapath forwards nothing while ovs-vswitchd starts. Faults kill it, and its database.
    - name: Evaluate the streams
      ansible.builtin.include_tasks: ../resources/streams/end.yml
      vars:
        streams: {what: random faults, packets: {lost: 2000, still: 20}, conversation: {still: 30}, writes: {still: 60}}

    - name: Apply the document of the last round again
      northbound.ovn.topology:
        owner: chaos
        prune: true
        document: "{{ lab_document }}"
        wait: hv
      register: lab_again

    - name: Check that the document was complete, without rows of earlier rounds
      ansible.builtin.assert:
        that: lab_again is not changed

    - name: Read the cluster state of every member
      northbound.ovn.ovsdb_cluster_info:
        database: "{{ item[1].database }}"
      delegate_to: "{{ item[0] }}"
      loop: "{{ groups['ovn_central'] | product(lab_databases) }}"
      loop_control:
        label: "{{ item[0] }} {{ item[1].socket }}"
      register: lab_clusters

    - name: Check that no cluster has a problem
      ansible.builtin.assert:
        that: lab_clusters.results | map(attribute='problems') | flatten == []
        fail_msg: "{{ lab_clusters.results | map(attribute='problems') | flatten }}"
