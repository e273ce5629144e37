---
- name: Check the IPsec groups and variables
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_ipsec}
    refusal: IPsec was not changed.

# The ovn_controller role has checked its own settings, which the chassis lacks in check mode.
- name: Check that the kernel sees the packets of the tunnels
  when: ovn_ipsec | default(true) | bool and 'northbound.ovn.ovn_controller' not in ansible_parent_role_names | default([])
  block:
    - name: Read the datapath of the chassis
      ansible.builtin.command:
        cmd: >-
          ovs-vsctl --timeout=10 --if-exists get Open_vSwitch . external_ids:ovn-bridge-datapath-type external_ids:ovn-enable-flow-based-tunnels
      register: __ovn_ipsec_datapath
      check_mode: false
      changed_when: false
      failed_when: false # in check mode, a new chassis has no Open vSwitch

    - name: Refuse tunnels that would stay unencrypted
      ansible.builtin.assert:
        that: __ovn_ipsec_datapath.stdout | default('') is not search('netdev|true')
        fail_msg: >-
          ovn_ipsec: this chassis uses the userspace datapath or flow-based tunnels, whose packets OVN cannot encrypt. Use the kernel datapath with ordinary
          tunnels, or set ovn_ipsec to false.
        quiet: true
