---
- name: Prepare the hosts as in all scenarios
  ansible.builtin.import_playbook: ../resources/playbooks/prepare.yml

- name: Check that the hosts reach nothing outside the lab
  hosts: lab
  gather_facts: false
  tasks:
    - name: Read the routes to other networks
      ansible.builtin.shell: ip -4 route show table all; ip -6 route show table all
      register: lab_routes
      changed_when: false # it only reads
      failed_when: lab_routes.stdout is search('default| via ')

- name: Connect the physical network
  hosts: h3:h4:r1
  gather_facts: false
  tasks:
    # Packets of the userspace datapath need checksums, and podman has given an address that is not of this network.
    - name: Prepare the interface
      ansible.builtin.shell: ip address flush dev ext0 && python3 /opt/lab/checksums.py ext0
      changed_when: true
