---
# Gives the central hosts of this play the current CA, or all central hosts with __ovn_pki_copies_to_all. They need their own certificates first.
- name: Compare the copies of the CA
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/find_copies.yml"
  run_once: true
  when: __ovn_pki_finds_copies

- name: Send the CA to the hosts that lack it
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/send_ca.yml"
  run_once: true
  when: __ovn_pki_recipients | length > 0
  vars:
    # Check mode has not changed the source, so the copies still match it.
    __ovn_pki_outdated: >-
      {{ __ovn_pki_copies.recipients | list if ansible_check_mode and __ovn_pki_authority.is_outdated | default(false) else __ovn_pki_copies.outdated }}
    __ovn_pki_recipients: "{{ __ovn_pki_outdated if __ovn_pki_copies_to_all | default(false) else __ovn_pki_outdated | select('in', ansible_play_hosts) }}"
