---
# For the roles that give a chassis access to the Southbound: adds the hosts of this play to the existing filters of the database hosts.
- name: Read the current addresses of the chassis
  ansible.builtin.setup:
    gather_subset: ["!all", network]

# hostvars lacks the variables of the play and the parameters of the role.
- name: Record the Southbound addresses that the chassis uses
  ansible.builtin.set_fact:
    __ovn_firewall_remotes: "{{ __ovn_firewall_own_remotes | default(ovn_sb_remotes | default([])) }}"

- name: Block the chassis at the database ports
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/guard_others.yml"
  vars:
    __ovn_firewall_others: "{{ __ovn_firewall_servers | unique | reject('in', groups['ovn_unreachable'] | default([])) }}"
    __ovn_firewall_only_adds: true
