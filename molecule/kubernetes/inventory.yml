---
# Debian 13 (OVN 25.03): a Kubernetes cluster whose only network is OVN, without kube-proxy. h1 has the API server, h2 is the active gateway and a central
# host, and c1 is also a client on the uplink.
all:
  vars:
    lab_prefix: ovn-kubernetes
    lab_suite: kubernetes
    lab_net: "10.162"
    lab_offline: true # kubelet looks for other hosts by itself
    lab_fabrics: {ext: "{{ lab_net }}.2.0/24"}
    lab_volumes: ["{{ lab_orchestrators }}/bin:/opt/orchestrators:ro"]
    lab_orchestrators: "{{ lookup('ansible.builtin.env', 'OVN_CACHE') }}/orchestrators"

    ovn_databases_election_timer: 4000
    ovn_controller_cni: true
    ovn_kubernetes_kubeconfig: "{{ lookup('ansible.builtin.env', 'OVN_CACHE') }}/{{ lab_prefix }}.kubeconfig"
    ovn_kubernetes_router: edge
    ovn_kubernetes_addresses: [192.0.2.80/29]
    ovn_kubernetes_switches: [web]
    ovn_kubernetes_workloads: [{port: db-1, namespace: vms, labels: {app: db}}]

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    h2:
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
    c2: # a gateway only takes over while it has a tunnel to another chassis
ovn_kubernetes:
  hosts:
    h1:
    h2:

lab:
  vars:
    ovn_controller_gateway: true
    ovn_controller_bridge_mappings: [{network: public, bridge: br-ex, interfaces: [ext0]}]
    lab_links: ["{{ lab_prefix }}-ext:interface_name=ext0"]
