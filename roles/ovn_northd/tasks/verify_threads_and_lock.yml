---
- name: Check whether ovn-northd computes logical flows in several threads
  ansible.builtin.command: ovn-appctl --timeout=10 -t ovn-northd parallel-build/get-n-threads
  register: __ovn_northd_parallel
  changed_when: false # it only reads
  failed_when: false # OVN 22.03 does not have the command
  when: ovn_northd_threads | int > 1

- name: Show that ovn_northd_threads has no effect
  northbound.ovn.internal_answer:
    lines:
      - >-
        {{ inventory_hostname }}:
        ovn_northd_threads is {{ ovn_northd_threads }}, but this release of ovn-northd ignores it. To compute logical flows in parallel with OVN 22.03, run on
        this host: ovn-nbctl --no-leader-only set NB_Global . options:use_parallel_build=true
  when:
    - ovn_northd_threads | int > 1
    - __ovn_northd_parallel.rc != 0

# After a restart, the lock of the active daemon may not have a new owner yet. A daemon that completes a sync has it. If the host of the active daemon
# has lost its address, the Southbound frees the lock only after two inactivity probes, which take two minutes by default.
- name: Wait for an active ovn-northd
  northbound.ovn.sync:
    remotes: "{{ ovn_northd_nb_remotes }}"
    private_key: "{{ ovn_northd_private_key if ovn_northd_tls | bool else omit }}"
    certificate: "{{ ovn_northd_certificate if ovn_northd_tls | bool else omit }}"
    ca_cert: "{{ ovn_northd_ca_cert if ovn_northd_tls | bool else omit }}"
    wait: sb
    timeout: 150
  run_once: true
  failed_when: false # the next tasks report the reason
  when: "'active' not in __ovn_northd_states"

- name: Read the status of ovn-northd again
  ansible.builtin.command: ovn-appctl --timeout=10 -t ovn-northd status
  register: __ovn_northd_later
  changed_when: false # it only reads
  failed_when: false # the next task reports the states
  when: "'active' not in __ovn_northd_states"

- name: Verify that exactly one ovn-northd is active
  ansible.builtin.assert:
    that: __ovn_northd_states_now | select('eq', 'active') | length == 1
    fail_msg: >-
      Exactly one ovn-northd must be active on {{ __ovn_northd_reached | join(', ') }}, but their states are
      {{ __ovn_northd_states_now | join(', ') }}. Check that all of them use the same Southbound.
    quiet: true
  run_once: true
  when: __ovn_northd_reached | length > 0 and __ovn_northd_reached == groups['ovn_central']
