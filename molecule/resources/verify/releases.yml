---
# Modules reject a feature that this OVN release lacks, and name the release that has it. Features that it has work.
- name: Use a new feature of each release
  block:
    - name: Create a DHCP relay
      northbound.ovn.dhcp_relay: {name: lab-relay, servers: 192.0.2.53, wait: sb}
      register: lab_relay
      failed_when: (lab_relay is failed) if lab_release is version('24.09', '>=') else 'needs OVN 24.09 or newer' not in lab_relay.msg

    - name: Create an ACL with a tier
      northbound.ovn.acl: {switch: web, direction: to-lport, priority: 7, match: ip6, tier: 1, action: allow, wait: sb}
      register: lab_acl
      failed_when: (lab_acl is failed) if lab_release is version('23.06', '>=') else 'needs OVN 23.06 or newer' not in lab_acl.msg

    - name: Create a policy that jumps to a chain
      northbound.ovn.logical_router_policy: {router: edge, priority: 7, match: ip6, action: jump, jump_chain: lab, wait: sb}
      register: lab_policy
      failed_when: (lab_policy is failed) if lab_release is version('25.03', '>=') else 'needs OVN 25.03 or newer' not in lab_policy.msg

    - name: Create a network function
      northbound.ovn.network_function: {name: lab-nf, id: 9, inport: web-1, outport: web-2, wait: sb}
      register: lab_function
      failed_when: (lab_function is failed) if lab_release is version('26.03', '>=') else 'needs OVN 26.03 or newer' not in lab_function.msg
  vars:
    lab_release: "{{ lookup('ansible.builtin.file', lab_cache ~ '/schemas/' ~ lab_suite ~ '/release') }}"
  always:
    - name: Remove the DHCP relay
      northbound.ovn.dhcp_relay: {name: lab-relay, state: absent}
      when: lab_relay is defined and lab_relay is changed

    - name: Remove the ACL
      northbound.ovn.acl: {switch: web, direction: to-lport, priority: 7, match: ip6, tier: 1, state: absent}
      when: lab_acl is defined and lab_acl is changed

    - name: Remove the policy
      northbound.ovn.logical_router_policy: {router: edge, priority: 7, match: ip6, state: absent}
      when: lab_policy is defined and lab_policy is changed

    - name: Remove the network function
      northbound.ovn.network_function: {name: lab-nf, state: absent}
      when: lab_function is defined and lab_function is changed
