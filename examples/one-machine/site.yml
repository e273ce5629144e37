---
- name: Deploy OVN
  ansible.builtin.import_playbook: northbound.ovn.deploy

- name: Create the network, a container and a virtual machine
  hosts: h1
  become: true
  gather_facts: false
  vars:
    public_key: "{{ lookup('ansible.builtin.file', '~/.ssh/id_ed25519.pub') }}"
    cloud_image: https://cloud.debian.org/images/cloud/trixie/latest/debian-13-genericcloud-amd64.qcow2
  tasks:
    - name: Create the network of the shop
      northbound.ovn.network:
        name: shop
        uplink:
          network: public
          gateway: 192.168.250.1/24
          addresses: 192.168.250.100-192.168.250.199
          dns: [9.9.9.9]
          chassis: [h1] # clients know the address of this host
        subnets:
          web: {cidr: 10.1.0.0/24}
          db: {cidr: 10.2.0.0/24}
        workloads:
          web-1: {subnet: web, groups: [servers, web], floating_ip: 192.168.250.20}
          db-1: {subnet: db, groups: [servers]}
          admin: {subnet: web, groups: [admin], on_demand: true} # Ansible connects from here
        security_groups:
          servers: [{direction: ingress, protocol: tcp, ports: [22], from: {group: admin}}, {direction: egress}]
          web: [{direction: ingress, protocol: tcp, ports: [80]}]
          admin: [{direction: egress, protocol: tcp, ports: [22]}]
        wait: hv
      register: shop

    - name: Start the container web-1
      ansible.builtin.import_tasks: container.yml

    - name: Start the virtual machine db-1
      ansible.builtin.import_tasks: machine.yml
