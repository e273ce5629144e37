---
bugfixes:
  - tls_info, ovn_pki - A server that does not answer the TLS handshake in time counts as unreachable, no longer as untrusted.
