---
- name: Show when the certificates expire
  northbound.ovn.internal_plan:
    name: certificate_expiry
    reported: {found: __ovn_pki_found}
    given:
      renew_days: "{{ ovn_pki_renew_days }}"
      is_provided: "{{ ovn_pki_mode == 'provided' }}"
  run_once: true
