---
# With skip_hw, the kernel's TC forwards the flows that a card would take.
# Debian's kernel lacks CONFIG_NET_TC_SKB_EXT, so it takes none with connection tracking.
- name: Verify that flows stay out of TC without hardware offload
  hosts: h2
  gather_facts: false
  vars_files: [vars/addresses.yml]
  tasks:
    - name: Read the flows in TC
      ansible.builtin.import_tasks: tasks/offloaded.yml

    - name: Check that there are none
      ansible.builtin.assert:
        that: lab_tc.stdout_lines == []
        quiet: true

- name: Verify that hardware offload moves flows to TC
  hosts: h2
  gather_facts: false
  vars_files: [vars/addresses.yml]
  tasks:
    - name: Enable hardware offload on both gateways
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        lab_offload: {ovn_controller_hardware_offload: true, ovn_controller_tc_policy: skip_hw}
        run: {playbook: deploy, options: [--limit=virtual, "--extra-vars={{ lab_offload | to_json }}"], changes: true}

    - name: Read the flows in TC
      ansible.builtin.import_tasks: tasks/offloaded.yml

    - name: Check that they have carried megabytes from the tunnel, in both IP versions
      ansible.builtin.assert:
        that:
          - lab_tc.stdout is search('in_port\(genev_sys.*ipv4.*bytes:[0-9]{7}')
          - lab_tc.stdout is search('in_port\(genev_sys.*ipv6.*bytes:[0-9]{7}')
        fail_msg: "{{ lab_tc.stdout }}"
        quiet: true

- name: Verify the same connections with hardware offload
  ansible.builtin.import_playbook: traffic.yml

- name: Verify that no flow stays in TC when hardware offload is turned off
  hosts: h2
  gather_facts: false
  vars_files: [vars/addresses.yml]
  tasks:
    - name: Deploy the gateways without the variables
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run: {playbook: deploy, options: [--limit=virtual], changes: true}

    - name: Read the flows in TC
      ansible.builtin.import_tasks: tasks/offloaded.yml

    - name: Read the filters of all devices
      ansible.builtin.shell: for device in /sys/class/net/*/; do tc filter show dev "$(basename "$device")" ingress; done
      register: lab_filters
      changed_when: false # it only reads

    - name: Check that there are none
      ansible.builtin.assert:
        that:
          - lab_tc.stdout_lines == []
          - "'flower' not in lab_filters.stdout"
        quiet: true
