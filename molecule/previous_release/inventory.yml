---
# Debian 13 (OVN 25.03): a cluster that an earlier commit of the collection deployed. LAB_RELEASE selects another commit. With
# LAB_ROLES_ONLY=true, the playbook of examples/roles deploys the hosts instead of deploy.
all:
  vars:
    lab_prefix: ovn-previous
    lab_suite: trixie
    lab_net: "10.217"
    lab_offline: true

    lab_release: "{{ lookup('ansible.builtin.env', 'LAB_RELEASE') | default('d9a54bf', true) }}"
    lab_roles_only: "{{ lookup('ansible.builtin.env', 'LAB_ROLES_ONLY') | default(false, true) | bool }}"
    lab_roles_playbook: "{{ playbook_dir }}/../../examples/roles/site.yml"
    lab_release_collections: "{{ lookup('ansible.builtin.env', 'OVN_CACHE') }}/releases/{{ lab_release }}"
    lab_release_backups: "{{ lab_release_collections }}-backups"
    # The environment in which a playbook runs with that release.
    lab_release_environment:
      ANSIBLE_COLLECTIONS_PATH: "{{ lab_release_collections }}:{{ lookup('ansible.builtin.env', 'OVN_CACHE') }}/collections"

controllers:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    c3: {ansible_host: "{{ lab_prefix }}-c3"}
hypervisors:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
ovn_central:
  children:
    controllers:
ovn_chassis:
  children:
    hypervisors:
