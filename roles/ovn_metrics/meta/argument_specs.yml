---
argument_specs:
  main:
    short_description: Export Prometheus metrics for OVN daemons
    description:
      - Installs a timer that writes the state of the host's OVN daemons to a file for the node_exporter textfile collector.
      - The host's inventory groups determine which daemons are monitored. C(ovn-ic) is included if C(ovn_interconnect_zone) is set.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_metrics_directory:
        description: Directory that the textfile collector reads. It must already exist.
        type: path
        default: /var/lib/prometheus/node-exporter
      ovn_metrics_interval:
        description: Interval between updates, as a systemd time span, for example V(1min).
        type: str
        default: 30s
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_tls: {type: bool, description: "Shared variable. Whether database connections use TLS. Defaults to V(true)."}
      ovn_tls_certificate: {type: path, description: "Shared variable. Path to the host's certificate. Defaults to V(/etc/ovn/tls/cert.pem)."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
