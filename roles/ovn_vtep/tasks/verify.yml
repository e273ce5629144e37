---
- name: Wait until ovn-controller-vtep is connected to both databases
  northbound.ovn.internal_daemon_info:
  register: __ovn_vtep_found
  until: __ovn_vtep_found.daemons['ovn-controller-vtep'].status in ['connected', ''] # OVN 23.03 does not tell it
  retries: 10
  delay: 1
  failed_when: false # the last task reports the reason

- name: Wait until the switch is registered in the Southbound
  northbound.ovn.chassis_info:
    remotes: "{{ ovn_vtep_sb_remotes }}"
    private_key: "{{ ovn_vtep_private_key if __ovn_names_tls else omit }}"
    certificate: "{{ ovn_vtep_certificate if __ovn_names_tls else omit }}"
    ca_cert: "{{ ovn_vtep_ca_cert if __ovn_names_tls else omit }}"
    names: ["{{ ovn_vtep_switch }}"]
    leader_only: false
  register: __ovn_vtep_chassis
  until: __ovn_vtep_chassis.chassis | default([]) | length > 0
  retries: 10
  delay: 1
  failed_when: false # the next task reports the reason

- name: Verify that the switch is registered
  ansible.builtin.assert:
    that:
      - __ovn_vtep_found.daemons['ovn-controller-vtep'].status in ['connected', '']
      - __ovn_vtep_chassis.chassis | default([]) | length > 0
    fail_msg: >-
      ovn_vtep_switch: {{ ovn_vtep_switch }} is not registered in the Southbound
      (ovn-controller-vtep is {{ __ovn_vtep_found.daemons['ovn-controller-vtep'].status | default('not running', true) }}).
      Check /var/log/ovn/ovn-controller-vtep.log, that the host reaches {{ ovn_vtep_database }}, and that this database has exactly one row in
      Physical_Switch, with this name.
    quiet: true
