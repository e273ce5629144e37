---
# Ansible ends the whole run, without a message for the host, when it reads a task of a missing collection.
- name: Check that the collection community.crypto is installed
  ansible.builtin.assert:
    that: not __ovn_pki_lacks_crypto
    fail_msg: >-
      No certificate was changed. The controller does not have the collection community.crypto, which issues certificates. Install it there:
      ansible-galaxy collection install community.crypto
    quiet: true
  any_errors_fatal: true
