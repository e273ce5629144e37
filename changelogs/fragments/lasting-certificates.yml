---
breaking_changes:
  - >-
    ovn_pki - certificates last ten years by default, and the CA twenty. The next run replaces each certificate whose lifetime differs from ``ovn_pki_days``,
    and extends the CA with the same key. No daemon restarts. Restart programs that read their certificate only at
    startup, such as Incus. To keep the previous lifetimes, set ``ovn_pki_days`` to 365 and ``ovn_pki_ca_days`` to 3650.
  - tls_certificate - ``days`` defaults to 3650. Set it to 365 to keep the previous lifetime.
  - >-
    ovn_pki - every central host gets the CA, unless ``ovn_pki_ca_host`` is outside ``ovn_central``. To keep a single copy, set ``ovn_pki_ca_copies`` to
    ``false``.
  - >-
    remove_chassis, remove_member, replace_member, ovn_controller, ovn_databases - removing a host locks out its certificates, and deletes its keys and its copy
    of the CA. Run ``ovn_pki`` or ``deploy`` to add the host again. If another program on the host uses the certificate, add the host to ``ovn_clients`` first.
  - >-
    remove_member - close the database ports to the removed hosts. If such a host stays a client, add it to ``ovn_clients`` first.
  - >-
    ovn_pki - refuse a new host that is in no OVN group, which would get full access. Add such a host to ``ovn_clients``. Existing certificates keep their
    access.
  - >-
    restore, recover_quorum - lock out the certificates of the lost hosts in ``ovn_host``. Reinstall such a host, and run ``deploy`` to add it again.
minor_changes:
  - ovn_ipsec - activate a new certificate without interrupting the tunnels.
  - ovn_pki - renew a certificate in the last third of its lifetime. ``deploy`` and the role no longer print the expiration date.
  - tls_info - add the ``lifetime`` option, and return the ``key_id`` of each CA.
bugfixes:
  - >-
    tls_info, ovn_pki - verify certificates as the daemons do. The checks ignore the host's trust store, and reject short keys and SHA-1 signatures, also when a
    CA is imported.
  - rotate_certificates - an imported intermediate CA no longer counts as an interrupted replacement of the CA.
  - ovn_pki - the message about a missing CA names ``restore`` for a site that has lost its databases too.
