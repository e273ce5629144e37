---
ovn_central:
  hosts:
    scratch:
      ansible_connection: local
      ansible_become: false
      ansible_python_interpreter: "{{ ansible_playbook_python }}"
      ovn_address: 127.0.0.1
  vars:
    ovn_scratch_keep_running: false
    ovn_apply_prune_limit: 100%
    ovn_overview_html: overview.html

    # The connections that the network must allow and deny.
    ovn_expectations:
      - {name: the website is public, from: internet, to: {floating_ips: [web-1]}, protocol: tcp, destination_ports: [80], expect: allow}
      - {name: the website reaches its database, from: {groups: [web]}, to: {groups: [db]}, protocol: tcp, destination_ports: [5432], expect: allow}
      - {name: the database is private, from: internet, to: {groups: [db]}, protocol: tcp, destination_ports: [5432], expect: deny}
