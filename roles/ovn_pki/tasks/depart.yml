---
# For a reachable host that has stopped being a chassis or a member. __ovn_pki_was_in_use tells whether it was one until this run.
# With __ovn_pki_needs_evidence, a host that shows nothing of its past is locked out in every run, like an unreachable one.
- name: Revoke the access of a removed host
  when: __ovn_names_kept_groups | length == 0 or __ovn_names_leaves_central
  block:
    # The keys are deleted last, so a key also shows that an interrupted run must continue.
    - name: Find the keys of the host
      ansible.builtin.stat:
        path: "{{ ovn_pki_private_key }}"
        get_checksum: false
      register: __ovn_pki_key

    - name: Find the host's copy of the CA key
      ansible.builtin.stat:
        path: "{{ ovn_pki_ca_directory }}/ca-key.pem"
        get_checksum: false
      register: __ovn_pki_ca_key_left
      when: __ovn_names_leaves_central

    # A removal keeps this file. Without it, the host was reinstalled, and its old disk can still have keys.
    - name: Find the host's CA certificate
      ansible.builtin.stat:
        path: "{{ ovn_pki_ca_cert }}"
        get_checksum: false
      register: __ovn_pki_trusted
      when: __ovn_pki_needs_evidence | default(false)

    - name: Lock out the certificates of the host
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/lock_out.yml"
      vars:
        __ovn_pki_has_unused_key: >-
          {{ (__ovn_pki_key.stat.exists and __ovn_names_kept_groups | length == 0) or __ovn_pki_ca_key_left.stat.exists | default(false) }}
        __ovn_pki_is_reinstalled: "{{ __ovn_pki_trusted is not skipped and not __ovn_pki_trusted.stat.exists }}"
        __ovn_pki_removed_hosts: ["{{ inventory_hostname }}"]
        __ovn_pki_removed_names: "{{ [ovn_pki_common_name, ovn_controller_system_id | default(ovn_pki_common_name)] | map('string') }}"
        __ovn_pki_has_left: "{{ not (__ovn_pki_was_in_use | bool or __ovn_pki_has_unused_key or __ovn_pki_is_reinstalled) }}"

    # Without the CA, the files can be provided ones, which are the user's.
    - name: Delete the keys of the host
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/delete_keys.yml"
      when: __ovn_pki_authorities | length > 0
