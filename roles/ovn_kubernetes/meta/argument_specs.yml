---
argument_specs:
  main:
    short_description: Use OVN as a Kubernetes pod network
    description:
      - Runs the C(ovn-kubernetes) service on the hosts in the C(ovn_central) group, and connects the chassis in the C(ovn_kubernetes) group as nodes. The role
        does not install Kubernetes.
      - The central hosts need all variables except O(ovn_kubernetes_node).
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_kubernetes_state:
        description:
          - On a node, V(absent) disconnects that node. On the central hosts, V(absent) removes the C(ovn-kubernetes) service and the whole cluster's network.
        type: str
        choices: [present, absent]
        default: present
      ovn_kubernetes_kubeconfig:
        description:
          - Path on the control node to the kubeconfig for the C(ovn-kubernetes) service. The file must embed its certificates, and can be encrypted with
            Ansible Vault.
        type: str
        default: ""
      ovn_kubernetes_router:
        description: The existing logical router to attach the cluster to. The cluster uses the router's gateway ports as its uplinks.
        type: str
        default: ""
      ovn_kubernetes_pods:
        description: The IPv4 network that contains every node's C(podCIDR).
        type: str
        default: 10.244.0.0/16
      ovn_kubernetes_services:
        description: The IPv4 network for cluster IPs.
        type: str
        default: 10.96.0.0/12
      ovn_kubernetes_addresses:
        description: Prefixes on one of the router's uplinks. LoadBalancer Services, external IPs and egress IPs can only use addresses in these prefixes.
        type: list
        elements: str
        default: []
      ovn_kubernetes_switches:
        description: Logical switches whose workloads can reach cluster IPs. The switches must be attached to the router.
        type: list
        elements: str
        default: []
      ovn_kubernetes_workloads:
        description:
          - Logical switch ports that the cluster's network policies can select as if they were pods. The ports' addresses are read from the Northbound.
          - Each entry requires C(port). The optional keys are C(namespace), C(labels), and C(ports), which maps port names to numbers.
        type: list
        elements: dict
        default: []
      ovn_kubernetes_node:
        description: Name of this host's Kubernetes Node. Defaults to the host's inventory name.
        type: str
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_tls: {type: bool, description: "Shared variable. Whether database connections use TLS. Defaults to V(true)."}
      ovn_tls_private_key: {type: path, description: "Shared variable. Path to the host's private key. Defaults to V(/etc/ovn/tls/key.pem)."}
      ovn_tls_certificate: {type: path, description: "Shared variable. Path to the host's certificate. Defaults to V(/etc/ovn/tls/cert.pem)."}
      ovn_tls_ca_cert: {type: path, description: "Shared variable. Path to the CA certificate. Defaults to V(/etc/ovn/tls/ca.pem)."}
      ovn_nb_remotes: {type: list, elements: str, description: "Shared variable. Northbound addresses."}
      ovn_manage_packages: {type: bool, description: "Shared variable. Whether to install the packages. Defaults to V(true)."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
