---
# Each of the later playbooks can also run alone, after networks.yml in the same call.
- name: Create the networks
  ansible.builtin.import_playbook: networks.yml

- name: Start the workloads
  ansible.builtin.import_playbook: workloads.yml

- name: Verify NAT, load balancers, both uplinks and large packets
  ansible.builtin.import_playbook: traffic.yml

- name: Verify the answers of the module reachability
  ansible.builtin.import_playbook: reachability.yml

- name: Verify the failover of a gateway
  ansible.builtin.import_playbook: failover.yml

- name: Verify the report of a VLAN device
  ansible.builtin.import_playbook: vlan_device.yml

- name: Verify hardware offload
  ansible.builtin.import_playbook: offload.yml

- name: Verify the zones of connection tracking
  ansible.builtin.import_playbook: zones.yml
