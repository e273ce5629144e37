---
# What the role puts on a host. docs/development/change-a-role.md describes the keys.
__ovn_kubernetes_list:
  role: ovn_kubernetes
  parts:
    - name: controller
      wanted: "{{ __ovn_kubernetes_controls }}"
      packages: "{{ ['python3-kubernetes'] + __ovn_names_own.module_packages | default([]) }}" # a removal needs no facts
      files:
        - {path: "{{ __ovn_kubernetes_archive }}"} # tasks/service.yml builds it, and sends it only if it differs
        - path: /etc/ovn/kubernetes.kubeconfig
          base64: "{{ lookup('ansible.builtin.file', ovn_kubernetes_kubeconfig, rstrip=false) | b64encode if __ovn_kubernetes_controls else '' }}"
          mode: "0600"
          secret: true
        - {path: /etc/ovn/kubernetes.json, template: kubernetes.json.j2}
        - {path: /etc/systemd/system/ovn-kubernetes.service, template: ovn-kubernetes.service.j2}
      services:
        - {name: ovn-kubernetes, may_retry: true}

    # The CNI scripts of tasks/plugins.yml are not listed, because programs of others can have their paths.
    - name: node
      wanted: "{{ __ovn_kubernetes_present and __ovn_kubernetes_is_node }}"
      removal: with_role # only its program can remove the interface, routes, rules and CNI scripts
      packages: [nftables]
      files:
        - {path: /usr/local/libexec/ovn/kubernetes_node.py, src: kubernetes_node.py}
        - {path: /etc/systemd/system/ovn-kubernetes-node.service, template: ovn-kubernetes-node.service.j2}
      watches: [/usr/local/libexec/ovn/ovn_chassis] # the program imports this package of the role ovn_controller
      services:
        - {name: ovn-kubernetes-node, may_retry: true}

__ovn_kubernetes_present: "{{ ovn_kubernetes_state == 'present' }}"
__ovn_kubernetes_is_central: "{{ 'ovn_central' in group_names }}"
__ovn_kubernetes_is_node: "{{ 'ovn_kubernetes' in group_names }}"
__ovn_kubernetes_controls: "{{ __ovn_kubernetes_present and __ovn_kubernetes_is_central }}"
__ovn_kubernetes_archive: /usr/local/lib/ovn-kubernetes.pyz

__ovn_kubernetes_settings:
  router: "{{ ovn_kubernetes_router }}"
  pods: "{{ ovn_kubernetes_pods }}"
  services: "{{ ovn_kubernetes_services }}"
  addresses: "{{ ovn_kubernetes_addresses }}"
  switches: "{{ ovn_kubernetes_switches }}"
  workloads: "{{ ovn_kubernetes_workloads }}"
  nodes: "{{ groups['ovn_kubernetes'] | default([]) | northbound.ovn.internal_plan('kubernetes_nodes', hostvars) }}"
  remotes: "{{ __ovn_names_northbound.remotes }}"
  local: "{{ [inventory_hostname] | northbound.ovn.internal_host_addresses(hostvars) | northbound.ovn.internal_remotes(6641, tls=__ovn_names_tls) | first }}"

# The usual directory of CNI plugins, and that of Debian's packages. The scripts of this role are small, and do not count as the plugin loopback.
__ovn_kubernetes_cni_directories: [/opt/cni/bin, /usr/lib/cni]
__ovn_kubernetes_with_loopback: >-
  {{ __ovn_kubernetes_loopbacks.results | selectattr('stat.exists') | selectattr('stat.size', 'gt', 1024) | map(attribute='item') | list }}
__ovn_kubernetes_cni_plugins:
  - "{{ __ovn_kubernetes_cni_directories | first }}/northbound-ovn"
  - "{{ __ovn_kubernetes_with_loopback | first | default(__ovn_kubernetes_cni_directories | last) }}/loopback"

# Messages about wrong variables.
__ovn_kubernetes_complaints: >-
  {{ __ovn_kubernetes_rules | rejectattr('holds') | map(attribute='message') | list
     + (__ovn_kubernetes_settings | northbound.ovn.internal_plan('kubernetes_problems') if __ovn_kubernetes_is_central else []) }}
__ovn_kubernetes_rules:
  - holds: "{{ 'kubernetes' in __ovn_names_own.features }}"
    message: The role ovn_kubernetes needs Debian or Ubuntu. Remove the hosts from the group ovn_kubernetes.
  - holds: "{{ not __ovn_kubernetes_is_central or lookup('ansible.builtin.first_found', [ovn_kubernetes_kubeconfig or '/-'], errors='ignore') is truthy }}"
    message: >-
      ovn_kubernetes_kubeconfig: the file does not exist on the control node. Set the path of the controller's kubeconfig for the central hosts.
  - holds: "{{ not __ovn_kubernetes_is_node or ('ovn_chassis' in group_names and ovn_controller_cni | default(false) | bool) }}"
    message: "{{ inventory_hostname }} is in the group ovn_kubernetes, so it must be in the group ovn_chassis and have ovn_controller_cni: true."
  - holds: "{{ not __ovn_kubernetes_is_node or ovn_kubernetes_node is match('[a-z0-9][a-z0-9.-]*$') }}"
    message: "ovn_kubernetes_node: '{{ ovn_kubernetes_node }}' is not a valid name of a Node. Set it to the name that kubectl get nodes shows."
