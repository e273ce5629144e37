---
security_fixes:
  - ovn_pki role - The CA import no longer prints the private key if ``ovn_pki_import_ca_key`` holds the key instead of its path. If a job log contains
    the key, replace the CA.
  - ovn_pki role - The CA import stores only certificates in ``ca.pem``. If you imported a file that contains both the certificate and the key, remove the
    key from ``ca.pem`` and from its copies.
  - Modules, inventory plugins, the event source and playbooks refuse a key, certificate or kubeconfig that is given instead of its path, and keep the
    value out of their output and the host's log.
  - ovn_bgp role - Messages about a malformed entry in ``ovn_bgp_neighbors`` no longer quote the password.
minor_changes:
  - ovn_pki role - ``ovn_pki_import_ca_key`` also accepts the key in PEM format, for example from a vaulted variable.
bugfixes:
  - ovn_pki role - The CA import checks the CA flag, the key, the dates and the chain before it stores anything.
  - ovn_pki role - ``ovn_pki_ca_copies`` no longer needs SHA-1, which OpenSSL's FIPS provider refuses.
