---
- name: Connect the logical switches to their VNIs, or disconnect them
  northbound.ovn.logical_switch:
    name: "{{ item.name }}"
    other_config: "{{ item.other_config }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  module_defaults:
    northbound.ovn.logical_switch: "{{ __ovn_names_northbound }}"
  loop: "{{ __ovn_bgp_plan.switches }}"
  loop_control:
    label: "{{ item.name }}"
  run_once: true
  delegate_to: "{{ groups['ovn_central'] | first }}"

- name: Configure the tunnels to the fabric in Open vSwitch
  northbound.ovn.chassis:
    evpn_local_ip: ["{{ __ovn_bgp_plan.vtep }}"]
    evpn_vxlan_ports: [4789]
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  when: not __ovn_bgp_fresh

- name: Write the FRR configuration
  ansible.builtin.template:
    src: frr.conf.j2
    dest: "{{ __ovn_bgp_frr_file }}"
    mode: "0600"
    validate: "{{ __ovn_bgp_without_passwords }} vtysh --dryrun --inputfile %s"
  diff: false # the old file may have passwords, too
  register: __ovn_bgp_written

- name: Find the FRR AppArmor profiles, which only allow the default paths
  ansible.builtin.find:
    paths: /etc/apparmor.d
    patterns: "{{ __ovn_bgp_frr_daemons }}"
  register: __ovn_bgp_profiles
  when: ansible_facts['apparmor']['status'] == 'enabled'

- name: Write the FRR and network device units
  northbound.ovn.internal_installation:
    list: "{{ __ovn_bgp_list }}"
    except_parts: [bird]
    steps: [files]
