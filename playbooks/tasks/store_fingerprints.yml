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
    - "'untagged' not in ansible_run_tags" # any other tag that selects this task selects all, as one on an import does
    - ansible_skip_tags | select('match', '(always|tagged|ovn_.*_(preflight|install|configure|service|verify|guard|backup))$') | length == 0
