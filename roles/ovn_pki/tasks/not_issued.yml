---
- name: Check that the CA host is reachable
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} needs a certificate ({{ __ovn_pki_found.problems | first }}), but the CA host {{ ovn_pki_ca_host }} is unreachable.
      Start it, or set ovn_pki_ca_host to the host that has the CA.
  when: __ovn_pki_authority.unreachable | default(false)

- name: Report the certificates that would be updated
  ansible.builtin.debug:
    msg: "The certificates would be updated: {{ __ovn_pki_found.problems | join(' ') }}"
  changed_when: true
  when: ansible_check_mode
