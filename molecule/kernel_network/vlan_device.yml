---
# Proxmox VE creates such a device for a guest with a VLAN tag.
- name: Verify that health names a VLAN device that takes the frames of the uplink
  hosts: ovn_chassis:r1
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/addresses.yml]
  vars:
    lab_connection: {client: internet, to: "{{ lab_web_2.floating_ips }}"}
  tasks:
    - name: Wait for the preferred gateway
      ansible.builtin.import_tasks: tasks/gateway.yml
      vars: {gateway: h1}

    - name: Create the device on the gateway
      ansible.builtin.command: ip link add link mgmt0 name mgmt0.{{ lab_vlan }} up type vlan id {{ lab_vlan }}
      changed_when: true
      when: inventory_hostname == 'h1'

    - name: Test that the floating IPs are dead
      ansible.builtin.import_tasks: tasks/connect.yml
      vars:
        how: in vain
        connections: ["{{ lab_connection | combine({'dropped': true}) }}"]

    - name: Check the health
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run:
          playbook: health
          options: [--extra-vars=ovn_health_timeout=300] # an emulated host can need more than the default minute
          refuses: mgmt0.{{ lab_vlan }} takes the frames of VLAN {{ lab_vlan }}
      when: inventory_hostname == 'h1'

    - name: Delete the device
      ansible.builtin.command: ip link delete mgmt0.{{ lab_vlan }}
      changed_when: true
      when: inventory_hostname == 'h1'

    - name: Test the floating IPs again
      ansible.builtin.import_tasks: tasks/connect.yml
      vars:
        how: without the device
        connections: ["{{ lab_connection }}"]
