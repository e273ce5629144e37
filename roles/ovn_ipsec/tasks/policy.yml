---
# Runs before a chassis gets new tunnels. A chassis whose tunnels are still unencrypted only gets the files, and encryption.yml starts the service.
- name: Plan the policy that blocks unencrypted tunnel packets
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan_policy.yml"
  when: ovn_ipsec | bool

- name: Block unencrypted tunnel packets
  northbound.ovn.internal_installation:
    list: "{{ __ovn_ipsec_policy_list }}"
    restart: "{{ ['ovn-ipsec-policy'] if __ovn_ipsec_policy.is_incomplete else [] }}"
  when: ovn_ipsec | bool

- name: Allow unencrypted tunnel packets
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/remove_policy.yml"
  when: not ovn_ipsec | bool
