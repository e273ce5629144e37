---
- name: Check the firewall groups and variables
  ansible.builtin.import_tasks: preflight.yml
  tags: [ovn_firewall_preflight, always]

- name: Open the ports, or find closed ones
  ansible.builtin.include_tasks:
    file: configure.yml
    apply:
      tags: [ovn_firewall_configure]
  tags: [ovn_firewall_configure]

- name: Block chassis at the database ports
  ansible.builtin.import_tasks: guard.yml
  when: inventory_hostname in __ovn_firewall_servers
  tags: [ovn_firewall_guard]

- name: Show closed ports
  ansible.builtin.include_tasks:
    file: verify.yml
    apply:
      tags: [always, ovn_firewall_verify]
  tags: [always, ovn_firewall_verify] # reports the steps that have run
