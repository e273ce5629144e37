---
# Checks the health of the deployment when something happens in it.
#
#   ansible-rulebook --rulebook northbound.ovn.watch --inventory inventory/ --vars connection.yml
- name: Watch the deployment
  hosts: all
  sources:
    - northbound.ovn.ovsdb:
        remotes: "{{ remotes }}"
        private_key: "{{ private_key | default(none) }}"
        certificate: "{{ certificate | default(none) }}"
        ca_cert: "{{ ca_cert | default(none) }}"
  rules:
    - name: Check the health of the deployment
      condition: event.type in ["chassis_late", "chassis_gone", "gateway_moved", "bfd_down"]
      throttle:
        once_within: 5 minutes
        group_by_attributes: [event.type]
      action:
        run_playbook:
          name: northbound.ovn.health
