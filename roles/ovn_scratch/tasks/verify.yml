---
- name: Check that no extra variable leads to another site
  ansible.builtin.assert:
    that:
      - ovn_northbound == __ovn_scratch_site.variables.ovn_northbound
      - ovn_southbound == __ovn_scratch_site.variables.ovn_southbound
    fail_msg: ovn_northbound or ovn_southbound is an extra variable, so later playbooks would not use the scratch site. Run without these variables.
    quiet: true
