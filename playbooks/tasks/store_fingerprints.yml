---
# After the last role of a host. While it has these fingerprints and does not differ from its settings, deploy skips its roles.
- name: Record that the roles have completed
  ansible.builtin.copy:
    dest: /var/lib/northbound-ovn/{{ __ovn_kind }}.fingerprints
    content: "{{ __ovn_compared.fingerprints | join(' ') }}\n"
    mode: "0600"
  diff: false
  changed_when: false # nothing but deploy reads it
  when:
    - not ansible_check_mode
    - "'all' in ansible_run_tags"
    - ansible_skip_tags | reject('in', ['notest', 'molecule-notest', 'molecule-idempotence-notest']) | length == 0 # Molecule always skips these
