---
minor_changes:
  - tls_info - the option ``writers`` reports files that other users can write.
  - port_guard - returns ``ports`` and ``closed`` after a change.
security_fixes:
  - ovn_pki - with ``ovn_pki_mode=authority``, a host gets new files if a user other than root and OVN's daemons can write its key, its certificate or its
    CA certificate.
