---
- name: Check the interconnection variables
  ansible.builtin.import_tasks: preflight.yml
  tags: [ovn_interconnect_preflight, always]

- name: Connect the site, or remove it
  module_defaults:
    group/northbound.ovn.nb: "{{ __ovn_names_northbound }}"
    group/northbound.ovn.sb: "{{ __ovn_names_southbound }}"
    northbound.ovn.row: "{{ __ovn_interconnect_identity }}"
    northbound.ovn.row_info: "{{ __ovn_interconnect_identity }}"
  block:
    - name: Install ovn-ic
      ansible.builtin.include_tasks:
        file: install.yml
        apply:
          tags: [ovn_interconnect_install]
      when: ovn_interconnect_state == 'present'
      tags: [ovn_interconnect_install]

    - name: Configure the site
      ansible.builtin.include_tasks:
        file: configure.yml
        apply:
          tags: [ovn_interconnect_configure]
      when: ovn_interconnect_state == 'present'
      tags: [ovn_interconnect_configure]

    - name: Start ovn-ic
      ansible.builtin.import_tasks: service.yml
      when: ovn_interconnect_state == 'present'
      tags: [ovn_interconnect_service]

    - name: Verify ovn-ic
      ansible.builtin.include_tasks:
        file: verify.yml
        apply:
          tags: [ovn_interconnect_verify]
      when:
        - ovn_interconnect_state == 'present'
        - not ansible_check_mode
      tags: [ovn_interconnect_verify]

    - name: Remove the site
      ansible.builtin.include_tasks: leave.yml
      when: ovn_interconnect_state == 'absent'
