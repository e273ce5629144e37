---
- name: Stop the Kubernetes network services
  northbound.ovn.internal_installation:
    list: "{{ __ovn_kubernetes_list }}"
    steps: [services]
    state: absent
  register: __ovn_kubernetes_stopped

- name: Remove the interface, routes, rules and CNI scripts of the node
  ansible.builtin.command:
    cmd: /usr/bin/python3 -ES /usr/local/libexec/ovn/kubernetes_node.py clean
    removes: /usr/local/libexec/ovn/kubernetes_node.py

- name: Remove the Kubernetes network files
  northbound.ovn.internal_installation:
    list: "{{ __ovn_kubernetes_list }}"
    state: absent

- name: Remove the rows of the cluster from the Northbound
  northbound.ovn.topology:
    owner: ovn-kubernetes
    exact: true
    prune_limit: 100%
    document: {}
    backup: false # the controller creates the rows again
    remotes: "{{ __ovn_names_northbound.remotes }}"
    private_key: "{{ __ovn_names_identity.private_key | default(omit) }}"
    certificate: "{{ __ovn_names_identity.certificate | default(omit) }}"
    ca_cert: "{{ __ovn_names_identity.ca_cert | default(omit) }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  # Only if no controller is left, which would create them again, with other addresses for the pods that are starting.
  when:
    - inventory_hostname == groups['ovn_central'] | first
    - groups['ovn_central'] | map('extract', hostvars, '__ovn_kubernetes_stopped') | select('undefined') | length == 0
