---
# Captures the packets of a workload or a gateway into a pcap file on the controller. It contacts only the chassis that has the port, and changes nothing there.
#
#   ansible-playbook northbound.ovn.capture -e ovn_capture_port=web-1
#   ansible-playbook northbound.ovn.capture -e ovn_capture_port=edge -e ovn_capture_seconds=60 -e 'ovn_capture_filter="tcp port 443"'
#
# An AWX job leaves the file on a central host. docs/guides/capture-packets.md lists the names and the limits.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_only_reads: true
    __ovn_run_on: [ovn_central]

- name: Gather missing addresses
  ansible.builtin.import_playbook: plays/addresses.yml

- name: Capture the packets of a port
  hosts: ovn_central
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  ignore_unreachable: true
  vars_files: [vars/databases.yml]
  module_defaults:
    group/northbound.ovn.sb: "{{ __ovn_names_southbound | combine({'nb_remotes': __ovn_names_northbound.remotes}) }}"
  vars:
    __ovn_capture_name: "{{ ovn_capture_port | default('') | string }}"
    # In HOST:CONTAINER. IPv6 addresses have several colons.
    __ovn_capture_runtime: "{{ [__ovn_capture_name] | select('match', '[^:]+:[^:]+$') | map('split', ':') | map('first') | select('in', groups['all']) }}"
    __ovn_capture_by_host: "{{ dict(__ovn_capture_runtime | zip(__ovn_capture_containers.results | default([]))) }}"
  tasks:
    - name: Find the chassis of the port
      block:
        - name: Check the variables
          northbound.ovn.internal_plan:
            name: capture_settings
            refusal: Nothing was captured.
            given:
              port: "{{ __ovn_capture_name }}"
              file: "{{ ovn_capture_file | default('') }}"
              job: "{{ awx_job_id | default('') }}"
              limits:
                seconds: "{{ ovn_capture_seconds | default(30) }}"
                size: "{{ ovn_capture_size | default(10) }}"
                packets: "{{ ovn_capture_packets | default(1000000) }}"
          register: __ovn_evidence
          run_once: true

        - name: Find the reachable central hosts
          ansible.builtin.import_tasks: tasks/reachable.yml

        - name: Continue on the first reachable central host
          ansible.builtin.meta: end_host
          when: inventory_hostname != __ovn_reachable | first

        - name: Read the port of the container
          northbound.ovn.internal_host_info:
            name: containers
            arguments:
              names: ["{{ __ovn_capture_name.split(':') | last }}"]
          register: __ovn_capture_containers
          loop: "{{ __ovn_capture_runtime }}"
          delegate_to: "{{ item }}"
          timeout: 30
          ignore_errors: true # the plan capture_host names the host

        - name: Find the port
          northbound.ovn.capture_point_info:
            port: "{{ __ovn_capture_name }}"
            containers: "{{ __ovn_capture_by_host }}"
          register: __ovn_capture_point
          timeout: 120
          ignore_errors: true # the plan capture_host tells it
          when: __ovn_capture_containers is not failed and __ovn_capture_containers is not unreachable

        - name: Find the host of the chassis
          northbound.ovn.internal_plan:
            name: capture_host
            refusal: Nothing was captured.
            given:
              containers: "{{ __ovn_capture_by_host }}"
              central: "{{ inventory_hostname }}"
              point: "{{ __ovn_capture_point }}"
              hosts: "{{ dict(__ovn_capture_chassis | northbound.ovn.internal_plan('chassis_names', hostvars) | zip(__ovn_capture_chassis)) }}"
          register: __ovn_capture_host
          vars:
            __ovn_capture_chassis: "{{ groups['ovn_chassis'] | default([]) }}"
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

    # Otherwise a frozen chassis would cost the whole time of the capture.
    - name: Check that the chassis responds
      ansible.builtin.ping:
      register: __ovn_capture_ping
      delegate_to: "{{ __ovn_capture_host.host }}"
      timeout: 20
      ignore_errors: true # the answer tells it

    - name: Capture the packets
      northbound.ovn.packet_capture:
        place: "{{ __ovn_capture_point.place }}"
        filter: "{{ ovn_capture_filter | default('') }}"
        dest: "{{ __ovn_evidence.dest }}"
        seconds: "{{ __ovn_evidence.seconds }}"
        size: "{{ __ovn_evidence.size }}"
        packets: "{{ __ovn_evidence.packets }}"
        timeout: 10
      register: __ovn_captured
      delegate_to: "{{ __ovn_capture_host.host }}"
      timeout: "{{ __ovn_evidence.seconds + __ovn_evidence.transfer_seconds }}"
      ignore_errors: true # the answer tells it
      when: __ovn_capture_ping.ping is defined

    - name: Keep the file of an AWX job
      ansible.builtin.import_tasks: tasks/keep_evidence.yml
      vars:
        __ovn_evidence_hosts: "{{ __ovn_reachable }}"

    - name: Prepare the answer
      ansible.builtin.set_fact:
        __ovn_capture_unreachable: "{{ [__ovn_capture_host.host] if __ovn_capture_ping is unreachable else [] }}"
        __ovn_capture_answer: >-
          {{ __ovn_evidence | northbound.ovn.internal_plan('capture_answer', __ovn_capture_host.host, __ovn_capture_ping, __ovn_captured, __ovn_kept, hostvars,
                                                            silent=ansible_play_hosts_all | reject('in', __ovn_reachable) | list) }}

- name: Report the result
  hosts: >-
    {{ __ovn_first_reachable + __ovn_first_reachable | map('extract', hostvars | default({}), '__ovn_capture_unreachable') | select('defined') | flatten }}
  strategy: ansible.builtin.linear
  gather_facts: false
  vars_files: [vars/chassis.yml]
  tasks:
    # Ansible exits with 4 only if one of a play's own hosts is unreachable.
    - name: Record that the chassis is unreachable
      ansible.builtin.ping:
      timeout: 20
      when: inventory_hostname not in __ovn_first_reachable

    - name: End with the answer
      ansible.builtin.import_tasks: tasks/answer.yml
      vars:
        __ovn_answer: "{{ hostvars[__ovn_first_reachable[0]].__ovn_capture_answer }}"
