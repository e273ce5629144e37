---
breaking_changes:
  - kubernetes_objects filter - The ``cluster_ips_on_routers`` option now defaults to ``false``, so ``routers`` no longer forward connections to cluster IPs,
    and the ``cluster_ips_published`` warning is gone. If clients outside ``switches`` need the cluster IPs, set the option to ``true``. Otherwise, apply the
    document with ``exact``, because external addresses move to a load balancer whose name ends in ``.external``.
  - kubernetes_objects filter - External addresses of Services now require ``ranges.external_ips``, and EgressIPs require ``ranges.egress_ips``. A Service with
    an external address or a node port requires ``ranges.endpoints`` for backends that are not in ``workloads``. The ``service_can_take_address`` warning is
    gone. List the networks that your manifests use in ``ranges``.
  - kubernetes_objects filter - The filter now fails for a network policy of an unsupported kind or API version, such as those of Cilium and Calico, instead of
    skipping it with a warning. Rewrite the policy as a ``NetworkPolicy``, or remove it from the input.
  - kubernetes_objects filter - The filter now fails for other mistakes that left workloads open. These are unknown keys in ``metadata`` or in a ``List``, input
    in which no document has a ``kind``, policies inside an unsupported object, ``{}`` or an empty string instead of a list in a ``NetworkPolicy``, source
    ranges on a published Service that is not a ``LoadBalancer``, and a second ``EgressFirewall`` in a namespace. Correct the manifest that the error names.
bugfixes:
  - kubernetes_objects filter - The ``kubernetes.io/metadata.name`` label of a namespace is always its name, as in Kubernetes. A manifest with another value
    made the policies of the namespace select no workload.
  - Port names in matches are read with their escapes. A name with a backslash or a quote no longer causes a false ``match_port_missing`` warning, and a
    match with a comment is checked for missing ports too.
  - Modules accept the remotes that ``ovn-nbctl`` accepts, including spaces around commas, the scope of an IPv6 address, ``cid:UUID``, a relative socket path
    and an omitted port. The error for a malformed remote gives the reason.
  - If ``remotes`` lists both servers of an active-backup pair, modules use the active server. If only the backup server is available, a write fails with the
    cause.
