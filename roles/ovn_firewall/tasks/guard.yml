---
# Keeps unlisted hosts away from the databases of this host, whether or not firewalld or ufw is active.
- name: Install nftables
  northbound.ovn.internal_packages:
    names: "{{ __ovn_firewall_list | northbound.ovn.internal_plan('packages_of') }}"
  register: __ovn_firewall_packages
  when: __ovn_firewall_refuses

- name: Install or remove the units that load the rules
  northbound.ovn.internal_installation:
    list: "{{ __ovn_firewall_list }}"

# Once for all hosts. With run_once, the settings of a chassis could decide.
- name: Find the hosts that may reach the databases
  ansible.builtin.set_fact:
    __ovn_firewall_access: "{{ __ovn_firewall_current_access }}"
  when: inventory_hostname == __ovn_firewall_first_server

- name: Filter the database ports
  when: not (ansible_check_mode and __ovn_firewall_packages is changed) # check mode has not installed nft
  vars:
    __ovn_firewall_shared: "{{ hostvars[__ovn_firewall_first_server]['__ovn_firewall_access'] if __ovn_firewall_refuses else __ovn_firewall_free_access }}"
  module_defaults:
    northbound.ovn.internal_port_guard:
      ports: "{{ __ovn_firewall_shared | northbound.ovn.internal_plan('host_rules', group_names) }}"
      refused: "{{ __ovn_firewall_shared.refused }}"
      prune: "{{ __ovn_firewall_shared.unknown | length == 0 }}"
      keep_admitted: "{{ __ovn_firewall_only_adds and __ovn_firewall_refuses }}"
  block:
    # A client is connected to one server, but fails over to any other.
    - name: Find unlisted clients that are connected
      northbound.ovn.internal_port_guard:
      register: __ovn_firewall_connected
      check_mode: true
      diff: false
      changed_when: false
      when: __ovn_firewall_servers | unique | length > 1

    - name: Refuse hosts that may not reach the databases
      northbound.ovn.internal_port_guard:
        spared: "{{ ansible_play_batch | select('in', __ovn_firewall_servers) | map('extract', hostvars, ['__ovn_firewall_connected', 'spared'])
          | select('defined') | flatten }}"
      register: __ovn_firewall_guard
