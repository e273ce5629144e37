---
# Captures the packets of a workload or a gateway into a pcap file on the controller. It contacts only the chassis that has the port, and changes nothing there.
#
#   ansible-playbook northbound.ovn.capture -e ovn_capture_port=web-1
#   ansible-playbook northbound.ovn.capture -e ovn_capture_port=edge -e ovn_capture_seconds=60 -e 'ovn_capture_filter="tcp port 443"'
#
# docs/evidence.md lists the names and the limits.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: [ovn_central]

- name: Find the chassis of the port
  hosts: ovn_central
  become: true
  gather_facts: false
  vars_files: [vars/databases.yml]
  module_defaults:
    group/northbound.ovn.sb: "{{ __ovn_names_southbound | combine({'nb_remotes': __ovn_names_northbound.remotes}) }}"
  vars:
    __ovn_capture_name: "{{ ovn_capture_port | default('') | string }}"
    # In HOST:CONTAINER. IPv6 addresses have several colons.
    __ovn_capture_runtime: "{{ [__ovn_capture_name] | select('match', '[^:]+:[^:]+$') | map('split', ':') | map('first') | select('in', groups['all']) }}"
  tasks:
    - name: Check the variables
      northbound.ovn.plan:
        name: capture_settings
        refusal: Nothing was captured.
        given:
          port: "{{ __ovn_capture_name }}"
          file: "{{ ovn_capture_file | default('') }}"
          limits:
            seconds: "{{ ovn_capture_seconds | default(30) }}"
            size: "{{ ovn_capture_size | default(10) }}"
            packets: "{{ ovn_capture_packets | default(1000000) }}"
      register: __ovn_capture_settings
      run_once: true

    - name: Find the reachable central hosts
      ansible.builtin.import_tasks: tasks/reachable.yml

    - name: Continue on the first reachable central host
      ansible.builtin.meta: end_host
      when: inventory_hostname != __ovn_reachable | first

    - name: Read the port of the container
      northbound.ovn.container_info:
        names: ["{{ __ovn_capture_name.split(':') | last }}"]
      register: __ovn_capture_containers
      loop: "{{ __ovn_capture_runtime }}"
      delegate_to: "{{ item }}"

    - name: Find the port
      northbound.ovn.capture_point_info:
        port: "{{ __ovn_capture_name }}"
        containers: "{{ dict(__ovn_capture_runtime | zip(__ovn_capture_containers.results | default([]))) }}"
      register: __ovn_capture_point

    - name: Find the host of the chassis
      northbound.ovn.plan:
        name: capture_host
        refusal: Nothing was captured.
        given:
          point: "{{ __ovn_capture_point }}"
          hosts: "{{ dict(__ovn_capture_chassis | northbound.ovn.chassis_names(hostvars) | zip(__ovn_capture_chassis)) }}"
      register: __ovn_capture_host
      vars:
        __ovn_capture_chassis: "{{ groups['ovn_chassis'] | default([]) }}"

    - name: Capture the packets
      northbound.ovn.packet_capture:
        place: "{{ __ovn_capture_point.place }}"
        filter: "{{ ovn_capture_filter | default('') }}"
        dest: "{{ __ovn_capture_settings.dest }}"
        seconds: "{{ __ovn_capture_settings.seconds }}"
        size: "{{ __ovn_capture_settings.size }}"
        packets: "{{ __ovn_capture_settings.packets }}"
        timeout: 10
      register: __ovn_captured
      delegate_to: "{{ __ovn_capture_host.host }}"

    - name: Show the file
      ansible.builtin.debug:
        msg: "{{ __ovn_captured | northbound.ovn.capture_summary(__ovn_capture_host.host) }}"
