---
- name: Deploy with the defaults of earlier releases, which tasks/lifetimes.yml then replaces
  ansible.builtin.import_playbook: northbound.ovn.deploy
  vars: {ovn_pki_days: 365, ovn_pki_ca_days: 3650, ovn_pki_ca_copies: false}
