---
# With skip_hw, the kernel's TC forwards the flows that a card would take.
- name: Verify that flows stay out of TC without hardware offload
  hosts: h2
  gather_facts: false
  vars_files: [addresses.yml]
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
  vars_files: [addresses.yml]
  tasks:
    - name: Enable hardware offload on both gateways
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        lab_offload: {ovn_controller_hardware_offload: true, ovn_controller_tc_policy: skip_hw}
        run: {playbook: deploy, options: [--limit=virtual, "--extra-vars={{ lab_offload | to_json }}"], changes: true}

    - name: Read the flows in TC
      ansible.builtin.import_tasks: tasks/offloaded.yml

    - name: Check that they have tracked packets, and sent them into the tunnel
      ansible.builtin.assert:
        that:
          - lab_tc.stdout is search('packets:[1-9].*actions:.*ct\(')
          - lab_tc.stdout is search('packets:[1-9].*actions:.*set\(tunnel\(')
        fail_msg: "{{ lab_tc.stdout }}"
        quiet: true

- name: Verify the same connections with hardware offload
  ansible.builtin.import_playbook: traffic.yml
