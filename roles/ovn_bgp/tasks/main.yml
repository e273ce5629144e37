---
- name: Check the groups, the passwords and the interface
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_bgp, complaints: __ovn_bgp_complaints}
    refusal: No BGP session was changed.
  when: ovn_bgp_state == 'present'
  tags: [ovn_bgp_preflight, always]

- name: Plan the BGP sessions
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [always, ovn_bgp_preflight]
  when: __ovn_bgp_announces
  tags: [ovn_bgp_preflight, always]

- name: Plan the connection of logical switches to the fabric
  ansible.builtin.include_tasks:
    file: evpn/preflight.yml
    apply:
      tags: [always, ovn_bgp_preflight]
  when: __ovn_bgp_connects
  tags: [ovn_bgp_preflight, always]

- name: Find the FRR and network device units
  ansible.builtin.find:
    paths: [/etc/systemd/system]
    recurse: true
    depth: 2 # the devices only have links, in a directory that may be missing
    patterns: ["ovn-frr-*.service", "ovn-evpn@?*.service"]
    file_type: any
  register: __ovn_bgp_existing
  tags: [ovn_bgp_preflight, always]

- name: Stop announcing
  ansible.builtin.include_tasks: absent.yml
  when: ovn_bgp_state == 'absent' or __ovn_bgp_connects

- name: Disconnect logical switches from the fabric
  ansible.builtin.include_tasks: evpn/absent.yml
  when: ovn_bgp_state == 'absent' or not __ovn_bgp_connects

- name: Announce the addresses of OVN
  when: __ovn_bgp_announces
  block:
    - name: Install BIRD
      ansible.builtin.include_tasks:
        file: install.yml
        apply:
          tags: [ovn_bgp_install]
      tags: [ovn_bgp_install]

    - name: Configure the routers and BIRD
      ansible.builtin.import_tasks: configure.yml
      when: not __ovn_bgp_unplanned
      tags: [ovn_bgp_configure]

    - name: Start or reload BIRD
      ansible.builtin.import_tasks: service.yml
      when: not __ovn_bgp_unplanned
      tags: [ovn_bgp_service]

    - name: Verify the BGP sessions
      ansible.builtin.import_tasks: verify.yml
      when: not ansible_check_mode
      tags: [ovn_bgp_verify]

- name: Connect logical switches to the fabric
  when: __ovn_bgp_connects
  block:
    - name: Install FRR
      ansible.builtin.include_tasks:
        file: evpn/install.yml
        apply:
          tags: [ovn_bgp_install]
      tags: [ovn_bgp_install]

    - name: Configure the logical switches, Open vSwitch and FRR
      ansible.builtin.include_tasks:
        file: evpn/configure.yml
        apply:
          tags: [ovn_bgp_configure]
      when: not __ovn_bgp_unplanned
      tags: [ovn_bgp_configure]

    - name: Start or reload FRR
      ansible.builtin.import_tasks: evpn/service.yml
      when: not __ovn_bgp_unplanned
      tags: [ovn_bgp_service]

    - name: Verify the BGP sessions
      ansible.builtin.import_tasks: verify.yml
      when: not ansible_check_mode
      tags: [ovn_bgp_verify]
