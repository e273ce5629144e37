---
- name: Create the hosts
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    lab_hosts: "{{ groups['lab'] }}"
  tasks:
    - name: Build the image of the hosts if it is missing or old
      ansible.builtin.command: "{{ playbook_dir }}/../../../tools/images {{ hostvars[lab_hosts | first].lab_suite }}"
      changed_when: false # images are not part of the lab

    - name: Create the networks
      containers.podman.podman_network:
        name: "{{ lab_prefix }}-{{ item.key }}"
        subnet: "{{ item.value.subnet }}"
        internal: "{{ item.key == 'phy' or lab_offline }}"
        disable_dns: true
      loop: "{{ lab_networks[lab_family] | dict2items }}"
      loop_control:
        label: "{{ item.key }}"

    - name: Create the networks that only some hosts have
      containers.podman.podman_network:
        name: "{{ lab_prefix }}-{{ item.key }}"
        subnet: "{{ item.value }}"
        internal: true
        disable_dns: true
      loop: "{{ lab_fabrics | dict2items }}"

    - name: Start the hosts
      containers.podman.podman_container:
        name: "{{ hostvars[item].ansible_host }}"
        hostname: "{{ item }}"
        image: "{{ hostvars[item].lab_image }}"
        systemd: always
        privileged: true
        stop_timeout: 1
        volumes: "{{ [playbook_dir ~ '/../verify/files:/opt/lab:ro'] + hostvars[item].lab_volumes }}" # the programs of the checks, and others
        network: "{{ (lab_both[:1] if lab_single else lab_both) + hostvars[item].lab_links }}"
      vars:
        lab_ip: "{{ 'ip6' if lab_family == 'ipv6' else 'ip' }}"
        lab_mac: ",mac=02:1a:b0:00:00:{{ lab_ids[item] }}" # as that of a real card, it survives a reboot
        lab_both:
          - "{{ lab_prefix }}-mgmt:{{ lab_ip }}={{ hostvars[item].lab_mgmt_address }},interface_name=mgmt0{{ lab_mac if lab_single else '' }}"
          - "{{ lab_prefix }}-phy:{{ lab_ip }}={{ hostvars[item].lab_phy_address }},interface_name=phy0"
      loop: "{{ lab_hosts }}"

- name: Wait until the hosts have booted
  hosts: lab
  gather_facts: false
  tasks:
    - name: Wait for sshd and systemd
      ansible.builtin.import_tasks: ../tasks/booted.yml
