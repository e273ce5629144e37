---
# A network and a workload on each host, and a server on r1. The workloads are processes, so this also runs after a restart.
- name: Create the networks
  hosts: h1
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Create the network behind the host
      northbound.ovn.network:
        name: routed
        uplink:
          network: routed
          dns: []
          gateway: [192.168.250.1/24, "fd00:250::1/64"]
          addresses: [192.168.250.10-192.168.250.99, "fd00:250::10-fd00:250::99"]
        subnets:
          main: {cidr: [10.1.0.0/24, "fd00:1::/64"], outside: {ipv4: nat, ipv6: nat}}
        workloads:
          web-1: {subnet: main, groups: [], floating_ip: [192.168.250.20, "fd00:250::20"]}
        wait: hv

    - name: Create the network in the Linux bridge
      northbound.ovn.network:
        name: bridged
        uplink:
          network: bridged
          dns: []
          gateway: "{{ hostvars.r1.lab_mgmt_address }}/24"
          addresses: "{{ lab_net }}.0.100-{{ lab_net }}.0.199"
        subnets:
          main: {cidr: 10.2.0.0/24}
        workloads:
          web-2: {subnet: main, groups: [], floating_ip: "{{ lab_net }}.0.120"}
        wait: hv

- name: Start the workloads and the servers
  hosts: lab
  gather_facts: false
  vars:
    lab_workload: "{{ {'h1': 'web-1', 'h2': 'web-2'}[inventory_hostname] | default('') }}"
  tasks:
    - name: Connect the workload
      northbound.ovn.vif:
        port: "{{ lab_workload }}"
        wait_installed: true
      when: lab_workload | length > 0

    - name: Start a server on each host, and in each workload
      ansible.builtin.shell:
        cmd: |
          set -e
          systemctl is-active --quiet answer-{{ item }} || systemd-run --quiet --collect --unit=answer-{{ item }} \
            {{ 'ip netns exec ' ~ item if item == lab_workload }} python3 /opt/lab/answer.py 80 {{ item }} both
      loop: "{{ [inventory_hostname, lab_workload] | select }}"
      changed_when: false # this prepares the lab, the deployment stays the same
